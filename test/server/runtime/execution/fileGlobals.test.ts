/** Each way to ask for a global is found, so that a report can state the answer. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import ts from 'typescript'
import { globalsOf } from '../../../../server/runtime/execution/compile/fileGlobals.js'

const cases: [code: string, optional: string[]][] = [
  ["const isBrowser = typeof window !== 'undefined'", ['window']],
  ['const ask = () => typeof (document as unknown)', ['document']],
  ['(globalThis as any).window?.name', ['window']],
  ["global['navigator']", ['navigator']],
  ["'localStorage' in globalThis", ['localStorage']],
  ["Reflect.has(globalThis, 'window')", ['window']],
  ['const { window: page, document } = globalThis', ['window', 'document']],
  ['const ask = (window, global) => typeof window + global.document', []],
  ['let page: typeof window = window', []],
]

for (const [code, optional] of cases)
  test(code, () => {
    assert.deepEqual(globalsOf(ts.createSourceFile('file.ts', code, ts.ScriptTarget.Latest, true)).optional, optional)
  })

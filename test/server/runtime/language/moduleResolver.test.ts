/** Finds the files of imports in folders that an installation may have. */
import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { after, test } from 'node:test'
import ts from 'typescript'
import { ModuleResolver } from '../../../../server/runtime/language/types/moduleResolver.js'
import { typesLayout } from '../../../../server/runtime/language/types/typesLayout.js'

const project = realpathSync(mkdtempSync(join(tmpdir(), 'protocol-notebook-modules-')))
after(() => rmSync(project, { recursive: true }))

function write(file: string, text: string): string {
  const path = join(project, file)
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, text)
  return path.replaceAll('\\', '/') // as TypeScript spells it
}

test('where npm has installed the program, its declarations and the cells have the same XState', () => {
  const types = 'node_modules/protocol-notebook/dist/types'
  const xstate = (folder: string) => {
    write(
      `${folder}/node_modules/xstate/package.json`,
      '{ "name": "xstate", "version": "5.31.0", "types": "./index.d.ts" }',
    )
    return write(`${folder}/node_modules/xstate/index.d.ts`, 'export declare const version: string')
  }
  const [projects, ours] = [xstate('.'), xstate(types)]
  write(`${types}/typescript-lib/lib.es5.d.ts`, '')
  const layout = typesLayout(join(project, types))
  const kit = write(`${types}/protocol-notebook/server/api.d.ts`, "export * from 'xstate'")
  const notebook = join(project, 'my.protocol.md')
  const resolver = new ModuleResolver(notebook, layout)
  const from = (file: string) => resolver.resolve('xstate', file, ts.ModuleKind.ESNext)?.resolvedFileName
  assert.deepEqual([from(notebook), from(kit), from(ours)], [projects, projects, ours])
})

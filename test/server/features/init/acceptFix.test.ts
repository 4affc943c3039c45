import assert from 'node:assert/strict'
import { test } from 'node:test'
import ts from 'typescript'
import { acceptingEdit } from '../../../../server/runtime/language/lint/acceptFix.js'

function accepted(call: string, entry: string): string | undefined {
  const [statement] = ts.createSourceFile('cell.ts', call, ts.ScriptTarget.Latest, true).statements
  const node = (statement as ts.ExpressionStatement).expression
  const edit = acceptingEdit({ source: 'cell', start: 0, end: call.length, node }, entry)
  return edit && call.slice(0, edit.start) + edit.text + call.slice(edit.end)
}

test('accepting a finding adds one entry, and keeps the rest of the text', () => {
  assert.equal(accepted('noDeadEnd()', 'a'), "noDeadEnd({ except: ['a'] })")
  assert.equal(accepted('noDeadEnd({ finishes: true })', 'a'), "noDeadEnd({ finishes: true, except: ['a'] })")
  assert.equal(accepted('noUnhandledError({ except: [] })', "no 'a'"), `noUnhandledError({ except: ["no 'a'"] })`)
  assert.equal(
    accepted("f({ except: [\n  // Why.\n  'a',\n] })", 'b'),
    "f({ except: [\n  // Why.\n  'a',\n  'b',\n] })",
  )
})

test('nothing is offered for an entry that is there, or for a list that is elsewhere', () => {
  assert.equal(accepted("noDeadEnd({ except: ['a'] })", 'a'), undefined)
  assert.equal(accepted('noDeadEnd({ except: ends })', 'a'), undefined)
})

import assert from 'node:assert/strict'
import { parseCell } from '../../../../server/runtime/language/cells.js'
import { syntaxFaultOf } from '../../../../server/runtime/language/syntaxFault.js'
import { test } from '../../../effort.js'

const faultOf = (text: string) => syntaxFaultOf(parseCell({ id: 'cell', text }))

test('an object that ends a cell asks for parentheses, at its brace', () => {
  const objects = ['{ a: 1, b: { c: 2 } }', '{ total: n, b: 2 };', '{ ...a } // why', "{ 'a b': await f() }"]
  for (const before of ['', '// Results\nconst n = 1\n'])
    for (const object of objects) {
      const fault = faultOf(before + object)
      assert.match(String(fault?.message), /To show an object, put them in parentheses/, object)
      assert.equal(fault?.start, before.length)
    }
})

test('a block stays a block', () => {
  const blocks = [
    '{}',
    '{ f() }',
    '{ a = 1 }',
    '{ if (a) { f() } }',
    '{ const a = 1 }',
    '{ outer: for (;;) break outer }',
  ]
  for (const text of [...blocks, '({ a: 1 })', 'if (a) { b }']) assert.equal(faultOf(text), undefined, text)
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { placeOf } from '../../../../server/engine/traces/sourcePlaces.js'
import { reasonOf } from '../../../../server/runtime/execution/modules/failedModule.js'

test('a place keeps the parentheses of its path', () => {
  const file = 'C:\\Program Files (x86)\\shop (new)\\cart.js'
  for (const frame of [`${file}:3:7`, `Object.add (${file}:3:7)`]) {
    const stack = `Error: no\n    at ${frame}\n    at Array.map (<anonymous>)`
    assert.equal(placeOf(stack)?.text, `${file}:3:7`)
    assert.equal(reasonOf(Object.assign(new Error('no'), { stack })), `Error: no (${file}:3)`)
  }
})

/** What tells the nodes, messages and states of the stage apart. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { marksOfTypes, shortNamesOf } from '../../../notebooks/renderer/stage/names.js'
import { paletteOf } from '../../../server/common/report/chart/stateColours.js'

test('short names are distinct, and keep their numbers', () => {
  assert.deepEqual(shortNamesOf(['server1', 'server12', 'client1']), ['s1', 's12', 'c1'])
  assert.deepEqual(shortNamesOf(['server1', 'store1', 'client1']), ['se1', 'st1', 'c1'])
  const alike = ['store1', 'storage1', 'stores1', 'server1', 's1']
  assert.equal(new Set(shortNamesOf(alike)).size, alike.length)
})

test('a type of message keeps its mark in another run, and shares it with no other', () => {
  assert.equal(marksOfTypes(['request', 'write']).get('write'), marksOfTypes(['write', 'grant']).get('write'))
  const types = ['ping', 'authRequest', ...Array.from({ length: 30 }, (_, index) => `type${index}`)]
  assert.equal(new Set(marksOfTypes(types).values()).size, types.length)
})

test('a state keeps its colour in a run that lacks other states', () => {
  const order = { server: ['backup', 'primary'], client: ['asking', 'done'] }
  const whole = paletteOf(Object.values(order).flat(), order)
  for (const [state, colour] of whole) assert.equal(paletteOf([state], order).get(state), colour, state)
})

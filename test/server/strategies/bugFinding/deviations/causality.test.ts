/** The state of a `causally` property has numbers that cannot be shifted. */
import assert from 'node:assert/strict'
import { createMachine, emit } from 'xstate'
import { type Protocol, protocol } from '../../../../../protocols/model/index.js'
import { test } from '../../../../effort.js'
import { searchAlone, searchesForBugs } from './alone.js'

test('a loop is found beside a property about causality', async () => {
  const machine = createMachine({
    entry: emit({ type: 'began', clock: 1 }),
    initial: 'waiting',
    states: { waiting: { after: { 10: { target: 'waiting', reenter: true } } }, done: {} },
  })
  const model = protocol({
    name: 'Waits',
    nodes: { node: { machine } },
    properties: ({ causally, eventually }) => ({
      ordered: causally(() => true),
      ends: eventually(({ node }) => node[0].matches('done')),
    }),
  })
  const { properties } = await searchAlone(model as unknown as Protocol, searchesForBugs.mishaps, 20_000)
  assert.equal(properties.ends.verdict, 'violated')
})

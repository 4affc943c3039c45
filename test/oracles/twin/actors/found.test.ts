/** Small machines with which the product once differed from XState. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { families } from '../seeds.js'
import { call } from '../term.js'
import { compareFamily } from './compare.js'

const taking = call('spawnChild', 'reducer', { systemId: 's' })

/** Actions of a machine on its one event. */
const cases = {
  'a systemId is taken in a step that changes the context in place': [call('push'), taking, taking],
  'a machine stops itself as if it were its child': [call('stopChild', call('itself')), call('count')],
}

for (const [name, actions] of Object.entries(cases)) {
  test(name, () => {
    const machines = [{ context: call('start'), on: { '*': { actions } } }]
    assert.equal(compareFamily({ machines, outcomes: {}, walks: [[1]] }, 'step'), undefined)
  })
}

const seeds = {
  'a context holds a snapshot, with its state nodes': 35027,
  'a timer names the machine itself, and outlives the last child': 72616,
  'a child stops its parent, which has failed': 77423,
}

for (const [name, seed] of Object.entries(seeds)) test(name, () => assert.equal(families.differs(seed), undefined))

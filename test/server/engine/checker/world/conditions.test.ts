/** Inputs that happen only while a condition on the whole state is true. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { protocol } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { simulate } from '../../../../../server/tools/simulator/index.js'

const lamp = createMachine({
  initial: 'off',
  states: { off: { on: { turnOn: 'on' } }, on: { on: { turnOff: 'off' } } },
})

/** An operator turns a lamp on only while all are off. */
const lamps = protocol({
  name: 'Lamps',
  nodes: { lamp: { machine: lamp, count: 3 } },
  inputs: {
    lamp: [
      { event: { type: 'turnOn' }, max: 'unbounded', when: ({ lamp }) => lamp.every((each) => each.matches('off')) },
      { event: { type: 'turnOff' }, max: 'unbounded' },
    ],
  },
  properties: ({ always, reachable }) => ({
    'one lamp at most': always(({ lamp }) => lamp.filter((each) => each.matches('on')).length <= 1),
    'a lamp can be on': reachable(({ lamp }) => lamp.some((each) => each.matches('on'))),
  }),
})

test('an input waits for its condition, in every kind of search', async () => {
  const report = await check(lamps, { complete: true })
  assert.equal(report.verdict, 'holds')
  assert.equal(report.statistics.distinct, 4)
  assert.ok(report.assumptions.includes('input turnOn to lamp: any number, while a condition is true'))
  assert.equal((await check(lamps, { complete: true, storage: 'fingerprints' })).statistics.distinct, 4)
  assert.equal((await check(lamps, { complete: true, order: 'depth-first' })).statistics.distinct, 4)
  const symmetric = await check(lamps, { complete: true, reductions: { symmetry: true } })
  assert.deepEqual([symmetric.verdict, symmetric.statistics.distinct], ['holds', 2])
})

test('a condition may make nodes differ, and searches that cannot know it refuse it', async () => {
  const first = lamps.with({
    inputs: {
      lamp: [{ event: { type: 'turnOn' }, max: 'unbounded', when: ({ lamp: [one] }) => one.matches('off') }],
    },
    properties: ({ noDeadlock }) => ({ 'goes on': noDeadlock() }),
  })
  await assert.rejects(
    check(first, { complete: true, reductions: { symmetry: true } }),
    /the condition of input turnOn/,
  )
  await assert.rejects(
    check(lamps, { reductions: { partialOrder: true } }),
    /the condition of an input may look at every node/,
  )
  await assert.rejects(check(lamps, { cluster: true }), /cannot hold inputs with a condition/)
})

test('simulations keep the condition', async () => {
  const { properties } = await simulate(lamps, { runs: 10 })
  assert.equal(properties['one lamp at most'].judgement, 'not violated')
  assert.equal(properties['a lamp can be on'].judgement, 'reached')
})

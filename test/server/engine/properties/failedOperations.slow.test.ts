/** An operation that fails must have no effect, under every consistency model and in checks as in simulations. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { register } from '../../../../protocols/library/index.js'
import { invoke, protocol, respond } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { simulate } from '../../../../server/tools/simulator/index.js'

const kinds = [
  'linearizable',
  'sequentiallyConsistent',
  'causallyConsistent',
  'monotonicReads',
  'readYourWrites',
  'readCommitted',
  'snapshotIsolation',
  'serializable',
  'strictlySerializable',
] as const

/** A reader gets this value while a write of 1 is open, which then fails. */
const reading = (kind: (typeof kinds)[number], value: number) =>
  protocol({
    name: 'A failed write',
    nodes: {
      client: {
        machine: createMachine({
          entry: [
            invoke({ type: 'write', value: 1 }),
            invoke({ type: 'read' }, { process: 'reader' }),
            respond(value, { process: 'reader', failed: () => false }),
            respond('aborted', { failed: true }),
          ],
        }),
      },
    },
    properties: (all) => ({ it: all[kind](register(0)) }),
  })

test('nobody may see a write that fails', async () => {
  for (const kind of kinds) {
    for (const value of [0, 1]) {
      const { verdict, trace } = (await check(reading(kind, value))).properties.it
      assert.equal(verdict, value === 0 ? 'holds' : 'violated', kind)
      if (trace && kinds.indexOf(kind) >= kinds.indexOf('readCommitted')) assert.match(trace.text, /Aborted read/)
      const { count } = (await simulate(reading(kind, value), { duration: 10, runs: 1, threads: 1 })).properties.it
      assert.equal(count, value, kind)
    }
  }
})

test('readYourWrites tells apart states that differ only in whether an open write was read', async () => {
  const read = (value: number) => ({
    actions: [invoke({ type: 'read' }, { process: 'reader' }), respond(value, { process: 'reader' })],
  })
  for (const failed of [false, true]) {
    const machine = createMachine({
      entry: invoke({ type: 'write', value: 1 }),
      initial: 'open',
      states: {
        open: { on: { old: read(0), new: read(1), end: 'ended' } },
        ended: { entry: respond(undefined, { failed }) },
      },
    })
    const { verdict, statistics } = await check(
      protocol({
        name: 'A late failure',
        nodes: { client: { machine } },
        inputs: { client: ['old', 'new', 'end'].map((type) => ({ event: { type }, max: 'unbounded' as const })) },
        properties: ({ readYourWrites }) => ({ it: readYourWrites(register(0)) }),
      }),
    )
    assert.equal(verdict, failed ? 'violated' : 'holds')
    if (!failed) assert.equal(statistics.distinct, 2, 'without a failure, reads add no states')
  }
})

/** Partial-order reduction keeps the order of observations. */
import assert from 'node:assert/strict'
import { assign, createMachine, emit } from 'xstate'
import { register } from '../../../../protocols/library/index.js'
import { broadcast, invoke, protocol, reply, respond, send } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/index.js'
import { longTest, test } from '../../../effort.js'

const replica = createMachine({
  context: { value: 0 },
  on: {
    put: { actions: [assign({ value: 1 }), reply({ type: 'ok' })] },
    get: { actions: reply(({ context }) => ({ type: 'got', value: context.value })) },
  },
})
const reader = createMachine({
  after: { 10: { actions: [invoke({ type: 'read' }), send('replica1', { type: 'get' })] } },
  on: { got: { actions: respond(({ event }) => event.value) } },
})
const writer = (quorum: number) =>
  createMachine({
    context: { acks: new Set<string>() },
    entry: [invoke({ type: 'write', value: 1 }), broadcast({ type: 'put' }, { to: 'replica' })],
    on: { ok: { actions: assign({ acks: ({ context, event }) => new Set(context.acks).add(event.from) }) } },
    initial: 'writing',
    states: {
      writing: { always: { guard: ({ context }) => context.acks.size === quorum, target: 'done' } },
      done: { entry: respond() },
    },
  })

for (const order of ['unordered', 'fifo'] as const) {
  const declare = order === 'fifo' ? longTest : test
  declare(`linearizability has the same verdict with fewer states: ${order}`, async () => {
    for (const [quorum, verdict] of [
      [3, 'holds'],
      [2, 'violated'],
    ] as const) {
      const subject = protocol({
        name: 'Write some, read one',
        nodes: {
          writer: { machine: writer(quorum) },
          reader: { machine: reader, count: 2 },
          replica: { machine: replica, count: 3 },
        },
        network: { order },
        properties: ({ linearizable }) => ({ atomic: linearizable(register(0)) }),
      })
      const full = await check(subject, { complete: true })
      assert.equal(full.verdict, verdict)
      for (const symmetry of [false, ['reader']] as const) {
        const reduced = await check(subject, { complete: true, reductions: { partialOrder: true, symmetry } })
        assert.equal(reduced.verdict, verdict)
        assert.ok(2 * reduced.statistics.distinct < full.statistics.distinct)
      }
    }
  })
}

test('two steps that end in the same state do not commute if one changes what the other emits', async () => {
  const receiver = createMachine({
    context: { isReady: false },
    on: {
      prepare: { actions: assign({ isReady: true }) },
      use: { guard: ({ context }) => !context.isReady, actions: emit({ type: 'early' }) },
    },
  })
  const sender = createMachine({ entry: [send('receiver1', { type: 'prepare' }), send('receiver1', { type: 'use' })] })
  const watch = createMachine({
    initial: 'fine',
    states: { fine: { on: { early: 'bad' } }, bad: { tags: 'violation' } },
  })
  const subject = protocol({
    name: 'Too early',
    nodes: { sender: { machine: sender }, receiver: { machine: receiver } },
    properties: ({ monitor }) => ({ ready: monitor(watch) }),
  })
  assert.equal((await check(subject, { reductions: { partialOrder: true } })).verdict, 'violated')
})

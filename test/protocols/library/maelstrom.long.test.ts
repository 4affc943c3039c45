/** The consistency of Maelstrom's stores. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, setup } from 'xstate'
import { register } from '../../../protocols/library/index.js'
import type { Body } from '../../../protocols/library/maelstrom/exercise.js'
import {
  lastWriteWinsStore,
  linearizableStore,
  sequentialStore,
} from '../../../protocols/library/maelstrom/services.js'
import { invoke, type Message, protocol, respond, send } from '../../../protocols/model/index.js'
import { simulate } from '../../../server/tools/simulator/index.js'

/** Writes and reads one key of a store in turns. */
const user = setup({
  types: { context: {} as { id: string; number: number }, input: {} as { id: string }, events: {} as Message<Body> },
  actions: { count: assign({ number: ({ context }) => context.number + 1 }) },
}).createMachine({
  context: ({ input }) => ({ id: input.id, number: 0 }),
  initial: 'writing',
  states: {
    writing: {
      entry: [
        'count',
        invoke(({ context }) => ({ type: 'write', value: `${context.id} ${context.number}` })),
        send('store1', ({ context }) => ({ type: 'write', key: 'a', value: `${context.id} ${context.number}` })),
      ],
      on: { write_ok: { target: 'reading', actions: respond() } },
    },
    reading: {
      entry: [invoke({ type: 'read' }), send('store1', { type: 'read', key: 'a' })],
      on: {
        read_ok: { target: 'resting', actions: respond(({ event }) => event.value) },
        error: { target: 'resting', actions: respond(null as never) },
      },
    },
    resting: { after: { 5: [{ guard: ({ context }) => context.number < 5, target: 'writing' }] } },
  },
})

for (const [name, machine, linear, sequential] of [
  ['lin-kv', linearizableStore, 'not violated', 'not violated'],
  ['seq-kv', sequentialStore, 'violated', 'not violated'],
  ['lww-kv', lastWriteWinsStore, 'violated', 'violated'],
] as const) {
  test(`${name}: linearizable ${linear}, sequentially consistent ${sequential}`, async () => {
    const store = protocol({
      name,
      nodes: { user: { machine: user, count: 3 }, store: { machine } },
      properties: ({ linearizable, sequentiallyConsistent }) => ({
        linear: linearizable(register<unknown>(null)),
        sequential: sequentiallyConsistent(register<unknown>(null)),
      }),
    })
    const { properties } = await simulate(store, { runs: 20, duration: 1000, shrink: 0, shortest: 0 })
    assert.deepEqual([properties.linear.judgement, properties.sequential.judgement], [linear, sequential])
  })
}

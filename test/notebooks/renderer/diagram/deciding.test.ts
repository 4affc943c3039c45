/** What decides a trace is in its diagram, whole, at every width. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, setup } from 'xstate'
import { measureAt } from '../../../../notebooks/renderer/svg/widths.js'
import { messageTextsOf } from '../../../../notebooks/renderer/trace/reading/messageTexts.js'
import { check, type Message, type NodeId, type NodeInput, protocol, reply, send } from '../../../../server/api.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { longTest } from '../../../effort.js'
import { doubleVote } from '../samples/samples.js'
import { assertDecisive, assertLegible, drawn, textOf } from './legibility.js'

const client = setup({
  types: { context: {} as { seen: number }, events: {} as Message<{ type: 'ack' | 'value'; version: number }> },
}).createMachine({
  context: { seen: 0 },
  initial: 'writing',
  states: {
    writing: { entry: send('replica1', { type: 'write', version: 1 }), after: { 200: 'rewriting' } },
    rewriting: {
      entry: send('replica1', { type: 'write', version: 2 }),
      on: { ack: { guard: ({ event }) => event.version === 2, target: 'reading' } },
    },
    reading: {
      entry: send('replica3', { type: 'read' }),
      on: { value: { target: 'done', actions: assign({ seen: ({ event }) => event.version }) } },
    },
    done: {},
  },
})
const replica = setup({
  types: {
    context: {} as { next: NodeId | undefined; version: number },
    input: {} as NodeInput,
    events: {} as Message<{ type: 'write'; version: number } | { type: 'read' }>,
  },
}).createMachine({
  context: ({ input: { id, nodes } }) => ({ next: nodes.replica[nodes.replica.indexOf(id) + 1], version: 0 }),
  on: {
    write: {
      actions: [
        assign({ version: ({ event }) => event.version }),
        send(
          ({ context }) => context.next ?? 'client1',
          ({ context }) => ({ type: context.next ? 'write' : 'ack', version: context.version }),
        ),
      ],
    },
    read: { actions: reply(({ context }) => ({ type: 'value', version: context.version })) },
  },
})

longTest('a late write in a chain shows its version, and so does the replica that it overwrites', async () => {
  const chain = protocol({
    name: 'Chain replication',
    nodes: { client: { machine: client }, replica: { machine: replica, count: 3 } },
    properties: ({ always }) => ({
      fresh: always(({ client }) => !client[0].matches('done') || client[0].context.seen === 2),
    }),
  })
  const trace = (await check(chain, { threads: 1 })).properties.fresh.trace!
  for (const width of [400, 480, 600, 860]) {
    const drawing = drawn(trace, width, measureAt(11))
    assertLegible(drawing)
    assertDecisive(drawing)
    const { labels } = drawing
    const overtaken = labels.filter(({ of }) => 'journey' in of && of.order === 'overtaken')
    assert.match(overtaken.map(textOf).join(), /^write ?\(version 1\)/)
    const atTail = labels.filter(({ of }) => 'node' in of && of.node === 'replica3')
    assert.deepEqual(atTail.flatMap(({ lines }) => lines.map(({ text }) => text)).sort(), [
      'version = 1',
      'version = 2',
    ])
  }
})

test('the shortest label of a message keeps its deciding fields, also inside an object', () => {
  const event = { type: 'metadata', id: 7, partition: { leader: 'a', epoch: 2, replicas: ['a', 'b', 'c'] } }
  const message = { id: 'm1', from: 'server1', to: 'server2', type: event.type, event, deciding: ['partition.epoch'] }
  const { initial, ...rest } = doubleVote()
  const trace: Trace = { ...rest, initial: { ...initial, sent: [message] }, steps: [] }
  assert.deepEqual(messageTextsOf(trace)(message), ['metadata(id 7, leader a, epoch 2, …)', 'metadata(epoch 2, …)'])
})

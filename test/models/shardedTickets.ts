/**
 * Shards that hand out tickets. Each shard has three clients, which ask it at the same time, so their tickets can have six
 * orders. The shards do not concern each other, but all combinations of their results are different states. So the space
 * is still large after a partial-order reduction.
 */
import { assign, setup } from 'xstate'
import { type Message, type NodeId, protocol, reply, send } from '../../protocols/model/index.js'

const clientsOfShard = 3

const shard = setup({
  types: { context: {} as { issued: number }, events: {} as Message<{ type: 'ask' }> },
}).createMachine({
  context: { issued: 0 },
  on: {
    ask: [
      {
        guard: ({ context }) => context.issued < clientsOfShard,
        actions: [
          assign({ issued: ({ context }) => context.issued + 1 }),
          reply(({ context }) => ({ type: 'ticket', number: context.issued })),
        ],
      },
      { actions: reply({ type: 'soldOut' }) },
    ],
  },
})

const client = setup({
  types: {
    context: {} as { shard: NodeId; ticket: number },
    events: {} as Message<{ type: 'ticket'; number: number } | { type: 'soldOut' }>,
    input: {} as { shard: NodeId },
  },
}).createMachine({
  context: ({ input }) => ({ ...input, ticket: 0 }),
  initial: 'thinking',
  states: {
    thinking: { after: { 10: { target: 'waiting', actions: send(({ context }) => context.shard, { type: 'ask' }) } } },
    waiting: {
      on: {
        ticket: { target: 'served', actions: assign({ ticket: ({ event }) => event.number }) },
        soldOut: 'refused',
      },
    },
    served: {},
    refused: {},
  },
})

export const shardedTickets = (shards: number, order: 'unordered' | 'fifo' = 'unordered') =>
  protocol({
    name: 'Sharded tickets',
    nodes: {
      shard: { machine: shard, count: shards },
      client: {
        machine: client,
        count: shards * clientsOfShard,
        input: (id, _peers, nodes) => ({ shard: nodes.shard[Math.floor(nodes.client.indexOf(id) / clientsOfShard)] }),
      },
    },
    network: { order },
    properties: ({ always, quiescent }) => ({
      'shards keep running': always(({ shard }) => shard.every(({ status }) => status === 'active')),
      'tickets differ': quiescent(
        ({ client }) =>
          new Set(client.map(({ context }) => `${context.shard} ${context.ticket}`)).size === client.length,
      ),
    }),
  })

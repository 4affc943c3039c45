/** Output of a cell that declares a protocol. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setup } from 'xstate'
import { type NodeInput, type Protocol, protocol } from '../../../../protocols/model/index.js'
import { protocolCard } from '../../../../server/engine/checker/declared/card.js'

test('the context of a card is that of a node, which knows the nodes of every role', () => {
  const client = setup({
    types: { context: {} as { server: string; peers: number }, input: {} as { server: string; peers: number } },
  }).createMachine({ context: ({ input }) => input })
  const server = setup({ types: { context: {} as NodeInput, input: {} as NodeInput } }).createMachine({
    context: ({ input }) => input,
  })
  const card = protocolCard(
    protocol({
      name: 'Roles that know each other',
      nodes: {
        client: {
          machine: client,
          count: 2,
          input: (_id, peers, nodes) => ({ server: nodes.server[0], peers: peers.length }),
        },
        server: { machine: server },
      },
    }) as unknown as Protocol,
  )
  assert.deepEqual(
    card.roles.map(({ context }) => context),
    [
      { server: 'server1', peers: 1 },
      { id: 'server1', peers: [], nodes: { client: ['client1', 'client2'], server: ['server1'] } },
    ],
  )
})

/** Equal nodes that greet each other. Each follows the first one whose greeting arrives, so any graph of followers occurs. */
import { assign, setup } from 'xstate'
import { broadcast, type Message, type NodeInput, protocol } from '../../protocols/model/index.js'

export const follower = setup({
  types: {
    context: {} as { peers: readonly string[]; follows?: string },
    events: {} as Message<{ type: 'hello' }>,
    input: {} as NodeInput,
  },
}).createMachine({
  context: ({ input }) => ({ peers: input.peers }),
  entry: broadcast({ type: 'hello' }),
  initial: 'alone',
  states: {
    alone: { on: { hello: { target: 'following', actions: assign({ follows: ({ event }) => event.from }) } } },
    following: {},
  },
})

export const followers = (count: number) =>
  protocol({
    name: 'Followers',
    nodes: { node: { machine: follower, count } },
    properties: ({ always }) => ({
      'nobody follows itself': always(({ node }) => node.every(({ id, context }) => context.follows !== id)),
    }),
  })

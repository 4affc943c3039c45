import { assign, setup } from 'xstate'
import { broadcast, type Message, type NodeInput, protocol, reply } from '../../../../../protocols/model/index.js'

/** Votes once. A candidate asks until it has a majority, and a leader that hears another one calls `clash`. */
export const voter = setup({
  types: {
    context: {} as { peers: NodeInput['peers']; votes: readonly string[] },
    events: {} as Message<{ type: 'ask' } | { type: 'vote' } | { type: 'lead' }>,
    input: {} as NodeInput,
  },
  guards: { hasWon: ({ context }) => 2 * context.votes.length >= context.peers.length },
  actions: { clash: assign({}) },
}).createMachine({
  context: ({ input }) => ({ peers: input.peers, votes: [] }),
  initial: 'free',
  states: {
    free: { after: { 10: 'candidate' }, on: { ask: { target: 'follower', actions: reply({ type: 'vote' }) } } },
    follower: {},
    candidate: {
      entry: broadcast({ type: 'ask' }),
      after: { 10: { target: 'candidate', reenter: true } },
      on: {
        vote: {
          actions: assign({ votes: ({ context, event }) => [...new Set(context.votes).add(event.from)].sort() }),
        },
      },
      always: { guard: 'hasWon', target: 'leader' },
    },
    leader: { entry: [assign({ votes: [] }), broadcast({ type: 'lead' })], on: { lead: { actions: 'clash' } } },
  },
})
export const hasty = voter.provide({
  guards: { hasWon: ({ context }) => 2 * context.votes.length >= context.peers.length - 2 },
})

export const leadersIn = ({ node }: { node: readonly { matches(value: 'leader'): boolean }[] }): number =>
  node.filter((each) => each.matches('leader')).length

export const election = (count: number, machine = voter) =>
  protocol({
    name: 'election',
    nodes: { node: { machine, count } },
    properties: ({ always, step, reachable }) => ({
      'one leader': always((state) => leadersIn(state) <= 1),
      'no second leader': step((before, after) => leadersIn(before) === 0 || leadersIn(after) === leadersIn(before)),
      elected: reachable((state) => leadersIn(state) > 0),
    }),
  })

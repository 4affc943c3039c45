/** Paxos whose proposers try a higher ballot after each timeout. Any timeout may come too early. */
import { assign, setup } from 'xstate'
import { broadcast, type Message, type NodeInput, protocol, reply } from '../../protocols/model/index.js'

interface Vote {
  readonly ballot: number
  readonly value: string
}

const acceptor = setup({
  types: {
    context: {} as { promised: number; vote: Vote | undefined },
    events: {} as Message<{ type: 'prepare'; ballot: number } | ({ type: 'accept' } & Vote)>,
  },
}).createMachine({
  context: { promised: 0, vote: undefined },
  on: {
    prepare: {
      guard: ({ context, event }) => event.ballot > context.promised,
      actions: [
        assign({ promised: ({ event }) => event.ballot }),
        reply(({ context }) => ({ type: 'promise', ballot: context.promised, vote: context.vote })),
      ],
    },
    accept: {
      guard: ({ context, event }) => event.ballot >= context.promised,
      actions: [
        assign(({ event: { ballot, value } }) => ({ promised: ballot, vote: { ballot, value } })),
        reply(({ event }) => ({ type: 'accepted', ballot: event.ballot })),
      ],
    },
  },
})

const proposer = (adoptsVotes: boolean) =>
  setup({
    types: {
      input: {} as NodeInput,
      context: {} as Vote & { adopted: number; answered: Set<string> },
      events: {} as Message<{ type: 'promise' | 'accepted'; ballot: number; vote?: Vote }>,
    },
    guards: {
      isCurrent: ({ context, event }) => event.ballot === context.ballot,
      hasQuorum: ({ context }) => context.answered.size >= 2,
    },
    actions: {
      count: assign({ answered: ({ context, event }) => new Set([...context.answered, event.from]) }),
      adopt: assign(({ context, event: { vote } }) =>
        adoptsVotes && vote && vote.ballot > context.adopted ? { adopted: vote.ballot, value: vote.value } : {},
      ),
      forget: assign({ answered: () => new Set(), adopted: 0 }),
      outbid: assign({ ballot: ({ context }) => context.ballot + 2 }),
    },
  }).createMachine({
    context: ({ input: { id } }) => ({
      ballot: id === 'proposer1' ? 1 : 2,
      value: id,
      adopted: 0,
      answered: new Set(),
    }),
    initial: 'preparing',
    states: {
      preparing: {
        entry: broadcast(({ context }) => ({ type: 'prepare', ballot: context.ballot }), { to: 'acceptor' }),
        exit: 'forget',
        after: { 100: { target: 'preparing', reenter: true, actions: 'outbid' } },
        on: { promise: { guard: 'isCurrent', actions: ['count', 'adopt'] } },
        always: { guard: 'hasQuorum', target: 'proposing' },
      },
      proposing: {
        entry: broadcast(({ context: { ballot, value } }) => ({ type: 'accept', ballot, value }), { to: 'acceptor' }),
        exit: 'forget',
        after: { 100: { target: 'preparing', actions: 'outbid' } },
        on: { accepted: { guard: 'isCurrent', actions: 'count' } },
        always: { guard: 'hasQuorum', target: 'decided' },
      },
      decided: {},
    },
  })

export const duellingProposers = (adoptsVotes: boolean) =>
  protocol({
    name: 'Duelling proposers',
    nodes: { proposer: { machine: proposer(adoptsVotes), count: 2 }, acceptor: { machine: acceptor, count: 3 } },
    properties: ({ always, eventually }) => ({
      safe: always(
        ({ proposer }) => proposer.every((each) => each.matches('decided')),
        ({ proposer: [one, other] }) => one.context.value === other.context.value,
      ),
      live: eventually(({ proposer }) => proposer.some((each) => each.matches('decided'))),
    }),
  })

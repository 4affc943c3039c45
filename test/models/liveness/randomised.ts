/** Randomised algorithms, whose liveness holds only with probability 1, if at all. */
import { assign, setup } from 'xstate'
import {
  type Message,
  type NodeId,
  type NodeInput,
  protocol,
  reply,
  send,
  toss,
} from '../../../protocols/model/index.js'

const around = (role: string, count: number, id: NodeId, by: number) =>
  `${role}${((Number(id.slice(role.length)) - 1 + by + count) % count) + 1}`

/**
 * The free philosophers of Lehmann and Rabin ("On the advantages of free choice", POPL 1981). A coin says for which fork
 * a philosopher waits. If the other one is then taken, she puts the first down, and tosses again.
 *
 * @param leftFirst stands in for the coin
 */
export function freePhilosophers(count: number, leftFirst: () => boolean = toss) {
  type Hand = { readonly left: NodeId; readonly right: NodeId; readonly first: NodeId; readonly second: NodeId }
  const philosopher = setup({
    types: {
      context: {} as Hand,
      input: {} as NodeInput,
      events: {} as Message<{ type: 'got' } | { type: 'taken' } | { type: 'dropped' }>,
    },
  }).createMachine({
    context: ({ input: { id } }) => {
      const [left, right] = [0, 1].map(
        (by) => `fork${around('philosopher', count, id, by).slice('philosopher'.length)}`,
      )
      return { left, right, first: left, second: right }
    },
    initial: 'waiting',
    states: {
      waiting: {
        entry: [
          assign(({ context: { left, right } }) =>
            leftFirst() ? { first: left, second: right } : { first: right, second: left },
          ),
          send(({ context }) => context.first, { type: 'wait' }),
        ],
        on: { got: 'trying' },
      },
      trying: {
        entry: send(({ context }) => context.second, { type: 'try' }),
        on: { got: 'eating', taken: 'leaving' },
      },
      eating: { entry: send(({ context }) => context.second, { type: 'drop' }), on: { dropped: 'leaving' } },
      // If she tossed before the fork is down, the scheduler would know the result too early, and could starve them all.
      leaving: { entry: send(({ context }) => context.first, { type: 'drop' }), on: { dropped: 'waiting' } },
    },
  })
  const fork = setup({
    types: { events: {} as Message<{ type: 'wait' } | { type: 'try' } | { type: 'drop' }> },
  }).createMachine({
    initial: 'free',
    states: {
      free: {
        on: {
          wait: { target: 'held', actions: reply({ type: 'got' }) },
          try: { target: 'held', actions: reply({ type: 'got' }) },
        },
      },
      held: {
        on: {
          drop: { target: 'free', actions: reply({ type: 'dropped' }) },
          try: { actions: reply({ type: 'taken' }) },
        },
      },
    },
  })
  return protocol({
    name: 'Free philosophers',
    nodes: { philosopher: { machine: philosopher, count }, fork: { machine: fork, count } },
    network: { unhandled: 'keep' },
    properties: ({ infinitelyOften }) => ({
      'somebody eats': infinitelyOften(({ philosopher: all }) => all.some((node) => node.matches('eating'))),
      'the first eats': infinitelyOften(({ philosopher: all }) => all[0].matches('eating')),
    }),
  })
}

/**
 * The ring of Israeli and Jalfon ("Token management schemes and random walks yield self-stabilizing mutual exclusion",
 * PODC 1990). Each token walks at random, and tokens that meet merge. A scheduler picks the token that moves.
 *
 * @param goesLeft stands in for the coin
 */
export function walkingTokens(count: number, goesLeft: () => boolean = toss) {
  const places = Array.from({ length: count }, (_, place) => place)
  const ring = setup({
    types: { context: {} as { tokens: Set<number> }, events: {} as { type: 'move'; place: number } },
  }).createMachine({
    context: { tokens: new Set(places) },
    on: {
      move: {
        guard: ({ context, event }) => context.tokens.has(event.place),
        actions: assign({
          tokens: ({ context, event: { place } }) =>
            new Set(
              [...context.tokens].map((token) =>
                token === place ? (place + (goesLeft() ? count - 1 : 1)) % count : token,
              ),
            ),
        }),
      },
    },
  })
  return protocol({
    name: 'Tokens that walk at random',
    nodes: { ring: { machine: ring } },
    inputs: { ring: places.map((place) => ({ event: { type: 'move' as const, place }, max: 'unbounded' as const })) },
    fairness: { inputs: 'weak' },
    properties: ({ stabilizes }) => ({
      'one token': stabilizes(({ ring: [{ context }] }) => context.tokens.size === 1),
    }),
  })
}

/**
 * Two nodes draw a bit in each round, and the referee wants them to differ. Each can draw both values again and again
 * while the two always tie, so strong fairness of each outcome would not be enough.
 *
 * @param draws the coin of each node
 */
export function tieBreak(...draws: [() => boolean, () => boolean]) {
  const player = setup({ types: { context: {} as { id: NodeId }, input: {} as NodeInput } }).createMachine({
    context: ({ input: { id } }) => ({ id }),
    on: {
      draw: { actions: reply(({ context }) => ({ type: 'drawn', bit: draws[context.id === 'player1' ? 0 : 1]() })) },
    },
  })
  const referee = setup({
    types: { context: {} as { first: boolean }, events: {} as Message<{ type: 'drawn'; bit: boolean }> },
  }).createMachine({
    context: { first: false },
    initial: 'first',
    states: {
      first: {
        entry: [assign({ first: false }), send('player1', { type: 'draw' })],
        on: { drawn: { target: 'second', actions: assign({ first: ({ event }) => event.bit }) } },
      },
      second: {
        entry: send('player2', { type: 'draw' }),
        on: {
          drawn: [
            { guard: ({ context, event }) => event.bit === context.first, target: 'first' },
            { target: 'decided' },
          ],
        },
      },
      decided: {},
    },
  })
  return protocol({
    name: 'Breaking a tie',
    nodes: { referee: { machine: referee }, player: { machine: player, count: 2 } },
    properties: ({ eventually }) => ({ decided: eventually(({ referee: [node] }) => node.matches('decided')) }),
  })
}

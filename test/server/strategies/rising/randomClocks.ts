/** Random protocols whose machines read clocks: they remember times, send them, and compare them with their own. */
import { type AnyStateMachine, assign, setup } from 'xstate'
import { type Message, type NodeId, protocol, readClock, send, synchronous } from '../../../../protocols/model/index.js'
import { Random } from '../../../../server/engine/search/random.js'

interface Timed {
  readonly seen: number
  readonly until: number
  readonly turns: number
}

/** A machine that sends its time to a peer, and moves between two states by comparing times. */
function machineOf(random: Random, peer: NodeId): AnyStateMachine {
  const length = () => 10 * (1 + random.below(3))
  const [lease, margin, patience, pause] = [length(), length(), length(), length()]
  const comparisons = [
    ({ context }: { context: Timed }) => readClock() >= context.until,
    ({ context }: { context: Timed }) => readClock() - context.seen > margin,
    ({ context }: { context: Timed }) => context.seen < context.until,
    ({ context }: { context: Timed }) => context.seen + patience === readClock(),
  ]
  const [first, second] = [comparisons[random.below(4)], comparisons[random.below(4)]]
  const setsOnSend = random.below(2) === 0
  return setup({
    types: { context: {} as Timed, events: {} as Message<{ type: 'time'; at: number }> },
    delays: { pause },
  }).createMachine({
    context: { seen: 0, until: 0, turns: 0 },
    initial: 'off',
    states: {
      off: { on: { time: { guard: first, target: 'on', actions: assign({ seen: ({ event }) => event.at }) } } },
      on: { on: { time: { guard: second, target: 'off', actions: assign({ until: () => readClock() + lease }) } } },
    },
    after: {
      pause: {
        guard: ({ context }) => context.turns < 2,
        target: '.off',
        reenter: true,
        actions: [
          send(peer, () => ({ type: 'time', at: readClock() })),
          assign({
            turns: ({ context }) => context.turns + 1,
            until: ({ context }) => (setsOnSend ? readClock() + lease : context.until),
          }),
        ],
      },
    },
  })
}

/**
 * @param skew largest difference between the clocks, in milliseconds
 * @param drift largest error of the clocks
 * @param horizon age from which on all older times count as equal. Default: none.
 */
export function randomClocks(seed: number, skew: number, drift = 0, horizon?: number) {
  const random = new Random(seed, 'clocks')
  const bound = 10 * (1 + random.below(3))
  return protocol({
    name: `random clocks ${seed}`,
    nodes: {
      one: { machine: machineOf(random, 'other1') },
      other: { machine: machineOf(random, 'one1') },
    },
    timing: synchronous({ delta: 10, skew, drift, tick: 10, ...(horizon !== undefined && { horizon }) }),
    properties: ({ always, step }) => ({
      'not both': always(({ one, other }) => !(one[0].matches('on') && other[0].matches('on'))),
      'not seen from the future': always(({ one: [one] }) => (one.context as Timed).seen <= one.clock),
      'seen lately': always(
        ({ other: [other] }) => other.matches('on'),
        ({ other: [other] }) => other.clock - (other.context as Timed).seen <= bound,
      ),
      'never later': step(
        ({ one: [before] }, { one: [after] }) =>
          (after.context as Timed).until <= (before.context as Timed).until + bound || before.context.until === 0,
      ),
    }),
  })
}

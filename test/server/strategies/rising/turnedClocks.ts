/** Random protocols whose machines turn their clocks, each also with an offset in the context instead. */
import { type AnyStateMachine, assign, enqueueActions, setup } from 'xstate'
import {
  adjustClock,
  type Message,
  type NodeId,
  protocol,
  readClock,
  send,
  synchronous,
} from '../../../../protocols/model/index.js'
import { Random } from '../../../../server/engine/search/random.js'

/** Where a machine keeps by how much it has corrected its clock. */
export type Kept = 'on the clock' | 'in the context'

interface Corrected {
  readonly offset: number
  readonly seen: number
  readonly turns: number
}

interface Happening {
  readonly context: Corrected
  readonly event: Message<{ type: 'time'; at: number }>
}

/** The corrected time. With a turned clock the offset stays 0. */
const timeIn = ({ offset }: Corrected): number => readClock() + offset

/** A machine that tells its time to a peer, and sets its clock when it hears another time. */
function machineOf(random: Random, peer: NodeId, kept: Kept): AnyStateMachine {
  const [pause, patience] = [10 * (1 + random.below(3)), 10 * random.below(4)]
  const far = [-20, -5, 5, 10][random.below(4)]
  const distance = [
    ({ context, event }: Happening) => event.at - timeIn(context),
    ({ context, event }: Happening) => Math.round((event.at - timeIn(context)) / 2),
    () => far,
  ][random.below(3)]
  const correct =
    kept === 'on the clock'
      ? adjustClock(distance as never)
      : assign({ offset: ({ context, event }: Happening) => context.offset + distance({ context, event }) } as never)
  const isLate = ({ context }: { context: Corrected }) => timeIn(context) - context.seen > patience
  return setup({
    types: { context: {} as Corrected, events: {} as Message<{ type: 'time'; at: number }> },
    delays: { pause },
  }).createMachine({
    context: { offset: 0, seen: 0, turns: 0 },
    initial: 'early',
    states: { early: {}, late: {} },
    on: {
      time: [
        { guard: isLate, target: '.late', actions: [correct as never, assign({ seen: ({ event }) => event.at })] },
        { target: '.early', actions: [correct as never, assign({ seen: ({ context }) => timeIn(context) })] },
      ],
    },
    after: {
      pause: {
        guard: ({ context }) => context.turns < 2,
        target: '.early',
        reenter: true,
        actions: enqueueActions(({ context, enqueue }) => {
          enqueue(send(peer, () => ({ type: 'time', at: timeIn(context) })))
          enqueue.assign({ turns: context.turns + 1 })
        }),
      },
    },
  })
}

/** @param skew, drift see `randomClocks` */
export function turnedClocks(seed: number, kept: Kept, skew: number, drift = 0) {
  const random = new Random(seed, 'turned')
  const [apart, back] = [5 * random.below(6), 5 * random.below(5)]
  const time = ({ clock, context }: { readonly clock: number; readonly context: Corrected }) => clock + context.offset
  return protocol({
    name: `turned clocks ${seed}`,
    nodes: {
      one: { machine: machineOf(random, 'other1', kept) },
      other: { machine: machineOf(random, 'one1', kept) },
    },
    timing: synchronous({ delta: 10, skew, drift, tick: 10, horizon: 150 }),
    properties: ({ always, step }) => ({
      'close to each other': always(
        ({ one: [one], other: [other] }) => Math.abs(time(one as never) - time(other as never)) <= apart,
      ),
      'not both late': always(({ one, other }) => !(one[0].matches('late') && other[0].matches('late'))),
      'seen lately': always(({ other: [other] }) => time(other as never) - (other.context as Corrected).seen >= 0),
      'never far back': step(
        ({ one: [before] }, { one: [after] }) => time(after as never) >= time(before as never) - back,
      ),
    }),
  })
}

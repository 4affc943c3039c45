import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import { number, plural } from '../../../common/wire/text/amounts.js'
import { heldIn, type Model } from '../../semantics/index.js'
import type { CheckOptions } from '../options.js'

/** Error of a reduction that would not preserve the verdicts. */
export class ReductionRefused extends ProtocolError {
  /** Number of levels that the core had found. `undefined` if the refusal does not come from a search in the core. */
  depth: number | undefined

  /** @param example shows the reason at work. A check that has only tried the reduction reports just the reason. */
  constructor(
    readonly reduction: 'symmetry' | 'partialOrder',
    readonly why: string,
    example?: string,
  ) {
    super(`The reduction \`${reduction}\` is refused: ${why}${example ? ` ${example}` : ''}`)
  }
}

/**
 * Error of a partial-order reduction that postpones actions in too few states to be worth its effort. The check begins
 * again without it.
 */
export class SavesTooLittle extends Error {
  /** @param counts unknown if a checkpoint says that an earlier check has dropped the reduction */
  constructor(counts?: { readonly taken: number; readonly states: number }) {
    const why = counts
      ? `it saves too little (it postponed actions in ${number(counts.taken)} of ${plural(counts.states, 'state')})`
      : 'the checkpoint was written without it'
    super(`The reduction \`partialOrder\` is not used: ${why}.`)
  }
}

/**
 * With `crash.midStep`, the order of a broadcast tells its receivers apart: the first may be the only one to get it.
 */
export class SendOrderMatters extends ReductionRefused {}

/**
 * May a check allow every order of sending? Timed models order the waiting messages by their turns. Checkpoints and
 * hunting threads know only the declared model.
 */
export const mayReorderSends = ({ timing }: Protocol, { checkpoint, order }: CheckOptions): boolean =>
  timing.kind === 'asynchronous' && checkpoint === undefined && order !== 'hunt'

/** @throws SendOrderMatters if two local states of a node are about to send to the same nodes, but in another order */
export function refuseSendOrder({ localStates, nodes }: Model, local: number, other: number): void {
  const { id, sendsInAnyOrder } = nodes[localStates.all[local].node]
  const [one, two] = [local, other].map((each) => heldIn(localStates.all[each].timers).map(({ to }) => to))
  if (sendsInAnyOrder || `${one}` === `${two}` || `${one.toSorted()}` !== `${two.toSorted()}`) return
  throw new SendOrderMatters(
    'symmetry',
    `${id} sends to ${one.join(', then ')}, and with \`faults.crash.midStep\` this order tells them apart. ` +
      'Such a protocol needs `reductions: { symmetry: true }`, asynchronous timing, no checkpoint and no hunt.',
  )
}

/** Restarts a search with a new store and the same model, because a reduction has had to revise its assumptions. */
export class NextRound extends Error {}

/** Thrown if a machine or property depends on absolute time: it does more than add, subtract and compare times. */
export class DatesMatter extends Error {
  /** @param shortHorizon given if the date does not matter, but an age beyond the horizon does */
  constructor(readonly shortHorizon?: ShortHorizon) {
    super()
  }
}

/** Plain JSON, because a checkpoint holds it. */
export interface ShortHorizon {
  /** Names the step or the property, as the subject of a sentence. */
  readonly subject: string
  /** The age that the code compares, or else that of the time with which it computes. In milliseconds. */
  readonly age: number
  readonly isCompared: boolean
  /** Where the code uses the old time as a number. */
  readonly stacks: readonly string[]
  /** Number of states that the search had found. */
  readonly states: number
}

/** The steps of a random run, as data from which the run can be taken again. */
import type { Choice, Way } from '../../../semantics/index.js'
import type { InFlightMessage } from './network.js'

export interface RunMove {
  /** Stays the same when the move is repeated in a shorter run. */
  readonly id: number
  /** An `ActionKind`. */
  readonly kind: number
  /** The node that acts, or whose message it is about; -1 if there is none. */
  readonly node: number
  /**
   * For a message its index on its link, or -1 minus that if a full queue rejects it. For a timer its index, and for
   * ticks their microseconds. Otherwise the index of the input, the surviving keys, the lie, the partition or the peer.
   */
  readonly operand: number
  readonly flight: InFlightMessage | undefined
  /** The name of the timer. */
  readonly timer: string | undefined
  /** Does a timer fire before it is due? */
  readonly isEarly: boolean
  /** The microseconds that have passed since the last move, in a model that has no ticks for them. */
  readonly waited: number
  /** Had the message arrived before, and how many microseconds were left until its deadline? */
  readonly hasArrived: boolean
  readonly left: number
  choices: readonly Choice[] | undefined
  /** The tick, if clocks drift. */
  way: Way | undefined
}

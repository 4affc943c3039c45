/** One step of a random run, recorded so that the run can be replayed. */
import type { Choice, Way } from '../../../semantics/index.js'
import type { InFlightMessage } from './network.js'

export interface RunMove {
  /** Identifies the move across replays, even in a shrunk run. */
  readonly id: number
  /** An `ActionKind`. */
  readonly kind: number
  /** Index of the node that acts, or that the message is addressed to; -1 if there is no such node. */
  readonly node: number
  /**
   * For a message, its index on its link, or -1 minus that index if a full queue rejects it. For a timer, its index;
   * for ticks, their microseconds. Otherwise the index of the input, disk version, Byzantine message, partition or
   * peer.
   */
  readonly operand: number
  readonly flight: InFlightMessage | undefined
  /** The name of the timer that fires, if the move fires a timer. */
  readonly timer: string | undefined
  /** True if the timer fired before it was due. */
  readonly isEarly: boolean
  /** The microseconds elapsed since the previous move, in a model where time is not a step. */
  readonly waited: number
  /** Whether the message had been delivered before; `left` is the microseconds that remained until its deadline. */
  readonly hasArrived: boolean
  readonly left: number
  choices: readonly Choice[] | undefined
  /** How far each clock advanced in this tick, if clocks drift. */
  way: Way | undefined
}

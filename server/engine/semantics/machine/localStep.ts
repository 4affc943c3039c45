/** The result of a local step: all that the machine of a node does on one event. `LocalStepper` computes it. */
import type { AnyMachineSnapshot, EventObject } from 'xstate'
import type { AnyTransition } from '../../confinement/effects/stateNodes.js'
import type { Sending } from '../actors/system.js'
import type { SavePoint } from '../environment/storage.js'
import type { Pending, Timer } from '../timers/timers.js'

/** Effects of a local step, apart from the new snapshot. All lists are in order. */
export interface Effects {
  readonly sent: readonly Sending[]
  readonly observed: readonly EventObject[]
  readonly timersSet: readonly Timer[]
  /** Timers that are pending after the step. */
  readonly timers: readonly Pending[]
  readonly transitions: readonly AnyTransition[]
  /**
   * True if a transition was enabled for the event itself. As in XState's `can`, a transition without target and
   * actions does not count.
   */
  readonly handled: boolean
}

/** Result of a step. */
export interface LocalStep extends Effects {
  readonly snapshot: AnyMachineSnapshot
  /** Context at the last `sync()` of the step; `undefined` if the step has none. */
  readonly synced: object | undefined
  /** See `NodeSystem.cancelled`. Only if XState has run the whole step. */
  readonly cancelled?: readonly string[]
  /** Only if a crash may come between them. */
  readonly savePoints?: readonly SavePoint[] | undefined
  /** By how much the machine has adjusted its clock, in microseconds. */
  readonly turned: number
  /** The child whose unhandled error stopped the machine, if any. */
  readonly failedChild?: {
    readonly path: string
    readonly id: string
    readonly hasRun: boolean
    readonly isRethrown: boolean
  }
  /** True if the message answers a cancelled promise. It is dropped, not deferred: no later state could handle it. */
  readonly dropsAnswer?: boolean
}

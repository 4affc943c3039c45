/** An action that is possible in a state, and the next state. */
import type { Action, FairnessLevel } from '../../../protocols/model/index.js'
import type { Envelope, GlobalState } from './globalState.js'
import type { Timer } from './localStep.js'

export interface Successor {
  readonly action: Action
  readonly state: GlobalState
  /** The state before the action, as the object that has `envelope` and `timer`. `successors` sets it. */
  readonly before?: GlobalState
  /** The message that is delivered or lost. */
  readonly envelope?: Envelope
  /** True for a delivery on a connection that its receiver does not use: not yet, or not any more. */
  readonly isOptional?: boolean
  /** Messages that a delivery has made void, or that need no longer arrive after it. */
  readonly overtaken?: readonly Envelope[]
  /** The timer that fires. */
  readonly timer?: Timer
  /** The declaration of the input, by its index in its role's list, and the fairness that it declares. */
  readonly input?: { readonly index: number; readonly fairness: FairnessLevel }
  /** True if only the date changes. Then a state without other successors is stuck. */
  readonly isIdle?: boolean
}

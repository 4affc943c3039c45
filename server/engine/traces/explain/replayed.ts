import type { Action } from '../../../../protocols/model/index.js'
import type { CodedAction, Model, StateVectors } from '../../semantics/index.js'

/** A replayed trace, with the engine's states and actions. */
export interface Replayed {
  readonly model: Model
  /** Name of the property that the trace decides. */
  readonly property: string
  /** Index of the instance of a `forEach` that a search has judged; `undefined` if the run has to show which. */
  readonly instance?: number | undefined
  /** All states, beginning with the initial one. */
  readonly states: readonly StateVectors[]
  /** The action between each state and the next, in the form that a `step` property receives. */
  readonly actions: readonly Action[]
  /** The action between each state and the next, in the engine's numeric encoding. */
  readonly coded: readonly CodedAction[]
}

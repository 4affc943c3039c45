import type { Model } from '../semantics/index.js'

/** Facts about the steps of nodes that a search has taken, which its report mentions. */
export interface StepFacts {
  readonly localSteps: number
  /** Largest rounding of a timer; `undefined` if all moments are whole ticks. */
  readonly rounding: NonNullable<Model['clock']>['rounded']
}

/** Facts about all steps that a model has computed. */
export const stepFactsOf = (model: Model): StepFacts => ({
  localSteps: model.localStates.computed,
  rounding: model.clock?.rounded,
})

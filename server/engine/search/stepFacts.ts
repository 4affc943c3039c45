import type { Model } from '../semantics/index.js'

/** Facts for the report about the node steps that a search has computed. */
export interface StepFacts {
  readonly localSteps: number
  /** The largest rounding of a timer's delay to ticks; `undefined` if no delay was rounded. */
  readonly rounding: NonNullable<Model['clock']>['rounded']
}

export const stepFactsOf = (model: Model): StepFacts => ({
  localSteps: model.localStates.computed,
  rounding: model.clock?.rounded,
})

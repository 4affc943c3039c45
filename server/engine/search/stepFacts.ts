import { type Model, mayHit } from '../semantics/index.js'

/** Facts about the steps of nodes that a search has taken, which its report mentions. */
export interface StepFacts {
  readonly localSteps: number
  /** Has a node that may crash sent several messages in one step, or synced several times? */
  readonly sendsSeveral: boolean
  /** Largest rounding of a timer; `undefined` if all moments are whole ticks. */
  readonly rounding: NonNullable<Model['clock']>['rounded']
}

/** Facts about all steps that a model has computed. */
export const stepFactsOf = (model: Model): StepFacts => ({
  localSteps: model.localStates.computed,
  sendsSeveral: sendsSeveral(model),
  rounding: model.clock?.rounded,
})

function sendsSeveral({ protocol, localStates }: Model): boolean {
  const { crash } = protocol.faults
  if (!crash?.max) return false
  if (localStates.nodes.some(({ mayCrash, breaksOff, stepper }) => mayCrash && !breaksOff && stepper.hasSyncedTwice))
    return true
  for (const { next, sent } of localStates.remembered()) {
    if (sent.length > 1 && mayHit(crash.nodes, localStates.nodes[localStates.all[next].node])) return true
  }
  return false
}

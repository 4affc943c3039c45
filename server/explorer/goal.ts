/** Goal of a search for a state. */

import { propertyOf } from '../properties/index.js'
import { copyInto, evaluate, type Model, type StateVectors, Successors, Views } from '../semantics/index.js'
import { type Moved, PropertyValues } from './propertyValues.js'

/** Condition on a global state, in the form that properties receive. */
export type Condition = (state: never) => boolean

/** Goal as the user gives it: a condition, or the nearest violation of a property. */
export type GoalDescription = Condition | { readonly violated: string }

export interface Goal {
  /** Does the goal also depend on the step that leads to a state? */
  readonly ofSteps: boolean
  /** @param moved the step before the state, if the goal is `ofSteps`; `undefined` for the first state of the search */
  isAt(state: StateVectors, moved: Moved | undefined): boolean
}

export function goalOf(description: GoalDescription, model: Model): Goal {
  if (typeof description === 'function') {
    const views = new Views(model)
    return {
      ofSteps: false,
      isAt: ({ locals, network }) =>
        Boolean(evaluate('the condition', () => description(views.of(locals, network) as never))),
    }
  }
  // Predicates cache results by configuration id, and this search has its own ids, so the goal needs its own predicate.
  const properties = new PropertyValues(model)
  const successors = new Successors(model)
  const isStuck = ({ locals, network }: StateVectors) => {
    copyInto(successors, { configuration: locals, network })
    return successors.isStuck()
  }
  return {
    ofSteps: propertyOf(model.protocol, description.violated)!.decidedBy === 'step',
    isAt: (state, moved) => properties.isViolated(description.violated, state, () => isStuck(state), moved),
  }
}

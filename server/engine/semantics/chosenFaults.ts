/** A handler's failed call and a queue's duplicate are faults, but no actions of their own: they are outcomes of steps. */
import { actorOf, type CodedAction } from './actions.js'
import { outcomeIn } from './choices/operands.js'
import type { Step } from './locals/steps.js'
import type { Model } from './model.js'

/** @param before the configuration before the step */
export function choosesFault(model: Model, before: Int32Array, action: CodedAction, step: Step | undefined): boolean {
  // The first outcome has no fault.
  if (!step || outcomeIn(action.b) === 0) return false
  const node = actorOf(model, action.kind, action.a)
  const { isFault } = model.nodes[node].kind
  const { timers, context } = model.localStates.all[step.next]
  if (isFault) return isFault(model.localStates.all[before[node]].context as never, context as never)
  return step.timers.put.some(({ place, from }) => from < 0 && timers[place].name === 'callFailure')
}

/** Is a handler's first call bound to fail in this initial configuration? */
export const startsWithFault = ({ nodes, localStates }: Model, configuration: Int32Array): boolean =>
  nodes.some((_, node) => localStates.all[configuration[node]].timers.some(({ name }) => name === 'callFailure'))

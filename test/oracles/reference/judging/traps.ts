/** `alwaysPossible` by its definition: a search for the goal from each single state. */
import type { Protocol } from '../../../../protocols/model/index.js'
import { isOverdrawn, isProgress } from '../actions.js'
import { type GlobalState, keyOfState } from '../globalState.js'
import type { Successor } from '../successor.js'
import { type AnyView, viewOf } from '../view.js'

/**
 * Is it certain that no steps without faults lead from a state to the goal?
 *
 * @param stepsFrom returns `undefined` for a state that was not explored
 */
export function isTrap(
  protocol: Protocol,
  isGoal: (view: AnyView) => boolean,
  start: GlobalState,
  stepsFrom: (state: GlobalState, key: string) => readonly Successor[] | undefined,
): boolean {
  const reached = new Map([[keyOfState(protocol, start), start]])
  for (const [key, state] of reached) {
    const steps = stepsFrom(state, key)
    if (!steps || steps.some(isOverdrawn) || isGoal(viewOf(protocol, state))) return false
    for (const step of steps) {
      if (isProgress(step) || step.action.type === 'stabilise')
        reached.set(keyOfState(protocol, step.state), step.state)
    }
  }
  return true
}

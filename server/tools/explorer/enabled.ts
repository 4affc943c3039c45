/** The choices of a walk: its initial states, and the actions that are possible in a state. */

import type { Action, RunStep } from '../../../protocols/model/index.js'
import type { InitialState } from '../../common/report/exploring/exploring.js'
import { nodeOf } from '../../common/wording/steps.js'
import { fitsAction, fitsChoices, fitsState } from '../../engine/following/index.js'
import type { StateSpace } from '../../engine/properties/index.js'
import {
  actionOf,
  actorOf,
  type CodedAction,
  chosenAtStart,
  loadedVectors,
  type Model,
  mapSteps,
  type StateVectors,
  type Step,
} from '../../engine/semantics/index.js'
import { initialText } from '../../engine/traces/writer.js'

export interface Enabled {
  readonly coded: CodedAction
  /** The action, in the form that properties receive. */
  readonly action: Action
  /** Index of the node that acts; -1 for actions of the network and of time. */
  readonly actor: number
  /** Step of the node that acts; `undefined` if no machine takes part. */
  readonly step: Step | undefined
  /** Id of the state after the action. */
  readonly to: number
  readonly after: StateVectors
  /** Does the state after the action satisfy the protocol's `within`? */
  readonly inside: boolean
}

/** Possible actions, in the fixed order of the successors. @throws ProtocolError if a machine is at fault */
export function enabledIn(states: StateSpace, state: number): Enabled[] {
  const { model, successors, judge } = states
  states.load(state)
  const before = successors.configuration.slice()
  const read = (coded: CodedAction, step: Step | undefined): Enabled => {
    const after = loadedVectors(states)
    return {
      coded,
      action: actionOf(model, coded, before[coded.a]),
      actor: actorOf(model, coded.kind, coded.a),
      step,
      to: states.add(state),
      after,
      inside: judge.inside(after.configuration, after.locals, after.network),
    }
  }
  return mapSteps(successors, read, true)
}

/** Is a state a deadlock? */
export function isStuck(states: StateSpace, state: number): boolean {
  states.load(state)
  return states.successors.isStuck()
}

/** Does a written step describe this action? */
export function describes(step: RunStep, enabled: Enabled, model: Model): boolean {
  const { action, actor, after } = enabled
  if (!fitsAction(step, action, model) || !fitsChoices(step, enabled.step)) return false
  const id = nodeOf(step)
  const node = id === undefined ? actor : model.nodes.findIndex((each) => each.id === id)
  const local = after.locals[node]
  if (step.state === undefined && step.context === undefined) return true
  return local !== undefined && fitsState(step, model, local)
}

/** Maximum number of initial states from which the user can choose. */
const maxStarts = 200

/** Initial states from which the user can choose; empty if there is only one. */
export function initialStatesOf(space: StateSpace): InitialState[] {
  const { model, successors, initialCount } = space
  if (initialCount === 1) return []
  const found = new Map<number, InitialState>()
  for (const start of successors.starts) {
    const chosen = chosenAtStart(model, successors.initialise(start))
    const vectors = loadedVectors(space)
    const state = space.numberOf(successors)
    // `within` may exclude an initial state.
    if (state < 0 || found.has(state)) continue
    found.set(state, { text: initialText(model, model.starts.inputs(start), chosen, vectors), state })
    if (found.size === maxStarts) break
  }
  return [...found.values()]
}

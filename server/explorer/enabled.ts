/** Finds the actions that are possible in a state, each with the state after it. */
import type { Action } from '../../protocols/model/index.js'
import type { StateSpace } from '../properties/index.js'
import { actionOf, actorOf, type CodedAction, loadedVectors, type StateVectors, type Step } from '../semantics/index.js'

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
  const found: Enabled[] = []
  successors.expand({
    successor: (kind, a, b, step) => {
      const actor = actorOf(model, kind, a)
      const after = loadedVectors(states)
      found.push({
        coded: { kind, a, b },
        action: actionOf(model, { kind, a, b }, before[a]),
        actor,
        step,
        to: states.add(state),
        after,
        inside: judge.inside(after.configuration, after.locals, after.network),
      })
      return true
    },
  })
  return found
}

/** Is a state a deadlock? */
export function isStuck(states: StateSpace, state: number): boolean {
  states.load(state)
  return states.successors.isStuck()
}

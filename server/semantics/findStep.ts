/** Finds the successor to which a given action leads. */

import { ActionKind, actorOf } from './actions.js'
import type { Step } from './locals/steps.js'
import type { Model } from './model.js'
import type { CodedAction } from './stateSpace.js'
import type { Successors } from './successors.js'

/**
 * Applies an action to the state in the vectors of `successors`. If a node acts, only the actions of this node are
 * tried, because this is much faster with many nodes.
 *
 * @param found called while the vectors hold the state after the action
 * @returns true if the action is possible
 */
export function findStep(
  model: Model,
  successors: Successors,
  { kind, a, b }: CodedAction,
  found: (step: Step | undefined) => void,
): boolean {
  let isPossible = false
  const sink = {
    successor: (otherKind: number, otherA: number, otherB: number, step: Step | undefined) => {
      if (otherKind !== kind || otherA !== a || otherB !== b) return true
      isPossible = true
      found(step)
      return false
    },
  }
  const actor = kind === ActionKind.byzantine ? -1 : actorOf(model, kind, a)
  if (actor >= 0) successors.expandNode(actor, sink)
  else successors.expand(sink)
  return isPossible
}

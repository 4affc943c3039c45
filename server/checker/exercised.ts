/** Number of local steps in which a search took each transition. */
import type { AnyStateMachine } from 'xstate'
import type { Search } from '../search/index.js'
import {
  type AnyTransition,
  type Model,
  snapshotKey,
  stateNodes,
  transitionId,
  transitionsOf,
  transitionText,
} from '../semantics/index.js'
import { sumOf } from '../wire/collections.js'
import type { ExercisedRole } from '../wire/report.js'

/**
 * Exercised transitions by role. The remembered local steps are counted once, after the search, so that
 * the search itself stays fast.
 *
 * @returns `undefined` if the search did not remember all local steps, or if a partial-order reduction left some out
 */
export function exercisedBy({ model, storage, reductions }: Search): ExercisedRole[] | undefined {
  if (storage || reductions?.partialOrder) return undefined
  const counts = new Map<AnyTransition, number>()
  const reached = model.nodes.map(() => new Set<number | string>())
  const keyOf = localKey(model)
  for (const { taken, transitions, next } of model.localStates.remembered()) {
    if (!taken) continue
    reached[model.localStates.all[next].node].add(keyOf(next))
    // A transition that one step takes twice counts once.
    for (const transition of new Set(transitions)) counts.set(transition, (counts.get(transition) ?? 0) + 1)
  }
  return Object.keys(model.protocol.nodes).map((role) => {
    const own = model.nodes.flatMap((node, index) => (node.role === role ? [index] : []))
    const [first] = own
    return {
      role,
      nodes: own.length,
      localStates: sumOf(own, (node) => reached[node].size),
      transitions: declaredIn(model.nodes[first]?.stepper.machine).map((transition) => ({
        ...transitionId(transition),
        words: transitionText(transition),
        steps: counts.get(transition) ?? 0,
      })),
    }
  })
}

const declaredIn = (machine: AnyStateMachine | undefined): AnyTransition[] =>
  machine ? stateNodes(machine.root).flatMap(transitionsOf) : []

/** Key of a local state without the time left on its timers and without its unsynced writes. */
function localKey({ localStates, clock, values, protocol }: Model): (local: number) => number | string {
  if (!clock && !protocol.faults.storage) return (local) => local
  return (local) => {
    const { snapshot, timers } = localStates.all[local]
    return snapshot ? `${snapshotKey(snapshot, values).key}|${timers.map(({ id }) => id).join()}` : 'down'
  }
}

/** Active states of a node, and the transitions that it took. */
import { transitionKey } from '../report/chart/chart.js'
import type { StateOutline } from '../report/outline.js'
import type { NodeId, NodeState, TraceStep } from '../report/trace/trace.js'
import type { JsonValue } from '../util/json.js'
import { statesOf } from '../wording/chartStates.js'

/** Returns the paths of the active states, including outer states. Empty while the node is down. */
export function activeStates({ up, value }: NodeState): Set<string> {
  const paths = new Set<string>()
  const visit = (inner: JsonValue, path: string): void => {
    paths.add(path)
    if (typeof inner === 'string') visit({}, path ? `${path}.${inner}` : inner)
    else if (typeof inner === 'object' && inner !== null && !Array.isArray(inner)) {
      for (const [key, below] of Object.entries(inner)) visit(below, path ? `${path}.${key}` : key)
    }
  }
  if (up) visit(value, '')
  return paths
}

/** Returns the node whose machine takes the transitions of a step; `undefined` if there is none. */
export function actorOf({ action }: TraceStep): NodeId | undefined {
  return 'node' in action && action.type !== 'byzantine' ? action.node : undefined
}

/** Returns the keys of the transitions that a step took. */
export function takenIn(step: TraceStep, machine: StateOutline): Set<string> {
  if (step.taken) return new Set(step.taken.filter(({ actor }) => actor === undefined).map(transitionKey))
  // A trace that was saved by an earlier version has only the descriptions of the transitions.
  const words = new Set(step.transitions)
  return new Set(
    statesOf(machine).flatMap(({ transitions }) =>
      transitions.flatMap((each) => (words.has(each.words) ? [each.key] : [])),
    ),
  )
}

/**
 * Checks that every state has a fair continuation. A timer held back by `prematureTimeouts` must still fire in a fair
 * run. So if the network never drains, no run is fair, and every liveness property would hold vacuously.
 */
import { ActionKind, isKeptOut } from '../../semantics/index.js'
import { isDischarged } from './fairGraph.js'
import type { StateGraph } from './stateGraph.js'
import { markGoalReachability, trapped } from './traps.js'

/**
 * Follows only steps that fairness forces: relying on an optional step, such as a restart, would ignore the runs that
 * omit it. Forced steps lead into a bottom component. A run over all edges of that component is fair, unless some label
 * is enabled in all its states and never discharged. Yields often.
 *
 * @param graph the graph of a complete search
 */
export function* hasFairContinuations(graph: StateGraph): Generator<void, boolean> {
  const { model, successors } = graph.search
  const isForced = (edge: number): boolean => {
    const { kind, a } = graph.actionAt(edge)
    if (kind !== ActionKind.lose) return graph.isForcedByFairness(edge)
    return isKeptOut(model.losses.causeOf(model.envelopes.all[a], successors.configuration[model.nodes.length], true))
  }
  const edgesOf = (state: number): number[] => {
    const count = graph.expand(state)
    graph.search.load(state)
    const edges: number[] = []
    for (let edge = 0; edge < count; edge++) if (isForced(edge)) edges.push(edge)
    return edges
  }
  const targetsOf = (state: number): number[] | undefined => {
    const targets = edgesOf(state).map((edge) => graph.targets[edge])
    // Runs truncated by other bounds are handled by `pendingAtBounds`.
    const isCut = targets.includes(-1) || model.timerBudgets.overdrawn(successors.configuration).length > 0
    return isCut ? undefined : targets
  }
  const isFair = (component: readonly number[]): boolean => {
    let undischarged: readonly number[] | undefined
    return component.some((state) => {
      const discharged = edgesOf(state).flatMap((edge) => graph.discharged[edge])
      const { enabled } = graph
      undischarged = (undischarged ?? enabled).filter(
        (label) => enabled.includes(label) && !isDischarged(graph, label, discharged),
      )
      return undischarged.length === 0
    })
  }
  return !(yield* markGoalReachability(graph.size, targetsOf, isFair)).includes(trapped)
}

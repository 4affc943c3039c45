/**
 * Does a fair run go on from every state? Fairness owes a timer that `prematureTimeouts` holds back. So if the network
 * never comes to rest, no run is fair, and every liveness property would hold.
 */
import { ActionKind, isKeptOut } from '../../semantics/index.js'
import { isSettled } from './fairGraph.js'
import type { StateGraph } from './stateGraph.js'
import { markStates, trapped } from './traps.js'

/**
 * The run must not depend on a step that need not happen, such as a restart, because the runs without that step would
 * then be missing. The other steps lead into a bottom component. A run that takes all of its edges is fair, unless all
 * its states owe something that none of them settles. Yields often.
 *
 * @param graph of a complete search
 */
export function* hasFairContinuations(graph: StateGraph): Generator<void, boolean> {
  const { model, successors } = graph.search
  const isForced = (edge: number): boolean => {
    const { kind, a } = graph.actionAt(edge)
    if (kind !== ActionKind.lose) return graph.isOwed(edge)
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
    // What another bound cuts is judged by `debtsAtCuts`.
    const isCut = targets.includes(-1) || model.timerBudgets.overdrawn(successors.configuration).length > 0
    return isCut ? undefined : targets
  }
  const isFair = (component: readonly number[]): boolean => {
    let unsettled: readonly number[] | undefined
    return component.some((state) => {
      const settled = edgesOf(state).flatMap((edge) => graph.settled[edge])
      const { owed } = graph
      unsettled = (unsettled ?? owed).filter((label) => owed.includes(label) && !isSettled(graph, label, settled))
      return unsettled.length === 0
    })
  }
  return !(yield* markStates(graph.size, targetsOf, isFair)).includes(trapped)
}

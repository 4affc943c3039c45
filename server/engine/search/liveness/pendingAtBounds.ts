/** Finds out whether a bound truncates a run in which an `eventually` or `leadsTo` goal is still pending. */

import { unlessThrown } from '../../../common/util/errors.js'
import { Views } from '../../semantics/index.js'
import { MessageBound } from '../bounds/messageBound.js'
import type { PendingGoalCuts } from '../parts.js'
import type { StateGraph } from './stateGraph.js'
import type { ViolatingPaths } from './violatingPaths.js'

const statesPerYield = 512

/**
 * Visits every state in which the goal is pending: reached from `entered` without leaving `among`. Any truncated step
 * from such a state counts, even a fault, an unfair step or a step to the goal. Yields often.
 *
 * @param graph the unreduced graph of a complete search
 */
export function* pendingAtBounds(
  graph: StateGraph,
  { among, entered = among }: ViolatingPaths,
): Generator<void, PendingGoalCuts> {
  const { search, size } = graph
  const { timerBudgets } = search.model
  const pending: PendingGoalCuts = { isOutside: false, timers: new Set() }
  const isPending = new Uint8Array(size)
  const open: number[] = []
  let visits = 0
  for (let first = 0; first < size; first++) {
    if (++visits % statesPerYield === 0) yield
    if (isPending[first] || !entered(first) || !among(first)) continue
    isPending[first] = 1
    for (let state: number | undefined = first; state !== undefined; state = open.pop()) {
      if (++visits % statesPerYield === 0) yield
      if (timerBudgets.slots.size > 0) {
        search.load(state)
        for (const { timer } of timerBudgets.overdrawn(search.successors.configuration))
          pending.timers.add(timerBudgets.keyOf(timer.name)!)
      }
      for (let edge = graph.expand(state) - 1; edge >= 0; edge--) {
        const target = graph.targets[edge]
        if (target < 0) pending.isOutside = true
        if (target < 0 || isPending[target] || !among(target)) continue
        isPending[target] = 1
        open.push(target)
      }
    }
  }
  return pending
}

/** Whether `within` excludes some state solely for its number of messages in flight. Yields often. */
export function* isCutByMessageCount({ search, size }: StateGraph): Generator<void, boolean> {
  const { model, successors, border } = search
  if (border.facts.read !== 'count') return false
  const [bound, views] = [new MessageBound(model.protocol.within!), new Views(model)]
  let isCut = false
  const successor = (): boolean => {
    const view = views.of(successors.configuration, successors.network) as never
    isCut ||= unlessThrown(() => !bound.admits(view) && bound.admitsAnyMessageCount(view)) ?? false
    return !isCut
  }
  for (const start of search.hasInitialStateOutside ? successors.starts : []) {
    successors.initialise(start)
    successor()
  }
  for (let state = 0; state < size && !isCut; state++) {
    if (state % statesPerYield === 0) yield
    search.load(state)
    successors.expand({ successor })
  }
  return isCut
}

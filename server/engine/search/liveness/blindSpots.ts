/** Finds regions of the state space where a safety property goes untested, because time stops or runs never quiesce. */

import { guaranteesOf } from '../../../common/report/guarantees.js'
import type { CheckReport } from '../../../common/report/report.js'
import type { Untested } from '../../../common/report/untested.js'
import { unlessFailing } from '../../confinement/index.js'
import { propertiesOf, type StatePredicate } from '../../properties/index.js'
import type { Search } from '../search.js'
import { testOf } from './liveness.js'
import { findTrap } from './traps.js'

/**
 * Reports an `openTrap` if this search lacks the graph to decide; see `seekTraps.ts`. Yields often.
 *
 * @returns the untested regions for each property that holds in all runs
 */
export function* blindSpotsOf(search: Search, report: CheckReport): Generator<void, Map<string, Untested[]>> {
  const holding = propertiesOf(search.model.protocol).filter(
    ([name]) => report.properties[name]?.verdict === 'holds' && !report.properties[name].trace,
  )
  const found = new Map<string, Untested[]>()
  if (holding.length === 0) return found
  const hasGraph = report.statistics.complete && hasAllSteps(search)
  const ofAll: Untested[] = []
  if (hasInstantSteps(search)) {
    if (!hasGraph) ofAll.push({ kind: 'openTrap', of: 'timelock' })
    else if (yield* hasTimelock(search)) ofAll.push({ kind: 'timelock' })
  }
  const hasQuiescent = holding.some(([, { kind }]) => kind === 'quiescent')
  const mayBeRestless = hasQuiescent && (!hasGraph || (yield* mayNeverQuiesce(search)))
  for (const [name, property] of holding) {
    const own = [...ofAll]
    found.set(name, own)
    if (property.kind !== 'quiescent' || !mayBeRestless) continue
    // The predicate need not be symmetric in states that are not quiescent.
    if (!hasGraph || search.reductions) own.push({ kind: 'openTrap', of: 'restless' })
    else if (yield* mayStayFalse(search, search.judge.predicate(name, property.predicate)))
      own.push({ kind: 'restless' })
  }
  return found
}

/** Whether the search has the full state graph. Symmetry is fine: it preserves reachability of symmetric goals. */
const hasAllSteps = ({ store, reductions, distributedResult }: Search): boolean =>
  store.isIndexed && !distributedResult && guaranteesOf({ reductions }).hasAllSteps

/** Whether some state cannot reach the predicate. A predicate that throws counts as true: it may assume quiescence. */
function* mayStayFalse(search: Search, predicate: StatePredicate): Generator<void, boolean> {
  const isGoal = testOf(search, predicate)
  return (yield* findTrap(search, (state) => unlessFailing(() => isGoal(state)) ?? true, undefined)) !== undefined
}

/** Whether some state cannot reach quiescence. Otherwise, `quiescent` predicates need only run in quiescent states. */
function* mayNeverQuiesce(search: Search): Generator<void, boolean> {
  const isStuck = (state: number) => {
    search.load(state)
    return search.successors.isStuck()
  }
  return (yield* findTrap(search, isStuck, undefined)) !== undefined
}

/** Whether a step can trigger another at the same instant. If not, time always passes after finitely many steps. */
export function hasInstantSteps({ model: { clock, localStates }, hasInstantStepsElsewhere }: Search): boolean {
  if (!clock) return false
  if (clock.delta === 0 || hasInstantStepsElsewhere) return true
  return localStates.all.some(({ timers }) => timers.some(({ delay }) => delay === 0))
}

/** Detects a timelock: a state from which instantaneous steps stop time forever, hiding everything due later. */
function* hasTimelock(search: Search): Generator<void, boolean> {
  const { model, successors } = search
  const mayPass = (state: number) => {
    search.load(state)
    return model.nodes.every((_, node) => successors.timeOf(node))
  }
  return (yield* findTrap(search, mayPass, undefined)) !== undefined
}

/** Parts of a complete state space from which there is no way to what a safety property judges. */

import { guaranteesOf } from '../../../common/report/guarantees.js'
import type { CheckReport } from '../../../common/report/report.js'
import type { Untested } from '../../../common/report/untested.js'
import { unlessFailing } from '../../confinement/index.js'
import { propertiesOf, type StatePredicate } from '../../properties/index.js'
import type { Search } from '../search.js'
import { testOf } from './liveness.js'
import { findTrap } from './traps.js'

/**
 * Yields often. A question that this search cannot answer gives an `openTrap`; see `seekTraps.ts`.
 *
 * @returns the findings for each property that holds in all runs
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
  const mayBeRestless = hasQuiescent && (!hasGraph || (yield* mayNeverRest(search)))
  for (const [name, property] of holding) {
    const own = [...ofAll]
    found.set(name, own)
    if (property.kind !== 'quiescent' || !mayBeRestless) continue
    // The predicate need not be symmetric in states that are not quiescent.
    if (!hasGraph || search.reductions) own.push({ kind: 'openTrap', of: 'restless' })
    else if (yield* staysFalse(search, search.judge.predicate(name, property.predicate))) own.push({ kind: 'restless' })
  }
  return found
}

/** Orbits keep the way from each state to a goal, if no renaming changes the goal. */
const hasAllSteps = ({ store, reductions, distributedResult }: Search): boolean =>
  store.isIndexed && !distributedResult && guaranteesOf({ reductions }).hasAllSteps

/** Is there a state after which the predicate can never be true? It may rely on quiescence, and throw in other states. */
function* staysFalse(search: Search, predicate: StatePredicate): Generator<void, boolean> {
  const isGoal = testOf(search, predicate)
  return (yield* findTrap(search, (state) => unlessFailing(() => isGoal(state)) ?? true, undefined)) !== undefined
}

/** If every run can come to rest, the predicate of `quiescent` need not be called in any other state. */
function* mayNeverRest(search: Search): Generator<void, boolean> {
  const isStuck = (state: number) => {
    search.load(state)
    return search.successors.isStuck()
  }
  return (yield* findTrap(search, isStuck, undefined)) !== undefined
}

/** Can a step cause another one at the same moment? If not, only finitely many keep time from passing. */
export function hasInstantSteps({ model: { clock, localStates }, hasInstantStepsElsewhere }: Search): boolean {
  if (!clock) return false
  if (clock.delta === 0 || hasInstantStepsElsewhere) return true
  return localStates.all.some(({ timers }) => timers.some(({ delay }) => delay === 0))
}

/** Steps that take no time can keep time from passing, for all nodes. Then a check never gets to what is due later. */
function* hasTimelock(search: Search): Generator<void, boolean> {
  const { model, successors } = search
  const mayPass = (state: number) => {
    search.load(state)
    return model.nodes.every((_, node) => successors.timeOf(node))
  }
  return (yield* findTrap(search, mayPass, undefined)) !== undefined
}

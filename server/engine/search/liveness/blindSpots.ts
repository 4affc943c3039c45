/** Parts of a complete state space from which there is no way to what a safety property judges. */
import type { Untested } from '../../../common/wire/untested.js'
import { propertiesOf } from '../../properties/index.js'
import { unlessFailing } from '../bounds/cuts.js'
import type { Search } from '../search.js'
import { testOf } from './liveness.js'
import { findTrap } from './traps.js'

/** The search for traps has one thread, and would take longer than the check. */
const maxStates = 1_000_000

/** Yields often. @param names of the properties that hold @returns the findings by property */
export function* blindSpotsOf(search: Search, names: readonly string[]): Generator<void, Map<string, Untested[]>> {
  const found = new Map<string, Untested[]>()
  // The graph of a reduced search lacks steps.
  if (names.length === 0 || !search.store.isIndexed || search.reductions || search.states.size > maxStates) return found
  const ofAll: Untested[] = (yield* hasTimelock(search)) ? [{ kind: 'timelock' }] : []
  for (const [name, property] of propertiesOf(search.model.protocol)) {
    if (!names.includes(name)) continue
    const isGoal =
      property.kind === 'quiescent' &&
      search.hasJudgedStuck &&
      (yield* mayNeverRest(search)) &&
      testOf(search, search.judge.predicate(name, property.predicate))
    // The predicate may rely on quiescence, and throw in other states.
    const isRestless =
      isGoal && (yield* findTrap(search, (state) => unlessFailing(() => isGoal(state)) ?? true, undefined))
    found.set(name, isRestless ? [...ofAll, { kind: 'restless' }] : ofAll)
  }
  return found
}

/** If every run can come to rest, the predicate of `quiescent` need not be called in any other state. */
function* mayNeverRest(search: Search): Generator<void, boolean> {
  const isStuck = (state: number) => {
    search.load(state)
    return search.successors.isStuck()
  }
  return (yield* findTrap(search, isStuck, undefined)) !== undefined
}

/** Steps that take no time can keep time from passing, for all nodes. Then a check never gets to what is due later. */
function* hasTimelock(search: Search): Generator<void, boolean> {
  const { model, successors } = search
  if (!model.clock) return false
  const hasInstantTimer = model.localStates.all.some(({ timers }) => timers.some(({ delay }) => delay === 0))
  if (model.clock.delta > 0 && !hasInstantTimer) return false
  const mayPass = (state: number) => {
    search.load(state)
    return model.nodes.every((_, node) => successors.timeOf(node))
  }
  return (yield* findTrap(search, mayPass, undefined)) !== undefined
}

/** Steps that take no time can keep time from passing, for all nodes. Then a check never gets to what happens later. */
import type { Search } from '../search.js'
import { findTrap } from './traps.js'

/** Is there a state after which time never passes again? Yields often. @param search must be complete */
export function* hasTimelock(search: Search): Generator<void, boolean> {
  const { model, successors } = search
  // The graph of a reduced search lacks steps.
  if (!model.clock || !search.store.isIndexed || search.reductions) return false
  const hasInstantTimer = model.localStates.all.some(({ timers }) => timers.some(({ delay }) => delay === 0))
  if (model.clock.delta > 0 && !hasInstantTimer) return false
  const mayPass = (state: number) => {
    search.load(state)
    return model.nodes.every((_, node) => successors.timeOf(node))
  }
  return (yield* findTrap(search, mayPass, undefined)) !== undefined
}

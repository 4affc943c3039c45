/** Connects the states in which a search begins with the runs of its prefix. Several may end in one state. */
import type { Model, PrefixRun } from '../semantics/index.js'
import type { ReplayableStates } from './judgedStates.js'
import { propertyOf } from './known.js'

/** Does any run owe the predicate of a property when the search begins? */
export const isOwedAtStart = ({ prefixRuns, protocol }: Model, name: string): boolean =>
  prefixRuns?.some((run) => run.owes(name)) ?? propertyOf(protocol, name)!.demand === 'once'

/**
 * One run of the prefix for each state in which a search begins, by the id of that state.
 *
 * @param name of a property. A run that owes its predicate is preferred, because the others may not violate it.
 * @param instance see `PrefixRun.owes`
 */
export function prefixRunsByEnd(space: ReplayableStates, name = '', instance?: number): Map<number, PrefixRun> {
  const found = new Map<number, PrefixRun>()
  for (const run of space.model.prefixRuns ?? []) {
    // The stored state may differ from this one in absolute times, or in numbers that only grow.
    const end = space.numberOf(run.states.at(-1)!)
    const known = found.get(end)
    if (!known || (!known.owes(name, instance) && run.owes(name, instance))) found.set(end, run)
  }
  return found
}

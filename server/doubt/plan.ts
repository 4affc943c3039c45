/** What the check of the original says about how to search the changed protocols. */
import type { CheckReport } from '../wire/report.js'

export interface Plan {
  /** Limit for a mutant in the declared environment. */
  readonly states: number
  /** Limit for each of `count` searches in wider environments. They rarely end by themselves, so they share one. */
  shareOf(count: number): number
  /** Number of states that a faithful copy has; `undefined` if it is not known. */
  readonly allStates: number | undefined
}

/** A set of messages costs about as much as ten ordinary states, or more. */
const least = { states: 30_000, sets: 3000 }

/** @param asked the option `states` */
export function planOf(checked: CheckReport, only: readonly string[], asked: number | undefined): Plan {
  const { distinct, generated, reductions } = checked.statistics
  const hasSets = reductions?.messageSets
  // A search of message sets has few states, but the search that takes turns with it has many.
  const states =
    asked ?? Math.max(least.states, 3 * Math.max(hasSets ? generated : distinct, reductions?.fullAbove ?? 0))
  const [shared, floor] = hasSets && distinct > least.sets ? [3 * distinct, least.sets] : [states, least.states]
  return {
    states,
    shareOf: (count) => asked ?? Math.max(floor, Math.ceil(shared / count)),
    // A property that is left out may have added states of its own.
    allStates: only.length === Object.keys(checked.properties).length ? allStatesIn(checked) : undefined,
  }
}

export const allStatesIn = ({ statistics: { complete, reductions, distinct } }: CheckReport): number | undefined =>
  complete && !reductions ? distinct : undefined

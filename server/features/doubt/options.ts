import type { Protocol } from '../../../protocols/model/index.js'
import { type Fields, flag, listOf, text } from '../../../protocols/model/validation/shape.js'
import type { CheckReport } from '../../common/report/report.js'
import { type CheckOptions, checkFields } from '../../engine/search/index.js'

/** Limits and accepted survivors of `doubt`. */
export interface DoubtOptions<P extends string = string>
  extends Pick<CheckOptions<P>, 'only' | 'reductions' | 'memory' | 'signal' | 'progress'> {
  /**
   * Limit on the wall time, in seconds. What is left is `undecided`. Default: 20 times as long as the check takes, and
   * at least 20 seconds; none with `expect`, so that a slow computer gives the same result.
   */
  readonly seconds?: number
  /** Limit on the states of each changed protocol. Default: three times those of the check, and at least 30,000. */
  readonly states?: number
  /** Number of threads. Default: the number of processors. */
  readonly threads?: number
  /** Whether to try the faults that the protocol does not declare. Default: `true`. */
  readonly faults?: boolean
  /** Whether to try the protocol and its surviving mutants with wider bounds. Default: `true`. */
  readonly wider?: boolean
  /** Names of exactly those mutants that the check does not kill. Default: any result is as expected. */
  readonly expect?: readonly string[]
}

export function doubtFields(protocol: Protocol): Fields<DoubtOptions> {
  const { only, reductions, memory, signal, progress, seconds, states, threads } = checkFields(protocol)
  const own = { faults: flag, wider: flag, expect: listOf(text) }
  return { only, reductions, memory, signal, progress, seconds, states, threads, ...own }
}

// What the check of the original says about how to search the changed protocols.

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

/** An audit adds to the verdicts: what they assume, what they have not tested, or what to try next. */

import type { CheckReport } from '../../common/report/report.js'
import type { Untested } from '../../common/report/untested.js'
import type { KnownProperty } from '../properties/index.js'
import type { EndedEarly, Search, SearchOptions } from '../search/index.js'

/** Each check has its own audits. The members are in the order in which it uses them. */
export interface Audit {
  /**
   * Reads every search before its verdicts are written, since their traces add steps to its tables. The search may have
   * unreachable states, or be of another protocol.
   */
  readonly read?: (finished: FinishedSearch) => SearchNotes
  /** Learns from a search whose states are all reachable. Long work is a generator that yields often. */
  examine?(search: Search, report: CheckReport): Iterable<void>
  /** Adds to the report of the whole check. */
  conclude?(report: CheckReport): CheckReport | Promise<CheckReport>
}

export interface FinishedSearch {
  readonly search: Search
  readonly options: SearchOptions
  readonly ended: EndedEarly
  /** Wall time of the search. */
  readonly seconds: number
  /** Has it visited all states, without meeting a limit? */
  readonly isComplete: boolean
}

export interface SearchNotes {
  /** What the search has not tested of a property that holds. */
  untested?(name: string, property: KnownProperty): Untested[]
  annotate?(report: CheckReport): CheckReport
}

export function* examineWith(audits: readonly Audit[], search: Search, report: CheckReport): Generator<void, void> {
  for (const audit of audits) yield* audit.examine?.(search, report) ?? []
}

/**
 * Has a search probed loops with shifted counters? Then its states are real, but its tables have steps that no run
 * takes.
 */
export const hasProbedSteps = ({ schedule }: Search): boolean => schedule.stuck?.hasGoals === true

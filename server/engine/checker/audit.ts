/** An audit annotates verdicts with what they assume, what was not tested, or what to try next. */

import type { CheckReport } from '../../common/report/report.js'
import type { Untested } from '../../common/report/untested.js'
import type { KnownProperty } from '../properties/index.js'
import type { EndedEarly, Search, SearchOptions } from '../search/index.js'

/** Each check creates its own audits, and calls their hooks in the order listed here. */
export interface Audit {
  /**
   * Inspects every search before its verdicts are written, because building traces adds steps to the search's tables.
   * The search may contain unreachable states, or belong to another protocol.
   */
  readonly read?: (finished: FinishedSearch) => SearchNotes
  /** Examines a search whose states are all reachable. The hook is a generator, so that long work can yield. */
  examine?(search: Search, report: CheckReport): Iterable<void>
  /** Adds to the report of the whole check. */
  conclude?(report: CheckReport): CheckReport | Promise<CheckReport>
}

export interface FinishedSearch {
  readonly search: Search
  readonly options: SearchOptions
  readonly ended: EndedEarly
  readonly seconds: number
  /** True if the search visited all states without hitting a limit. */
  readonly isComplete: boolean
}

export interface SearchNotes {
  /** Returns the caveats of a property that holds: the cases that the search did not test. */
  untested?(name: string, property: KnownProperty): Untested[]
  annotate?(report: CheckReport): CheckReport
}

export function* examineWith(audits: readonly Audit[], search: Search, report: CheckReport): Generator<void, void> {
  for (const audit of audits) yield* audit.examine?.(search, report) ?? []
}

/** True if the search tested loops with shifted counters, which adds unreachable steps to its step cache. */
export const hasProbedSteps = ({ schedule }: Search): boolean => schedule.stuck?.hasGoals === true

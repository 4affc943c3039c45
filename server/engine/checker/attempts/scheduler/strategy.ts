/** What the scheduler needs to know of a search that may decide properties sooner than the asked one. */
import type { Established } from '../../../../common/wire/established.js'
import type { Growing } from '../../../../common/wire/estimate.js'
import type { CheckReport, PropertyReport } from '../../../../common/wire/report.js'
import type { ExtensionLoader } from '../../../search/index.js'
import type { Attempt, Place, Proposals, Purpose } from '../attempt.js'
import type { Standing } from './standing.js'
import type { Turns } from './turns.js'

/**
 * How likely a strategy is to decide sooner than the search of all states. With `first`, a search for bugs has a short
 * job to do, for which the other one waits.
 */
export type Prospect = 'none' | 'remote' | 'slight' | 'fair' | 'even' | 'good' | 'best' | 'first'

/**
 * All that a check knows of a strategy before it loads its code. `server/strategies/index.ts` lists these records, and
 * `shareOf` turns prospects into work.
 *
 * @typeParam Own the purposes that it brings along
 */
export interface Strategy<Own extends string = never> {
  /** Does something rule it out? If that is worth telling, it is noted in the attempt's `evidence.obstacles`. */
  isRuledOut(attempt: Attempt): boolean
  /** It gets no turn until the search has more states than this; or more work, if that search pauses by work. */
  from(attempt: Attempt): number
  prospect(standing: Standing, field: Field): Prospect
  /** Is it the one that is getting somewhere? Those after it in the table may then stand back. */
  leads?(standing: Standing, field: Field): boolean
  /** While it leads, is the search of all states endless, so that no reduction of that is of use? */
  readonly leadsAlone?: true
  /** Can it finish although a value in a node rises without end? */
  readonly handlesRise?: true
  /**
   * - `runs`: only verdicts that a run shows.
   * - `holds`: only that a property holds, which includes that no node fails.
   */
  readonly gives: 'runs' | 'holds' | 'all'
  /** Loads its code. Not called if the search decides everything before its first pause, and no bound cuts it. */
  begin(attempt: Attempt): Promise<Contender>
  /** Strategies with the same place join in the order of their turns. */
  readonly joins: Place
  readonly purposes?: Readonly<Record<Own, Purpose>>
  /** Missing if its attempts use the searches of others. */
  readonly search?: ExtensionLoader
}

/** How a strategy stands among the others. */
export interface Field {
  /** Work of the search since the strategy's first turn; `undefined` before that. */
  readonly since: number | undefined
  /** Can it decide all open properties? */
  readonly coversAll: boolean
  /** The strategy before it in the table that leads. */
  readonly leader: Strategy | undefined
  /** Its own work so far. */
  readonly work: number
  /** The work of all searches that can give `holds`, in the units of a search for bugs. */
  readonly effort: number
  /** Does one of them have few states left to expand? */
  isEndNear(): boolean
  /** Has some strategy met a value that rises without end? Then no search can visit all states. */
  readonly valuesRise: boolean
  /** Is the search of all states known to have no end, and no other search likely to prove anything? */
  readonly isEndless: boolean
  /** See {@link Scouting.progress}. */
  readonly progress: number
}

export interface Scouting {
  readonly work: number
  /** How promising the signs are: from 0, which is not at all, to infinity once it searches. */
  readonly progress: number
}

/** What the search and all strategies have found out so far. */
export interface Known {
  hasRun(name: string): boolean
  /** Has nobody a verdict? */
  isOpen(name: string): boolean
  /** See {@link Field.isEndless}. */
  readonly isEndless?: boolean
  /** The values that rise in the long runs so far. */
  readonly rising?: readonly Growing[]
}

/** A strategy at work for one attempt. */
export interface Contender {
  /** Its attempts, ended or waiting. */
  readonly turns: readonly Turns[]
  readonly verdicts: CheckReport['properties']
  /** Does this verdict of its own assume that a counter rises for ever, although the code may limit it? */
  doubts?(verdict: PropertyReport): boolean
  /** May the code limit a value that seems to grow? */
  mayLimit?(growing: Growing): boolean
  readonly valuesRise?: boolean
  /** What its long runs have seen grow. */
  readonly growing?: Growing | undefined
  /** What each of its attempts has covered, if it only looks for bugs. */
  readonly established?: readonly Established[]
  /** Sentences that define what it has established, so that a stored report keeps its meaning. */
  readonly notes?: readonly string[]
  readonly suspicions?: CheckReport['suspicions']
  /** Has a value grown more often in its latest long run than it can in this many steps, and up to the end? */
  outgrows?(steps: number): boolean
  /** Its work outside of attempts, and the signs that another turn is worthwhile. */
  readonly scouting?: Scouting
  /** The properties that it may still decide. None once it has ended. */
  scopeIn(standing: Standing): readonly string[]
  /** Searches for about one portion of work. */
  takeTurn(known: Known): Proposals<void>
  /** The turns that it still gets after the search has ended. */
  lastTurns?(report: CheckReport): LastTurns | undefined
  /** Adds its verdicts to the report. @param isReplaced was the search ended because nothing was left to decide? */
  merge(report: CheckReport, isReplaced: boolean): CheckReport
}

export interface LastTurns extends Known {
  /** The work that it may have done in all. */
  readonly share: number
  isWanted(): boolean
}

// How the work of a check is shared out. A strategy that can give `holds` has a **prospect**, by the signs that the
// search of all states shows. For each unit of that search's work, it gets the weight of its prospect. The two searches
// for bugs get their weight for each unit of all that work together.

const weights: Readonly<Record<Prospect, number>> = {
  none: 0,
  remote: 1 / 64,
  slight: 1 / 16,
  fair: 1 / 4,
  even: 1,
  good: 4,
  best: 16,
  first: Number.POSITIVE_INFINITY,
}

/** A strategy starts as if the search had done this many portions since. One that needs less is a short one. */
const headStartPortions = 25

export const headStartOf = ({ attempt }: Pick<Standing, 'attempt'>): number =>
  headStartPortions * attempt.thresholds.portion

/** The work that a strategy may have done by now. */
export function shareOf({ prospect, gives }: Strategy, standing: Standing, field: Field): number {
  const base = gives === 'runs' ? field.effort : (field.since ?? 0) + headStartOf(standing)
  return weights[prospect(standing, field)] * base
}

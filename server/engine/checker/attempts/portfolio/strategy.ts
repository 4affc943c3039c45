/** What the portfolio needs to know of a search that may decide properties sooner than the full search. */

import type { Established } from '../../../../common/report/established.js'
import type { Hint } from '../../../../common/report/hints.js'
import type { CheckReport, PropertyReport } from '../../../../common/report/report.js'
import { sumOf } from '../../../../common/util/collections.js'
import type { Search } from '../../../search/index.js'
import type { Attempt } from '../attempt.js'
import type { Turns } from '../turns.js'
import type { ModelProfile } from './profile.js'

/** One line of the table in `server/strategies/index.ts`. */
export interface StrategyRow {
  readonly name: string
  /** Its work for each unit of the full search's work. */
  readonly weights: readonly [finite: number, growing: number]
  /** Portions of work that it does before the weights count. If this is negative, it waits that long. */
  readonly headStart?: readonly [finite: number, growing: number]
  /** The factor on its weight in the check of a fix. */
  readonly forFixes?: number
  /** Does it run whole checks of other protocols? Their verdicts need no follow-up. */
  readonly checksVariants?: true
  /** Does it also take turns with `order: 'hunt'`, where `novelty` takes the place of the full search? */
  readonly isRandom?: true
  /** Not called if the full search decides everything within its own head start. */
  load(): Promise<(new (attempt: Attempt) => Strategy) & Pick<typeof Strategy, 'isRuledOut'>>
}

/** What the full search and all strategies have found out. */
export interface KnownResults {
  /** Has nobody a verdict on the property? */
  isOpen(name: string): boolean
  hasRun?(name: string): boolean
  /** Missing after the full search has ended. */
  readonly profile?: ModelProfile
}

/** The state of a check between two turns. */
export interface CheckStatus extends Required<KnownResults> {
  /** The full search, which is paused. */
  readonly search: Search
  /** The work of all searches together. */
  readonly totalWork: number
  /** May the check end soon, because of an unexpected violation? */
  readonly mayGiveUp: boolean
  /** Does the check wait for a verdict on one of these properties? */
  awaits(names: readonly string[]): boolean
  hintsOn(name: string): readonly Hint[]
}

/** The turns that a strategy still gets after the full search has ended. */
export interface LastTurns extends KnownResults {
  /** The work that it may have done in all. */
  readonly maxWork: number
  isWanted(): boolean
}

/** A strategy needs only the three abstract members. */
export abstract class Strategy {
  /** Does the protocol or an option rule it out? If that is worth telling, it is noted in `evidence.obstacles`. */
  static isRuledOut(_attempt: Attempt): boolean {
    return false
  }

  /** The attempts that it has begun. */
  readonly turns: Turns[] = []
  /** Can it show that a run does not exist? Otherwise it only finds runs. */
  readonly proves: boolean = false

  constructor(readonly attempt: Attempt) {}

  /** Is it of use for the model, as far as the check knows that by now? */
  abstract appliesTo(status: CheckStatus): boolean
  /** Does about one portion of work. Only its code before the first `await` may take steps without `inTask`. */
  abstract step(known: KnownResults): Promise<void>
  abstract get verdicts(): CheckReport['properties']

  /** See `workOf`. */
  get work(): number {
    return sumOf(this.turns, ({ work }) => work)
  }

  /** Does it need the next turn whatever its weight, for example to confirm a run? */
  get isUrgent(): boolean {
    return false
  }

  /** `false` if it is known to have infinitely many states. */
  get mayFinish(): boolean {
    return this.turns.every(({ hasEnded, mayFinish }) => hasEnded || mayFinish)
  }

  /** Has it a report that takes the place of the full search's, whatever its verdicts? */
  get replacesFullSearch(): boolean {
    return false
  }

  /** Has it found a run, even if it has not reported that yet? */
  hasRun(name: string): boolean {
    return this.verdicts[name]?.trace !== undefined
  }

  /** Does a verdict of its own rest on a guess about counters, which a search of real states may overturn? */
  isGuess?(verdict: PropertyReport): boolean
  /** Does it compare only the differences of counters? */
  readonly shiftsCounters?: true
  /** Does each `holds` of its own include that no node fails? */
  readonly rulesOutErrors?: true
  /** What it has covered without a verdict. */
  coverage?(): StrategyCoverage
  /** What it knows about a property that stays unknown. */
  hintsOn?(name: string): readonly Hint[]
  lastTurns?(report: CheckReport): LastTurns | undefined
  /**
   * Adds its verdicts to the report, if they need more than to replace an `unknown`.
   *
   * @param isDecisive was the full search ended because this strategy left nothing to decide?
   */
  merge?(report: CheckReport, isDecisive: boolean): CheckReport | Promise<CheckReport>
}

export interface StrategyCoverage {
  readonly established: readonly Established[]
  /** Sentences that define what it has established, so that a stored report keeps its meaning. */
  readonly notes?: readonly string[]
  /** Runs that may be stuck. */
  readonly suspicions: NonNullable<CheckReport['suspicions']>
}

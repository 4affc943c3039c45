/** The portfolio's interface to a strategy: a search that may decide properties sooner than the full search. */

import type { Established } from '../../../../common/report/established.js'
import type { Growing } from '../../../../common/report/estimate.js'
import type { Hint } from '../../../../common/report/hints.js'
import type { RandomSearchReport } from '../../../../common/report/randomSearch.js'
import type { CheckReport } from '../../../../common/report/report.js'
import { sumOf } from '../../../../common/util/collections.js'
import type { Search } from '../../../search/index.js'
import type { Evidence } from '../../gate/evidence.js'
import type { Attempt } from '../attempt.js'
import type { Turns } from '../turns.js'
import type { ModelProfile } from './profile.js'

/** One row of the strategy table in `server/strategies/index.ts`. */
export interface StrategyRow {
  readonly name: string
  /** The strategy's share of work relative to the full search, for finite and for growing models. */
  readonly weights: readonly [finite: number, growing: number]
  /** Turns that the strategy gets before the weights apply. A negative value delays its start instead. */
  readonly headStart?: readonly [finite: number, growing: number]
  /** Multiplies the weight when the check compares a fix with a faulty version. */
  readonly forFixes?: number
  /** True if the strategy runs whole checks of protocol variants, whose evidence needs no post-processing. */
  readonly checksVariants?: true
  /** True if the strategy also runs in a random search (`order: 'hunt'`). */
  readonly isRandom?: true
  /** Imports the strategy's class. Never called if the full search finishes within its head start. */
  load(): Promise<(new (attempt: Attempt) => Strategy) & Pick<typeof Strategy, 'isRuledOut'>>
}

/** The combined results of the full search and all strategies so far. */
export interface KnownResults {
  /** True if no search has given the property a verdict yet. */
  isOpen(name: string): boolean
  hasRun?(name: string): boolean
  /** The model's profile; missing once the full search has ended. */
  readonly profile?: ModelProfile
}

/** The state of a check between two turns. */
export interface CheckStatus extends Required<KnownResults> {
  /** The full search, which is paused. */
  readonly search: Search
  readonly totalWork: number
  /** True if the check may end soon, because a property was unexpectedly violated. */
  readonly mayGiveUp: boolean
  /** True if one of the named properties still needs a verdict before the check can end. */
  awaits(names: readonly string[]): boolean
  hintsOn(name: string): readonly Hint[]
}

/** The turns that a strategy still gets after the full search has ended. */
export interface LastTurns extends KnownResults {
  /** The limit on the strategy's total work, including its earlier turns. */
  readonly maxWork: number
  isWanted(): boolean
}

/** Base class of the portfolio's strategies. A subclass only has to implement the two abstract members. */
export abstract class Strategy {
  /** True if the protocol or the options rule this strategy out. The reason may go to `observations.obstacles`. */
  static isRuledOut(_attempt: Attempt): boolean {
    return false
  }

  /** The searches that this strategy has started, each as a coroutine that runs in turns. */
  readonly turns: Turns[] = []
  /** True if the strategy can prove that no violation exists, rather than only find traces. */
  readonly proves: boolean = false

  constructor(readonly attempt: Attempt) {}

  /** True if the strategy is useful for this model, given what the check knows so far. */
  abstract appliesTo(status: CheckStatus): boolean
  /** Does one turn of work. After its first `await`, this method must run machines inside `inTask`. */
  abstract step(known: KnownResults): Promise<void>

  /** The runs and proofs that the strategy proposes. The gate decides which of them count. */
  get evidence(): readonly Evidence[] {
    return []
  }

  /** The work done so far, in the units of `workOf`. */
  get work(): number {
    return sumOf(this.turns, ({ work }) => work)
  }

  /** True if the strategy needs the next turn regardless of its weight, for example to confirm a counterexample. */
  get isUrgent(): boolean {
    return false
  }

  /** False once the strategy's own state space is known to be infinite. */
  get mayFinish(): boolean {
    return this.turns.every(({ hasEnded, mayFinish }) => hasEnded || mayFinish)
  }

  /** True if the strategy's last search has covered all that the full search would, whatever its verdicts are. */
  get replacesFullSearch(): boolean {
    return false
  }

  /** True if the strategy has found a counterexample or witness for the property that is not yet in `evidence`. */
  isAboutToShow?(name: string): boolean
  /** True if the strategy merges states whose counters differ only by a common offset. */
  readonly shiftsCounters?: true
  /** The classes of runs that the strategy has covered without reaching a verdict. */
  coverage?(): StrategyCoverage
  /** Hints for the report about a property that stays unknown. */
  hintsOn?(name: string): readonly Hint[]
  lastTurns?(report: CheckReport): LastTurns | undefined
  /**
   * Called after the strategy's last turn. It notes in `observations.obstacles` what has kept it from a verdict.
   *
   * @param report what is known without this strategy
   */
  finish?(report: CheckReport): Measurements | undefined | Promise<Measurements | undefined>
}

/** What a strategy has found out apart from verdicts. */
export interface Measurements {
  /** Its random runs. With `order: 'hunt'`, the report counts those of all strategies. */
  readonly samples?: readonly RandomSearchReport[]
  readonly threads?: number | undefined
  /** Why it could not use a reduction, in sentences. */
  readonly refusedReductions?: readonly string[]
  /** The values that keep growing, as the cause of a limit. */
  readonly growing?: Growing
}

export interface StrategyCoverage {
  readonly established: readonly Established[]
  /** Definitions of the terms in `established`, so that a stored report remains self-explanatory. */
  readonly notes?: readonly string[]
  /** Runs that seem stuck, although no loop was proved. */
  readonly suspicions: NonNullable<CheckReport['suspicions']>
}

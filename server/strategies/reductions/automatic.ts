/** Strategies that try a reduction which the author did not ask for, alongside a large full search. */

import { ProtocolError } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../common/report/report.js'
import { type Attempt, deriveAttempt } from '../../engine/checker/attempts/attempt.js'
import { unfinished } from '../../engine/checker/attempts/observations.js'
import { doMessagesGrow } from '../../engine/checker/attempts/portfolio/profile.js'
import {
  type CheckStatus,
  type LastTurns,
  type Measurements,
  Strategy,
} from '../../engine/checker/attempts/portfolio/strategy.js'
import { refusalText, searchReduced, whyNoReduction } from '../../engine/checker/attempts/reductions/refusals.js'
import { Turns, unfinishedOrNewTurns } from '../../engine/checker/attempts/turns.js'
import { type Evidence, proofsOf, runsOf } from '../../engine/checker/gate/evidence.js'
import { restartFor } from '../../engine/confinement/index.js'
import { defaultMemory, doValuesRise, ReductionRefused, type Reductions, workOf } from '../../engine/search/index.js'
import { renamingsOf, symmetryCandidates } from '../../engine/search/symmetry/candidates.js'

/** A search with a reduction. That may prove unsound at any state, so the full search continues alongside it. */
abstract class ReducedSearch extends Strategy {
  override readonly proves = true
  protected abstract readonly reduction: keyof Reductions
  /** The `reductions` settings that have not been refused yet, the most promising first. */
  protected abstract candidates: readonly Reductions[]
  readonly #refusals: string[] = []

  static override isRuledOut({ protocol, options }: Attempt): boolean {
    const { reductions = 'auto', cluster } = options
    return Boolean(cluster || reductions !== 'auto' || whyNoReduction(protocol, options))
  }

  /** Whether a reduction is worth trying. @param factor by how much it must shrink the state space to fit the limit */
  protected paysOff(_candidate: Reductions, _factor?: number): boolean {
    return true
  }

  override get evidence(): Evidence[] {
    const search = this.turns.at(-1)
    return [...runsOf(search), ...(this.replacesFullSearch ? proofsOf(search, {}) : [])]
  }

  /** A reduced search replaces the full search only if it hit no limit; otherwise it may have covered less. */
  override get replacesFullSearch(): boolean {
    return this.#reducedReport?.limits.length === 0
  }

  /** Reduces only large searches. A small full search is fast, finds the shortest runs, and reports coverage. */
  appliesTo({ profile }: CheckStatus): boolean {
    const { thresholds, options, clock } = this.attempt
    const isLate = options.seconds !== undefined && clock.secondsLeft! < options.seconds / 2
    const isLarge = profile.states > (isLate || options.reductions === 'auto' ? thresholds.some : thresholds.large)
    // No reduction makes an infinite model finite.
    return isLarge && !doValuesRise(profile) && !doMessagesGrow(profile) && this.#isWorthSearching()
  }

  async step(): Promise<void> {
    await unfinishedOrNewTurns(this.turns, () => this.#startReducedSearch()).runTurn()
  }

  override lastTurns({ statistics, limits, estimate }: CheckReport): LastTurns | undefined {
    const hitSizeLimit = limits.some(
      ({ limit }) => limit === 'memory' || limit === 'states' || limit === 'fingerprints',
    )
    if (!hitSizeLimit || statistics.distinct < this.attempt.thresholds.some) return undefined
    const factor = estimate?.states && 1 + estimate.states[0] / statistics.distinct
    const isWanted = () => this.#isWorthSearching(this.attempt.options.reductions === 'auto' ? 1 : factor)
    return { maxWork: 2.2 * workOf(statistics), isWanted, isOpen: () => true }
  }

  override finish(): Measurements {
    if (this.#reducedReport?.limits.length) this.attempt.observations.obstacles.note(this.reduction, unfinished)
    return { refusedReductions: this.#refusals }
  }

  get #reducedReport(): CheckReport | undefined {
    return this.turns.at(-1)?.report
  }

  #isWorthSearching(factor?: number): boolean {
    return !this.#reducedReport && this.candidates.length > 0 && this.paysOff(this.candidates[0], factor)
  }

  #startReducedSearch(): Turns {
    const memory = (this.attempt.options.memory ?? defaultMemory) / 2
    const options = { reductions: this.candidates[0], memory, storage: 'exact' } as const
    const isHarmless = (error: unknown) => {
      const isOfSymmetry = error instanceof ReductionRefused && error.reduction === 'symmetry'
      this.candidates = isOfSymmetry ? this.candidates.slice(1) : []
      this.#refusals.push(refusalText(error) ?? `A search with reductions has failed: ${(error as Error).message}`)
      // Such an error does not end the check: the full search may reach all its verdicts before it hits the same error.
      return error instanceof ProtocolError || restartFor(error, 'savesTooLittle') !== undefined
    }
    return new Turns(deriveAttempt(this.attempt, { options, isSpeculative: true }), isHarmless, searchReduced)
  }
}

export class PartialOrder extends ReducedSearch {
  protected readonly reduction = 'partialOrder'
  protected candidates: readonly Reductions[] = [
    ...(this.attempt.options.reductions === 'auto' ? symmetryCandidates(this.attempt.protocol) : []),
    false as const,
  ].map((symmetry) => ({ partialOrder: true, symmetry }))
}

export class Symmetry extends ReducedSearch {
  protected readonly reduction = 'symmetry'
  protected candidates: readonly Reductions[] = symmetryCandidates(this.attempt.protocol).map((symmetry) => ({
    symmetry,
  }))

  static override isRuledOut(attempt: Attempt): boolean {
    const { reductions, complete, untilViolation } = attempt.options
    return ReducedSearch.isRuledOut(attempt) || (reductions !== 'auto' && Boolean(complete || untilViolation))
  }

  /** Symmetry with few permutations saves no time, so it is used only if it saves the memory that the search needs. */
  protected override paysOff({ symmetry }: Reductions, factor = this.attempt.thresholds.renamings): boolean {
    return renamingsOf(this.attempt.protocol, symmetry as string[]) >= factor
  }
}

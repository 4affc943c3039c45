/** Strategies that try a reduction which the author did not ask for, alongside a large full search. */
import { ProtocolError } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../common/report/report.js'
import { foundAssumptions, withAssumptions } from '../../common/wording/assumptions.js'
import { type Attempt, deriveAttempt } from '../../engine/checker/attempts/attempt.js'
import { unfinished } from '../../engine/checker/attempts/evidence.js'
import { mergeVerdicts, noteReductions, verdictsWithTrace } from '../../engine/checker/attempts/merge.js'
import { doMessagesGrow } from '../../engine/checker/attempts/portfolio/profile.js'
import { type CheckStatus, type LastTurns, Strategy } from '../../engine/checker/attempts/portfolio/strategy.js'
import { currentOrNew, Turns } from '../../engine/checker/attempts/turns.js'
import { restartFor } from '../../engine/confinement/index.js'
import { defaultMemory, doValuesRise, ReductionRefused, type Reductions, workOf } from '../../engine/search/index.js'
import { renamingsOf, symmetryCandidates } from '../../engine/search/symmetry/candidates.js'
import { refusalText, searchReduced, whyNoReduction } from './refusals.js'

/** A reduction can prove unsound at any state, so the full search continues until the reduced one finishes. */
abstract class ReducedSearch extends Strategy {
  override readonly proves = true
  protected abstract readonly reduction: keyof Reductions
  /** The options that have not been refused, the most promising first. */
  protected abstract candidates: readonly Reductions[]
  readonly #refused: string[] = []

  static override isRuledOut({ protocol, options }: Attempt): boolean {
    const { reductions = 'auto', cluster } = options
    return Boolean(cluster || reductions !== 'auto' || whyNoReduction(protocol, options))
  }

  /** Whether a candidate is worth a search. @param factor the shrinkage needed, if the states do not fit */
  protected paysOff(_candidate: Reductions, _factor?: number): boolean {
    return true
  }

  get verdicts(): CheckReport['properties'] {
    return this.replacesFullSearch ? this.#report!.properties : {}
  }

  /** Only without a limit: after one, it may know less than the full search, because its runs are longer. */
  override get replacesFullSearch(): boolean {
    return this.#report?.limits.length === 0
  }

  /** A small full search is fast, finds the shortest runs, and reports what was never exercised. */
  appliesTo({ profile }: CheckStatus): boolean {
    const { thresholds, options, clock } = this.attempt
    const isLate = options.seconds !== undefined && clock.secondsLeft! < options.seconds / 2
    const isLarge = profile.states > (isLate || options.reductions === 'auto' ? thresholds.some : thresholds.large)
    // No reduction makes an infinite model finite.
    return isLarge && !doValuesRise(profile) && !doMessagesGrow(profile) && this.#isWanted()
  }

  async step(): Promise<void> {
    await currentOrNew(this.turns, () => this.#begin()).runTurn()
  }

  override lastTurns({ statistics, limits, estimate }: CheckReport): LastTurns | undefined {
    const hitSizeLimit = limits.some(
      ({ limit }) => limit === 'memory' || limit === 'states' || limit === 'fingerprints',
    )
    if (!hitSizeLimit || statistics.distinct < this.attempt.thresholds.some) return undefined
    const factor = estimate?.states && 1 + estimate.states[0] / statistics.distinct
    const isWanted = () => this.#isWanted(this.attempt.options.reductions === 'auto' ? 1 : factor)
    return { maxWork: 2.2 * workOf(statistics), isWanted, isOpen: () => true }
  }

  override merge(searched: CheckReport): CheckReport {
    const refused = [...new Set([...(searched.statistics.reductions?.refused ?? []), ...this.#refused])]
    const full = this.#refused.length > 0 ? noteReductions(searched, { refused }) : searched
    const reduced = this.#report
    if (reduced?.limits.length) this.attempt.evidence.obstacles.note(this.reduction, unfinished)
    if (!reduced || full.limits.length === 0) return full
    // The runs of the full search are at least as short.
    const runs = { ...verdictsWithTrace(reduced), ...verdictsWithTrace(full) }
    if (reduced.limits.length > 0) return mergeVerdicts(withAssumptions(full, foundAssumptions(reduced)), runs)
    return noteReductions(mergeVerdicts(reduced, runs), { fullAbove: full.statistics.distinct, refused })
  }

  get #report(): CheckReport | undefined {
    return this.turns.at(-1)?.report
  }

  #isWanted(factor?: number): boolean {
    return !this.#report && this.candidates.length > 0 && this.paysOff(this.candidates[0], factor)
  }

  #begin(): Turns {
    const memory = (this.attempt.options.memory ?? defaultMemory) / 2
    const options = { reductions: this.candidates[0], memory, storage: 'exact' } as const
    const isHarmless = (error: unknown) => {
      const isOfSymmetry = error instanceof ReductionRefused && error.reduction === 'symmetry'
      this.candidates = isOfSymmetry ? this.candidates.slice(1) : []
      this.#refused.push(refusalText(error) ?? `A search with reductions has failed: ${(error as Error).message}`)
      // The full search may decide all properties before it reaches the same error.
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

  /** A few renamings save no time, but they may save enough memory. */
  protected override paysOff({ symmetry }: Reductions, factor = this.attempt.thresholds.renamings): boolean {
    return renamingsOf(this.attempt.protocol, symmetry as string[]) >= factor
  }
}

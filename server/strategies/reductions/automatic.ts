import { ProtocolError } from '../../../protocols/model/index.js'
import type { CheckReport, ReductionReport } from '../../common/wire/report.js'
import { number } from '../../common/wire/text/amounts.js'
import { type Attempt, catchProtocolError, derive } from '../../engine/checker/attempts/attempt.js'
import { mergeVerdicts, noteReductions, shownByRun } from '../../engine/checker/attempts/merge.js'
import { doMessagesGrow } from '../../engine/checker/attempts/portfolio/profile.js'
import { type Status, Strategy } from '../../engine/checker/attempts/portfolio/strategy.js'
import { type CheckOptions, doValuesRise, type Reductions, severalOf } from '../../engine/search/index.js'
import { renamingsOf } from '../../engine/search/symmetry/candidates.js'
import { ofRoom, tryReductions, whyNoReduction } from '../refusals.js'

/** State limits of trial searches: with partial-order reduction (`ordered`), and with symmetry (`probe`). */
const maxTrialStates = { ordered: 10_000, probe: 500 }

/** Largest number of renamings that are tried if the author has not asked for reductions. */
const maxUnaskedRenamings = 24

/** The report of a reduced search, if one is of use. */
type Reduced = Promise<CheckReport | undefined>

/** Tries partial order and symmetry, in one long turn, once the full search is large. */
export class Automatic extends Strategy {
  readonly verdicts = {}
  override readonly proves = true
  /** Reasons why reductions are not used. */
  readonly refused = new Set<string>()
  /** Has the author asked for reductions? Otherwise only those are tried that cost little. */
  readonly #isAsked = this.attempt.options.reductions === 'auto'
  /**
   * Up to here no reduction is tried: a full search is fast, finds the shortest counterexamples, and reports what was never
   * exercised. By default it is higher, so that failed attempts take only a small share of the time.
   */
  readonly #maxStates = this.attempt.thresholds[this.#isAsked ? 'some' : 'large']
  #hasTried = false
  /** Report of the reduced search that replaces the search of all states. */
  #chosen: CheckReport | undefined
  /** Roles whose nodes seem interchangeable, and the number of their renamings. */
  #symmetry: { readonly roles: readonly string[]; readonly renamings: number } | undefined

  static override isRuledOut({ protocol, options }: Attempt): boolean {
    const { reductions = 'auto', cluster } = options
    return Boolean(cluster || reductions !== 'auto' || whyNoReduction(protocol, options))
  }

  override get replacesFullSearch(): boolean {
    return this.#chosen !== undefined
  }

  appliesTo({ profile }: Status): boolean {
    return !this.#hasTried && profile.states > this.#maxStates && !doValuesRise(profile) && !doMessagesGrow(profile)
  }

  async step({ search }: Status): Promise<void> {
    this.#chosen = await this.#tryFaster(search.schedule.depth)
  }

  override async merge(full: CheckReport): Promise<CheckReport> {
    const { distinct, depth } = full.statistics
    const lacksRoom = distinct > this.#maxStates && full.limits.some(({ limit }) => ofRoom.includes(limit))
    if (!this.#hasTried && !lacksRoom) return full
    if (!this.#hasTried) this.#chosen = await this.#tryFaster(depth)
    const reduced = this.#chosen ?? (await this.#trySmaller(lacksRoom))
    const refused = [...this.refused]
    if (!reduced) return noteReductions(full, { refused })
    // The counterexamples of the full search are shorter.
    return noteReductions(mergeVerdicts(reduced, shownByRun(full)), { fullAbove: this.#maxStates, refused })
  }

  /**
   * Report of a reduced search that ends sooner than the search of all states; `undefined` if none is likely to.
   *
   * @param depth number of levels that the search of all states has found
   */
  async #tryFaster(depth: number): Reduced {
    this.#hasTried = true
    const ordered = await this.#try({ partialOrder: true }, maxTrialStates.ordered)
    if (!this.#isAsked && !isCutByStates(ordered)) return ifUnlimited(ordered)
    this.#symmetry = await this.#findSymmetry()
    const symmetry = this.#symmetry?.roles
    const both = ordered && symmetry && (await this.#try({ symmetry, partialOrder: true }, maxTrialStates.ordered))
    const best = ifUnlimited(both) ?? ifUnlimited(ordered)
    if (best) return best
    const whole = ordered && isCutByStates(ordered) && (await this.#tryPartialOrder(ordered.statistics.depth > depth))
    if (whole) return whole
    if (!this.#isAsked || !this.#symmetry || this.#symmetry.renamings < this.attempt.thresholds.renamings)
      return undefined
    return await this.#search({ reductions: { symmetry } })
  }

  /** Falls back on a symmetry that saves memory but no time, if the full search has run out of room. */
  async #trySmaller(lacksRoom: boolean): Reduced {
    if (!this.#isAsked || !this.#symmetry || this.#symmetry.renamings >= this.attempt.thresholds.renamings)
      return undefined
    const { roles: symmetry, renamings } = this.#symmetry
    if (lacksRoom) return await this.#search({ reductions: { symmetry } })
    this.refused.add(
      `The reduction \`symmetry\` is not used: with only ${renamings} renamings, it is faster to visit all states.`,
    )
    return undefined
  }

  /** @param savesMuch has a short search with the reduction come further than the search of all states? */
  async #tryPartialOrder(savesMuch: boolean): Reduced {
    const report = savesMuch ? ifUnlimited(await this.#try({ partialOrder: true })) : undefined
    const why = savesMuch
      ? 'it has met a limit, too'
      : `it leaves more than ${number(maxTrialStates.ordered)} states of the first levels`
    if (report) return report
    this.refused.add(`The reduction \`partialOrder\` is not used: ${why}.`)
    this.attempt.evidence.obstacles.note('partialOrder', why)
    return undefined
  }

  /** Roles whose nodes seem interchangeable: all, or those that are accepted one by one. */
  async #findSymmetry(): Promise<ReductionReport['symmetry']> {
    const several = severalOf(this.attempt.protocol)
    let found = await this.#probeSymmetry(true, several)
    for (const role of found || several.length < 2 ? [] : several) {
      const roles = [...(found?.roles ?? []), role]
      found = (await this.#probeSymmetry(roles, roles)) ?? found
    }
    return found
  }

  async #probeSymmetry(symmetry: true | string[], roles: readonly string[]): Promise<ReductionReport['symmetry']> {
    const renamings = renamingsOf(this.attempt.protocol, roles)
    if (this.#isAsked || renamings <= maxUnaskedRenamings)
      return (await this.#try({ symmetry }, maxTrialStates.probe))?.statistics.reductions?.symmetry
    const why = `comparing the properties under all ${number(renamings)} renamings may take long`
    this.refused.add(`The reduction \`symmetry\` is not tried unless you ask for it: ${why}.`)
    return undefined
  }

  /** @param states limit of a short search. It shows no progress, because the numbers would jump back and forth. */
  async #try(reductions: Reductions, states?: number): Reduced {
    const short = states && { states: Math.min(states, this.attempt.options.states ?? states), progress: undefined }
    const report = await catchProtocolError(this.#search({ reductions, ...short }))
    if (!(report instanceof ProtocolError)) return report
    // Not fatal: the full search may decide all properties before it reaches this error.
    this.refused.add(`A search with reductions has failed: ${report.message}`)
    return undefined
  }

  #search(options: CheckOptions): Reduced {
    return tryReductions(derive(this.attempt, { options, isSpeculative: true }), this.refused)
  }
}

const isCutByStates = (report: CheckReport | undefined): boolean =>
  report?.limits.some(({ limit }) => limit === 'states') ?? false

/** The report, unless it met a limit: a cut reduced search may know less than a full one, as its runs are longer. */
const ifUnlimited = (report: CheckReport | undefined) => (report?.limits.length === 0 ? report : undefined)

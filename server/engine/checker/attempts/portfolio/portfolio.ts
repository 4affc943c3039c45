/** Runs an attempt's alternative search strategies in turns while its full search pauses, and collects evidence. */

import { type Established, joinEstablished } from '../../../../common/report/established.js'
import type { Growing } from '../../../../common/report/estimate.js'
import { bestFirst, type Hint } from '../../../../common/report/hints.js'
import type { CheckReport, PropertyReport } from '../../../../common/report/report.js'
import { withHints } from '../../../../common/report/withHints.js'
import { sumOf } from '../../../../common/util/collections.js'
import { inTask } from '../../../confinement/index.js'
import { awaitedNames } from '../../../properties/index.js'
import { doValuesRise, optionForAllStates, type Search, withoutCopies } from '../../../search/index.js'
import { acceptedAmong, type Evidence } from '../../gate/evidence.js'
import { withEvidence } from '../../gate/withEvidence.js'
import { withSuspicions } from '../../stalls.js'
import type { Attempt } from '../attempt.js'
import { isUnknownIn } from '../reports.js'
import { type PauseHandler, stateGrowthBetweenPauses } from '../turns.js'
import { endedAfterViolation, InfiniteModelCutoff, mayProve } from './infiniteCutoff.js'
import { withMeasurements } from './measurements.js'
import { isFound, observeSearch, type SearchObservations } from './profile.js'
import { finishingFactor, isFinishing, isWithinHeadStart, nextTurn, type PortfolioEntry } from './schedule.js'
import {
  decidingStrategyAmong,
  isFinal,
  mayRefuteRisingLoop,
  type PausedSearch,
  replacementBy,
  settledBy,
} from './settling.js'
import type { CheckStatus, Strategy, StrategyCoverage, StrategyRow } from './strategy.js'

export class Portfolio implements PauseHandler {
  /** True if the portfolio stopped a seemingly infinite search after an unexpected violation. */
  hasGivenUp = false
  /** The strategies' verdicts that no later search can overturn, provided that `areTracesFinal` is true. */
  readonly finalVerdicts: Record<string, PropertyReport> = {}
  /** True if, when the full search last paused, a strategy that can prove properties seemed likely to finish. */
  hasLikelyProver = false
  afterTurn: (() => Promise<void>) | undefined
  readonly #cutoff: InfiniteModelCutoff
  /** The strategies, in the order of `strategies/index.ts`. `undefined` until they are loaded. */
  #entries: PortfolioEntry[] | undefined
  /** The exhaustive search, and what was observed about it when it last paused. */
  #lastPause: { readonly search: Search; readonly attempt: Attempt; readonly signs: SearchObservations } | undefined
  #workWhenNearEnd: number | undefined
  /** The strategy whose evidence made the rest of the full search unnecessary. */
  #decidingStrategy: PortfolioEntry | undefined

  constructor(
    readonly attempt: Attempt,
    readonly rows: readonly StrategyRow[],
  ) {
    this.#cutoff = new InfiniteModelCutoff(attempt)
  }

  pauseAbove(search: Search): number {
    const { options, thresholds } = this.attempt
    if (options.order === 'hunt')
      return this.#lastPause?.search === search ? this.#lastPause.signs.work + thresholds.portion : 0
    // If an option demands all states, strategies run only after a limit is hit, unless that would leave them no time.
    if (optionForAllStates(options) && (!options.seconds || options.checkpoint)) return Number.POSITIVE_INFINITY
    return this.#lastPause?.search === search
      ? this.#lastPause.signs.states * stateGrowthBetweenPauses
      : thresholds.first
  }

  async onPause(search: Search, searched: Attempt): Promise<boolean> {
    if ((search.schedule.work ?? search.states.size) <= this.pauseAbove(search)) return false
    this.#lastPause = {
      search,
      attempt: searched,
      signs: await inTask(() => observeSearch(search, searched, this.#lastPause?.signs)),
    }
    if (!this.#entries && isWithinHeadStart(this.#pausedSearch.profile, searched)) return false
    await this.#loadStrategies()
    for (let last: PortfolioEntry | undefined; this.#mayContinue;) {
      this.#decidingStrategy = decidingStrategyAmong(this.#entries!, last, this.#pausedSearch)
      if (this.#decidingStrategy) return true
      this.hasGivenUp = await this.#cutoff.givesUp(this.#pausedSearch, this)
      if (this.hasGivenUp) return true
      last = this.#chooseNextStrategy(await this.applicable())
      if (!last) break
      await this.giveTurn(last)
    }
    return false
  }

  #chooseNextStrategy(applicable: readonly PortfolioEntry[]): PortfolioEntry | undefined {
    const { profile, attempt } = this.#pausedSearch
    const urgent = applicable.find(({ strategy }) => strategy.isUrgent)
    if (urgent) return urgent
    this.hasLikelyProver =
      !doValuesRise(profile) && applicable.some((entry) => mayProve(entry) && !entry.row.checksVariants)
    if (attempt.turns) attempt.turns.mayFinish = profile.network !== 'piling' || applicable.some(mayProve)
    if (isFinishing(profile, attempt) && profile.work < finishingFactor * (this.#workWhenNearEnd ??= profile.work))
      return undefined
    return nextTurn(applicable, profile, attempt)
  }

  /** Runs one turn of a strategy. @returns `false` if the strategy does not apply, or no time is left */
  async giveTurn(entry: PortfolioEntry): Promise<boolean> {
    const { strategy } = entry
    if (!this.#mayContinue || !(await inTask(() => strategy.appliesTo(this.status)))) return false
    await inTask(() => strategy.step(this.status))
    await this.#collect(entry)
    for (const each of settledBy(entry))
      if (isFinal(each, entry, this.#pausedSearch)) this.finalVerdicts[each.property] ??= each.found
    await this.afterTurn?.()
    return true
  }

  /** Passes a strategy's proposals through the gate. */
  async #collect(entry: PortfolioEntry): Promise<void> {
    const { strategy } = entry
    const { gate, protocol } = this.attempt
    entry.evidence = await acceptedAmong(strategy.evidence, this.attempt)
    const suspicions: StrategyCoverage['suspicions'][number][] = []
    for (const each of strategy.coverage?.().suspicions ?? [])
      if (!(await gate.faultOf(each, protocol, true))) suspicions.push(each)
    entry.suspicions = suspicions
  }

  /** Adds the evidence of the strategies that search the protocol itself, rather than a variant of it. */
  addSearches(report: CheckReport): Promise<CheckReport> {
    return this.#finishStrategies(report, (row) => !row.checksVariants)
  }

  addVariants(report: CheckReport): Promise<CheckReport> {
    return this.#finishStrategies(report, (row) => row.checksVariants === true)
  }

  /** Adds the strategies' partial results for the properties whose verdict is still `unknown`. */
  annotate(searched: CheckReport): CheckReport {
    const report = this.hasGivenUp ? endedAfterViolation(searched) : searched
    const established = this.#establishedFor(Object.keys(report.properties).filter((name) => isUnknownIn(report, name)))
    const notes = this.#strategyCoverage.flatMap(({ notes }) => notes ?? [])
    // A report that comes from the searches with reused ids already has `established`, which takes precedence.
    return withSuspicions(
      established ? { established: notes.length > 0 ? { ...established, notes } : established, ...report } : report,
      this.#suspicions,
    )
  }

  async stop(strategies = this.#strategies): Promise<void> {
    for (const turns of strategies.flatMap(({ turns }) => turns)) await turns.stop()
  }

  get status(): CheckStatus {
    const { search, profile } = this.#pausedSearch
    const isOpen = (name: string) => !isFound(search, name) && !this.hasVerdictOn(name)
    const awaited = awaitedNames(this.attempt.protocol)
    return {
      search,
      profile,
      totalWork: profile.work + this.work,
      mayGiveUp: this.#cutoff.mayGiveUp,
      isOpen,
      awaits: (names) => names.some((name) => awaited.includes(name) && isOpen(name)),
      hasRun: (name) =>
        isFound(search, name) ||
        this.#settled.some(({ property, found }) => property === name && found.trace) ||
        this.#strategies.some((each) => each.isAboutToShow?.(name)),
      hintsOn: (name) => this.hintsOn(name),
    }
  }

  get work(): number {
    return sumOf(this.#strategies, ({ work }) => work)
  }

  /** True if the model seems infinite and the check has used up the time allowed for such a model. */
  get isEndless(): boolean {
    return this.#lastPause !== undefined && this.#cutoff.isOverdue(this.#lastPause.search)
  }

  /** @param rounds how many rounds of the loop have really been taken */
  mayRefuteRisingLoop(rounds: number): boolean {
    return !this.#lastPause || mayRefuteRisingLoop(this.#pausedSearch, rounds)
  }

  get growing(): Growing | undefined {
    const { growing, copies } = this.attempt.observations.probe.rises
    return withoutCopies(growing, copies)[0]
  }

  get capped(): readonly string[] {
    return this.attempt.observations.probe.rises.capped
  }

  /** The classes of runs that the strategies have covered for the properties without a verdict. */
  get established(): Established | undefined {
    return this.#establishedFor(this.open)
  }

  /** Runs that seem to make no progress towards a liveness goal, at most one per property without a verdict. */
  get suspicions(): StrategyCoverage['suspicions'] {
    return this.open.flatMap((name) => this.#suspicions.find(({ property }) => property === name) ?? [])
  }

  /** The properties that still need a verdict before the check can end. Empty until the search first pauses. */
  get open(): string[] {
    return this.#lastPause ? awaitedNames(this.attempt.protocol).filter(this.status.isOpen) : []
  }

  hasVerdictOn(name: string): boolean {
    return this.#settled.some(({ property }) => property === name)
  }

  hintsOn(name: string): Hint[] {
    return bestFirst(this.#strategies.flatMap((each) => each.hintsOn?.(name) ?? []))
  }

  async #loadStrategies(): Promise<PortfolioEntry[]> {
    if (this.#entries) return this.#entries
    const rows = this.rows.filter(({ name }) => !this.attempt.thresholds.idle.includes(name))
    const classes = await Promise.all(rows.map((row) => row.load()))
    this.#entries = classes.flatMap((Loaded, at) =>
      Loaded.isRuledOut(this.attempt)
        ? []
        : { row: rows[at], strategy: new Loaded(this.attempt), evidence: [], suspicions: [] },
    )
    return this.#entries
  }

  async #finishStrategies(searched: CheckReport, isDue: (row: StrategyRow) => boolean): Promise<CheckReport> {
    if (!this.#entries && !isInconclusive(searched, this.attempt)) return searched
    let report = searched
    for (const entry of (await this.#loadStrategies()).filter(({ row }) => isDue(row))) {
      const { strategy } = entry
      const last = this.hasGivenUp ? undefined : await inTask(() => strategy.lastTurns?.(report))
      const isDueTurn = () => (strategy.work < last!.maxWork || strategy.isUrgent) && last!.isWanted()
      while (last && this.#mayContinue && (await inTask(isDueTurn))) await inTask(() => strategy.step(last))
      await this.stop([strategy])
      const measured = await inTask(() => strategy.finish?.(report))
      await this.#collect(entry)
      report = this.#withContributionOf(entry, measured ? withMeasurements(report, measured, strategy) : report)
    }
    return report
  }

  #withContributionOf(entry: PortfolioEntry, report: CheckReport): CheckReport {
    const { row, strategy, evidence } = entry
    const contribution = {
      evidence,
      isDecisive: entry === this.#decidingStrategy,
      isOfVariants: row.checksVariants === true,
      replacement: report.limits.length > 0 ? replacementBy(entry) : undefined,
    }
    return withHints(withEvidence(report, contribution, this.attempt), (name) => strategy.hintsOn?.(name) ?? [])
  }

  applicable(): Promise<PortfolioEntry[]> {
    const { status } = this
    return inTask(() => this.#entries!.filter(({ strategy }) => strategy.appliesTo(status)))
  }

  #establishedFor(open: readonly string[]): Established | undefined {
    return joinEstablished(
      this.#strategyCoverage.flatMap(({ established }) => established),
      open,
    )
  }

  get #strategies(): Strategy[] {
    return (this.#entries ?? []).map(({ strategy }) => strategy)
  }

  get #settled(): Evidence[] {
    return (this.#entries ?? []).flatMap(settledBy)
  }

  get #suspicions(): StrategyCoverage['suspicions'] {
    return (this.#entries ?? []).flatMap(({ suspicions }) => suspicions)
  }

  get #strategyCoverage(): StrategyCoverage[] {
    return this.#strategies.flatMap((each) => each.coverage?.() ?? [])
  }

  get #pausedSearch(): PausedSearch {
    const { search, attempt, signs } = this.#lastPause!
    const { rises } = attempt.observations.probe
    // The growth probe ignores the counters declared in `growing`, so account for them here.
    const hasCounters = this.#strategies.some(({ shiftsCounters, turns }) => shiftsCounters && turns.length > 0)
    const values = hasCounters && !doValuesRise(rises) ? 'rising' : rises.values
    return { search, attempt, profile: { ...signs, ...rises, values } }
  }

  get #mayContinue(): boolean {
    return this.attempt.clock.hasTime && !this.attempt.turns?.isStopped
  }
}

/** True if a limit or a bound truncated the search, or if a required verdict is still `unknown`. */
function isInconclusive(report: CheckReport, { protocol }: Attempt): boolean {
  const isCut = report.limits.length > 0 || Boolean(report.bounds?.length) || report.statistics.outside > 0
  return isCut || awaitedNames(protocol).some((name) => isUnknownIn(report, name))
}

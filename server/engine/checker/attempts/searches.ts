/** Runs the searches of one check, and holds what they share: progress and the checkpoint. */
import { loadAdvisor } from '../../../audits/index.js'
import type { CheckReport, LimitReport } from '../../../common/report/report.js'
import { extensions } from '../../../strategies/extensions.js'
import { type ForgottenOrders, pure } from '../../confinement/index.js'
import { type FairViolation, planOf, type Search, type SearchOptions, SearchRunner } from '../../search/index.js'
import { Model } from '../../semantics/index.js'
import type { Attempt, Checker, FollowUp } from './attempt.js'
import { AttemptClock } from './clock.js'
import { concludeSearch, withPremises } from './conclusion.js'
import { EarlyVerdicts } from './earlyVerdicts.js'
import { LivenessPasses } from './livenessPasses.js'
import { forgottenOrdersOf } from './orders.js'
import type { Portfolio } from './portfolio/portfolio.js'
import { CombinedProgress } from './progress.js'
import { isSpuriousTimeout, withoutFailedPremise } from './restarts.js'
import { unboundedTimeReport } from './shortHorizon.js'
import { type PauseHandler, pauseHandlerFor } from './turns.js'

/** Runs a search on a cluster of other hosts. */
export interface RemoteSearch {
  /**
   * @param forgotten orders of Sets, Maps and keys that the search ignores; `undefined` if it ignores none
   * @param started the start time of the check
   * @throws Restart if the check must restart
   */
  run(
    attempt: Attempt,
    forgotten: ForgottenOrders | undefined,
    started: number,
    warnings: Set<string>,
  ): Promise<CheckReport>
  close(): Promise<void>
}

/** Optional services that the caller provides to a check. */
export interface CheckHelpers {
  /** Collects a warning for each failed housekeeping task, such as deleting a file, in any search of the check. */
  readonly warnings: Set<string>
  /** In a worker thread that assists another thread's check: the task to run instead of the check itself. */
  workerTask?(first: Attempt): Promise<CheckReport>
  /** Connects to the cluster when the `cluster` option is set. @returns `undefined` if none is available */
  readonly cluster?: () => Promise<RemoteSearch | undefined>
}

export type FirstAttempt = Omit<Attempt, 'checker' | 'clock'>

/** After these limits, the checkpoint is kept, because the next check may get further. */
const resumableLimits: readonly LimitReport['limit'][] = ['seconds', 'cancelled', 'memory']

/** Timeout for user code in possibly unreachable states, until a search has measured how long steps take. */
const uncalibratedTimeoutMs = 5000

/** Maximum number of retries after a spurious timeout. Each retry quadruples the timeout. */
const maxRetries = 4

export class Searches {
  /** The checkpoint of a finished search, which is kept until the searches with finer ticks have ended. */
  #keptCheckpoint: SearchRunner['checkpoint']
  readonly #progress = new CombinedProgress()
  /** Set only if the check has a `progress` callback. */
  #earlyVerdicts: EarlyVerdicts | undefined

  constructor(
    readonly helpers: CheckHelpers,
    readonly check: (searches: Searches, attempt: Attempt, before?: FollowUp) => Promise<CheckReport>,
  ) {}

  /** Starts the check. @param work the function to run on the first attempt. Default: a single search. */
  async begin(given: FirstAttempt, work?: (first: Attempt) => Promise<CheckReport>): Promise<CheckReport> {
    const { options, declared } = given
    const checker: Checker = { search: (own) => this.run(own), check: (own, before) => this.check(this, own, before) }
    const clock = new AttemptClock(options, undefined, true, needsTimeout(given) ? uncalibratedTimeoutMs : undefined)
    const first = { ...given, checker, clock, isMain: true }
    if (work && options.progress && !options.untilViolation)
      this.#earlyVerdicts ??= new EarlyVerdicts(first, (again) =>
        new Searches({ warnings: new Set() }, this.check).begin(again),
      )
    this.#progress.early = this.#earlyVerdicts
    const report = await this.#progress.withHeartbeat(first, () => (work ?? checker.search)(first))
    given.gate.ledger.assertCovers(report, declared)
    if (!report.limits.some(({ limit }) => resumableLimits.includes(limit))) await this.#keptCheckpoint?.remove()
    this.#addWarnings(this.#keptCheckpoint?.warnings ?? [])
    return this.#earlyVerdicts ? given.gate.pass(this.#earlyVerdicts.restore(report), first) : report
  }

  /** Runs a search, restarting it whenever an assumption fails. @param portfolio runs while the search pauses */
  async run(attempt: Attempt, portfolio?: Portfolio): Promise<CheckReport> {
    if (attempt.isMain) this.#progress.partialResults = portfolio ?? {}
    for (let searched = attempt, timeouts = 0; ;) {
      const options = { ...searchOptionsOf(searched), progress: this.#progress.begin(searched) }
      const begun = searched
      try {
        const report = await this.#searchOnce(searched, options, portfolio)
        searched.gate.ledger.add(report, searched.declared)
        return report
      } catch (error) {
        const again =
          isSpuriousTimeout(error) && timeouts++ < maxRetries ? searched : withoutFailedPremise(error, searched)
        if (!again) throw error
        searched = again
      } finally {
        this.#progress.end(begun)
      }
    }
  }

  /** Runs one search without restarts, on the cluster or locally. */
  async #searchOnce(attempt: Attempt, options: SearchOptions, portfolio: Portfolio | undefined): Promise<CheckReport> {
    const { warnings } = this.helpers
    const { protocol, premises, clock } = attempt
    // Refuse what a cluster cannot do before connecting to it.
    if (options.cluster) pure(() => planOf(new Model(protocol), attempt.options))
    const cluster = options.cluster && (await this.helpers.cluster?.())
    // Bug-finding searches merge few states, so ignoring orders would cost more than it saves.
    const forgotten = options.takesTurns ? undefined : forgottenOrdersOf(protocol, premises.ignoredOrders)
    if (cluster) {
      const report = await cluster.run({ ...attempt, options }, forgotten, clock.stopwatch.startedAtMs, warnings)
      return attempt.gate.pass(withPremises(report, attempt), attempt)
    }
    const growing = premises.shortHorizon && unboundedTimeReport(protocol, premises.shortHorizon)
    const runner = await SearchRunner.begin(
      extensions,
      protocol,
      options,
      forgotten,
      premises.datesMatter,
      clock.stopwatch,
      () => loadAdvisor(options.checkpoint === undefined && !attempt.turns, growing, portfolio),
      clock.runnerFor(needsTimeout(attempt)),
    )
    const early = attempt.isMain ? this.#earlyVerdicts : undefined
    try {
      runner.isOverdue = () => clock.isOverdue
      const show = (lassos: readonly FairViolation[]) => this.#showProvisionalRuns(attempt, runner.search, lassos)
      runner.onIdle = this.#earlyVerdicts && (() => show([]).then(() => this.#earlyVerdicts!.update()))
      if (runner.checkpoint) {
        runner.checkpoint.orderRead = premises.orderRead
        runner.checkpoint.shortHorizon = premises.shortHorizon
      }
      const paths = new LivenessPasses(runner, attempt)
      if (portfolio) {
        clock.isEndless = () => portfolio.isEndless
        portfolio.afterTurn = runner.onIdle
        early?.track({ attempt, runner, paths, portfolio })
      }
      const ended = await this.#explore(runner, paths, attempt, portfolio)
      this.#progress.noteIdle(attempt, runner.search)
      clock.resumingSeconds = runner.resumingSeconds
      const { report, isFinished } = await concludeSearch(runner, paths, ended, attempt, clock.runnerFor(true), show)
      early?.conclude(report)
      if (isFinished && runner.search.model.clock && runner.search.done) this.#keptCheckpoint ??= runner.checkpoint
      else if (isFinished) await runner.checkpoint?.remove()
      return report
    } finally {
      clock.isEndless = undefined
      early?.track(undefined)
      this.#addWarnings(runner.close())
    }
  }

  async #showProvisionalRuns(attempt: Attempt, search: Search, lassos: readonly FairViolation[]): Promise<void> {
    for (const found of [...search.findings, ...lassos]) {
      if (!(await this.#earlyVerdicts?.addProvisionalRun(attempt, search, found))) continue
      this.#progress.noteIdle(attempt, search)
      this.#progress.send()
    }
  }

  /** Alternates between the search and its pause handlers. @returns the limit that stopped the search, if any */
  async #explore(runner: SearchRunner, paths: LivenessPasses, attempt: Attempt, portfolio: Portfolio | undefined) {
    const pauses: PauseHandler[] = [attempt.turns && pauseHandlerFor(attempt.turns, attempt), portfolio].flatMap(
      (each) => each ?? [],
    )
    for (;;) {
      const ended = await runner.run(
        Math.min(paths.pauseAbove, ...pauses.map((each) => each.pauseAbove(runner.search))),
      )
      if (ended !== 'paused') return ended
      this.#progress.noteIdle(attempt, runner.search)
      if ((await paths.runEarlyPassIfDue()) === 'memory') return 'memory'
      for (const each of runner.search.stopped ? [] : pauses)
        if (await each.onPause(runner.search, attempt))
          return runner.supersede(portfolio?.hasGivenUp ? 'violation' : undefined)
    }
  }

  #addWarnings(warnings: Iterable<string>): void {
    for (const warning of warnings) this.helpers.warnings.add(warning)
  }
}

/** Partial-order reduction may try unreachable steps, so it needs a timeout even if the user asked for it. */
const needsTimeout = ({ isSpeculative, options: { reductions } }: FirstAttempt): boolean =>
  isSpeculative || (typeof reductions === 'object' && Boolean(reductions.partialOrder))

/** Removes a string value of `reductions`, such as `'auto'`, which other searches implement. */
const searchOptionsOf = ({ options }: Attempt): SearchOptions =>
  typeof options.reductions === 'string'
    ? { ...options, reductions: undefined, ...(options.reductions === 'verify' && { complete: true }) }
    : options

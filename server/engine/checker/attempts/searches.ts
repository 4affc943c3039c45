/** Runs the searches of one check, and keeps what they share: its progress, its checkpoint and its earned verdicts. */
import { loadAdvisor } from '../../../audits/index.js'
import type { CheckReport, LimitReport } from '../../../common/report/report.js'
import { extensions } from '../../../strategies/extensions.js'
import { type ForgottenOrders, pure } from '../../confinement/index.js'
import { planOf, type SearchOptions, SearchRunner } from '../../search/index.js'
import { Model } from '../../semantics/index.js'
import type { Attempt, Checker, FollowUp } from './attempt.js'
import { AttemptClock } from './clock.js'
import { concludeSearch, withPremises } from './conclusion.js'
import { EarlyVerdicts } from './earlyVerdicts.js'
import { EarnedVerdicts } from './earned.js'
import { LivenessPasses } from './livenessPasses.js'
import { forgottenOf } from './orders.js'
import type { Portfolio } from './portfolio/portfolio.js'
import { CombinedProgress } from './progress.js'
import { isSpuriousTimeout, withoutPremise } from './restarts.js'
import { growthOfTime } from './shortHorizon.js'
import { type PauseHandler, pauseHandlerFor } from './turns.js'

/** Searches on other computers. */
export interface RemoteSearch {
  /**
   * @param forgotten orders of Sets, Maps and keys that the search ignores; `undefined`: it ignores none
   * @param started moment at which the check began
   * @throws Restart if the check has to begin again
   */
  run(
    attempt: Attempt,
    forgotten: ForgottenOrders | undefined,
    started: number,
    warnings: Set<string>,
  ): Promise<CheckReport>
  close(): Promise<void>
}

/** Threads and computers that help with a check. */
export interface CheckHelpers {
  /** Receives a sentence for each piece of housekeeping that fails in any search of the check. */
  readonly warnings: Set<string>
  /** In a thread that helps with the check of another one: what it does in place of that check. */
  errand?(first: Attempt): Promise<CheckReport>
  /** Connects to other computers, if the option `cluster` asks for them. @returns `undefined` if there can be none */
  readonly cluster?: () => Promise<RemoteSearch | undefined>
}

export type FirstAttempt = Omit<Attempt, 'checker' | 'clock'>

/** Limits that the next check may get past with the same checkpoint. */
const resumableLimits: readonly LimitReport['limit'][] = ['seconds', 'cancelled', 'memory']

/** Without a plain search before it, nothing tells how long the first steps take, which analyse the user's code. */
const uncalibratedTimeoutMs = 5000

/** The timeout is four times as long after each. */
const maxTimeouts = 4

export class Searches {
  /** The checkpoint of a finished search, which is kept until the searches with finer ticks have ended. */
  #keptCheckpoint: SearchRunner['checkpoint']
  readonly #earned = new EarnedVerdicts()
  readonly #progress = new CombinedProgress()
  /** Only if somebody follows the progress. */
  #early: EarlyVerdicts | undefined

  constructor(
    readonly helpers: CheckHelpers,
    readonly check: (searches: Searches, attempt: Attempt, before?: FollowUp) => Promise<CheckReport>,
  ) {}

  /** @param work all that the check does with its first attempt. Default: one search. */
  async begin(given: FirstAttempt, work?: (first: Attempt) => Promise<CheckReport>): Promise<CheckReport> {
    const { options, declared } = given
    const checker: Checker = { search: (own) => this.run(own), check: (own, before) => this.check(this, own, before) }
    const clock = new AttemptClock(options, undefined, true, needsTimeout(given) ? uncalibratedTimeoutMs : undefined)
    const first = { ...given, checker, clock, isMain: true }
    if (work && options.progress && !options.untilViolation)
      this.#early ??= new EarlyVerdicts(first, (again) =>
        new Searches({ warnings: new Set() }, this.check).begin(again),
      )
    this.#progress.early = this.#early
    const report = await this.#progress.during(first, () => (work ?? checker.search)(first))
    this.#earned.assertCovers(report, declared)
    if (!report.limits.some(({ limit }) => resumableLimits.includes(limit))) await this.#keptCheckpoint?.remove()
    this.#warn(this.#keptCheckpoint?.warnings ?? [])
    return this.#early?.restore(report) ?? report
  }

  /** Searches until no premise fails. @param portfolio takes its turns while the search pauses */
  async run(attempt: Attempt, portfolio?: Portfolio): Promise<CheckReport> {
    if (attempt.isMain) this.#progress.answer = portfolio ?? {}
    for (let searched = attempt, timeouts = 0; ;) {
      const options = { ...searchOptionsOf(searched), progress: this.#progress.begin(searched) }
      const begun = searched
      try {
        const report = await this.#searchOnce(searched, options, portfolio)
        this.#earned.add(report, searched.declared)
        return report
      } catch (error) {
        const again = isSpuriousTimeout(error) && timeouts++ < maxTimeouts ? searched : withoutPremise(error, searched)
        if (!again) throw error
        searched = again
      } finally {
        this.#progress.end(begun)
      }
    }
  }

  /** On a cluster, or here. */
  async #searchOnce(attempt: Attempt, options: SearchOptions, portfolio: Portfolio | undefined): Promise<CheckReport> {
    const { warnings } = this.helpers
    const { protocol, premises, clock } = attempt
    // Refuse what a cluster cannot do before connecting to it.
    if (options.cluster) pure(() => planOf(new Model(protocol), attempt.options))
    const cluster = options.cluster && (await this.helpers.cluster?.())
    // The searches for bugs merge few states, so ignoring orders would cost more than it saves.
    const forgotten = options.takesTurns ? undefined : forgottenOf(protocol, premises.ignoredOrders)
    if (cluster)
      return withPremises(await cluster.run({ ...attempt, options }, forgotten, clock.started, warnings), attempt)
    const growing = premises.shortHorizon && growthOfTime(protocol, premises.shortHorizon)
    const runner = await SearchRunner.begin(
      extensions,
      protocol,
      options,
      forgotten,
      premises.datesMatter,
      clock.started,
      () => loadAdvisor(options.checkpoint === undefined && !attempt.turns, growing, portfolio),
      clock.runnerFor(needsTimeout(attempt)),
    )
    const early = attempt.isMain ? this.#early : undefined
    try {
      runner.isOverdue = () => clock.isOverdue
      runner.onIdle = this.#early && (() => this.#early!.update())
      if (runner.checkpoint) {
        runner.checkpoint.orderRead = premises.orderRead
        runner.checkpoint.shortHorizon = premises.shortHorizon
      }
      const paths = new LivenessPasses(runner, attempt)
      if (portfolio) {
        clock.isEndless = () => portfolio.isEndless
        portfolio.afterTurn = runner.onIdle
        early?.follow({ attempt, runner, paths, portfolio })
      }
      const ended = await this.#explore(runner, paths, attempt, portfolio)
      this.#progress.noteIdle(attempt, runner.search)
      clock.resumingSeconds = runner.resumingSeconds
      const { report, isFinished } = await concludeSearch(runner, paths, ended, attempt, clock.runnerFor(true))
      early?.conclude(report)
      if (isFinished && runner.search.model.clock && runner.search.done) this.#keptCheckpoint ??= runner.checkpoint
      else if (isFinished) await runner.checkpoint?.remove()
      return report
    } finally {
      clock.isEndless = undefined
      early?.follow(undefined)
      this.#warn(runner.close())
    }
  }

  /** @returns the limit that has ended the search, if any */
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
      if ((await paths.judgeFirstLevels()) === 'memory') return 'memory'
      for (const each of runner.search.stopped ? [] : pauses)
        if (await each.onPause(runner.search, attempt))
          return runner.supersede(portfolio?.hasGivenUp ? 'violation' : undefined)
    }
  }

  #warn(warnings: Iterable<string>): void {
    for (const warning of warnings) this.helpers.warnings.add(warning)
  }
}

/** Partial order tries steps that no run may take, even if the author has asked for it. */
const needsTimeout = ({ isSpeculative, options: { reductions } }: FirstAttempt): boolean =>
  isSpeculative || (typeof reductions === 'object' && Boolean(reductions.partialOrder))

/** `reductions` as a word asks for other searches. The attempt itself searches without reductions. */
const searchOptionsOf = ({ options }: Attempt): SearchOptions =>
  typeof options.reductions === 'string'
    ? { ...options, reductions: undefined, ...(options.reductions === 'verify' && { complete: true }) }
    : options

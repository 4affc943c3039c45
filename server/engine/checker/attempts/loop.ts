/** The one loop that runs the attempts of a check. It gives each its options, time and signal, and keeps the checkpoint. */

import { loadAdvisor } from '../../../audits/index.js'
import type { CheckReport, LimitReport } from '../../../common/wire/report.js'
import { purposes, searches, strategies } from '../../../strategies/index.js'
import { sharesOf } from '../../../strategies/shares.js'
import {
  type ForgottenOrders,
  inTask,
  now,
  pure,
  type SliceRunner,
  Slices,
  Speculation,
} from '../../confinement/index.js'
import { defaultMemory, graceAfter, planOf, type SearchOptions, SearchRunner } from '../../search/index.js'
import { Model } from '../../semantics/index.js'
import type { Attempt, FollowUp, Probe, Proposal, Proposals, Purpose, Request } from './attempt.js'
import { concludeSearch, withPremises } from './conclusion.js'
import { EarlyVerdicts } from './earlyVerdicts.js'
import { EarnedVerdicts } from './earned.js'
import { forgottenOf } from './orders.js'
import { PathJudging } from './pathJudging.js'
import { JointProgress } from './progress.js'
import { retryTimeout } from './rules/beginAgain.js'
import { Scheduler } from './scheduler/scheduler.js'
import { takeTurns } from './scheduler/turns.js'
import { growthOfTime } from './shortHorizon.js'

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
export interface Helpers {
  /** Receives a sentence for each piece of housekeeping that fails in any search of the check. */
  readonly warnings: Set<string>
  /** Shares a hunt with other threads. @param here hunts in this one */
  hunters?(options: SearchOptions, here: (own: SearchOptions) => Promise<CheckReport>): Promise<CheckReport>
  /** In a thread that helps with the check of another one: what it does in place of the first attempt. */
  errand?(first: Attempt): Proposals
  /** Connects to other computers, if the option `cluster` asks for them. @returns `undefined` if there can be none */
  readonly cluster?: () => Promise<RemoteSearch | undefined>
}

/** Limits that the next check may get past with the same checkpoint. */
const resumable: readonly LimitReport['limit'][] = ['seconds', 'cancelled', 'memory']

/** Without a plain search before it, nothing tells how long the first steps take, which analyse the user's code. */
const uncalibratedTimeoutMs = 5000

/** Work on an attempt, which stops whenever a rule proposes another one. See {@link Proposals}. */
type Work = AsyncGenerator<Request, CheckReport, CheckReport | undefined>
type Result<Report> = { readonly report: Report } | { readonly error: unknown }

/** An attempt that has begun. */
class OpenAttempt {
  readonly started = now()
  readonly followUps: readonly FollowUp[]
  readonly scheduler: Scheduler
  /** Time spent on verifying a checkpoint, which does not count towards the limit. */
  resumingSeconds = 0
  hasProposed = false
  /** Is its search running, or waiting for its turn? */
  isSearching = false
  #isOverdue = false
  /** One for the whole check. */
  readonly speculation: Speculation

  constructor(
    readonly attempt: Attempt,
    readonly proposer?: OpenAttempt,
  ) {
    const secondsLeft = () => this.secondsLeft
    const timeoutMs = needsTimeout(attempt) ? uncalibratedTimeoutMs : undefined
    this.speculation = proposer?.speculation ?? new Speculation(secondsLeft, timeoutMs)
    const scheduler = new Scheduler({ strategies, sharesOf }, attempt, secondsLeft, () => this.isOverdue, this.isMain)
    this.scheduler = scheduler
    const follow = (rule: Purpose['rules'][number] | undefined): FollowUp | FollowUp[] => {
      if (typeof rule !== 'string') return rule?.(attempt, secondsLeft, scheduler) ?? []
      if (rule === 'audits') return attempt.audits.flatMap((audit) => follow(audit.rule))
      return Object.entries(strategies).flatMap(([name, { joins }]) => (joins === rule && scheduler.enlist(name)) || [])
    }
    this.followUps = [...[takeTurns, retryTimeout, ...purposes[attempt.purpose].rules].flatMap(follow), scheduler]
  }

  get spentSeconds(): number {
    return (this.attempt.options.spentSeconds ?? 0) + (now() - this.started) / 1000 - this.resumingSeconds
  }

  get secondsLeft(): number | undefined {
    const { seconds } = this.attempt.options
    return seconds && Math.max(0, seconds - this.spentSeconds)
  }

  /** Is this the attempt that was asked for, or one with which that has begun again? */
  get isMain(): boolean {
    return !this.proposer || (this.attempt.purpose === 'incident' && this.proposer.isMain)
  }

  /** The time for an endless model ends the main search and all that takes turns with it, but not what follows it. */
  get isOverdue(): boolean {
    if (!this.isMain) return this.proposer!.isOverdue
    if (!this.isSearching || this.#checkSeconds < this.attempt.thresholds.endlessSeconds) return false
    this.#isOverdue ||= this.scheduler.isOutgrown
    return this.#isOverdue
  }

  get #checkSeconds(): number {
    return this.proposer ? this.proposer.#checkSeconds : (now() - this.started) / 1000
  }

  /** Completes a proposal with what it inherits from this attempt. */
  accept(proposal: Proposal): Attempt {
    const { inherits, isSpeculative = this.attempt.isSpeculative } = purposes[proposal.purpose]
    const own = this.attempt.options
    const inherited: SearchOptions = inherits ? Object.fromEntries(inherits.map((name) => [name, own[name]])) : own
    // All attempts share the time of the check, unless they have a limit of their own.
    const sharesTime = inherited.seconds !== undefined && proposal.options?.seconds === undefined
    const spentSeconds = sharesTime ? this.spentSeconds : 0
    const options = { ...inherited, spentSeconds, ...proposal.options }
    return { ...this.attempt, isSpeculative, ...proposal, options }
  }

  /** Other work has no limit, and shows how slow the protocol and the computer are. */
  runnerFor(isSpeculative = false): SliceRunner {
    return (work) => (isSpeculative ? this.speculation.run(work) : this.speculation.calibrate(work))
  }

  async runProbe(probe: Probe, hasGrace = false): Promise<void> {
    const { signal, memory = defaultMemory, seconds = Number.POSITIVE_INFINITY } = this.attempt.options
    const maxSeconds = seconds + (hasGrace ? graceAfter(seconds) : 0)
    let isOver = false
    const untilOver = function* () {
      for (const _ of probe.run()) {
        if (isOver) return
        yield
      }
    }
    await new Slices(() => {
      isOver = signal?.aborted || this.isOverdue || this.spentSeconds >= maxSeconds || probe.bytes > memory
    }, this.runnerFor(probe.isSpeculative)).run(untilOver())
  }
}

export class AttemptLoop {
  /** The checkpoint of a finished search, which is kept until the searches with finer ticks have ended. */
  #keptCheckpoint: SearchRunner['checkpoint']
  readonly #earned = new EarnedVerdicts()
  readonly #progress = new JointProgress(purposes)
  /** Only if somebody follows the progress. */
  #early: EarlyVerdicts | undefined

  constructor(readonly helpers: Helpers) {}

  /** Runs an attempt, and all that follow from it. */
  async run(first: Attempt): Promise<CheckReport> {
    if (first.options.progress && first.purpose === 'asked' && !first.options.untilViolation)
      this.#early ??= new EarlyVerdicts(first, (again) => new AttemptLoop({ warnings: new Set() }).run(again))
    this.#progress.early = this.#early
    const report = await this.#progress.during(first, () => this.#runAll(first))
    return this.#early?.restore(report) ?? report
  }

  async #runAll(first: Attempt): Promise<CheckReport> {
    const begin = (attempt: Attempt, proposal: Proposal, proposer?: OpenAttempt) => {
      const open = new OpenAttempt(attempt, proposer)
      const errand = proposer ? undefined : this.helpers.errand?.(attempt)
      return { proposal, open, work: errand ? runErrand(errand) : this.#settle(open) }
    }
    // Each attempt on the stack needs the result of the one above it.
    const stack = [begin(first, first)]
    const waiting = new Map<Proposal, typeof stack>()
    let result: Result<CheckReport | undefined> = { report: undefined }
    for (let top = stack.pop(); top; top = stack.pop()) {
      try {
        const step: IteratorResult<Request, CheckReport> =
          'error' in result ? await top.work.throw(result.error) : await top.work.next(result.report)
        result = { report: step.done ? step.value : undefined }
        if (step.done) continue
        const request = step.value
        stack.push(top)
        if ('load' in request) {
          await request.load()
          continue
        }
        if ('suspend' in request) {
          const suspended = stack.splice(stack.findIndex(({ open }) => open.attempt.turns === request.suspend))
          waiting.set(suspended[0].proposal, suspended)
          continue
        }
        top.open.hasProposed = true
        await this.#early?.update()
        if ('probe' in request) await top.open.runProbe(request.probe, request.hasGrace)
        else {
          stack.push(...(waiting.get(request) ?? [begin(top.open.accept(request), request, top.open)]))
          // An attempt that has ended must not keep its states in memory.
          waiting.delete(request)
        }
      } catch (error) {
        result = { error }
      }
    }
    if ('error' in result) throw result.error
    const report = result.report!
    this.#earned.assertCovers(report, first.declared)
    if (!report.limits.some(({ limit }) => resumable.includes(limit))) await this.#keptCheckpoint?.remove()
    this.#warn(this.#keptCheckpoint?.warnings ?? [])
    return report
  }

  /** Searches until no rule asks for a retry, then passes the result through the rules. */
  async *#settle(open: OpenAttempt): Work {
    let result: Result<CheckReport> | undefined
    let searched = open.attempt
    for (const { prepare } of open.followUps) {
      if (!prepare) continue
      yield* inTasks(prepare())
      searched = { ...searched, options: { ...searched.options, spentSeconds: open.spentSeconds } }
    }
    while (!result) {
      try {
        const report = yield* this.#search(open, searched)
        this.#earned.add(report, searched.declared)
        result = { report }
      } catch (error) {
        let retry: Attempt | undefined
        for (const followUp of open.followUps) retry ??= followUp.retry?.(error, searched)
        if (retry) searched = retry
        else result = { error }
      }
    }
    // The report of a resumed search also counts the time of earlier checks.
    const countedFrom = 'report' in result ? now() - 1000 * result.report.statistics.seconds : open.started
    for (const followUp of open.followUps) result = yield* inTasks(applyRule(followUp, result))
    if ('error' in result) throw result.error
    const { report } = result
    if (!open.hasProposed) return report
    const seconds = Math.max(report.statistics.seconds, (now() - countedFrom) / 1000)
    return { ...report, statistics: { ...report.statistics, seconds } }
  }

  async *#search(open: OpenAttempt, attempt: Attempt): Work {
    if (open.isMain) this.#progress.answer = open.scheduler
    open.isSearching = true
    try {
      return yield* this.#searchWith(open, attempt, {
        ...searchOptionsOf(attempt),
        ...(open.isMain && attempt.options.order === 'hunt' && { firstRuns: attempt.earlier?.suspects }),
        progress: this.#progress.begin(attempt),
      })
    } finally {
      open.isSearching = false
      this.#progress.end(attempt)
    }
  }

  /** One search: on a cluster, with other hunters, or here. */
  async *#searchWith(open: OpenAttempt, attempt: Attempt, options: SearchOptions): Work {
    const { hunters, warnings } = this.helpers
    const { protocol, premises } = attempt
    // Refuse what a cluster cannot do before connecting to it.
    if (options.cluster) pure(() => planOf(new Model(protocol), attempt.options))
    const cluster = options.cluster && (await this.helpers.cluster?.())
    const isVerified = attempt.purpose === 'verification' || attempt.options.reductions === 'verify'
    if (hunters && options.order === 'hunt' && !isVerified && !options.takesTurns)
      return hunters(options, (own) =>
        new AttemptLoop({ warnings }).run({ ...attempt, purpose: 'ownThread', options: own }),
      )
    // The searches for bugs merge few states, so ignoring orders would cost more than it saves.
    const seeksBugs = options.order === 'hunt' && options.takesTurns
    const forgotten = seeksBugs ? undefined : forgottenOf(protocol, premises.ignoredOrders)
    const { started, followUps } = open
    if (cluster) {
      const report = await cluster.run({ ...attempt, options }, forgotten, started, warnings)
      return withPremises(report, attempt)
    }
    const growing = premises.shortHorizon && growthOfTime(protocol, premises.shortHorizon)
    const advisor = () => loadAdvisor(options.checkpoint === undefined && !attempt.turns, growing, open.scheduler)
    const runSlice = open.runnerFor(needsTimeout(attempt))
    const runner = await SearchRunner.begin(
      searches,
      protocol,
      options,
      forgotten,
      premises.datesMatter,
      started,
      advisor,
      runSlice,
    )
    runner.isOverdue = () => open.isOverdue
    const early = open.isMain ? this.#early : undefined
    runner.onRest = this.#early && (() => this.#early!.update())
    try {
      if (runner.checkpoint) {
        runner.checkpoint.orderRead = premises.orderRead
        runner.checkpoint.shortHorizon = premises.shortHorizon
      }
      const paths = new PathJudging(runner, attempt)
      early?.follow({ attempt, runner, paths, scheduler: open.scheduler })
      const nextPause = () =>
        Math.min(paths.pauseAbove, ...followUps.flatMap((followUp) => followUp.pauseAbove?.(attempt) ?? []))
      let ended = await runner.run(nextPause())
      while (ended === 'paused') {
        this.#progress.noteRest(attempt, runner.search)
        if ((await paths.judgeFirstLevels()) === 'memory') {
          ended = 'memory'
          break
        }
        let isSuperseded = false
        for (const followUp of runner.search.stopped ? [] : followUps)
          if (followUp.onPause) isSuperseded ||= yield* inTasks(followUp.onPause(runner.search, attempt))
        const why = open.scheduler.hasGivenUp ? 'violation' : undefined
        ended = await (isSuperseded ? runner.supersede(why) : runner.run(nextPause()))
      }
      this.#progress.noteRest(attempt, runner.search)
      open.resumingSeconds = runner.resumingSeconds
      const { report, isFinished } = await concludeSearch(runner, paths, ended, attempt, open.runnerFor(true))
      early?.conclude(report)
      if (isFinished && runner.search.model.clock && runner.search.done) this.#keptCheckpoint ??= runner.checkpoint
      else if (isFinished) await runner.checkpoint?.remove()
      return report
    } finally {
      early?.follow(undefined)
      this.#warn(runner.close())
    }
  }

  #warn(warnings: Iterable<string>): void {
    for (const warning of warnings) this.helpers.warnings.add(warning)
  }
}

/** Partial order tries steps that no run may take, even if the author has asked for it. */
const needsTimeout = ({ isSpeculative, options: { reductions } }: Attempt): boolean =>
  isSpeculative || (typeof reductions === 'object' && Boolean(reductions.partialOrder))

/** A rule may take steps between its proposals. */
function inTasks<T>(proposals: Proposals<T>): AsyncIterable<Request, T, CheckReport | undefined> {
  return {
    [Symbol.asyncIterator]: () => ({
      next: (report) => inTask(() => proposals.next(report as CheckReport)),
      throw: (error) => inTask(() => proposals.throw(error)),
    }),
  }
}

async function* runErrand(errand: Proposals): Work {
  return yield* inTasks(errand)
}

function* applyRule(followUp: FollowUp, result: Result<CheckReport>): Proposals<Result<CheckReport>> {
  try {
    if ('error' in result) return followUp.onError ? { report: yield* followUp.onError(result.error) } : result
    const report = followUp.amend?.(result.report) ?? result.report
    return { report: followUp.onReport ? yield* followUp.onReport(report) : report }
  } catch (error) {
    return { error }
  }
}

/** `reductions` as a word is meant for the rules. The attempt itself searches without reductions. */
const searchOptionsOf = ({ options }: Attempt): SearchOptions =>
  typeof options.reductions === 'string'
    ? { ...options, reductions: undefined, ...(options.reductions === 'verify' && { complete: true }) }
    : options

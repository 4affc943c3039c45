/**
 * All runs of a simulation, few or thousands: gives them to threads, and adds the results to the tally in the order of
 * the runs. The report does not depend on the number of threads.
 */

import os from 'node:os'
import type { Protocol } from '../../../../protocols/model/index.js'
import { refuseMissingStates } from '../../../audits/vacuity/simulatedNames.js'
import type { RunRecord, SimulationProgress, SimulationReport } from '../../../common/report/simulation/simulation.js'
import { hooks } from '../../../engine/code/hooks.js'
import { now, pure } from '../../../engine/confinement/index.js'
import { propertiesOf } from '../../../engine/properties/index.js'
import { stalledClients } from '../account.js'
import { reportOf } from '../report.js'
import { toMillis } from '../run/time.js'
import { OptionError, type Options } from '../setting.js'
import { causesOf } from './causes.js'
import { Coverage } from './coverage.js'
import { Guidance, generation } from './guidance.js'
import { LocalRunner, type OtherMachines, type Runner, type ThreadPool } from './runner.js'
import { Tally } from './tally.js'
import { type Plan, type Result, Work } from './work.js'

const progressIntervalMs = 250
/** Maximum number of recent events that a progress report includes for playback. */
const maxSceneEvents = 250
/** Helper threads are started only if one thread would need at least this long. */
const minSecondsForThreads = 1.5
/** Target duration of a batch of runs, in seconds: long enough to amortise the messages between threads. */
const batchSeconds = 0.1
const maxPerPiece = 64

/** Extra options from the program that embeds the simulator. */
export interface Embedding {
  readonly progress: ((progress: SimulationProgress) => void) | undefined
  readonly threadPool: ThreadPool | undefined
  readonly cluster: OtherMachines | undefined
}

export class Campaign {
  readonly #started = now()
  readonly #work: Work
  readonly #own: LocalRunner
  readonly #runs: number
  readonly #seed: number
  readonly #coverage: Coverage
  readonly #tally: Tally
  readonly #guidance: Guidance | undefined
  readonly #others: Runner[] = []
  #dispatcher: Dispatcher | undefined
  /** Duration of a run in seconds, estimated from the first run. */
  #pace = 1
  #isOver = false
  #reportedAt = now()
  #known = 0

  /** @param options result of `mergedOptions` */
  constructor(
    readonly protocol: Protocol,
    readonly options: Options,
    readonly embedding: Embedding,
  ) {
    const { runs = 1, seed = 1, guided = false } = options
    this.#runs = runs
    this.#seed = seed
    this.#work = pure(() => new Work(protocol, options))
    this.#tally = new Tally(soughtOf(this.#work.setting.protocol, options), this.#work.setting)
    this.#own = new LocalRunner(this.#work, () => this.#pause())
    this.#coverage = new Coverage(this.#work.coverage.declared, runs)
    this.#guidance = guided ? new Guidance(protocol, options) : undefined
  }

  #audit(): void {
    const { notes, early, warnings } = this.#tally
    if (!notes) return
    for (const warning of hooks.runAudit!.warningsOf(notes, this.#work.setting.protocol, early === 0))
      warnings.add(warning)
  }

  /** Makes all runs, and the report. @param showsRun false if only the totals are of interest */
  async report(showsRun: boolean): Promise<SimulationReport> {
    const { signal } = this.options
    if (signal?.aborted) throw new OptionError('The simulation was stopped before its first run.')
    const { promise: stopped, resolve } = Promise.withResolvers<void>()
    const stop = () => {
      // Let the next progress report through at once, because some work continues after the cancellation.
      this.#reportedAt = Number.NEGATIVE_INFINITY
      resolve()
    }
    signal?.addEventListener('abort', stop)
    try {
      await this.#all(stopped)
      this.#audit()
      const seconds = (now() - this.#started) / 1000
      const millisecondsOf = new Map(this.#work.setting.memory.millisecondsOf)
      const first = this.#work.first as RunRecord
      const failing = this.#tally.violations[0]?.plan
      // After a cancellation, the first run is reported as far as it got, and no other run starts.
      const isFirst = failing === undefined || failing.number === 0 || signal?.aborted
      const record = isFirst ? first : await this.#own.perform(this.#work.record(failing))
      const plan = failing ?? { number: 0, seed: this.#seed }
      const shown = showsRun && !signal?.aborted ? await this.#own.perform(this.#work.closeUp(plan, record)) : record
      const runners = [this.#own, ...this.#others]
      const { setting } = this.#work
      const causes = await causesOf(setting, this.options, this.#tally, runners, (property, searched) =>
        this.#reportProgress({ property, searched }),
      )
      const report = reportOf(setting, this.#tally, {
        shown,
        causes,
        seconds,
        millisecondsOf,
        asked: this.#runs,
        threads: runners.length,
        coverage: this.#coverage.report(),
      })
      refuseMissingStates(setting.memory.model, report)
      return report
    } finally {
      this.#isOver = true
      signal?.removeEventListener('abort', stop)
      this.embedding.threadPool?.end()
      this.embedding.cluster?.end()
    }
  }

  /** Names of the metrics that are counts or fractions. A run without such a metric counts as 0. */
  get counted(): readonly string[] {
    return this.#tally.means.counted
  }

  /** Clients that waited for a response until the end of a run. */
  get stalled(): readonly string[] {
    return stalledClients(this.#work.setting, this.#tally)
  }

  async #all(stopped: Promise<void>): Promise<void> {
    const before = now()
    const [first] = await this.#own.run([{ number: 0, seed: this.#seed }])
    this.#pace = (now() - before) / 1000
    let goesOn = this.#take(first) && !this.options.signal?.aborted
    for (let from = 1; goesOn && from < this.#runs;) {
      const left = this.#runs - from
      const plans = this.#guidance
        ? this.#guidance.next(from, Math.min(left, generation - (from % generation)))
        : Array.from({ length: left }, (_, index) => ({ number: from + index, seed: this.#seed + from + index }))
      const dispatcher = new Dispatcher(plans, this.#own, {
        take: (result) => {
          goesOn = this.#take(result)
          return goesOn
        },
        size: () => Math.min(maxPerPiece, Math.ceil(batchSeconds / this.#pace)),
      })
      this.#dispatcher = dispatcher
      if (from === 1) {
        this.embedding.cluster?.start(first, (runner) => this.#join(runner))
        const ready = this.#startThreads(first)
        // If the number of threads is given, wait until they are ready.
        if (this.options.threads !== undefined) await Promise.race([ready, stopped])
      }
      const all = dispatcher.all([this.#own, ...this.#others])
      await Promise.race([all, stopped])
      dispatcher.end()
      if (this.options.signal?.aborted) {
        // A run that was cut short would distort the figures, but its violation must not be lost.
        for (const result of await dispatcher.rest())
          if (result.summary.ended !== 'cancelled' || result.summary.violations.length > 0)
            goesOn &&= this.#take(result)
        return
      }
      from += plans.length
    }
  }

  /** Starts helper threads, if there is a pool and enough work to justify the start-up cost. */
  async #startThreads({ plan, summary }: Result): Promise<void> {
    const { threadPool } = this.embedding
    const { threads } = this.options
    if (!threadPool || threads === 1) return
    if (threads === undefined && this.#pace * (this.#runs - 1) < minSecondsForThreads) return
    const wanted = Math.min(threads ?? Math.min(threadPool.most, os.availableParallelism()), this.#runs) - 1
    const joined = threadPool.start(wanted).map(async (starting) => {
      const runner = await starting
      const [again] = await runner.run([plan])
      // If another thread gets a different result, for example because a cell reads the clock, it cannot be used.
      if (again.summary.hash !== summary.hash) return threadPool.reportDifference?.()
      this.#join(runner)
    })
    await Promise.allSettled(joined)
  }

  #join(runner: Runner): void {
    if (this.#isOver) return
    this.#others.push(runner)
    this.#dispatcher?.join(runner)
  }

  /** Adds the next result. @returns whether more runs are wanted */
  #take(result: Result): boolean {
    const isViolating = result.summary.violations.length > 0
    const news = this.#coverage.add(result.fresh)
    this.#guidance?.learn(result.plan, news)
    this.#tally.add(result)
    return !(isViolating && this.options.failFast)
  }

  /** Called between two slices of this thread's work. */
  #pause(): void {
    const { effort } = this.#work
    if (this.options.signal?.aborted) pure(() => this.#work.stop())
    // Progress sent after the report would be attributed to the next simulation.
    if (!this.#isOver) this.#reportProgress(effort && { property: effort.property, steps: effort.smallest })
  }

  /** Sends a progress report, unless the last one was just sent. @param shrinking the violation that is being shrunk */
  #reportProgress(shrinking: SimulationProgress['shrinking']): void {
    const { runs = 1 } = this.options
    const { current } = this.#work
    const { progress } = this.embedding
    const elapsed = now() - this.#reportedAt
    if (!progress || elapsed < progressIntervalMs) return
    const tally = this.#tally
    const events = tally.events + (current?.log.count ?? 0)
    const first = tally.violations[0]?.run.violations[0]
    const violated =
      first ?? (current?.violations[0] && { ...current.violations[0], at: toMillis(current.violations[0].at) })
    progress({
      protocol: this.protocol.name,
      run: Math.min(runs, tally.count + 1),
      runs,
      time: toMillis(current?.time ?? 0),
      duration: toMillis(this.#work.setting.duration),
      eventsPerSecond: Math.max(0, Math.round(((events - this.#known) / elapsed) * 1000)),
      ...(violated && { violated: { property: violated.property, at: violated.at } }),
      ...(shrinking && { shrinking }),
      ...(current?.film && { scene: current.film.cut('now', maxSceneEvents) }),
      ...(runs > 1 && { violating: tally.violating, nothingNew: this.#coverage.nothingNew }),
    })
    this.#reportedAt = now()
    this.#known = events
  }
}

/** Names of the `reachable` properties whose times are measured; empty if nothing is measured. */
const soughtOf = (protocol: Protocol, { metrics }: Options): readonly string[] =>
  metrics === false || (Array.isArray(metrics) && metrics.length === 0)
    ? []
    : propertiesOf(protocol).flatMap(([name, { isGoal }]) => (isGoal ? [name] : []))

export interface Dispatched {
  /** Takes the next result. @returns `false` if no more results are wanted */
  take(result: Result): boolean
  /** Number of runs in a batch. */
  size(): number
}

/**
 * Gives runs to runners, and takes the results in the order of the runs, so that the speed of the runners does not
 * matter.
 */
class Dispatcher {
  readonly #runners: Runner[] = []
  #over = false
  #next = 0
  #wanted = 0
  readonly #waiting = new Map<number, Result>()
  readonly #active: Promise<void>[] = []
  #ownWork: Promise<void> | undefined
  #failed: (error: unknown) => void = () => {}

  /** @param plans in the order of their numbers, which are consecutive @param own this thread's runner */
  constructor(
    readonly plans: readonly Plan[],
    readonly own: LocalRunner,
    readonly to: Dispatched,
  ) {
    this.#wanted = plans[0]?.number ?? 0
  }

  /** @returns a promise that is resolved when all results are taken, or no more are wanted */
  async all(runners: readonly Runner[]): Promise<void> {
    const failed = new Promise<void>((_, reject) => {
      this.#failed = reject
    })
    for (const runner of runners) this.join(runner)
    const done = async () => {
      for (const work of this.#active) await work
    }
    await Promise.race([done(), failed])
  }

  /** Takes no more results, and gives no more work. */
  end(): void {
    this.#over = true
  }

  /** The results that were not taken before the {@link end}, once this thread has left its runs. */
  async rest(): Promise<Result[]> {
    await this.#ownWork
    return [...this.#waiting.values()].sort((a, b) => a.plan.number - b.plan.number)
  }

  /** Lets another runner take part. */
  join(runner: Runner): void {
    if (this.#runners.includes(runner)) return
    this.#runners.push(runner)
    // A helper thread gets two batches at a time, so that it never idles.
    for (let piece = 0; piece < (runner === this.own ? 1 : 2); piece++) {
      const work = this.#serve(runner)
      work.catch(this.#failed)
      this.#active.push(work)
      if (runner === this.own) this.#ownWork = work
    }
  }

  async #serve(runner: Runner): Promise<void> {
    while (!this.#over && this.#next < this.plans.length) {
      const from = this.#next
      this.#next = Math.min(this.plans.length, from + Math.max(1, this.to.size()))
      const plans = this.plans.slice(from, this.#next)
      // If a helper thread fails, this thread repeats its runs, so that the error's stack points to the user's code.
      const results = await (runner === this.own
        ? this.own.run(plans)
        : runner.run(plans).catch(() => (this.#over ? [] : this.own.repeat(plans))))
      for (const result of results) this.#waiting.set(result.plan.number, result)
      this.#hand()
    }
  }

  #hand(): void {
    for (;;) {
      const result = this.#waiting.get(this.#wanted)
      if (!result || this.#over) return
      this.#waiting.delete(this.#wanted)
      this.#wanted++
      if (!this.to.take(result)) this.#over = true
    }
  }
}

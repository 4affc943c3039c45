/** Runs a search in time slices, with progress reports and checkpoints, until it finishes or hits a limit. */

import os from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import type { CheckProgress } from '../../common/report/report.js'
import {
  type ForgottenOrders,
  inTask,
  now,
  pause,
  pure,
  restartFor,
  type SliceRunner,
  Slices,
  slice,
  TimedOut,
  unlimited,
} from '../confinement/index.js'
import { Model, withCodeOf } from '../semantics/index.js'
import { type ExtensionLoader, type LoadedPlan, searchOf } from './assemble.js'
import { CallLoops } from './callLoops.js'
import { Checkpoint } from './checkpoint/checkpoint.js'
import { isOutOfMemory } from './core/coreMemory.js'
import { assertPrepared, assertPreparedFor } from './incidents.js'
import { Liveness } from './liveness/liveness.js'
import { LongWaits } from './longWaits.js'
import { defaultMemory, type Ended, endlessSeconds, graceAfter, secondsOf, startThreadsAfter } from './options.js'
import { isUnlimited } from './optionTable.js'
import { planOf, type SearchOptions, type SearchPlan } from './plan.js'
import { type Advisor, Progress } from './progress.js'
import { ReductionRefused } from './reductions/refusal.js'
import type { Search } from './search.js'
import type { Stopwatch } from './stopwatch.js'
import { collectGarbage } from './storage/tableStore.js'

const processors = os.availableParallelism()

/** Interval between progress reports while a checkpoint is being written, in milliseconds. */
const savingIntervalMs = 100

/** Time allowed for advice after an interrupt. A kernel that stays silent for five seconds is killed. */
const interruptGraceSeconds = 1

export class SearchRunner {
  readonly progress: Progress
  checkpoint: Checkpoint | undefined
  search: Search
  /** True if the search was stopped while paused, because other strategies had made it unnecessary. */
  isSuperseded = false
  /** Time that this check has taken to verify its checkpoint. */
  resumingSeconds = 0
  /** Tests whether the check has hit the time limit for seemingly infinite models. */
  isOverdue = (): boolean => false
  /** Called between two time slices, so that the check can do other work. */
  onIdle: (() => Promise<void>) | undefined
  #isPaused = false
  #interruptedAtSeconds = Number.POSITIVE_INFINITY
  /** Wall time that earlier checks spent on this search; `undefined` unless it resumes from a checkpoint. */
  #secondsBeforeCheckpoint: number | undefined
  /** Value of {@link seconds} when the search was last saved. */
  #savedAtSeconds = 0
  /** True if the search has advanced since its last checkpoint, and its tables are intact. */
  #hasUnsavedProgress = false
  /** Detects when to restart with reused call ids; `undefined` if that is not allowed. */
  #callLoopDetector: CallLoops | undefined
  /** Detects when to restart with jumps over idle time; `undefined` if that is not allowed. */
  readonly #longWaitDetector: LongWaits | undefined

  private constructor(
    model: Model,
    readonly plan: SearchPlan & LoadedPlan,
    readonly options: SearchOptions,
    readonly stopwatch: Stopwatch,
    readonly loadAdvisor: (() => Promise<Advisor>) | undefined,
    readonly runSlice: SliceRunner,
  ) {
    this.search = this.#buildSearch(model)
    const { task, askedFor } = options
    const mayReuseCalls =
      !this.search.sampled && !plan.partialOrder && !askedFor?.partialOrder && (!task || task.mayReuseCalls)
    if (mayReuseCalls && !model.callNumbers) this.#callLoopDetector = new CallLoops()
    if (plan.couldJump && !plan.jumps) this.#longWaitDetector = new LongWaits()
    if (plan.disk === 'at once') for (const _ of this.search.compact('asked'));
    this.checkpoint = options.checkpoint === undefined ? undefined : new Checkpoint(this.search, options)
    this.progress = new Progress(options.progress)
  }

  /**
   * Creates a runner, at the initial states or at the end of a checkpoint.
   *
   * @param searches the extension loaders of all strategies
   * @param forgotten orders of Sets, Maps and keys that the search ignores; `undefined` if it ignores none
   * @param datesMatter true to distinguish states by absolute time
   * @param stopwatch started with the check
   * @param runSlice runs one slice. After a timeout, the search's tables are corrupt and must not be read.
   */
  static async begin(
    searches: readonly ExtensionLoader[],
    protocol: Protocol,
    options: SearchOptions,
    forgotten: ForgottenOrders | undefined,
    datesMatter: boolean,
    stopwatch: Stopwatch,
    loadAdvisor?: () => Promise<Advisor>,
    runSlice = unlimited,
  ): Promise<SearchRunner> {
    const searched = options.milestones ? withCodeOf(protocol, options.milestones) : protocol
    const model = pure(() => new Model(searched, undefined, forgotten))
    model.datesMatter = datesMatter
    const plan = await inTask(() => pure(() => planOf(model, options)))
    const extensions = await Promise.all(searches.flatMap((row) => (row.isNeeded(plan, options) ? row.load() : [])))
    const runner = await inTask(() =>
      pure(() => new SearchRunner(model, { ...plan, extensions }, options, stopwatch, loadAdvisor, runSlice)),
    )
    runner.#secondsBeforeCheckpoint = await runner.checkpoint?.load().catch((error) => {
      runner.close()
      throw error
    })
    return runner
  }

  /** Wall time of the whole search in seconds, including the earlier checks that it resumes. */
  get seconds(): number {
    return this.stopwatch.seconds + (this.#secondsBeforeCheckpoint ?? 0)
  }

  /**
   * Explores until no states are left or a limit is hit, and then writes the checkpoint if there was a limit. If memory
   * runs out, it continues with fingerprints.
   *
   * @param pauseAbove see {@link Search.pauseAbove}. The pause point is independent of the number of threads.
   * @returns the limit; `undefined` if no states are left; after `paused`, call this again or {@link supersede}
   */
  async run(pauseAbove = Number.POSITIVE_INFINITY): Promise<Ended | 'paused' | undefined> {
    const start = this.#isPaused ? this.#doHousekeeping() : this.#resumeFromCheckpoint()
    this.#isPaused = false
    try {
      const ended = (await start) ?? (await this.#exploreWithRestarts(pauseAbove))
      this.#isPaused = ended === 'paused'
      return ended === 'paused' ? ended : ended && (await this.#endEarly(ended))
    } catch (error) {
      // The check now fails or restarts without the reduction, so the reduced search's checkpoint is useless.
      if (restartFor(error, 'savesTooLittle') || error instanceof ReductionRefused) await this.checkpoint?.remove()
      throw error
    } finally {
      if (!this.#isPaused) this.search.expander.stopThreads?.()
    }
  }

  /** Stops a paused search that is no longer needed, by default as if it had been interrupted. */
  supersede(why: Ended = 'cancelled'): Promise<Ended> {
    this.isSuperseded = true
    this.search.expander.stopThreads?.()
    return this.#endEarly(why)
  }

  async #endEarly(ended: Ended): Promise<Ended> {
    if (this.search.error) throw this.search.error
    if (ended === 'cancelled') this.progress.reportInterrupt(this.search)
    await this.save()
    if (this.options.signal?.aborted) this.#interruptedAtSeconds = this.seconds
    return ended
  }

  /** Writes the checkpoint, if there is one. Reports progress meanwhile, so that the kernel does not look stuck. */
  async save(): Promise<void> {
    if (!this.checkpoint || !this.#hasUnsavedProgress) return
    this.#hasUnsavedProgress = false
    this.#savedAtSeconds = this.seconds
    const written = this.checkpoint.write(this.seconds).then(() => true)
    while (!(await Promise.race([written, sleep(savingIntervalMs, false, { ref: false })])))
      this.progress.report(this.search, () => ({ doing: 'saving' }))
  }

  /**
   * Runs post-processing work in slices, with progress reports.
   *
   * @param stage names the work in progress reports
   * @returns the limit that stopped the work; `undefined` if it finished
   */
  async complete<T>(
    work: Iterator<T, void>,
    stage: (lastYielded: T | undefined) => CheckProgress['stage'],
    isOver = () => false,
    runSlice = this.runSlice,
  ): Promise<'seconds' | 'cancelled' | undefined> {
    let ended: 'seconds' | 'cancelled' | undefined
    let last: IteratorResult<T, void> | undefined
    const untilEnded = function* () {
      for (; !ended; yield) {
        last = work.next()
        if (last.done) return
      }
    }
    const slices = new Slices(() => {
      if (isOver()) ended = 'seconds'
      else if (this.options.signal?.aborted) ended = 'cancelled'
      else this.progress.report(this.search, () => stage(last?.value as T))
    }, runSlice)
    await slices.run(untilEnded())
    return ended
  }

  /** Stops the threads and removes the temporary files. @returns a warning for each clean-up that failed */
  close(): string[] {
    const { files } = this.search.store
    this.search.expander.stopThreads?.()
    files.close()
    return [...(this.checkpoint?.warnings ?? []), ...files.folder.warnings]
  }

  /** True once the grace period has expired too, so that even post-processing must stop. */
  get isGraceOver(): boolean {
    if (this.seconds >= this.#interruptedAtSeconds + interruptGraceSeconds) return true
    const limit = secondsOf(this.search, this.options) ?? Number.POSITIVE_INFINITY
    return this.usedSeconds >= limit + graceAfter(limit)
  }

  /** The time that counts towards the limit, which excludes resuming from a checkpoint. */
  get usedSeconds(): number {
    return this.stopwatch.countedFor(this.options) - this.resumingSeconds + (this.options.spentSeconds ?? 0)
  }

  /**
   * Checking liveness or finding every failure takes about as long as the search, so in those cases the search stops at
   * half time. The exception is a search past its widest BFS level, which may still finish.
   */
  get #isTimeUp(): boolean {
    const { search, options } = this
    const limit = secondsOf(search, options) ?? Number.POSITIVE_INFINITY
    if (this.usedSeconds >= limit) return true
    const spent = options.spentSeconds ?? 0
    if (this.usedSeconds - spent < (limit + graceAfter(limit) - spent) / 2) return false
    const [first, second, third] = search.levelEnds.slice(-3)
    const isNarrowing = third - second < second - first
    const seeksFailures = options.everyFailure === true && search.findings.length > 0
    return !isNarrowing && (seeksFailures || new Liveness(search).isNeeded)
  }

  get #hasViolation(): boolean {
    const { findings, livenessViolations, model } = this.search
    if (livenessViolations.size > 0) return true
    return findings.some(({ property }) => !traitsOf(model.protocol.properties[property].kind).isGoal)
  }

  get #isMemoryFull(): boolean {
    return this.search.store.isFull || this.search.bytes > (this.options.memory ?? defaultMemory)
  }

  /** Re-evaluates the properties in the states of a checkpoint. This work does not count towards the time limit. */
  async #resumeFromCheckpoint(): Promise<Ended | undefined> {
    const { search, checkpoint, options } = this
    if (!checkpoint || this.#secondsBeforeCheckpoint === undefined) return undefined
    if (search.states.size > startThreadsAfter.states) search.expander.startThreads?.(options.threads ?? processors)
    const ended = await this.complete(checkpoint.judgeAgain(), () => undefined)
    // Do not restart to reuse call ids, because that would discard a checkpoint written by an earlier release.
    if (checkpoint.hasNumberedIds && this.#callLoopDetector?.areFoundIn(search)) this.#callLoopDetector = undefined
    this.resumingSeconds = this.stopwatch.countedFor(options)
    this.#savedAtSeconds = this.seconds
    return ended
  }

  #buildSearch(model: Model): Search {
    return searchOf(model, this.options, this.plan)
  }

  #startOver(): void {
    this.close()
    this.search = pure(() => this.#buildSearch(new Model(this.search.model.protocol, this.search.model)))
  }

  #replaceCheckpoint({ file, orderRead, shortHorizon, outdatedBy }: Checkpoint): void {
    this.#startOver()
    if (this.plan.disk === 'at once') pure(() => [...this.search.compact('asked')])
    this.checkpoint = pure(() => new Checkpoint(this.search, this.options))
    this.checkpoint.orderRead = orderRead
    this.checkpoint.shortHorizon = shortHorizon
    const change = {
      ids: 'generated other ids',
      stores: 'modelled its stores differently',
      aliases: 'kept no aliases or holes in its states',
      syncs: 'let no crash come between two syncs',
      isolation: 'cut an isolated node off from fewer nodes',
      timeouts: 'counted more timeouts as premature',
      losses: 'lost fewer messages in a crash or a partition',
    }[outdatedBy!]
    this.checkpoint.warnings.add(
      `The checkpoint "${file}" is of a release that ${change}, which led to other states. The search began again.`,
    )
  }

  async #exploreWithRestarts(pauseAbove: number): Promise<Ended | 'paused' | undefined> {
    const { checkpoint } = this
    if (checkpoint?.outdatedBy) await inTask(() => this.#replaceCheckpoint(checkpoint))
    this.search.pauseAbove = pauseAbove
    const ended = await this.#explore()
    if (ended === 'next round') {
      this.close()
      this.search = await inTask(() => pure(() => this.#buildSearch(this.search.model)))
      return this.#exploreWithRestarts(pauseAbove)
    }
    if (ended !== 'exhausted') return ended
    if (this.search.error) throw this.search.error
    this.#hasUnsavedProgress = false
    if (this.plan.disk === 'never' || !this.search.store.isIndexed) return 'memory'
    // The tables may be incomplete, so the search starts over, with its states on disk.
    await inTask(() => this.#startOver())
    pure(() => [...this.search.compact('restart')])
    collectGarbage()
    return this.#exploreWithRestarts(pauseAbove)
  }

  /** Moves states to disk, if the plan allows it. @returns the limit that ends the search; `undefined` if there is room */
  async #freeMemory(): Promise<Ended | undefined> {
    const { store } = this.search
    if (!store.isIndexed) store.spill()
    else if (this.plan.disk !== 'never' && store.files.folder.isUsable) {
      const cut = await this.complete(
        this.search.compact('full'),
        (share = 0) => ({ doing: 'storing', share }),
        () => this.#isTimeUp,
      )
      if (cut) return cut
    }
    return this.#isMemoryFull ? 'memory' : undefined
  }

  /** @returns `exhausted` if an allocation has failed */
  async #explore(): Promise<Ended | 'paused' | 'exhausted' | 'next round' | undefined> {
    const { search, options } = this
    for (;;) {
      this.#hasUnsavedProgress = true
      try {
        // If the last time slice stopped in the middle of an expansion, end this slice as soon as the search is
        // consistent. Otherwise the search might never be consistent between two slices.
        const explore = () => search.run(now, now() + slice, !search.isConsistent)
        const hasEnded = await inTask(() => pure(() => this.runSlice(explore)))
        assertPrepared(search.model)
        if (this.#callLoopDetector?.areFoundIn(search)) assertPreparedFor(search.model.protocol, ['manyCalls'])
        if (this.#longWaitDetector?.areFoundIn(search)) assertPreparedFor(search.model.protocol, ['longWait'])
        if (hasEnded) return undefined
        // Interleaved searches check memory only at the end of a turn, which is deterministic, unlike a time slice.
        const isAtRest = options.takesTurns ? search.isPaused : search.isConsistent
        const cut = isAtRest && this.#isMemoryFull && (await this.#freeMemory())
        if (cut) return cut
      } catch (error) {
        if (isOutOfMemory(error)) return 'exhausted'
        if (restartFor(error, 'round')) return 'next round'
        if (error instanceof TimedOut) throw error
        // A restart for a missing feature takes precedence, because the error may occur only past the limit on child
        // actors, or after another unhandled error.
        if (error instanceof ProtocolError) assertPrepared(search.model)
        throw error
      }
      if (options.untilViolation && search.isConsistent && this.#hasViolation) return 'cancelled'
      if (this.progress.isLong) this.progress.advisor ??= await this.loadAdvisor?.()
      const ended = search.isPaused ? 'paused' : await this.#doHousekeeping()
      if (ended) return ended
    }
  }

  /** Starts threads, saves and reports progress as needed. @returns the limit that stops the search, if any */
  async #doHousekeeping(): Promise<Ended | undefined> {
    const { search, options, checkpoint, progress } = this
    const { signal, threads = processors } = options
    const { isConsistent } = search
    if (search.states.size > startThreadsAfter.states || this.seconds > startThreadsAfter.seconds)
      search.expander.startThreads?.(threads)
    if (isConsistent && this.#isTimeUp) return 'seconds'
    if (isConsistent && this.isOverdue()) return 'endless'
    const isLate = isUnlimited(search, options) && this.usedSeconds - (options.spentSeconds ?? 0) >= endlessSeconds
    if (isConsistent && isLate && (await inTask(() => progress.advisor?.findGrowth(search)))) return 'endless'
    await pause()
    if (isConsistent) await this.onIdle?.()
    // Do not save while an error is deferred, because a checkpoint cannot store that error.
    const isDue = checkpoint && this.seconds >= this.#savedAtSeconds + checkpoint.intervalSeconds
    if (isDue && isConsistent && !search.error && !signal?.aborted) await this.save()
    // Without a checkpoint or findings nobody reads the states, so the search need not be consistent to end.
    if (signal?.aborted && (isConsistent || !(checkpoint || search.findings.length))) return 'cancelled'
    const stage = options.task?.stage
    await inTask(() => progress.report(search, stage && (() => stage)))
    return undefined
  }
}

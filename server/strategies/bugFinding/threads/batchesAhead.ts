/**
 * Worker threads run upcoming batches of a random search ahead of time, and record each turn. When the check reaches
 * such a batch, it replays the turns and counts their work as its own, so its result does not depend on the threads.
 */
import os from 'node:os'
import { omit } from 'es-toolkit'
import type { Established } from '../../../common/report/established.js'
import type { RandomSearchReport } from '../../../common/report/randomSearch.js'
import type { Channel } from '../../../common/threads/channel.js'
import type { Pool } from '../../../common/threads/pool.js'
import type { Attempt } from '../../../engine/checker/attempts/attempt.js'
import { verdictsWithTrace } from '../../../engine/checker/attempts/reports.js'
import { Batch, type BatchPlan } from '../batch.js'
import { type BatchEnd, type BatchState, type BatchTask, taskOf } from './batchTask.js'

/** The limit on threads. The main thread also runs all other searches, and could not keep up with more workers. */
const maxThreads = 8

type BatchWorker = Channel<BatchTask, BatchEnd>

export class BatchesAhead {
  readonly #maxThreads: number
  readonly #workers: BatchWorker[] = []
  /** The batches that workers have started, keyed by the JSON of their `BatchTask`. */
  readonly #recordings = new Map<string, BatchRecording>()
  #hasStarted = false

  constructor(
    readonly attempt: Attempt,
    readonly pool: Pool<BatchTask, BatchEnd>,
  ) {
    this.#maxThreads = Math.min(attempt.options.threads ?? os.availableParallelism(), pool.maxThreads, maxThreads)
  }

  get threads(): number {
    return 1 + this.#workers.length
  }

  /** Returns the recorded batch for a plan; `undefined` if no thread has started it. */
  take(plan: BatchPlan, isHarmless: Batch['isHarmless']): Batch | undefined {
    const key = JSON.stringify(taskOf(this.attempt, plan))
    const recording = this.#recordings.get(key)
    this.#recordings.delete(key)
    return recording && new RecordedBatch(this.attempt, plan, isHarmless, recording)
  }

  /** Assigns upcoming batches to idle threads, and cancels obsolete batches. @param next the expected next plan */
  prepare(next: BatchPlan): void {
    const first = this.#maxThreads > 1 ? taskOf(this.attempt, next) : undefined
    if (!first) return
    if (!this.#hasStarted) this.#startWorkers()
    // The main thread runs every nth batch itself, where n is the number of threads.
    const isOwn = (seed: number) => (seed - (this.attempt.options.seed ?? 1)) % this.#maxThreads === 0
    const seeds = Array.from({ length: this.#maxThreads }, (_, ahead) => first.seed + ahead).filter(
      (seed) => !isOwn(seed),
    )
    const tasks = new Map(seeds.map((seed) => ({ ...first, seed })).map((task) => [JSON.stringify(task), task]))
    for (const [key, recording] of this.#recordings) {
      if (tasks.has(key)) continue
      recording.cancel()
      this.#recordings.delete(key)
    }
    for (const [key, task] of tasks) {
      const worker = this.#workers.find(({ isIdle, isClosed }) => isIdle && !isClosed)
      if (worker && !this.#recordings.has(key)) this.#recordings.set(key, new BatchRecording(worker, task))
    }
  }

  end(): void {
    if (this.#hasStarted) this.pool.end()
  }

  #startWorkers(): void {
    this.#hasStarted = true
    // A restarted check may have left the threads of its first attempt running.
    this.pool.end()
    // A worker thread that fails to load the protocol is left out.
    for (const ready of this.pool.start(this.#maxThreads - 1))
      ready.then(
        (worker) => this.#workers.push(worker),
        () => undefined,
      )
  }
}

/** The turns of a batch, as they arrive from another thread. */
class BatchRecording {
  readonly states: BatchState[] = []
  /** The batch's final state. Resolves to `undefined` if the batch or its thread fails. */
  readonly end: Promise<BatchEnd | undefined>
  readonly #abortController = new AbortController()
  #onState: (() => void) | undefined

  constructor(worker: BatchWorker, task: BatchTask) {
    const progress = (state: object) => {
      this.states.push(state as BatchState)
      this.#onState?.()
    }
    this.end = worker.ask(task, { signal: this.#abortController.signal, progress }).catch(() => undefined)
  }

  /** Waits for the batch's state after the given turn. @param signal cancels the batch */
  async after(turn: number, signal: AbortSignal | undefined): Promise<BatchState | BatchEnd | undefined> {
    if (turn < this.states.length) return this.states[turn]
    const cancel = () => this.cancel()
    signal?.addEventListener('abort', cancel)
    const end = await Promise.race([this.end, new Promise<void>((resolve) => (this.#onState = resolve))])
    signal?.removeEventListener('abort', cancel)
    return this.states[turn] ?? end
  }

  cancel(): void {
    this.#abortController.abort()
  }
}

class RecordedBatch extends Batch {
  /** The worker's recording of the batch; `undefined` once the worker has failed and this thread has taken over. */
  #recording: BatchRecording | undefined
  #latestBatchState: BatchState | undefined
  #turnsTaken = 0

  constructor(attempt: Attempt, plan: BatchPlan, isHarmless: Batch['isHarmless'], recording: BatchRecording) {
    super(attempt, plan, isHarmless)
    this.#recording = recording
  }

  override get established(): Established | undefined {
    return this.#recording ? this.#latestBatchState?.established : super.established
  }

  override get covered(): RandomSearchReport | undefined {
    return this.#recording ? this.#latestBatchState?.covered : super.covered
  }

  override get isConcluding(): boolean {
    return this.#recording ? !this.hasEnded && this.#latestBatchState?.isConcluding === true : super.isConcluding
  }

  override async takeTurn(): Promise<void> {
    const recording = this.#recording
    if (!recording) return super.takeTurn()
    const state = await recording.after(this.#turnsTaken++, this.attempt.options.signal)
    if (!state) return this.#rerunOnThisThread()
    this.#latestBatchState = state
    this.work = state.work
    if ('report' in state) this.#adoptResult(state)
  }

  /** Stops the batch. The worker has run ahead, so only what it had found by the current turn is kept. */
  override async stop(): Promise<void> {
    const recording = this.#recording
    if (!recording) return super.stop()
    if (this.hasEnded) return
    this.hasEnded = true
    recording.cancel()
    const { violated, suspected } = this.#latestBatchState!
    const end = violated.length + suspected.length > 0 && (await recording.end)
    if (!end) return
    const later = Object.keys(verdictsWithTrace(end.report)).filter((name) => !violated.includes(name))
    const properties = omit(end.report.properties, later)
    const suspicions = end.report.suspicions?.filter(({ property }) => suspected.includes(property!))
    this.#adoptResult({ ...end, report: { ...end.report, properties, suspicions } })
  }

  #adoptResult({ report, hasUsedBudget, isRounded }: BatchEnd): void {
    this.report = report
    this.hasUsedBudget = hasUsedBudget
    this.hasEnded = true
    this.attempt.observations.isRounded = isRounded
  }

  /** Reruns the batch's turns so far on this thread, so that the worker's error is thrown here, in the same turn. */
  async #rerunOnThisThread(): Promise<void> {
    this.#recording = undefined
    this.work = 0
    for (let turn = 0; turn < this.#turnsTaken && !this.hasEnded; turn++) await super.takeTurn()
  }
}

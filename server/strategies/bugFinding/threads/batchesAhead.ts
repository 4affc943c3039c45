/**
 * Worker threads run upcoming batches of a random search ahead of time, and record each turn. When the check reaches
 * such a batch, it replays the turns and counts their work as its own, so its result does not depend on the threads.
 */
import os from 'node:os'
import type { Established } from '../../../common/report/established.js'
import type { RandomSearchReport } from '../../../common/report/randomSearch.js'
import type { Channel } from '../../../common/threads/channel.js'
import type { Pool } from '../../../common/threads/pool.js'
import type { Attempt } from '../../../engine/checker/attempts/attempt.js'
import { mergeVerdicts, verdictsWithTrace } from '../../../engine/checker/attempts/merge.js'
import { Batch, type BatchPlan } from '../batch.js'
import { type BatchEnd, type BatchState, type BatchTask, taskOf } from './batchTask.js'

/** The check's own thread also runs all other searches, and could not keep up with more workers. */
const maxThreads = 8

type BatchWorker = Channel<BatchTask, BatchEnd>

export class BatchesAhead {
  readonly #maxThreads: number
  readonly #workers: BatchWorker[] = []
  /** By the JSON of the task. */
  readonly #recordings = new Map<string, BatchRecording>()
  #hasStarted = false

  constructor(
    readonly attempt: Attempt,
    readonly pool: Pool<BatchTask, BatchEnd>,
  ) {
    this.#maxThreads = Math.min(attempt.options.threads ?? os.availableParallelism(), pool.maxThreads, maxThreads)
  }

  /** Number of threads in use, including the check's own. */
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

  /** Assigns batches to idle threads, and cancels obsolete ones. @param next the next plan, if nothing is found */
  prepare(next: BatchPlan): void {
    const first = this.#maxThreads > 1 ? taskOf(this.attempt, next) : undefined
    if (!first) return
    if (!this.#hasStarted) this.#start()
    // The check's own thread keeps its share of the batches.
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

  #start(): void {
    this.#hasStarted = true
    // A restarted check may have left the threads of its first attempt running.
    this.pool.end()
    // A thread that fails to load the protocol does not take part.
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
  /** Resolves to `undefined` if the batch or its thread fails. */
  readonly end: Promise<BatchEnd | undefined>
  readonly #stop = new AbortController()
  #onState: (() => void) | undefined

  constructor(worker: BatchWorker, task: BatchTask) {
    const progress = (state: object) => {
      this.states.push(state as BatchState)
      this.#onState?.()
    }
    this.end = worker.ask(task, { signal: this.#stop.signal, progress }).catch(() => undefined)
  }

  /** Waits for the state after a turn. @param signal ends the batch early */
  async after(turn: number, signal: AbortSignal | undefined): Promise<BatchState | BatchEnd | undefined> {
    if (turn < this.states.length) return this.states[turn]
    const cancel = () => this.cancel()
    signal?.addEventListener('abort', cancel)
    const end = await Promise.race([this.end, new Promise<void>((resolve) => (this.#onState = resolve))])
    signal?.removeEventListener('abort', cancel)
    return this.states[turn] ?? end
  }

  cancel(): void {
    this.#stop.abort()
  }
}

class RecordedBatch extends Batch {
  /** `undefined` once the check's own thread has had to take over. */
  #recording: BatchRecording | undefined
  #state: BatchState | undefined
  #turns = 0

  constructor(attempt: Attempt, plan: BatchPlan, isHarmless: Batch['isHarmless'], recording: BatchRecording) {
    super(attempt, plan, isHarmless)
    this.#recording = recording
  }

  override get established(): Established | undefined {
    return this.#recording ? this.#state?.established : super.established
  }

  override get covered(): RandomSearchReport | undefined {
    return this.#recording ? this.#state?.covered : super.covered
  }

  override get isConcluding(): boolean {
    return this.#recording ? !this.hasEnded && this.#state?.isConcluding === true : super.isConcluding
  }

  override async takeTurn(): Promise<void> {
    const recording = this.#recording
    if (!recording) return super.takeTurn()
    const state = await recording.after(this.#turns++, this.attempt.options.signal)
    if (!state) return this.#takeOver()
    this.#state = state
    this.work = state.work
    if ('report' in state) this.#adopt(state)
  }

  /** The other thread is ahead, so keep only what it had found by the current turn. */
  override async stop(): Promise<void> {
    const recording = this.#recording
    if (!recording) return super.stop()
    if (this.hasEnded) return
    this.hasEnded = true
    recording.cancel()
    const { violated, suspected } = this.#state!
    const end = violated.length + suspected.length > 0 && (await recording.end)
    if (!end) return
    const later = Object.keys(verdictsWithTrace(end.report)).filter((name) => !violated.includes(name))
    const report = mergeVerdicts(end.report, Object.fromEntries(later.map((name) => [name, undefined])))
    const suspicions = report.suspicions?.filter(({ property }) => suspected.includes(property!))
    this.#adopt({ ...end, report: { ...report, suspicions } })
  }

  #adopt({ report, hasUsedBudget, isRounded }: BatchEnd): void {
    this.report = report
    this.hasUsedBudget = hasUsedBudget
    this.hasEnded = true
    this.attempt.evidence.isRounded = isRounded
  }

  /** Repeats all turns so far on this thread, so that the batch's error is thrown here, in the same turn. */
  async #takeOver(): Promise<void> {
    this.#recording = undefined
    this.work = 0
    for (let turn = 0; turn < this.#turns && !this.hasEnded; turn++) await super.takeTurn()
  }
}

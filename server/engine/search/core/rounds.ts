/** Parallel search in *rounds*. A round is a batch of states from one level, which all threads expand together. */

import { now } from '../../confinement/index.js'
import { type CoreMemory, crowded, field } from './coreMemory.js'
import { roundSize, WorkerThreads } from './threads.js'

const none = -1
/** Target duration of a parallel round. It is short because an interrupt has to wait for the round to end. */
const targetRoundMs = 60

/** Result of expanding the states from `from` to `to` (exclusive) in parallel. */
export interface ParallelRound {
  readonly from: number
  readonly to: number
  /** True if all states of the round are expanded or deferred; false if it was interrupted. */
  readonly isOver: boolean
  /** One report per thread, with the work that the thread left to the main thread. */
  readonly reports: readonly RoundReport[]
}

export class ParallelRounds {
  readonly #threads: WorkerThreads
  /** Number of states per thread in the next round. It adapts to the speed of the host. */
  #statesPerThread = roundSize.first
  /** New states found per expanded state in the last round. */
  #newStatesPerState = 1
  /** Time at which the threads started the current batch of states. */
  #roundStartMs = 0
  /** State number at which the interrupted, partly expanded round ends; {@link none} if no round is interrupted. */
  #interruptedRoundEnd = none

  /** @param count number of threads, including the main thread */
  constructor(
    readonly memory: CoreMemory,
    readonly count: number,
  ) {
    this.#threads = new WorkerThreads(memory, count - 1)
  }

  /** Whether all worker threads have started. */
  get ready(): boolean {
    return this.#threads.ready
  }

  /** Whether a round was interrupted, so that the next call of {@link work} resumes it. */
  get isInterrupted(): boolean {
    return this.#interruptedRoundEnd !== none
  }

  /**
   * Runs a parallel round, or resumes an interrupted one. Call {@link end} once its new states are evaluated.
   *
   * @param from first state of the round; the same as before when resuming
   * @param levelEnd end of the level's states (exclusive)
   * @throws RangeError if memory is exhausted. The tables can still be read.
   */
  work(from: number, levelEnd: number): ParallelRound {
    const memory = this.memory
    const isNew = !this.isInterrupted
    if (isNew) this.#roundStartMs = now()
    const to = isNew ? Math.min(from + this.#statesPerThread * this.count, levelEnd) : this.#interruptedRoundEnd
    this.#interruptedRoundEnd = none
    const states = memory.get(field.stateTable)
    const maxStates = memory.get(field.maxStates)
    const { core } = memory
    const before = core.size(states)
    memory.beginRound(this.count)
    try {
      this.#threads.prepare()
      if (isNew) this.#threads.open(from, to)
      const reports = this.#threads.reports.map((address) => new RoundReport(memory, address))
      for (const report of reports) report.clear()
      memory.set(field.expectedNewStates, Math.min((to - from) * this.#newStatesPerState, before / 4))
      memory.set(field.maxStates, none)
      memory.set(field.tableGrowthMode, crowded.report)
      const isOver = this.#threads.work()
      if (isNew && isOver) this.#newStatesPerState = (core.size(states) - before) / (to - from)
      if (!isOver) this.#interruptedRoundEnd = to
      return { from, to, isOver, reports }
    } finally {
      memory.set(field.tableGrowthMode, crowded.enlarge)
      memory.set(field.maxStates, maxStates)
      memory.beginRound(1)
    }
  }

  /**
   * Repacks the next batch of stored keys into the new layout, using all threads.
   *
   * @returns `false` if the main thread has to do the next step alone
   * @throws RangeError if memory is exhausted
   */
  repack(): boolean {
    if (!this.ready || !this.memory.core.chooseSharedPiece(this.count)) return false
    this.#threads.prepare()
    this.#threads.repack()
    return true
  }

  /** Finishes a round once its states are evaluated, and sizes the next round by how long this round took. */
  end({ from, to, isOver }: ParallelRound): void {
    if (!isOver) return
    const [tookMs, states] = [now() - this.#roundStartMs, (to - from) / this.count]
    if (tookMs > targetRoundMs)
      this.#statesPerThread = Math.max(roundSize.least, Math.ceil((states * targetRoundMs) / tookMs))
    else if (states >= this.#statesPerThread)
      this.#statesPerThread = Math.min(roundSize.most, Math.ceil(this.#statesPerThread * 1.5))
  }

  /** Drops the unexpanded states of an interrupted round. */
  abandon(): void {
    this.#interruptedRoundEnd = none
  }

  /** Terminates the worker threads. */
  close(): void {
    this.#threads.close()
  }
}

/** The lists in a thread's report: `index` is the position of the list's address, and `width` the words per item. */
export const roundList = {
  deferred: { index: 0, width: 1 },
  /** Transitions that await evaluation. An item's words are: parent state, action kind, operands a and b, successor. */
  unjudgedSteps: { index: 2, width: 5 },
  stuck: { index: 3, width: 1 },
  gaps: { index: 4, width: 1 },
} as const

/** Layout of the ring buffer of states whose properties are still to be evaluated; see assembly/unjudged.ts. */
const ringLayout = { index: 1, taken: 16, items: 32, capacity: 1 << 14 } as const

/**
 * A thread's report on one parallel batch of states; see `report` in assembly/thread.ts. Read it before the next batch
 * overwrites it.
 */
export class RoundReport {
  constructor(
    readonly memory: CoreMemory,
    readonly address: number,
  ) {}

  /** Cumulative successor counts: total, outside `within`, and over the in-flight limit. */
  get counts(): readonly number[] {
    const at = (this.address + 24) >>> 2
    return [...new Float64Array(this.memory.words.slice(at, at + 6).buffer)]
  }

  /** Empties the report's lists before the threads expand a batch of states. */
  clear(): void {
    for (const { index } of Object.values(roundList)) this.memory.put(this.memory.at(this.address + 4 * index), 0)
    const at = this.memory.at(this.address + 4 * ringLayout.index)
    this.memory.put(at, 0)
    this.memory.put(at + 4 * ringLayout.taken, 0)
  }

  /** The states that this thread found, and whose properties are still to be evaluated. */
  get unjudgedStates(): number[] {
    const { words } = this.memory
    const at = this.memory.at(this.address + 4 * ringLayout.index) >>> 2
    const first = words[at + ringLayout.taken]
    return Array.from(
      { length: words[at] - first },
      (_, index) => words[at + ringLayout.items + ((first + index) % ringLayout.capacity)],
    )
  }

  /** Copies the items of one of the report's lists, as a flat array of words. */
  list({ index, width }: (typeof roundList)[keyof typeof roundList]): Int32Array {
    const at = (this.memory.at(this.address + 4 * index) >>> 2) + 1
    return this.memory.words.slice(at, at + this.memory.words[at - 1] * width)
  }
}

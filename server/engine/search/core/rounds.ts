/** Parallel search in *rounds*. A round is a batch of states from one level, which all threads expand together. */

import { now } from '../../confinement/index.js'
import { type CoreMemory, crowded, field } from './coreMemory.js'
import { roundSize, WorkerThreads } from './threads.js'

const none = -1
/** Target duration of a parallel round. It is short because an interrupt has to wait for the round to end. */
const roundMs = 60

/** Result of expanding the states from `from` to `to` (exclusive) in parallel. */
export interface ParallelRound {
  readonly from: number
  readonly to: number
  /** True if all states of the round are expanded or deferred; false if it was interrupted. */
  readonly isOver: boolean
  /** Report of each thread. */
  readonly reports: readonly RoundReport[]
}

export class ParallelRounds {
  readonly #threads: WorkerThreads
  /** Number of states per thread in a batch. It adapts to the speed of the computer. */
  #statesPerThread = roundSize.first
  /** New states per expanded state in the last batch. */
  #growth = 1
  /** Time at which the threads started the current batch of states. */
  #startTime = 0
  /** End of the round that was interrupted and is partly expanded; {@link none} if there is none. */
  #interruptedEnd = none

  /** @param count number of threads, including the main thread */
  constructor(
    readonly memory: CoreMemory,
    readonly count: number,
  ) {
    this.#threads = new WorkerThreads(memory, count - 1)
  }

  /** Have all threads started? */
  get ready(): boolean {
    return this.#threads.ready
  }

  /** Whether a round was interrupted, so that the next call of {@link work} resumes it. */
  get isInterrupted(): boolean {
    return this.#interruptedEnd !== none
  }

  /**
   * Runs a parallel round, or resumes an interrupted one. Call {@link end} once its states are judged.
   *
   * @param from first state of the round; the same as before when resuming
   * @param levelEnd end of the level's states (exclusive)
   * @throws RangeError if memory is exhausted. The tables can still be read.
   */
  work(from: number, levelEnd: number): ParallelRound {
    const memory = this.memory
    const isNew = !this.isInterrupted
    if (isNew) this.#startTime = now()
    const to = isNew ? Math.min(from + this.#statesPerThread * this.count, levelEnd) : this.#interruptedEnd
    this.#interruptedEnd = none
    const states = memory.get(field.states)
    const maxStates = memory.get(field.maxStates)
    const { core } = memory
    const before = core.size(states)
    memory.beginRound(this.count)
    try {
      this.#threads.prepare()
      if (isNew) this.#threads.open(from, to)
      const reports = this.#threads.reports.map((address) => new RoundReport(memory, address))
      for (const report of reports) report.clear()
      memory.set(field.expected, Math.min((to - from) * this.#growth, before / 4))
      memory.set(field.maxStates, none)
      memory.set(field.crowded, crowded.report)
      const isOver = this.#threads.work()
      if (isNew && isOver) this.#growth = (core.size(states) - before) / (to - from)
      if (!isOver) this.#interruptedEnd = to
      return { from, to, isOver, reports }
    } finally {
      memory.set(field.crowded, crowded.enlarge)
      memory.set(field.maxStates, maxStates)
      memory.beginRound(1)
    }
  }

  /**
   * Repacks the next piece of the keys in all threads.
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

  /** Finishes a round after its states are judged, and adapts the size of the next to the time it took. */
  end({ from, to, isOver }: ParallelRound): void {
    if (!isOver) return
    const [tookMs, states] = [now() - this.#startTime, (to - from) / this.count]
    if (tookMs > roundMs) this.#statesPerThread = Math.max(roundSize.least, Math.ceil((states * roundMs) / tookMs))
    else if (states >= this.#statesPerThread)
      this.#statesPerThread = Math.min(roundSize.most, Math.ceil(this.#statesPerThread * 1.5))
  }

  /** Drops the rest of an interrupted batch of states. */
  abandon(): void {
    this.#interruptedEnd = none
  }

  /** Ends the threads. */
  close(): void {
    this.#threads.close()
  }
}

/** The lists in a thread's report: `index` is the position of the list's address, and `width` the words per item. */
export const roundList = {
  deferred: { index: 0, width: 1 },
  /** Words of an item: parent, kind, a, b, successor. */
  unjudgedSteps: { index: 2, width: 5 },
  stuck: { index: 3, width: 1 },
  gaps: { index: 4, width: 1 },
} as const

/** Ring buffer of the states that are not judged; see assembly/unjudged.ts. */
const ring = { index: 1, taken: 16, items: 32, capacity: 1 << 14 } as const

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
    const at = this.memory.at(this.address + 4 * ring.index)
    this.memory.put(at, 0)
    this.memory.put(at + 4 * ring.taken, 0)
  }

  /** States that are not judged yet. */
  get unjudgedStates(): number[] {
    const { words } = this.memory
    const at = this.memory.at(this.address + 4 * ring.index) >>> 2
    const first = words[at + ring.taken]
    return Array.from(
      { length: words[at] - first },
      (_, index) => words[at + ring.items + ((first + index) % ring.capacity)],
    )
  }

  /** Words of all items of a list. */
  list({ index, width }: (typeof roundList)[keyof typeof roundList]): Int32Array {
    const at = (this.memory.at(this.address + 4 * index) >>> 2) + 1
    return this.memory.words.slice(at, at + this.memory.words[at - 1] * width)
  }
}

/** Worker threads that expand states alongside the main thread, one round at a time, in the core's shared memory. */

import { Worker } from 'node:worker_threads'
import { unguarded } from '../../confinement/index.js'
import { type CoreMemory, field, header, isOutOfMemory } from './coreMemory.js'

/** Byte offsets of the header words that threads use to synchronise. */
const syncOffset = { ready: 128, round: 132, done: 136, failed: 140, over: 144, repacks: 148, reports: 160 } as const
/** Index of the header word that is set when a thread has failed, so that no other thread waits for that thread. */
const failedFlagIndex = field.hasThreadFailed / 4
/** Maximum number of threads. The core's header has room for the report addresses of only this many. */
export const maxThreads = 32
/** Minimum, initial and maximum number of states per thread in a parallel round. */
export const roundSize = { least: 1024, first: 16384, most: 65536 }

/**
 * Source code of the worker threads, kept in a string so that the bundles need no extra file. Workers run only the
 * WebAssembly core: machines and properties stay on the main thread.
 */
const workerSource = `
const { workerData: { module, memory, number } } = require('node:worker_threads')
const words = new Int32Array(memory.buffer, ${header}, 256)
const [ready, round, done, failed, over, repacks, reports] = ${JSON.stringify(Object.values(syncOffset).map((offset) => offset / 4))}
const refuse = () => { throw new Error('a thread of the search asked the checker') }
const imports = new Proxy({}, { get: () => refuse })
const core = new WebAssembly.Instance(module, { imports, env: { memory } }).exports
let seen = 0
let prepared = false
Atomics.add(words, ready, 1)
for (;;) {
  Atomics.wait(words, round, seen)
  seen = Atomics.load(words, round)
  if (Atomics.load(words, over)) break
  try {
    if (prepared && Atomics.load(words, repacks)) core.sharePiece()
    else if (prepared) core.work(0)
    else {
      Atomics.store(words, reports + number, core.prepare())
      core.prepareLists(number + 1)
      prepared = true
    }
  } catch (error) {
    if (error.message === 'unreachable') Atomics.compareExchange(words, failed, 0, 1)
    else Atomics.store(words, failed, 2)
    Atomics.store(words, ${failedFlagIndex}, 1)
  }
  Atomics.add(words, done, 1)
  Atomics.notify(words, done)
}
`

export class WorkerThreads {
  readonly #workers: readonly Worker[]
  readonly #headerWords: Int32Array
  #isPrepared = false

  /** @param count number of threads besides the main thread */
  constructor(
    readonly memory: CoreMemory,
    readonly count: number,
  ) {
    this.#headerWords = new Int32Array(memory.shared.buffer, header, 256)
    this.#workers = Array.from({ length: count }, (_, number) => {
      const workerData = { module: memory.module, memory: memory.shared, number }
      // An inherited `--input-type=module` would make the worker's source an ES module, which has no `require`.
      const worker = unguarded(() => new Worker(workerSource, { eval: true, workerData, execArgv: [] }))
      worker.unref()
      return worker
    })
  }

  /** Whether all worker threads have started. */
  get ready(): boolean {
    return Atomics.load(this.#headerWords, syncOffset.ready / 4) === this.count
  }

  /** Addresses of the threads' reports on the last batch of states, starting with the main thread's. */
  get reports(): number[] {
    const first = syncOffset.reports / 4
    return [this.memory.report, ...this.#headerWords.subarray(first, first + this.count)]
  }

  /** Allocates the memory that the threads need to work in parallel. @throws RangeError if memory is exhausted */
  prepare(): void {
    if (this.#isPrepared) return
    const { core } = this.memory
    core.prepareLists(0)
    core.preparePortions(roundSize.most * (this.count + 1))
    this.#wakeWorkers()
    this.#waitForWorkers()
    this.#isPrepared = true
    this.#assertNoWorkerFailed()
  }

  /** Sets up the parallel expansion of the states from `from` to `to` (exclusive). */
  open(from: number, to: number): void {
    this.memory.set(field.roundStart, from)
    this.memory.set(field.roundEnd, to)
    this.memory.core.openRound()
  }

  /**
   * Enlarges the state table for the round, then expands the round's states in all threads. The threads stop when no
   * states are left, or when the main thread needs exclusive access.
   *
   * @returns `true` if no states are left
   * @throws RangeError if memory is exhausted
   */
  work(): boolean {
    this.memory.set(field.nextSegment, 0)
    this.memory.set(field.enlargedSegments, 0)
    this.memory.core.chooseEarlySegments()
    this.#runInParallel(() => this.memory.core.work(1))
    return this.memory.core.isRoundOver() !== 0
  }

  /** Repacks, in all threads, the keys that `chooseSharedPiece` selected. @throws RangeError if memory is exhausted */
  repack(): void {
    Atomics.store(this.#headerWords, syncOffset.repacks / 4, 1)
    this.#runInParallel(() => this.memory.core.sharePiece())
    Atomics.store(this.#headerWords, syncOffset.repacks / 4, 0)
  }

  /** Wakes the workers, runs the main thread's share, and waits for the workers. */
  #runInParallel(ownPart: () => void): void {
    this.#wakeWorkers()
    let fault: unknown
    try {
      ownPart()
    } catch (error) {
      fault = error
      Atomics.store(this.#headerWords, failedFlagIndex, 1)
    }
    this.#waitForWorkers()
    // A thread that stops because another thread has failed reports a false out-of-memory error, so any other error
    // takes precedence.
    if (fault !== undefined && !isOutOfMemory(fault)) throw fault
    this.#assertNoWorkerFailed()
    if (fault !== undefined) throw fault
  }

  #assertNoWorkerFailed(): void {
    const failed = Atomics.load(this.#headerWords, syncOffset.failed / 4)
    if (failed === 1) throw new RangeError('Array buffer allocation failed')
    if (failed) throw new Error('a thread of the search failed')
  }

  /** Terminates the worker threads. */
  close(): void {
    Atomics.store(this.#headerWords, syncOffset.over / 4, 1)
    this.#wakeWorkers()
    for (const worker of this.#workers) void worker.terminate()
  }

  #wakeWorkers(): void {
    Atomics.store(this.#headerWords, syncOffset.done / 4, 0)
    Atomics.add(this.#headerWords, syncOffset.round / 4, 1)
    Atomics.notify(this.#headerWords, syncOffset.round / 4)
  }

  #waitForWorkers(): void {
    const done = syncOffset.done / 4
    for (let count = 0; count < this.count; count = Atomics.load(this.#headerWords, done)) {
      Atomics.wait(this.#headerWords, done, count, 1000)
    }
  }
}

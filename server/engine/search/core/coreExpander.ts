import { now, slice } from '../../confinement/index.js'
import { exceedsInFlight } from '../limits.js'
import type { Expander, RecordedEdges } from '../parts.js'
import type { Search } from '../search.js'
import type { CoreJudging } from './coreJudging.js'
import { type CoreMemory, field, WasmTrap } from './coreMemory.js'
import type { CoreStore } from './coreStore.js'
import { type ParallelRound, ParallelRounds, type RoundReport, roundList } from './rounds.js'
import { maxThreads } from './threads.js'

const none = -1

/** Capacity of the buffer in which the core returns a state's edges after the search. */
const maxEdges = 512

/** Within this many states of the `states` limit, only one thread works, so that the search stops exactly there. */
const stateLimitMargin = 1 << 20

/**
 * Expands states in the core, a WebAssembly module (assembly/), in one thread or in several. The core applies moves
 * that are recorded from `Successors`, once for each combination of local state, message and environment.
 */
export class CoreExpander implements Expander {
  /** State count at which small components are first grouped, even if the layout has not overflowed. Tests lower it. */
  static minStatesForGrouping = 1 << 16
  readonly memory: CoreMemory
  cursor = 0
  #rounds: ParallelRounds | undefined
  /** Whether the stored states are being repacked, during which the tables cannot be read. */
  #isRepacking = false
  #hasTriedGrouping = false
  /** Iterator over the main thread's remaining work after a parallel round; `undefined` if no work remains. */
  #workAfterRound: Iterator<void, void> | undefined
  /** States that the workers have deferred, for the main thread to expand after the round. */
  #deferredIds: number[] = []
  /** Value of `cursor` once the deferred states are expanded. */
  #cursorAfterDeferred = 0
  /** Worker threads are used only if at least this many states remain in the level. */
  #minStatesForThreads = 0
  /** Each thread's counters when last read: all successors, those outside `within`, those with too many messages. */
  readonly #lastCounts: (readonly number[])[] = []

  constructor(
    readonly search: Search,
    readonly store: CoreStore,
    readonly judging: CoreJudging,
  ) {
    this.memory = store.memory
  }

  begin(): void {
    this.judging.updateFlags()
  }

  /**
   * Starts the worker threads, unless they are running. The search uses them as soon as all are ready.
   *
   * @param count number of threads, including the main thread
   * @param minStates workers are used only if at least this many states remain in the level
   */
  startThreads(count: number, minStates = 2048): void {
    if (count > 1) this.#rounds ??= new ParallelRounds(this.memory, Math.min(count, maxThreads))
    this.#minStatesForThreads = minStates
  }

  /** Whether all worker threads have started. */
  get threadsReady(): boolean {
    return this.#rounds?.ready ?? false
  }

  stopThreads(): void {
    this.#rounds?.close()
    this.#rounds = undefined
  }

  recordedEdges(): RecordedEdges | undefined {
    const { memory } = this
    if (this.store.isFull || memory.get(field.hasThreadFailed) || !this.isConsistent) return undefined
    const [targets, actions] = [memory.allocate(4 * maxEdges), memory.allocate(12 * maxEdges)]
    const wordsAt = (address: number, count: number) =>
      new Int32Array(memory.block(address, 4 * count).buffer, address, count)
    const { writeEdges, configurationAfter } = memory.core
    return {
      targets: wordsAt(targets, maxEdges),
      actions: wordsAt(actions, 3 * maxEdges),
      expand: (state) => writeEdges(state, targets, actions, maxEdges),
      configurationAfter,
    }
  }

  get isConsistent(): boolean {
    return !this.#workAfterRound && !this.#isRepacking && this.#deferredIds.length === 0 && !this.#rounds?.isInterrupted
  }

  advance(to: number, levelEnd: number): void {
    this.judging.makeRoom()
    const mustFetch = !this.store.isIndexed && this.isConsistent
    const end = mustFetch ? Math.min(levelEnd, this.store.fetch(this.cursor, to, this.#rounds?.count ?? 1)) : levelEnd
    if (this.#isRepacking) this.#repackNextBatch()
    else if (this.#workAfterRound) this.#continueAfterRound(this.#workAfterRound)
    else if (this.#deferredIds.length > 0) this.#expandDeferred()
    else if (this.#shouldTryGrouping()) this.#beginRepacking()
    else if (this.#rounds && this.#shouldRunInParallel(this.#rounds, end)) this.#advanceInParallel(this.#rounds, end)
    else this.#advanceSingleThreaded(to)
    const { core } = this.memory
    this.#addThreadCounts(0, [core.generated.value, core.outside.value, core.cutByInFlight.value])
    if (this.memory.get(field.cutByStates)) this.search.cutByStates = true
  }

  #addThreadCounts(thread: number, counts: readonly number[]): void {
    const [generated, outside, cutByInFlight] = counts.map((count, at) => count - (this.#lastCounts[thread]?.[at] ?? 0))
    this.#lastCounts[thread] = counts
    this.search.generated += generated
    this.search.outside += outside
    this.search.cutByInFlight += cutByInFlight
  }

  #advanceSingleThreaded(to: number): void {
    const { core } = this.memory
    try {
      this.cursor = core.run(this.cursor, to)
    } catch (error) {
      if (error instanceof WasmTrap) throw error
      this.memory.set(field.mayDefer, 0)
      // Evaluate the successors buffered before the error. If they give every property a verdict, ignore the error.
      core.flushSuccessors()
      if (!this.search.stopped) throw error
    }
    if (this.memory.get(field.stopped)) this.search.stopped = true
    this.#repackIfOverflowed()
  }

  /** Repacks the stored states if a value id has overflowed the key layout. */
  #repackIfOverflowed(): void {
    if (!this.memory.get(field.layoutOverflow)) return
    if (this.search.stopped) this.memory.core.changeLayout()
    else this.#beginRepacking()
  }

  #beginRepacking(): void {
    this.memory.core.beginLayoutChange()
    this.#isRepacking = true
  }

  #repackNextBatch(): void {
    if (!this.#rounds?.repack()) this.#isRepacking = this.memory.core.repackPiece() === 0
  }

  /** Whether it is time to try a key layout that groups small components. Returns `true` at most once. */
  #shouldTryGrouping(): boolean {
    if (this.#hasTriedGrouping || this.store.size < CoreExpander.minStatesForGrouping) return false
    this.#hasTriedGrouping = true
    return this.memory.core.mayBeginGrouping() !== 0
  }

  /** Expands the states that workers deferred, for at most one time {@link slice}. Ends early on a stop or a repack. */
  #expandDeferred(): void {
    const states = this.#deferredIds
    const until = now() + slice
    this.#deferredIds = []
    try {
      for (const [at, state] of states.entries()) {
        if (this.search.stopped) return
        if (at > 0 && now() >= until) {
          this.#deferredIds = states.slice(at)
          return
        }
        this.cursor = state
        this.#advanceSingleThreaded(state + 1)
        if (this.#isRepacking) {
          this.#deferredIds = states.slice(at)
          return
        }
      }
      if (this.search.stopped) return
      const fault = this.judging.errorInRound
      this.judging.errorInRound = undefined
      if (fault) throw fault
    } catch (error) {
      // Rewind, so that the search re-expands all states of an interrupted round one at a time.
      if (this.#rounds?.isInterrupted) this.cursor = this.#cursorAfterDeferred
      this.#rounds?.abandon()
      throw error
    }
    this.cursor = this.#cursorAfterDeferred
  }

  /** Whether to expand the next states in a parallel round. */
  #shouldRunInParallel(rounds: ParallelRounds, levelEnd: number): boolean {
    if (rounds.isInterrupted) return true
    if (!rounds.ready || levelEnd - this.cursor < this.#minStatesForThreads) return false
    const { states } = this.search.limits
    // Use one thread near the state limit, so that the search stops exactly there.
    return states === undefined || this.store.size + stateLimitMargin < states
  }

  /** Expands a batch of states in all threads, then does the remaining work that only the main thread can do. */
  #advanceInParallel(rounds: ParallelRounds, levelEnd: number): void {
    this.judging.judgingDeadline = now() + slice
    this.store.moves.makeRoom()
    const round = rounds.work(this.cursor, levelEnd)
    this.#continueAfterRound(this.#evaluateAfterRound(round))
  }

  /** Continues the main thread's work after a parallel round, until it is done or one time {@link slice} is up. */
  #continueAfterRound(after: Iterator<void, void>): void {
    const until = now() + slice
    this.#workAfterRound = undefined
    try {
      while (!after.next().done) {
        if (this.search.stopped || now() < until) continue
        this.#workAfterRound = after
        return
      }
    } catch (error) {
      // Drop the round, so that the search re-expands all its states one at a time.
      this.#deferredIds = []
      this.#rounds?.abandon()
      throw error
    }
    this.#repackIfOverflowed()
    if (!this.#isRepacking) this.#expandDeferred()
  }

  /** Evaluates the properties on the states and transitions that a parallel round left unevaluated. Yields often. */
  *#evaluateAfterRound(round: ParallelRound): Generator<void, void> {
    const { from, to, isOver, reports } = round
    const { core } = this.memory
    const gaps = reports.map((report) => report.list(roundList.gaps))
    const moved = closeGaps(gaps, this.store.size, (to) => core.moveLast(this.store.table, to))
    const putOff = reports.flatMap((report) => [...report.list(roundList.deferred).filter((state) => state !== none)])
    const stuck = reports.flatMap((report) => [...report.list(roundList.stuck)])
    reports.forEach((report, index) => {
      if (index > 0) this.#addThreadCounts(index, report.counts)
    })
    this.#deferredIds = putOff.sort((a, b) => a - b)
    this.#cursorAfterDeferred = isOver ? to : from
    for (const state of reports.flatMap((report) => report.unjudgedStates)) {
      if (!this.search.stopped) this.judging.judgeShown(moved(state), this.judging.show(moved(state)))
      yield
    }
    yield* this.#evaluateRoundSteps(reports, moved, from, to)
    for (const state of stuck) {
      if (!this.search.stopped) this.judging.judgeStuck(state)
      yield
    }
    this.#rounds?.end(round)
  }

  /** Evaluates the step properties on the transitions that were new in a parallel round. Yields often. */
  *#evaluateRoundSteps(
    reports: readonly RoundReport[],
    moved: (state: number) => number,
    from: number,
    to: number,
  ): Generator<void, void> {
    let readNetwork = false
    for (const report of reports) {
      const steps = report.list(roundList.unjudgedSteps)
      for (let at = 0; at < steps.length && !this.search.stopped; at += 5) {
        const action = { kind: steps[at + 1], a: steps[at + 2], b: steps[at + 3] }
        // A compacted store cannot look up the state number of a successor.
        const shown = steps[at + 4] === none ? undefined : this.judging.show(moved(steps[at + 4]))
        if (!this.judging.judgeStep(steps[at], action, shown)) readNetwork = true
        yield
      }
    }
    if (!readNetwork || this.search.stopped) return
    // A step property reads the network, so evaluating an action once per configuration is not enough. Evaluate all
    // transitions of this round again. In later rounds, workers defer their states to the main thread.
    this.memory.set(field.stepsReadNetwork, 1)
    this.memory.core.forgetSteps()
    const { search } = this
    const { configuration: locals, network } = search.successors
    for (let state = from; state < to && !search.stopped; state++, yield) {
      search.load(state)
      search.successors.expand({
        successor: (kind, a, b) => {
          const configuration = search.configurations.intern(locals)
          if (!search.judge.inside(configuration, locals, network))
            search.judgeStepLeavingBound(state, { kind, a, b }, search.successors)
          else if (!exceedsInFlight(search, network))
            search.judgeStepTo(state, { kind, a, b }, { configuration, locals, network })
          return !search.stopped
        },
      })
      this.judging.updateFlags()
    }
  }
}

/**
 * Closes the gaps in the state numbering that threads leave by reserving more numbers than they use. The last states
 * move into the gaps, each at most once. This must be fast, because the workers are idle meanwhile.
 *
 * @param lists unused numbers below `size`, in any order
 * @param size count of reserved numbers, including the gaps
 * @param moveLast moves the last state to the number `to`, or just drops the last number if it equals `to`
 * @returns a function from a state's old number to its new one
 */
export function closeGaps(
  lists: readonly Int32Array[],
  size: number,
  moveLast: (to: number) => void,
): (state: number) => number {
  const gaps = Int32Array.from(lists.flatMap((list) => [...list])).sort()
  let end = gaps.length
  const sizeAfter = size - gaps.length
  const moved = new Int32Array(gaps.length)
  // Fill the lowest gaps first, because a state moved to a gap near the end would have to move again.
  for (let first = 0, last = size - 1; first < end; last--) {
    const to = gaps[end - 1] === last ? gaps[--end] : gaps[first++]
    moved[last - sizeAfter] = to
    moveLast(to)
  }
  return (state) => (state < sizeAfter ? state : moved[state - sizeAfter])
}

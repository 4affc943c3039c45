import { ProtocolError } from '../../../../protocols/model/index.js'
import { now, TimedOut } from '../../confinement/index.js'
import type { Schedule, SearchCounts } from '../parts.js'
import type { Search } from '../search.js'
import { workPerSlice } from './slices.js'

/** Default number of states to expand between two readings of the clock. */
const defaultBatchSize = 256
/** With more node permutations, the clock is read more often, since a predicate may run once per permutation. */
const maxFullBatchRenamings = 120
/** If the states between two readings of the clock take longer than this, the next batch is made smaller. */
const maxBatchMs = 250

/** Breadth-first order: level by level, so that counterexamples are the shortest. */
export class Levels implements Schedule {
  readonly kind = 'levels'
  /** The current level; the initial states are level 1. */
  level = 0
  levelEnds: number[] = []
  levelCounts: SearchCounts | undefined
  deferredError: ProtocolError | undefined
  readonly #maxBatchSize: number
  #batchSize: number

  constructor(readonly search: Search) {
    const renamings = Math.max(maxFullBatchRenamings, search.reductions?.symmetry?.renamings ?? 0)
    this.#maxBatchSize = workPerSlice(search, Math.ceil((defaultBatchSize * maxFullBatchRenamings) / renamings))
    this.#batchSize = this.#maxBatchSize
  }

  #adaptBatchSize(states: number, milliseconds: number): void {
    if (milliseconds > maxBatchMs) this.#batchSize = Math.ceil((states * maxBatchMs) / milliseconds / 2) || 1
    else if (milliseconds < maxBatchMs / 2) this.#batchSize = Math.min(this.#maxBatchSize, 2 * this.#batchSize)
  }

  get depth(): number {
    return this.level + (this.search.states.size > this.#levelEndId ? 1 : 0)
  }

  get queue(): number {
    return this.search.states.size - this.search.expander.cursor
  }

  get work(): number | undefined {
    return this.search.reducers.find(({ work }) => work !== undefined)?.work
  }

  get isAtDepthLimit(): boolean {
    return this.level >= (this.search.limits.depth ?? Number.POSITIVE_INFINITY)
  }

  get #levelEndId(): number {
    return this.levelEnds.at(-1) ?? 0
  }

  advance(): void {
    const { search, deferredError } = this
    const { expander, reducers } = search
    if (expander.cursor === this.#levelEndId) {
      if (deferredError) throw deferredError
      this.level++
      this.levelEnds.push(search.states.size)
      this.levelCounts = search.countsNow()
      if (search.isPaused) return
    }
    const [from, started] = [expander.cursor, now()]
    const to = Math.min(from + (deferredError ? 1 : this.#batchSize), this.#levelEndId)
    try {
      if (this.isAtDepthLimit) this.#visitStatesAtDepthLimit(to)
      else if (!reducers.some((each) => each.advance?.(to))) expander.advance(to, deferredError ? to : this.#levelEndId)
    } catch (error) {
      this.#deferError(error)
    }
    this.#adaptBatchSize(to - from, now() - started)
    if (expander.cursor !== this.#levelEndId || search.stopped) return
    search.stopIfDecided()
    for (const each of reducers) each.afterLevel?.()
  }

  /**
   * Defers an error in user code to the end of the BFS level. Another state of the level may end the search without an
   * error, and which state comes first depends on the threads. The rest of the level is expanded one state at a time.
   */
  #deferError(error: unknown): void {
    if (!(error instanceof ProtocolError) || error instanceof TimedOut || this.search.complete) throw error
    // The first error comes from a batch of states, which is expanded again. A later error skips its single state.
    if (this.deferredError) this.search.expander.cursor++
    if (!this.deferredError || error.message < this.deferredError.message) this.deferredError = error
  }

  /** Counts the states at the depth limit that have successors, and checks the others for deadlock. */
  #visitStatesAtDepthLimit(to: number): void {
    const { search } = this
    const { expander, successors } = search
    search.factsAtDepthLimit ??= search.stepFacts
    for (; expander.cursor < to; expander.cursor++) {
      search.load(expander.cursor)
      let isCut = false
      successors.expand({
        successor: () => {
          isCut = true
          return !successors.progress
        },
      })
      if (isCut) search.cutByDepth++
      if (successors.progress) continue
      search.load(expander.cursor)
      for (const each of search.reducers) each.verifyState?.(successors, expander.cursor)
      search.judgeStuck(expander.cursor)
      if (search.stopped) return
    }
  }
}

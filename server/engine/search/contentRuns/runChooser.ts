/**
 * Chooses runs that are the same for any number of threads and hosts. The state of a finding and the predecessors
 * depend on thread timing, but the complete levels do not. So a run is chosen by the contents of its states, backwards:
 * first the state in which it ends, and then a state of each earlier level.
 */

import type { Finding } from '../../properties/index.js'
import type { VectorPair } from '../../semantics/index.js'
import { faultCost } from '../leastPaths.js'
import type { ShownRun } from '../parts.js'
import type { Search } from '../search.js'
import { pairOf } from '../vectorPairs.js'
import type { ContentIndex } from './contentIndex.js'
import { Endings, firstStep } from './endings.js'
import { runOf, runThrough, statesThrough } from './runs.js'

/** Half-open range of state numbers. */
export type Range = readonly [from: number, to: number]

/**
 * The candidates with the least rank. A rank does not tell all states apart, for example those that differ only in
 * their observers. All ties are kept, because which one comes first depends on thread timing.
 */
export interface Choice<State> {
  readonly rank: number
  readonly states: readonly State[]
}

/** Collects the {@link Choice} among candidates. */
export class Least<State> {
  rank = Number.POSITIVE_INFINITY
  #states: State[] = []

  /** `undefined` if there was no candidate. */
  get choice(): Choice<State> | undefined {
    return this.#states.length > 0 ? { rank: this.rank, states: this.#states } : undefined
  }

  offer(rank: number, state: State): void {
    if (rank > this.rank) return
    if (rank < this.rank) this.#states = []
    this.rank = rank
    this.#states.push(state)
  }
}

/** Size of the cache of {@link LastStates}: `least` entries plus one per `statesForOne` states, up to `most`. */
const cacheSize = { least: 1 << 10, most: 1 << 21, statesForOne: 8 }

export class RunChooser {
  readonly #cache: LastStates['cache']

  /** @param search a breadth-first search that postpones no actions, and has ended */
  constructor(
    readonly search: Search,
    readonly contents: ContentIndex,
  ) {
    const { least, most, statesForOne } = cacheSize
    const entries = Math.min(most, least + Math.floor(search.states.size / statesForOne))
    this.#cache = { address: contents.memory.allocate(8 * entries), entries }
  }

  /**
   * Chooses the run to a finding among all levels of the search. Yields often.
   *
   * @returns `undefined` if a machine fails in each state in which such a run can end
   */
  *runTo(finding: Finding): Generator<void, ShownRun | undefined> {
    const { search } = this
    const { levelEnds, states } = search
    const last = search.lastLevelOf(finding)
    const found = finding.state < levelEnds[last] ? finding.state : states.predecessor(finding.state)
    const chain: (readonly VectorPair[])[] = []
    for (let level = last; level >= 0; level--) {
      const choice = yield* level === last
        ? this.lastStates(rangeOf(search, level), finding.property, found)
        : this.statesBefore(rangeOf(search, level), chain[0])
      if (!choice) return undefined
      chain.unshift(choice.states)
    }
    return runThrough(
      search,
      finding.property,
      chain.map((states) => this.contents.isOneOf(states)),
    )
  }

  /** Chooses the states of a range in which the run that decides a property ends; see {@link LastStates.lastStates}. */
  *lastStates(range: Range, property: string, found?: number): Generator<void, Choice<VectorPair> | undefined> {
    const { search, contents } = this
    yield* contents.facts.updating()
    const endings = new Endings(search.model, search.limits, property)
    return this.#withVectors(yield* new LastStates(search, contents, endings, this.#cache).lastStates(range, found))
  }

  /** Chooses the states of a range from which one action leads to a target; see {@link statesBefore}. */
  *statesBefore(range: Range, targets: readonly VectorPair[]): Generator<void, Choice<VectorPair> | undefined> {
    yield* this.contents.facts.updating()
    return this.#withVectors(yield* statesBefore(this.search, this.contents, range, targets))
  }

  #withVectors(choice: Choice<number> | undefined): Choice<VectorPair> | undefined {
    return choice && { ...choice, states: choice.states.map((state) => pairOf(this.search, state)) }
  }
}

/**
 * Chooses the run to a finding of a search with partial-order reduction, which has finished the level of the finding. A
 * state that was expanded again has successors several levels later. Yields often.
 */
export function* reducedRunTo(
  search: Search,
  contents: ContentIndex,
  { property, state: found }: Finding,
): Generator<void, ShownRun> {
  const { model, levelEnds } = search
  const levelOf = (state: number) => levelEnds.filter((end) => end <= state).length
  const endings = new Endings(model, search.limits, property)
  const decides = (state: VectorPair) =>
    endings.test.isOfStuckStates ? endings.from(state) : endings.test.isDecidedAt(endings.numbered(state))
  yield* contents.facts.updating()
  let [state, end] = rangeOf(search, levelOf(found))
  const path = [found]
  for (let least = Number.POSITIVE_INFINITY; state < end; state++) {
    if (contents.rankOf(state) < least && decides(pairOf(search, state)))
      [path[0], least] = [state, contents.rankOf(state)]
    if (state % 64 === 0) yield
  }
  for (let level = levelOf(found) - 1; level >= 0; level--) {
    const choice = yield* statesBefore(search, contents, rangeOf(search, level), [pairOf(search, path[0])])
    if (choice) path.unshift(choice.states[0])
  }
  const tests = path.map((each) => contents.isOneOf([pairOf(search, each)]))
  return runOf(search, statesThrough(model, tests), { property })
}

const rangeOf = ({ levelEnds, states }: Search, level: number): Range => [
  levelEnds[level - 1] ?? 0,
  levelEnds[level] ?? states.size,
]

/**
 * Chooses among the states of a range from which an action leads to a target: those that need no fault for it, and then
 * by the hash of their content. Yields often.
 *
 * @param targets states with the same hash
 */
function* statesBefore(
  search: Search,
  contents: ContentIndex,
  range: Range,
  targets: readonly VectorPair[],
): Generator<void, Choice<number> | undefined> {
  const { successors } = search
  const isTarget = contents.isOneOf(targets)
  const least = new Least<number>()
  for (const state of yield* contents.near(...range, targets[0])) {
    const fraction = contents.fractionOf(state)
    if (fraction > least.rank) break
    const step = firstStep(successors, pairOf(search, state), () => isTarget(successors))
    if (step) least.offer(faultCost(step.action.kind) + fraction, state)
    yield
  }
  return least.choice
}

// Chooses the state of a level in which a run ends. The search has stopped at the first such state, so the others are
// unknown. The core applies its recorded moves to the states that could have a better rank than the best one so far, and
// remembers which successors are harmless; see core/assembly/order/lastStates.ts. Only the remaining states, the
// *candidates*, are expanded by `Successors`.

/** Things that can decide a property; as in assembly/order/lastStates.ts. */
const subject = { state: 0, step: 1, stuckState: 2 } as const
/** Byte offsets of the action in the core's record of a buffered successor; as in assembly/rows.ts. */
const ofRow = { kind: 4, a: 8, b: 12 } as const
/** Range of content hashes (`fractionOf`) for each pass. A hit with a small hash lets later passes skip most states. */
const passes = [0, 1 / 64, 1 / 8, 1]
/** Number of states that the core looks at between two yields. */
const stride = 1 << 12

class LastStates {
  /** How many parts of the state the property had read when the core was last told; see `#noteReads`. */
  #reads = -1
  #readsNetwork = false

  /** @param cache block for the core's cache, with 8 bytes for each entry */
  constructor(
    readonly search: Search,
    readonly contents: ContentIndex,
    readonly endings: Endings,
    readonly cache: { readonly address: number; readonly entries: number },
  ) {}

  /**
   * Chooses among the states of a range that have an ending: by few faults, and then by the hash of their content. Pauses
   * often.
   *
   * @param found a state of the range that probably has an ending
   */
  *lastStates([from, to]: Range, found?: number): Generator<void, Choice<number> | undefined> {
    const { search, contents, endings, cache } = this
    const { core } = contents.memory
    const hasEnding = (state: number) => endings.from(pairOf(search, state)) !== undefined
    const least = new Least<number>()
    if (found !== undefined && hasEnding(found)) least.offer(contents.rankOf(found), found)
    core.beginCandidates(this.#subject, cache.address, cache.entries)
    for (let pass = 1; pass < passes.length; pass++) {
      for (let state = from; state < to; yield) {
        const end = Math.min(state + stride, to)
        state = core.nextCandidate(state, end, passes[pass - 1], passes[pass], least.rank)
        if (state === end) continue
        if (state !== found && !this.#isCleared(state) && hasEnding(state)) least.offer(contents.rankOf(state), state)
        state++
      }
    }
    return least.choice
  }

  get #subject(): number {
    const { isOfStuckStates, property } = this.endings.test
    return isOfStuckStates ? subject.stuckState : property.decidedBy === 'step' ? subject.step : subject.state
  }

  /**
   * Judges the successors of a state that are not in the core's cache.
   * @returns `true` if none can decide the property
   */
  #isCleared(candidate: number): boolean {
    const { search, endings } = this
    const { memory } = this.contents
    const { components } = this.contents.facts
    const { core } = memory
    if (core.lacksMoves.value || endings.test.isOfStuckStates) return false
    const before = endings.numbered(pairOf(search, candidate))
    const after = search.successors
    for (let row = core.showDoubtful(); row !== 0; row = core.showDoubtful()) {
      components.shown(after.configuration, after.network)
      const action = { kind: memory.at(row + ofRow.kind), a: memory.at(row + ofRow.a), b: memory.at(row + ofRow.b) }
      const judged = endings.judge(before, action, after)
      if (judged === 'decides') return false
      if (judged === undefined) continue
      this.#noteReads()
      core.noteHarmlessRow(row)
    }
    return true
  }

  /** Tells the core the components that the property has read so far. */
  #noteReads(): void {
    const { model, views, test } = this.endings
    this.#readsNetwork ||= views.networkRead
    const reads = model.nodes.length - views.unread.size + Number(this.#readsNetwork)
    if (reads === this.#reads) return
    this.#reads = reads
    const { core } = this.contents.memory
    // The name of a timer in an action depends on the local state of its node.
    const readsAll = test.property.decidedBy === 'step'
    for (const [node, { role }] of model.nodes.entries()) {
      if (readsAll || !views.unread.has(role)) core.noteRead(node)
      if (this.#readsNetwork) core.noteRead(model.width + node)
    }
    // In a timed model, predicates can also read whether the network is stable, which is in the surroundings.
    if (model.clock) core.noteRead(model.nodes.length)
    if (test.observer >= 0) core.noteRead(model.observers.first + test.observer)
  }
}

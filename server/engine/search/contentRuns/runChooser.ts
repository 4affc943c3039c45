/**
 * Picks the same trace for any number of threads and hosts. State numbers and predecessors depend on thread timing, but
 * the set of states in a complete level does not. So the trace is chosen backwards by state contents: first its last
 * state, then one state from each earlier level.
 */

import type { Finding } from '../../properties/index.js'
import type { VectorPair } from '../../semantics/index.js'
import { faultCost } from '../leastPaths.js'
import type { ShownRun } from '../parts.js'
import type { Search } from '../search.js'
import { pairOf } from '../vectorPairs.js'
import type { ContentIndex } from './contentIndex.js'
import { firstStep, RunEndings } from './endings.js'
import { runOf, runThrough, statesThrough } from './runs.js'

/** Half-open range of state numbers. */
export type StateRange = readonly [from: number, to: number]

/**
 * The candidates with the lowest rank. Distinct states can tie, for example if they differ only in their observers. All
 * ties are kept, because their order depends on thread timing.
 */
export interface RankedStates<State> {
  readonly rank: number
  readonly states: readonly State[]
}

/** Keeps the lowest-ranked of the states offered to it. */
export class LowestRanked<State> {
  rank = Number.POSITIVE_INFINITY
  #states: State[] = []

  /** `undefined` if there was no candidate. */
  get choice(): RankedStates<State> | undefined {
    return this.#states.length > 0 ? { rank: this.rank, states: this.#states } : undefined
  }

  offer(rank: number, state: State): void {
    if (rank > this.rank) return
    if (rank < this.rank) this.#states = []
    this.rank = rank
    this.#states.push(state)
  }
}

/** Cache size for {@link LastStateChooser}: `least` entries plus one per `statesPerEntry` states, up to `most`. */
const cacheSize = { least: 1 << 10, most: 1 << 21, statesPerEntry: 8 }

export class RunChooser {
  readonly #cache: LastStateChooser['cache']

  /** @param search a finished breadth-first search without partial-order reduction */
  constructor(
    readonly search: Search,
    readonly contents: ContentIndex,
  ) {
    const { least, most, statesPerEntry } = cacheSize
    const entries = Math.min(most, least + Math.floor(search.states.size / statesPerEntry))
    this.#cache = { address: contents.memory.allocate(8 * entries), entries }
  }

  /**
   * Chooses the trace to a finding, level by level. Yields often.
   *
   * @returns `undefined` if a machine throws in every state in which the trace could end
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

  /** Chooses the last state of a trace from a range of states; see {@link LastStateChooser.lastStates}. */
  *lastStates(
    range: StateRange,
    property: string,
    found?: number,
  ): Generator<void, RankedStates<VectorPair> | undefined> {
    const { search, contents } = this
    yield* contents.summaries.updating()
    const endings = new RunEndings(search.model, search.limits, property)
    return this.#withVectors(
      yield* new LastStateChooser(search, contents, endings, this.#cache).lastStates(range, found),
    )
  }

  /** Chooses a predecessor of the targets from a range of states; see {@link statesBefore}. */
  *statesBefore(
    range: StateRange,
    targets: readonly VectorPair[],
  ): Generator<void, RankedStates<VectorPair> | undefined> {
    yield* this.contents.summaries.updating()
    return this.#withVectors(yield* statesBefore(this.search, this.contents, range, targets))
  }

  #withVectors(choice: RankedStates<number> | undefined): RankedStates<VectorPair> | undefined {
    return choice && { ...choice, states: choice.states.map((state) => pairOf(this.search, state)) }
  }
}

/**
 * Chooses the trace to a finding under partial-order reduction. The finding's level must be complete. Some levels may
 * contribute no state, because a re-expanded state has successors several levels later. Yields often.
 */
export function* reducedRunTo(
  search: Search,
  contents: ContentIndex,
  { property, state: found }: Finding,
): Generator<void, ShownRun> {
  const { model, levelEnds } = search
  const levelOf = (state: number) => levelEnds.filter((end) => end <= state).length
  const endings = new RunEndings(model, search.limits, property)
  const decides = (state: VectorPair) =>
    endings.test.isAboutDeadlocks ? endings.from(state) : endings.test.isDecidedAt(endings.numbered(state))
  yield* contents.summaries.updating()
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

const rangeOf = ({ levelEnds, states }: Search, level: number): StateRange => [
  levelEnds[level - 1] ?? 0,
  levelEnds[level] ?? states.size,
]

/**
 * Chooses a predecessor of the targets from a range of states. Prefers one that needs no fault, then the lowest content
 * hash. Yields often.
 *
 * @param targets states with the same hash
 */
function* statesBefore(
  search: Search,
  contents: ContentIndex,
  range: StateRange,
  targets: readonly VectorPair[],
): Generator<void, RankedStates<number> | undefined> {
  const { successors } = search
  const isTarget = contents.isOneOf(targets)
  const least = new LowestRanked<number>()
  for (const state of yield* contents.possiblePredecessors(...range, targets[0])) {
    const unitHash = contents.unitHashOf(state)
    if (unitHash > least.rank) break
    const step = firstStep(successors, pairOf(search, state), () => isTarget(successors))
    if (step) least.offer(faultCost(step.action.kind) + unitHash, state)
    yield
  }
  return least.choice
}

// Chooses the last state of a trace within a level. The search stopped at the first such state, so the others are
// unknown. The core applies its recorded moves to each state that could outrank the best so far, and caches the
// successors that decide nothing; see core/assembly/order/lastStates.ts. Only the remaining states, the *candidates*,
// are expanded by `Successors`.

/** What a property is evaluated on; must match assembly/order/lastStates.ts. */
const subject = { state: 0, step: 1, stuckState: 2 } as const
/** Byte offsets of the action in the core's record of a buffered successor; must match assembly/successorBuffer.ts. */
const successorOffset = { kind: 4, a: 8, b: 12 } as const
/** Range of content hashes (`unitHashOf`) for each pass. A hit with a small hash lets later passes skip most states. */
const passBoundaries = [0, 1 / 64, 1 / 8, 1]
const statesPerYield = 1 << 12

class LastStateChooser {
  /** Size of the property's read set when it was last sent to the core; see `#noteReads`. */
  #reads = -1
  #readsNetwork = false

  /** @param cache block for the core's cache, with 8 bytes for each entry */
  constructor(
    readonly search: Search,
    readonly contents: ContentIndex,
    readonly endings: RunEndings,
    readonly cache: { readonly address: number; readonly entries: number },
  ) {}

  /**
   * Among the states of a range where the trace can end, prefers few faults, then a low content hash. Yields often.
   *
   * @param found a state of the range where the trace probably can end
   */
  *lastStates([from, to]: StateRange, found?: number): Generator<void, RankedStates<number> | undefined> {
    const { search, contents, endings, cache } = this
    const { core } = contents.memory
    const hasEnding = (state: number) => endings.from(pairOf(search, state)) !== undefined
    const least = new LowestRanked<number>()
    if (found !== undefined && hasEnding(found)) least.offer(contents.rankOf(found), found)
    core.beginCandidates(this.#subject, cache.address, cache.entries)
    for (let pass = 1; pass < passBoundaries.length; pass++) {
      for (let state = from; state < to; yield) {
        const end = Math.min(state + statesPerYield, to)
        state = core.nextCandidate(state, end, passBoundaries[pass - 1], passBoundaries[pass], least.rank)
        if (state === end) continue
        if (state !== found && !this.#isRuledOut(state) && hasEnding(state)) least.offer(contents.rankOf(state), state)
        state++
      }
    }
    return least.choice
  }

  get #subject(): number {
    const { isAboutDeadlocks, property } = this.endings.test
    return isAboutDeadlocks ? subject.stuckState : property.decidedBy === 'step' ? subject.step : subject.state
  }

  /**
   * Judges the successors of a state that are not in the core's cache.
   * @returns `true` if none can decide the property
   */
  #isRuledOut(candidate: number): boolean {
    const { search, endings } = this
    const { memory } = this.contents
    const { components } = this.contents.summaries
    const { core } = memory
    if (core.lacksMoves.value || endings.test.isAboutDeadlocks) return false
    const before = endings.numbered(pairOf(search, candidate))
    const after = search.successors
    for (let successor = core.showNextUntested(); successor !== 0; successor = core.showNextUntested()) {
      components.readShown(after.configuration, after.network)
      const action = {
        kind: memory.at(successor + successorOffset.kind),
        a: memory.at(successor + successorOffset.a),
        b: memory.at(successor + successorOffset.b),
      }
      const judged = endings.judge(before, action, after)
      if (judged === 'decides') return false
      if (judged === undefined) continue
      this.#noteReads()
      core.markSuccessorHarmless(successor)
    }
    return true
  }

  /** Tells the core which state components the property has read so far. */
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
    // In a timed model, predicates can also read whether the network is stable, which is in the environment.
    if (model.clock) core.noteRead(model.nodes.length)
    if (test.observer >= 0) core.noteRead(model.observers.first + test.observer)
  }
}

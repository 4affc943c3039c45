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

  /** The lowest-ranked states so far; `undefined` if no state has been offered. */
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
    const last = search.levelOfFinding(finding)
    const found = finding.state < levelEnds[last] ? finding.state : states.predecessor(finding.state)
    const chain: (readonly VectorPair[])[] = []
    for (let level = last; level >= 0; level--) {
      const choice = yield* level === last
        ? this.lastStates(stateRangeOfLevel(search, level), finding.property, found)
        : this.statesBefore(stateRangeOfLevel(search, level), chain[0])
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
  let [state, end] = stateRangeOfLevel(search, levelOf(found))
  const path = [found]
  for (let least = Number.POSITIVE_INFINITY; state < end; state++) {
    if (contents.rankOf(state) < least && decides(pairOf(search, state)))
      [path[0], least] = [state, contents.rankOf(state)]
    if (state % 64 === 0) yield
  }
  for (let level = levelOf(found) - 1; level >= 0; level--) {
    const choice = yield* statesBefore(search, contents, stateRangeOfLevel(search, level), [pairOf(search, path[0])])
    if (choice) path.unshift(choice.states[0])
  }
  const tests = path.map((each) => contents.isOneOf([pairOf(search, each)]))
  return runOf(search, statesThrough(model, tests), { property })
}

const stateRangeOfLevel = ({ levelEnds, states }: Search, level: number): StateRange => [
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

// Chooses the last state of a trace within a level. The search stopped at the first violation, so other violations in
// the level are unknown. The core applies its cached transitions to each state that could outrank the best so far, and
// caches the successors that yield no verdict; see core/assembly/order/lastStates.ts. Only the remaining states, the
// *candidates*, are expanded by `Successors`.

/** What a property is evaluated on; must match assembly/order/lastStates.ts. */
const subject = { state: 0, step: 1, stuckState: 2 } as const
/** Byte offsets of the action in the core's record of a buffered successor; must match assembly/successorBuffer.ts. */
const successorOffset = { kind: 4, a: 8, b: 12 } as const
/** Each pass scans one range of `unitHashOf`. A hit with a small hash lets later passes skip most states. */
const passHashBoundaries = [0, 1 / 64, 1 / 8, 1]
const statesPerYield = 1 << 12

class LastStateChooser {
  /** Size of the property's read set when the set was last sent to the core. */
  #reportedReadCount = -1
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
    core.beginCandidates(this.#subjectCode, cache.address, cache.entries)
    for (let pass = 1; pass < passHashBoundaries.length; pass++) {
      for (let state = from; state < to; yield) {
        const end = Math.min(state + statesPerYield, to)
        state = core.nextCandidate(state, end, passHashBoundaries[pass - 1], passHashBoundaries[pass], least.rank)
        if (state === end) continue
        if (state !== found && !this.#isRuledOut(state) && hasEnding(state)) least.offer(contents.rankOf(state), state)
        state++
      }
    }
    return least.choice
  }

  get #subjectCode(): number {
    const { isAboutDeadlocks, property } = this.endings.test
    return isAboutDeadlocks ? subject.stuckState : property.decidedBy === 'step' ? subject.step : subject.state
  }

  /**
   * Evaluates the property on those successors of a state that are not in the core's cache.
   * @returns `true` if no successor violates or witnesses the property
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
      this.#reportReadsToCore()
      core.markSuccessorHarmless(successor)
    }
    return true
  }

  /** Tells the core which state components the property has read so far. */
  #reportReadsToCore(): void {
    const { model, views, test } = this.endings
    this.#readsNetwork ||= views.networkRead
    const reads = model.nodes.length - views.unread.size + Number(this.#readsNetwork)
    if (reads === this.#reportedReadCount) return
    this.#reportedReadCount = reads
    const { core } = this.contents.memory
    // The name of a timer in an action depends on the local state of its node.
    const readsAll = test.property.decidedBy === 'step'
    for (const [node, { role }] of model.nodes.entries()) {
      if (readsAll || !views.unread.has(role)) core.noteRead(node)
      if (this.#readsNetwork) core.noteRead(model.width + node)
    }
    // In a timed model, predicates can also read the environment's state, which says whether the network is stable.
    if (model.clock) core.noteRead(model.nodes.length)
    if (test.observer >= 0) core.noteRead(model.observers.first + test.observer)
  }
}

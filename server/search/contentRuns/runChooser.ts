/**
 * Chooses runs that are the same for any number of threads and machines. The state of a finding and the predecessors
 * depend on thread timing, but the complete levels do not. So a run is chosen by the contents of its states, backwards:
 * first the state in which it ends, and then a state of each earlier level.
 */

import type { Finding } from '../../properties/index.js'
import type { VectorPair } from '../../semantics/index.js'
import { faultsOf } from '../leastPaths.js'
import type { ShownRun } from '../parts.js'
import type { Search } from '../search.js'
import { pairOf } from '../vectorPairs.js'
import type { Choice, Range } from './choice.js'
import { Least } from './choice.js'
import type { ContentIndex } from './contentIndex.js'
import { Endings, firstStep } from './endings.js'
import { LastStates } from './lastStates.js'
import { runOf, runThrough, statesThrough } from './runs.js'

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
    if (step) least.offer(faultsOf(step.action.kind) + fraction, state)
    yield
  }
  return least.choice
}

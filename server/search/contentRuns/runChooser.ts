/**
 * Chooses runs that are the same for any number of threads and machines. The state of a finding and the predecessors
 * depend on who came first, but the complete levels do not. So a run is chosen by the contents of its states, backwards:
 * first the state in which it ends, and then a state of each earlier level.
 */
import type { Finding } from '../../properties/index.js'
import type { VectorPair } from '../../semantics/index.js'
import type { Search, ShownRun } from '../search.js'
import type { Choice, Range } from './choice.js'
import { runThrough } from './chosenRun.js'
import { Endings } from './endings.js'
import { statesBefore } from './statesBefore.js'
import type { Survey } from './survey.js'
import { Suspects } from './suspects.js'
import { pairOf } from './vectorPairs.js'

/** Size of the cache of {@link Suspects}: its least and largest number of entries, and the number of states for each. */
const cacheSize = { least: 1 << 10, most: 1 << 21, statesForOne: 8 }

export class RunChooser {
  readonly #cache: Suspects['cache']

  /** @param search a breadth-first search that postpones no actions, and has ended */
  constructor(
    readonly search: Search,
    readonly survey: Survey,
  ) {
    const { least, most, statesForOne } = cacheSize
    const entries = Math.min(most, least + Math.floor(search.states.size / statesForOne))
    this.#cache = { address: survey.memory.allocate(8 * entries), entries }
  }

  /**
   * Chooses the run to a finding among all levels of the search. Pauses often.
   *
   * @returns `undefined` if a machine fails in each state in which such a run can end
   */
  *runTo(finding: Finding): Generator<void, ShownRun | undefined> {
    const { search } = this
    const { levelEnds, states } = search
    const rangeOf = (level: number): Range => [levelEnds[level - 1] ?? 0, levelEnds[level]]
    const last = search.lastLevelOf(finding)
    const found = finding.state < levelEnds[last] ? finding.state : states.predecessor(finding.state)
    const chain: (readonly VectorPair[])[] = []
    for (let level = last; level >= 0; level--) {
      const choice = yield* level === last
        ? this.lastStates(rangeOf(level), finding.property, found)
        : this.statesBefore(rangeOf(level), chain[0])
      if (!choice) return undefined
      chain.unshift(choice.states)
    }
    return runThrough(search, finding.property, chain, (states) => this.survey.isOneOf(states))
  }

  /** See {@link Suspects.lastStates}. */
  *lastStates(range: Range, property: string, found?: number): Generator<void, Choice<VectorPair> | undefined> {
    const { search, survey } = this
    yield* survey.facts.updating()
    const endings = new Endings(search.model, search.limits, property)
    return this.#withVectors(yield* new Suspects(search, survey, endings, this.#cache).lastStates(range, found))
  }

  /** See {@link statesBefore}. */
  *statesBefore(range: Range, targets: readonly VectorPair[]): Generator<void, Choice<VectorPair> | undefined> {
    yield* this.survey.facts.updating()
    return this.#withVectors(yield* statesBefore(this.search, this.survey, range, targets))
  }

  #withVectors(choice: Choice<number> | undefined): Choice<VectorPair> | undefined {
    return choice && { ...choice, states: choice.states.map((state) => pairOf(this.search, state)) }
  }
}

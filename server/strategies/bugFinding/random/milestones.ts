import type { PassedMilestone } from '../../../common/report/randomSearch.js'
import { grown } from '../../../engine/interning/index.js'
import type { StatePredicate } from '../../../engine/properties/index.js'
import type { CheckOptions } from '../../../engine/search/options.js'
import type { Random } from '../../../engine/search/random.js'
import type { Search } from '../../../engine/search/search.js'
import { copyOf, type VectorPair } from '../../../engine/semantics/index.js'

/** Tracks how many of the author's milestones random runs have passed, in order, and lets new runs start from them. */
export class Milestones {
  readonly #predicates: readonly StatePredicate[]
  /** The initial states, followed by one list per milestone of the states in which a run passed it. */
  readonly #startStates: number[][] = [[]]
  /** By state id, 1 + the most milestones that any known run to the state has passed; 0 for a new state. */
  #progressByState = new Int32Array(1024)
  readonly #scratchState: VectorPair

  /** @param search a search that has stored only its initial states */
  constructor(
    readonly search: Search,
    milestones: CheckOptions['milestones'] = {},
  ) {
    this.#predicates = Object.entries(milestones).map(([name, predicate]) => search.judge.predicate(name, predicate))
    this.#scratchState = copyOf(search.successors)
    for (let state = 0; state < search.states.size; state++) {
      this.#startStates[0].push(state)
      this.#recordProgress(state, 0)
    }
  }

  get passed(): number {
    return this.#startStates.length - 1
  }

  get report(): PassedMilestone[] {
    return this.#predicates.map(({ name }, index) => ({ name, states: this.#startStates[index + 1]?.length ?? 0 }))
  }

  noteStep(from: number, to: number): void {
    if (this.#predicates.length > 0) this.#recordProgress(to, this.#progressByState[from] - 1)
  }

  /**
   * Draws the first state of a run. Most runs start at the furthest milestone, but not all, because it may be a dead
   * end. Of a few random states at that milestone, the shallowest is chosen, since it has the most budget left.
   *
   * @param depths by state id, the number of steps that lead to the state
   */
  start(random: Random, depths: Int32Array): number {
    const stage = this.passed > 0 && random.below(2) === 0 ? random.below(this.passed + 1) : this.passed
    const states = this.#startStates[stage]
    if (states.length === 1) return states[0]
    const drawn = Array.from({ length: 1 << random.below(6) }, () => states[random.below(states.length)])
    return drawn.reduce((best, each) => (depths[each] < depths[best] ? each : best))
  }

  /** @param before number of milestones that the run has passed before the state */
  #recordProgress(state: number, before: number): void {
    if (state >= this.#progressByState.length)
      this.#progressByState = grown(this.#progressByState, this.#progressByState.length, state + 1)
    if (this.#progressByState[state] > before) return
    const { configuration, network } = this.#scratchState
    this.search.readState(state, configuration, network)
    let passed = before
    while (this.#predicates[passed]?.at(this.search.states.configuration(state), configuration, network)) {
      this.#startStates[++passed] ??= []
      this.#startStates[passed].push(state)
    }
    this.#progressByState[state] = passed + 1
  }
}

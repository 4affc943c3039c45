import { actorOf, findStep } from '../../semantics/index.js'
import type { DirectExpander } from '../directExpander.js'
import type { Limits } from '../limits.js'
import type { Schedule } from '../parts.js'
import type { Random } from '../random.js'
import type { Search } from '../search.js'
import { byPriority, type Candidate, type Choice, uniformly } from './choice.js'
import { workPerSlice } from './slices.js'

/** Largest number of steps in a walk. */
export const walkLength = ({ depth = 500 }: Limits): number => depth - 1

/** Number of steps in a row without a new state after which sampling gives up, because it has seen all that it can. */
export const mostStepsWithoutNew = (states: number): number => Math.max(100_000, 100 * states)

/** Random walks from an initial state, one after the other. Only the states on a walk are stored and judged. */
export class Walks implements Schedule {
  readonly kind = 'sample'
  readonly queue = 0
  depth = 1
  #choose: Choice<Candidate> = (candidates) => uniformly(this.random, candidates)
  readonly #initialStates: number
  #state = -1
  #steps = 0
  #stepsWithoutNew = 0

  constructor(
    readonly search: Search,
    readonly expander: DirectExpander,
    readonly random: Random,
    readonly order: 'random' | 'priority',
  ) {
    this.#initialStates = search.states.size
  }

  advance(): void {
    const { search } = this
    for (let end = search.generated + workPerSlice(search); search.generated < end && !search.stopped; end--)
      this.#step()
  }

  #step(): void {
    const { search, expander } = this
    if (this.#state < 0 || this.#steps === walkLength(search.limits)) {
      this.#state = this.#initialStates > 1 ? this.random.below(this.#initialStates) : 0
      this.#steps = 0
      if (this.order === 'priority') this.#choose = byPriority(this.random, search.model, walkLength(search.limits))
    }
    const from = this.#state
    const { size } = search.states
    const candidates: Candidate[] = []
    expander.expand(from, {
      successor: (kind, a, b) => candidates.push({ kind, a, b, node: actorOf(search.model, kind, a) }) > 0,
    })
    search.generated += candidates.length
    this.#state = -1
    const chosen = this.#choose(candidates)
    if (!chosen || search.stopped) return
    search.load(from)
    findStep(search.successors, chosen, () => {
      if (expander.admit(chosen.kind, chosen.a, chosen.b)) this.#state = expander.store.selectedNumber
    })
    this.depth = Math.max(this.depth, ++this.#steps + 1)
    this.#stepsWithoutNew = search.states.size > size ? 0 : this.#stepsWithoutNew + 1
    if (search.limits.states !== undefined && this.#stepsWithoutNew >= mostStepsWithoutNew(size)) search.stopped = true
  }
}

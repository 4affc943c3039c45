import { actorOf, type CodedAction, findStep, type Model } from '../../semantics/index.js'
import type { DirectExpander } from '../directExpander.js'
import type { Limits } from '../limits.js'
import type { Schedule } from '../parts.js'
import type { Random } from '../random.js'
import type { Search } from '../search.js'
import { workPerSlice } from './slices.js'

/** Largest number of steps in a walk. */
export const walkLength = ({ depth = 500 }: Limits): number => depth - 1

/** Random walks stop after this many consecutive steps without a new state, given the state count so far. */
export const maxStepsWithoutNew = (states: number): number => Math.max(100_000, 100 * states)

/** Makes random walks from the initial states, one after the other. Only the visited states are stored and checked. */
export class Walks implements Schedule {
  readonly kind = 'sample'
  readonly queue = 0
  depth = 1
  #chooseAction: ActionChooser = (candidates) => uniformly(this.random, candidates)
  readonly #initialStateCount: number
  #currentStateId = -1
  #stepsInWalk = 0
  #stepsWithoutNewState = 0

  constructor(
    readonly search: Search,
    readonly expander: DirectExpander,
    readonly random: Random,
    readonly order: 'random' | 'priority',
  ) {
    this.#initialStateCount = search.states.size
  }

  advance(isDue: () => boolean): void {
    const { search } = this
    for (let end = search.generated + workPerSlice(search); search.generated < end && !search.stopped; end--) {
      this.#takeStep()
      if (isDue()) return
    }
  }

  #takeStep(): void {
    const { search, expander } = this
    if (this.#currentStateId < 0 || this.#stepsInWalk === walkLength(search.limits)) {
      this.#currentStateId = this.#initialStateCount > 1 ? this.random.below(this.#initialStateCount) : 0
      this.#stepsInWalk = 0
      if (this.order === 'priority')
        this.#chooseAction = priorityActionChooser(this.random, search.model, walkLength(search.limits))
    }
    const from = this.#currentStateId
    const { size } = search.states
    const candidates: Candidate[] = []
    expander.expand(from, {
      successor: (kind, a, b) => candidates.push({ kind, a, b, node: actorOf(search.model, kind, a) }) > 0,
    })
    search.generated += candidates.length
    this.#currentStateId = -1
    const chosen = this.#chooseAction(candidates)
    // Count an empty walk as a step, so that the search ends even if no initial state has a successor.
    if (!chosen && this.#stepsInWalk === 0) this.#countStep(size)
    if (!chosen || search.stopped) return
    search.load(from)
    findStep(search.successors, chosen, () => {
      if (expander.admit(chosen.kind, chosen.a, chosen.b)) this.#currentStateId = expander.store.selectedNumber
    })
    this.depth = Math.max(this.depth, ++this.#stepsInWalk + 1)
    this.#countStep(size)
  }

  /** Stops the search if walks no longer find new states. @param size the state count before the step */
  #countStep(size: number): void {
    const { search } = this
    this.#stepsWithoutNewState = search.states.size > size ? 0 : this.#stepsWithoutNewState + 1
    if (search.limits.states !== undefined && this.#stepsWithoutNewState >= maxStepsWithoutNew(size))
      search.stopped = true
  }
}

/** An enabled action, and the index of the node that takes it; -1 for the network. */
export interface Candidate extends CodedAction {
  readonly node: number
}

/** Chooses the next action of one walk. @returns `undefined` to end the walk */
type ActionChooser = (candidates: readonly Candidate[]) => Candidate | undefined

/** Chooses each action with the same probability. */
export function uniformly<C>(random: Random, candidates: readonly C[]): C | undefined {
  let chosen: C | undefined
  for (let at = 0; at < candidates.length; at++) if (random.below(at + 1) === 0) chosen = candidates[at]
  return chosen
}

/**
 * Number of priority changes per walk. The walks find a bug with a known probability if the bug depends on at most this
 * number plus one ordering constraints.
 */
const priorityChangePoints = 3

/**
 * Chooses an action of the node with the highest random priority. At a few random steps of the walk, the node that acts
 * gets the lowest priority (Burckhardt, Kothari, Musuvathi, Nagarakatte, "A Randomized Scheduler with Probabilistic
 * Guarantees of Finding Bugs", ASPLOS 2010). The network has a priority like a node.
 */
function priorityActionChooser(random: Random, model: Model, length: number): ActionChooser {
  const partyOf = ({ node }: Candidate) => (node < 0 ? model.nodes.length : node)
  const priorities: number[] = []
  for (const [rank, party] of random.shuffled(model.nodes.length + 1).entries()) priorities[party] = rank + 1
  const drops = Array.from({ length: priorityChangePoints }, () => random.below(Math.max(1, length)))
  let step = 0
  return (candidates) => {
    let chosen: Candidate | undefined
    let ties = 0
    for (const each of candidates) {
      const lead = chosen ? priorities[partyOf(each)] - priorities[partyOf(chosen)] : 1
      if (lead > 0) ties = 0
      if (lead >= 0 && random.below(++ties) === 0) chosen = each
    }
    if (drops.includes(step++) && chosen) priorities[partyOf(chosen)] = -step
    return chosen
  }
}

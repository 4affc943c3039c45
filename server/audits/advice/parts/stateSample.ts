import { TupleTree } from '../../../engine/interning/index.js'
import { CoreStore, pairIn, Random, type Search } from '../../../engine/search/index.js'
import { copyInto, type Model } from '../../../engine/semantics/index.js'
import type { Rest } from './rest.js'

const maxMeasured = 50_000
/** Number of states in a sample. */
const sampled = 300
/** Largest number of look-ups for one state of a sample and one part. */
const maxTries = 256

/** Factor by which dropping or bounding a part would shrink the state count, with its relative standard error. */
export interface Factor {
  readonly factor: number
  readonly error: number
}

export class StateSample {
  /** Number of states that are measured. */
  readonly size: number
  /** Does the sample contain every state of the search? */
  readonly isComplete: boolean
  /** Components of the states, one after the other. */
  readonly #words: Int32Array
  readonly #width: number

  /** @param maxStates up to this many states, all are measured; above it, a random sample */
  constructor(
    readonly search: Search,
    maxStates = maxMeasured,
  ) {
    const { states } = search
    this.isComplete = states.size <= maxStates
    this.size = this.isComplete ? states.size : sampled
    this.#width = search.model.width + search.model.nodes.length
    this.#words = new Int32Array(this.size * this.#width)
    const random = new Random(1, 'states')
    for (let at = 0; at < this.size; at++) {
      const { configuration, network } = pairIn(search.model, this.#words, at * this.#width)
      search.readState(this.isComplete ? at : random.below(states.size), configuration, network)
    }
  }

  get model(): Model {
    return this.search.model
  }

  /** Local state of a node in the sampled state `at`; the environment state if `node` is the number of nodes. */
  local(at: number, node: number): number {
    return this.#words[at * this.#width + node]
  }

  /** Factor saved by keeping only the states that pass `isLeft`, as a smaller budget or bound would. */
  ofThose(isLeft: (at: number) => boolean): Factor {
    let left = 0
    for (let at = 0; at < this.size; at++) if (isLeft(at)) left++
    const share = left / this.size
    return { factor: 1 / share, error: this.isComplete ? 0 : Math.sqrt((1 - share) / Math.max(1, left)) }
  }

  /**
   * Factor by which the state count would shrink if one part were ignored.
   *
   * @param maxStates number of sampled states to use
   */
  without(rest: Rest, maxStates = this.size): Factor {
    if (this.isComplete) return { factor: this.size / this.#distinct(rest), error: 0 }
    // Only in the core: other stores intern each configuration that is looked up, which would inflate the statistics.
    return this.search.store instanceof CoreStore ? this.#estimated(rest, maxStates) : { factor: 1, error: 0 }
  }

  /** Number of distinct states when the part is ignored. */
  #distinct({ of, nodes, first }: Rest): number {
    const [rests, state] = [new TupleTree(this.#width), new Int32Array(this.#width)]
    const offset = of === 'locals' ? 0 : this.model.width
    for (let at = 0; at < this.#words.length; at += this.#width) {
      state.set(this.#words.subarray(at, at + this.#width))
      for (const node of nodes) state[offset + node] = first[state[offset + node]]
      rests.intern(state)
    }
    return rests.size
  }

  /**
   * The number of different rests is the sum of 1/n over all states, where n is the number of states with the same rest.
   * So the mean of 1/n over a sample estimates their share.
   */
  #estimated(rest: Rest, size: number): Factor {
    let sum = 0
    let squares = 0
    for (let at = 0; at < size; at++) {
      const share = 1 / this.#likeIt(at, rest)
      sum += share
      squares += share * share
    }
    const mean = sum / size
    const variance = Math.max(0, squares / size - mean * mean)
    return { factor: 1 / mean, error: Math.sqrt(variance / size) / mean }
  }

  /**
   * Counts the states that differ from the sampled state `at` only in the part, by varying one node at a time. Stops
   * after {@link maxTries} look-ups, so the factor may be too small, but not too large.
   */
  #likeIt(at: number, rest: Rest): number {
    const { search } = this
    const { configuration, network } = search.successors
    copyInto(search.successors, pairIn(this.model, this.#words, at * this.#width))
    const vector = rest.of === 'locals' ? configuration : network
    const choices = rest.nodes.map((node) => this.#alikeAt(node, vector[node], rest))
    if (choices.every(({ length }) => length === 1)) return 1
    const found = new Set([search.find()])
    const open = [rest.nodes.map((node) => vector[node])]
    let tries = 0
    for (const numbers of open) {
      for (const [place, node] of rest.nodes.entries()) {
        rest.nodes.forEach((each, index) => {
          vector[each] = numbers[index]
        })
        for (const number of choices[place]) {
          if (number === numbers[place]) continue
          if (tries++ === maxTries) return found.size
          vector[node] = number
          const state = search.find()
          if (state < 0 || found.has(state)) continue
          found.add(state)
          open.push(numbers.with(place, number))
        }
      }
    }
    return found.size
  }

  /** Members of the group of `number` that can occur at a node. Mailboxes of all nodes share one numbering. */
  #alikeAt(node: number, number: number, rest: Rest): readonly number[] {
    const alike = rest.alike(number)
    if (rest.of === 'locals') return alike
    const { mailboxes, envelopes } = this.model
    return alike.filter(
      (mailbox) => mailboxes.count(mailbox) === 0 || envelopes.all[mailboxes.at(mailbox, 0)].to === node,
    )
  }
}

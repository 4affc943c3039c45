/**
 * Nothing is dead in a local state that is new, and a new request may get any reply. So a round that learns much may keep
 * many states that the next one would skip. Whether it does is measured, because the next round begins from nothing.
 */

import { unlessFailing } from '../../engine/search/contentRuns/endings.js'
import { ValueHashes } from '../../engine/search/contentRuns/valueHashes.js'
import type { Search } from '../../engine/search/search.js'
import { pairOf } from '../../engine/search/vectorPairs.js'
import type { VectorPair } from '../../engine/semantics/index.js'
import type { Assumed, Knowledge } from './knowledge.js'

const sampleSize = 200

export class Staleness {
  readonly #hashes: ValueHashes
  readonly #ofLocals: number[] = []
  readonly #ofMailboxes: number[] = []

  constructor(
    readonly search: Search,
    readonly knowledge: Knowledge,
    readonly assumed: Assumed,
    readonly skips: (assumed: Assumed, state: VectorPair, node: number) => boolean,
  ) {
    this.#hashes = new ValueHashes(search.model)
  }

  /** The share of the states in the level just expanded that the next round would not keep. */
  measure(): number {
    const { knowledge, assumed, skips } = this
    const next = knowledge.assume(knowledge.graph.round + 1)
    const isSkipped = (state: VectorPair) =>
      state.network.some((_, node) => unlessFailing(() => skips(next, state, node) && !skips(assumed, state, node)))
    const sample = this.#sample()
    return sample.filter(isSkipped).length / Math.max(1, sample.length)
  }

  /** States are chosen by their content, because their numbers depend on threads. */
  #sample(): VectorPair[] {
    const { search } = this
    const [from, to] = [search.levelEnds.at(-2) ?? 0, search.levelEnds.at(-1)!]
    const maxHash = (2 ** 32 * sampleSize) / (to - from)
    const sample: VectorPair[] = []
    for (let state = from; state < to; state++) {
      search.load(state)
      if (this.#hashOf(search.successors) < maxHash) sample.push(pairOf(search, state))
    }
    return sample
  }

  #hashOf({ configuration, network }: VectorPair): number {
    let hash = 0
    for (let node = 0; node < network.length; node++) {
      hash += this.#ofLocals[configuration[node]] ??= this.#hashes.of(node, configuration[node])[0]
      hash += this.#ofMailboxes[network[node]] ??= this.#hashes.of(configuration.length + node, network[node])[0]
    }
    return hash >>> 0
  }
}

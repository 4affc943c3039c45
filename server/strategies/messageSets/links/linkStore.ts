import { SequenceTable } from '../../../engine/interning/index.js'
import type { StateStore } from '../../../engine/search/parts.js'
import { RecordFiles } from '../../../engine/search/storage/recordFiles.js'
import { copyOf, emptyMailbox, type Model, type VectorPair, type Vectors } from '../../../engine/semantics/index.js'
import type { Precision } from '../task.js'
import { type Configuration, Configurations, type Move } from './configurations.js'
import type { Channel, Link } from './links.js'
import { covers, type Network, NetworkDraft } from './network.js'

export interface Edge {
  readonly move: Move
  /** `undefined` if `within` excludes the step. It may have been covered since; see {@link representativeOf}. */
  readonly to: LinkState | undefined
  /** What is left of the link from which the move took its message. */
  readonly left: Link | undefined
  /** See {@link NetworkDraft}. */
  readonly sent: readonly number[]
  readonly flushed: readonly Channel[]
}

export interface LinkState {
  readonly id: number
  readonly configuration: Configuration
  readonly network: Network
  /** Number of states on the path by which it was found. */
  readonly depth: number
  coveredBy: LinkState | undefined
  /** Only set for an expanded state, and only while a liveness property is open. */
  edges: readonly Edge[] | undefined
}

/** The uncovered state that currently subsumes this one. Compresses the path, as in union-find. */
export function kept(state: LinkState): LinkState {
  let top = state
  while (top.coveredBy) top = top.coveredBy
  if (top !== state) state.coveredBy = top
  return top
}

/** The uncovered states of one configuration. Only a state with a star can cover another. */
interface Kept {
  plain: LinkState[]
  starred: LinkState[]
  readonly waiting: LinkState[]
}

/** Estimated heap sizes. */
const bytesOf = { state: 250, move: 200, link: 1000 }

/** Stores the states that no other covers. To other code, all networks look empty and no state can be looked up. */
export class LinkStore implements StateStore {
  readonly files = new RecordFiles()
  readonly isFull = false
  readonly isIndexed = false
  readonly mayMiss = false
  readonly fingerprintBytes = 0
  readonly graph: Configurations
  readonly draft: NetworkDraft
  /** The real initial states. They have the first numbers. */
  readonly starts: VectorPair[] = []
  readonly all: LinkState[] = []
  depth = 0
  /** Number of comparisons of two networks. */
  compared = 0
  /** Number of states that {@link next} has yet to return. */
  waiting = 0
  /** Memory that the edges hold. */
  edgeBytes = 0
  readonly #kept: Kept[] = []
  readonly #keys = new SequenceTable()
  readonly #byKey: LinkState[] = []
  #key = new Int32Array(64)
  /** No configuration before this one has a waiting state. */
  #lowest = 0

  constructor(model: Model, precision: Precision) {
    this.graph = new Configurations(model)
    this.draft = new NetworkDraft(model, precision)
  }

  get configurations(): Vectors {
    return this.graph.vectors
  }

  get size(): number {
    return this.all.length
  }

  get bytes(): number {
    const objects =
      bytesOf.state * this.size + bytesOf.move * this.graph.computed + bytesOf.link * this.draft.table.size
    return objects + this.edgeBytes + this.#keys.bytes + this.graph.vectors.bytes
  }

  configuration(state: number): number {
    return this.all[state].configuration.id
  }

  /** Paths through these states need not be runs, so this only distinguishes the initial states from the others. */
  predecessor(state: number): number {
    return state < this.starts.length ? -1 : 0
  }

  numberOf(): number {
    return -1
  }

  read(state: number, locals: Int32Array, network: Int32Array): void {
    locals.set(this.all[state].configuration.vector)
    network.fill(emptyMailbox)
  }

  add(state: VectorPair): void {
    const configuration = this.graph.of(state.configuration)
    this.starts.push(copyOf(state))
    this.append(configuration, this.draft.ofReal(configuration.vector, state.network), 1)
  }

  /** The kept state that covers a network, if there is one. */
  covering(configuration: Configuration, network: Network): LinkState | undefined {
    const key = this.#keyOf(configuration, network)
    const { starred = [] } = this.#kept[configuration.id] ?? {}
    if (!this.#byKey[key]) this.compared += starred.length
    const known = this.#byKey[key] ?? starred.findLast((other) => covers(other.network, network))
    if (known) this.#byKey[key] = kept(known)
    return this.#byKey[key]
  }

  /** Adds a state, and drops those that it covers. */
  append(configuration: Configuration, network: Network, depth: number): LinkState {
    const state: LinkState = { id: this.size, configuration, network, depth, coveredBy: undefined, edges: undefined }
    const own = (this.#kept[configuration.id] ??= { plain: [], starred: [], waiting: [] })
    if (network.some(({ hasStar }) => hasStar)) {
      own.plain = this.#uncovered(own.plain, state)
      own.starred = [...this.#uncovered(own.starred, state), state]
    } else own.plain.push(state)
    own.waiting.push(state)
    this.waiting++
    this.depth = Math.max(this.depth, depth)
    this.#lowest = Math.min(this.#lowest, configuration.id)
    this.#byKey[this.#keyOf(configuration, network)] = state
    this.all.push(state)
    return state
  }

  /** The newest waiting state of the oldest configuration, so that links are saturated before they propagate. */
  next(): LinkState {
    while (!this.#kept[this.#lowest]?.waiting.length) this.#lowest++
    this.waiting--
    return this.#kept[this.#lowest].waiting.pop()!
  }

  /** Links are compared as objects, so they stay in memory. */
  *compact(): Generator<number, void> {}

  spill(): void {}

  #uncovered(others: readonly LinkState[], state: LinkState): LinkState[] {
    this.compared += others.length
    return others.filter((other) => {
      if (!covers(state.network, other.network)) return true
      other.coveredBy = state
      other.edges = undefined
      return false
    })
  }

  #keyOf({ id }: Configuration, network: Network): number {
    if (this.#key.length <= network.length) this.#key = new Int32Array(2 * network.length)
    this.#key[0] = id
    for (let at = 0; at < network.length; at++) this.#key[at + 1] = network[at].id
    return this.#keys.intern(this.#key, network.length + 1)
  }
}

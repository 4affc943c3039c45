import { SequenceTable } from '../../../engine/interning/index.js'
import type { StateStore } from '../../../engine/search/parts.js'
import { RecordFiles } from '../../../engine/search/storage/recordFiles.js'
import { copyOf, emptyMailbox, type Model, type VectorPair, type Vectors } from '../../../engine/semantics/index.js'
import type { LinkPrecision } from '../task.js'
import { ConfigurationGraph, type LinkConfiguration, type LinkMove } from './configurations.js'
import type { Channel, Link } from './links.js'
import { covers, type LinkNetwork, NetworkBuilder } from './network.js'

export interface LinkEdge {
  readonly move: LinkMove
  /** `undefined` if `within` excludes the step. It may have been covered since; see {@link representativeOf}. */
  readonly to: LinkState | undefined
  /** What is left of the link from which the move took its message. */
  readonly left: Link | undefined
  /** See {@link NetworkBuilder}. */
  readonly sent: readonly number[]
  readonly flushed: readonly Channel[]
}

export interface LinkState {
  readonly id: number
  readonly configuration: LinkConfiguration
  readonly network: LinkNetwork
  /** Number of states on the path by which it was found. */
  readonly depth: number
  coveredBy: LinkState | undefined
  /** Only set for an expanded state, and only while a liveness property is open. */
  edges: readonly LinkEdge[] | undefined
}

/** The uncovered state that currently subsumes this one. Compresses the path, as in union-find. */
export function representativeOf(state: LinkState): LinkState {
  let top = state
  while (top.coveredBy) top = top.coveredBy
  if (top !== state) state.coveredBy = top
  return top
}

/** The uncovered states of one configuration. Only a state with a star can cover another. */
interface UncoveredStates {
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
  readonly graph: ConfigurationGraph
  readonly builder: NetworkBuilder
  /** The real initial states. They have the first numbers. */
  readonly starts: VectorPair[] = []
  readonly all: LinkState[] = []
  depth = 0
  /** Number of comparisons of two networks. */
  comparisons = 0
  /** Number of states that {@link next} has yet to return. */
  waiting = 0
  /** Memory that the edges hold. */
  edgeBytes = 0
  readonly #uncoveredByConfiguration: UncoveredStates[] = []
  readonly #keys = new SequenceTable()
  readonly #byKey: LinkState[] = []
  #key = new Int32Array(64)
  /** No configuration before this one has a waiting state. */
  #firstWaiting = 0

  constructor(model: Model, precision: LinkPrecision) {
    this.graph = new ConfigurationGraph(model)
    this.builder = new NetworkBuilder(model, precision)
  }

  get configurations(): Vectors {
    return this.graph.vectors
  }

  get size(): number {
    return this.all.length
  }

  get bytes(): number {
    const objects =
      bytesOf.state * this.size + bytesOf.move * this.graph.computed + bytesOf.link * this.builder.table.size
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
    this.append(configuration, this.builder.ofReal(configuration.vector, state.network), 1)
  }

  /** The kept state that covers a network, if there is one. */
  covering(configuration: LinkConfiguration, network: LinkNetwork): LinkState | undefined {
    const key = this.#keyOf(configuration, network)
    const { starred = [] } = this.#uncoveredByConfiguration[configuration.id] ?? {}
    if (!this.#byKey[key]) this.comparisons += starred.length
    const known = this.#byKey[key] ?? starred.findLast((other) => covers(other.network, network))
    if (known) this.#byKey[key] = representativeOf(known)
    return this.#byKey[key]
  }

  /** Adds a state, and drops those that it covers. */
  append(configuration: LinkConfiguration, network: LinkNetwork, depth: number): LinkState {
    const state: LinkState = { id: this.size, configuration, network, depth, coveredBy: undefined, edges: undefined }
    const own = (this.#uncoveredByConfiguration[configuration.id] ??= { plain: [], starred: [], waiting: [] })
    if (network.some(({ hasStar }) => hasStar)) {
      own.plain = this.#dropCovered(own.plain, state)
      own.starred = [...this.#dropCovered(own.starred, state), state]
    } else own.plain.push(state)
    own.waiting.push(state)
    this.waiting++
    this.depth = Math.max(this.depth, depth)
    this.#firstWaiting = Math.min(this.#firstWaiting, configuration.id)
    this.#byKey[this.#keyOf(configuration, network)] = state
    this.all.push(state)
    return state
  }

  /** The newest waiting state of the oldest configuration, so that links are saturated before they propagate. */
  next(): LinkState {
    while (!this.#uncoveredByConfiguration[this.#firstWaiting]?.waiting.length) this.#firstWaiting++
    this.waiting--
    return this.#uncoveredByConfiguration[this.#firstWaiting].waiting.pop()!
  }

  /** Links are compared as objects, so they stay in memory. */
  *compact(): Generator<number, void> {}

  spill(): void {}

  #dropCovered(others: readonly LinkState[], state: LinkState): LinkState[] {
    this.comparisons += others.length
    return others.filter((other) => {
      if (!covers(state.network, other.network)) return true
      other.coveredBy = state
      other.edges = undefined
      return false
    })
  }

  #keyOf({ id }: LinkConfiguration, network: LinkNetwork): number {
    if (this.#key.length <= network.length) this.#key = new Int32Array(2 * network.length)
    this.#key[0] = id
    for (let at = 0; at < network.length; at++) this.#key[at + 1] = network[at].id
    return this.#keys.intern(this.#key, network.length + 1)
  }
}

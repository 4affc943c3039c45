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
  /** The target state, which may since have been subsumed (see {@link representativeOf}); none if outside `within`. */
  readonly to: LinkState | undefined
  /** The link from which the move took its message, with that message removed. */
  readonly left: Link | undefined
  /** The messages that entered a link, and the channels that lost their contents; see {@link NetworkBuilder}. */
  readonly sent: readonly number[]
  readonly flushed: readonly Channel[]
}

export interface LinkState {
  readonly id: number
  readonly configuration: LinkConfiguration
  readonly network: LinkNetwork
  /** Number of states on the path by which this state was found. */
  readonly depth: number
  coveredBy: LinkState | undefined
  /** The outgoing edges. Recorded on expansion, and only while a liveness property has no verdict. */
  edges: readonly LinkEdge[] | undefined
}

/** The maximal state that currently subsumes `state`. Compresses the path, as in union-find. */
export function representativeOf(state: LinkState): LinkState {
  let top = state
  while (top.coveredBy) top = top.coveredBy
  if (top !== state) state.coveredBy = top
  return top
}

/** The states of one configuration that no other state subsumes. Only a state with a star (`m*`) can subsume. */
interface UncoveredStates {
  plain: LinkState[]
  starred: LinkState[]
  readonly waiting: LinkState[]
}

const bytesPer = { state: 250, move: 200, link: 1000 }

/** Stores link states up to subsumption. To other code, all networks look empty and no state can be looked up. */
export class LinkStore implements StateStore {
  readonly files = new RecordFiles()
  readonly isFull = false
  readonly isIndexed = false
  readonly mayMiss = false
  readonly fingerprintBytes = 0
  readonly graph: ConfigurationGraph
  readonly builder: NetworkBuilder
  /** The initial states with their real networks. They have the lowest state ids. */
  readonly starts: VectorPair[] = []
  readonly all: LinkState[] = []
  depth = 0
  comparisonCount = 0
  /** Number of states that {@link dequeueState} has yet to return. */
  waitingCount = 0
  edgeBytes = 0
  readonly #uncoveredByConfiguration: UncoveredStates[] = []
  readonly #stateKeys = new SequenceTable()
  readonly #stateByKey: LinkState[] = []
  #keyBuffer = new Int32Array(64)
  /** No configuration with a lower id has a state that is waiting to be expanded. */
  #firstWaitingId = 0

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
      bytesPer.state * this.size + bytesPer.move * this.graph.moveCount + bytesPer.link * this.builder.table.linkCount
    return objects + this.edgeBytes + this.#stateKeys.bytes + this.graph.vectors.bytes
  }

  configuration(state: number): number {
    return this.all[state].configuration.id
  }

  /** Abstract paths need not be real runs, so this only distinguishes initial states (-1) from the others (0). */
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
    const configuration = this.graph.configurationOf(state.configuration)
    this.starts.push(copyOf(state))
    this.append(configuration, this.builder.fromRealNetwork(configuration.vector, state.network), 1)
  }

  /** The stored state of this configuration whose network subsumes `network`, if there is one. */
  findSubsuming(configuration: LinkConfiguration, network: LinkNetwork): LinkState | undefined {
    const key = this.#keyOf(configuration, network)
    const { starred = [] } = this.#uncoveredByConfiguration[configuration.id] ?? {}
    if (!this.#stateByKey[key]) this.comparisonCount += starred.length
    const known = this.#stateByKey[key] ?? starred.findLast((other) => covers(other.network, network))
    if (known) this.#stateByKey[key] = representativeOf(known)
    return this.#stateByKey[key]
  }

  /** Adds a state, and drops the stored states that the new state subsumes. */
  append(configuration: LinkConfiguration, network: LinkNetwork, depth: number): LinkState {
    const state: LinkState = { id: this.size, configuration, network, depth, coveredBy: undefined, edges: undefined }
    const own = (this.#uncoveredByConfiguration[configuration.id] ??= { plain: [], starred: [], waiting: [] })
    if (network.some(({ hasStar }) => hasStar)) {
      own.plain = this.#dropSubsumedStates(own.plain, state)
      own.starred = [...this.#dropSubsumedStates(own.starred, state), state]
    } else own.plain.push(state)
    own.waiting.push(state)
    this.waitingCount++
    this.depth = Math.max(this.depth, depth)
    this.#firstWaitingId = Math.min(this.#firstWaitingId, configuration.id)
    this.#stateByKey[this.#keyOf(configuration, network)] = state
    this.all.push(state)
    return state
  }

  /** Dequeues the newest state of the oldest configuration, so that links reach a fixed point before they propagate. */
  dequeueState(): LinkState {
    while (!this.#uncoveredByConfiguration[this.#firstWaitingId]?.waiting.length) this.#firstWaitingId++
    this.waitingCount--
    return this.#uncoveredByConfiguration[this.#firstWaitingId].waiting.pop()!
  }

  /** Does nothing: links are compared as objects, so they must stay in memory. */
  *compact(): Generator<number, void> {}

  spill(): void {}

  #dropSubsumedStates(others: readonly LinkState[], state: LinkState): LinkState[] {
    this.comparisonCount += others.length
    return others.filter((other) => {
      if (!covers(state.network, other.network)) return true
      other.coveredBy = state
      other.edges = undefined
      return false
    })
  }

  #keyOf({ id }: LinkConfiguration, network: LinkNetwork): number {
    if (this.#keyBuffer.length <= network.length) this.#keyBuffer = new Int32Array(2 * network.length)
    this.#keyBuffer[0] = id
    for (let at = 0; at < network.length; at++) this.#keyBuffer[at + 1] = network[at].id
    return this.#stateKeys.intern(this.#keyBuffer, network.length + 1)
  }
}

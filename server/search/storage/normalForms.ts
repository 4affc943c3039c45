import {
  copyOf,
  differences,
  mixPair,
  type Relative,
  StateTable,
  TupleTree,
  type VectorPair,
} from '../../semantics/index.js'

const recentConfigurations = 1 << 15

/** The normal forms of stored states, under the numbers of these states. */
export class NormalForms {
  /** Was the last normal form cheap to compute? It is unless a `horizon` moves times by different distances. */
  isCheap = true
  readonly #table = new StateTable()
  readonly #configurations: TupleTree
  readonly #networks: TupleTree
  readonly #room: VectorPair
  /** Normal form of the loaded state. Those of its successors mostly differ from it in few components. */
  readonly #loaded: VectorPair
  #isLoaded = false
  /** Triples of a configuration, a distance, and the configuration shifted by it. New triples replace old ones. */
  readonly #recent = new Float64Array(3 * recentConfigurations).fill(-1)

  /** @param like any state */
  constructor(
    readonly relative: Relative,
    like: VectorPair,
  ) {
    this.#configurations = new TupleTree(like.configuration.length)
    this.#networks = new TupleTree(like.network.length)
    this.#room = copyOf(like)
    this.#loaded = copyOf(like)
  }

  get bytes(): number {
    return this.#table.bytes + this.#configurations.bytes + this.#networks.bytes
  }

  /** Normal form of a state. It is valid until the next call. */
  of(state: VectorPair): VectorPair {
    const normal = this.relative.normal(state, this.#room)
    this.isCheap = normal === this.#room
    return normal
  }

  load(state: number): void {
    this.#configurations.load(this.#table.configuration(state), this.#loaded.configuration)
    this.#networks.load(this.#table.network(state), this.#loaded.network)
    this.#isLoaded = true
  }

  /** Number of the stored state with the same normal form; -1 if there is none. */
  numberOf(state: VectorPair): number {
    const normal = this.of(state)
    return this.#table.find(this.#configurationOf(normal.configuration), this.#networkOf(normal.network))
  }

  /**
   * @param configuration number of the state's own configuration
   * @returns `true` if the normal form of the state is new
   */
  add(state: VectorPair, configuration: number): boolean {
    const { relative } = this
    const recent = this.#recent
    const by = relative.evenDistance(state)
    const at = 3 * (mixPair(configuration, by ?? 0) & (recentConfigurations - 1))
    if (by !== undefined && recent[at] === configuration && recent[at + 1] === by) {
      this.isCheap = true
      const network = relative.shifts.shiftNetwork(state.network, by, this.#room.network)
      return this.#table.add(recent[at + 2] | 0, this.#networkOf(network), -1)
    }
    const normal = this.of(state)
    const shifted = this.#configurationOf(normal.configuration)
    if (by !== undefined) {
      recent[at] = configuration
      recent[at + 1] = by
      recent[at + 2] = shifted
    }
    return this.#table.add(shifted, this.#networkOf(normal.network), -1)
  }

  #configurationOf(configuration: Int32Array): number {
    return this.#configurations.internChanged(
      configuration,
      this.#isLoaded ? differences(configuration, this.#loaded.configuration) : -1,
    )
  }

  #networkOf(network: Int32Array): number {
    return this.#networks.internChanged(network, this.#isLoaded ? differences(network, this.#loaded.network) : -1)
  }
}

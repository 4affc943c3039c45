/**
 * Indexes a store's states by their normal form, in which counters and times are shifted; see `Relative`. A search sees
 * few configurations and networks in many combinations, so each is shifted once and cached by id.
 */
import { grown, StateTable, TupleTree } from '../../interning/index.js'
import { copyInto, copyOf, type Relative, type VectorPair } from '../../semantics/index.js'

/** Look-ups in `Math` are slow while `pure()` replaces `Math.random`. */
const { min, max } = Math

/** Columns of {@link ShiftCache}: smallest and largest number, slowest clock, last shift, shifted vector's id. */
const [leastAt, mostAt, clockAt, shiftAt, shiftedIdAt, rowWidth] = [0, 1, 2, 3, 4, 5]

/** Cached shift data for the store's configurations or networks, one row each. */
class ShiftCache {
  /** NaN marks a cell that has not been computed. */
  cells = new Float64Array(0)

  /** Index of a vector's row. The call may replace `cells`. */
  rowOf(vector: number): number {
    const row = vector * rowWidth
    if (row + rowWidth > this.cells.length) this.#grow(row + rowWidth)
    return row
  }

  #grow(needed: number): void {
    const { length } = this.cells
    this.cells = grown(this.cells, length, needed).fill(Number.NaN, length)
  }
}

export class NormalForms {
  /** Normal form of the loaded state, and the id of its configuration. */
  readonly loaded: VectorPair
  loadedConfiguration = -1
  /** The normal forms of the stored states, indexed by state number. */
  #table = new StateTable()
  readonly #configurations: TupleTree
  #networks: TupleTree
  #ofConfigurations = new ShiftCache()
  #ofNetworks = new ShiftCache()
  readonly #scratch: VectorPair
  /** Configuration and network ids of the last normal form computed. */
  #configuration = -1
  #network = -1

  /** @param like any state of the model, to give the vector sizes */
  constructor(
    readonly relative: Relative,
    like: VectorPair,
  ) {
    this.#configurations = new TupleTree(like.configuration.length)
    this.#networks = new TupleTree(like.network.length)
    this.#scratch = copyOf(like)
    this.loaded = copyOf(like)
  }

  get bytes(): number {
    const rows = this.#ofConfigurations.cells.byteLength + this.#ofNetworks.cells.byteLength
    return this.#table.bytes + this.#configurations.bytes + this.#networks.bytes + rows
  }

  /** Normal form of a state. It is valid until the next call. */
  of(state: VectorPair): VectorPair {
    return this.relative.normal(state, this.#scratch)
  }

  /** Loads the normal form of a stored state. @param number its state number */
  load(state: VectorPair, number: number): void {
    const { configuration, network } = this.loaded
    if (number < this.#table.size) {
      this.loadedConfiguration = this.#table.configuration(number)
      this.#configurations.read(this.loadedConfiguration, configuration)
      this.#networks.read(this.#table.network(number), network)
    } else {
      copyInto(this.loaded, this.of(state))
      this.loadedConfiguration = this.#configurations.intern(configuration)
    }
  }

  /** Drops the state index. Normalised configurations keep their ids. */
  dropIndex(): void {
    this.#table = new StateTable()
    this.#networks = new TupleTree(this.#networks.width)
  }

  /** Clears the caches after the store has renumbered its configurations and networks. */
  forgetVectors(): void {
    this.#ofConfigurations = new ShiftCache()
    this.#ofNetworks = new ShiftCache()
  }

  /**
   * Number of the stored state with the same normal form; -1 if there is none.
   *
   * @param configuration, network the store's ids for the state's vectors
   */
  find(state: VectorPair, configuration: number, network: number): number {
    this.#normalise(state, configuration, network)
    return this.#table.find(this.#configuration, this.#network)
  }

  /** Takes the arguments of {@link find}. @returns `true` if the normal form of the state is new */
  add(state: VectorPair, configuration: number, network: number): boolean {
    this.#normalise(state, configuration, network)
    return this.#table.add(this.#configuration, this.#network, -1)
  }

  #normalise(state: VectorPair, configuration: number, network: number): void {
    // Dead letters (messages to a permanently crashed node) depend on both vectors, so the caches do not apply.
    if (this.relative.parts.compared(state) !== state) {
      this.#internWhole(state)
      return
    }
    const one = this.#ofConfigurations.rowOf(configuration)
    const other = this.#ofNetworks.rowOf(network)
    const configurations = this.#ofConfigurations.cells
    const networks = this.#ofNetworks.cells
    if (Number.isNaN(configurations[one + leastAt])) this.#measureConfiguration(state, one)
    if (Number.isNaN(networks[other + leastAt])) this.#measureNetwork(state, other)
    const inConfiguration = configurations[one + leastAt]
    const inNetwork = networks[other + leastAt]
    const least = min(inConfiguration, inNetwork)
    const most = max(configurations[one + mostAt], networks[other + mostAt])
    const by = this.relative.evenDistanceFor(least, configurations[one + clockAt], most)
    if (by === undefined) {
      this.#internWhole(state)
      return
    }
    if (configurations[one + shiftAt] !== by) this.#shiftConfiguration(state, one, by)
    const networkBy = inNetwork === Number.POSITIVE_INFINITY ? 0 : by
    if (networks[other + shiftAt] !== networkBy) this.#shiftNetwork(state, other, networkBy)
    this.#configuration = configurations[one + shiftedIdAt] | 0
    this.#network = networks[other + shiftedIdAt] | 0
  }

  #measureConfiguration({ configuration }: VectorPair, row: number): void {
    const { cells } = this.#ofConfigurations
    cells[row + leastAt] = this.relative.shifts.leastInConfiguration(configuration)
    cells[row + mostAt] = this.relative.shifts.most
    cells[row + clockAt] = this.relative.slowestClock(configuration)
  }

  #measureNetwork({ network }: VectorPair, row: number): void {
    this.#ofNetworks.cells[row + leastAt] = this.relative.shifts.leastInNetwork(network)
    this.#ofNetworks.cells[row + mostAt] = this.relative.shifts.most
  }

  #shiftConfiguration(state: VectorPair, row: number, by: number): void {
    const { cells } = this.#ofConfigurations
    // Shift the mailboxes too, because interned ids depend on the order in which values are first seen.
    cells[row + shiftedIdAt] = this.#configurations.intern(
      this.relative.shifts.shift(state, by, this.#scratch).configuration,
    )
    cells[row + shiftAt] = by
  }

  #shiftNetwork({ network }: VectorPair, row: number, by: number): void {
    const { cells } = this.#ofNetworks
    cells[row + shiftedIdAt] = this.#networks.intern(
      this.relative.shifts.shiftNetwork(network, by, this.#scratch.network),
    )
    cells[row + shiftAt] = by
  }

  #internWhole(state: VectorPair): void {
    const { configuration, network } = this.of(state)
    this.#configuration = this.#configurations.intern(configuration)
    this.#network = this.#networks.intern(network)
  }
}

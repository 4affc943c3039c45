/**
 * Indexes a store's states by their normal form, in which counters and times are shifted; see `Relative`. A search sees
 * few configurations and networks in many combinations, so each is shifted once and cached by id.
 */
import { grown, StateTable, TupleTree } from '../../interning/index.js'
import { copyInto, copyOf, type Relative, type VectorPair } from '../../semantics/index.js'

/** Bound once, because property look-ups on `Math` are slow while `pure()` has replaced `Math.random`. */
const { min, max } = Math

/** Columns of {@link ShiftCache}: least and greatest counter or time, slowest clock, last shift, shifted vector id. */
const [minColumn, maxColumn, clockColumn, shiftColumn, shiftedIdColumn, rowWidth] = [0, 1, 2, 3, 4, 5]

/** Caches, in one row per configuration id or network id, the vector's range of values and its shifted form. */
class ShiftCache {
  /** NaN marks a cell that has not been computed. */
  cells = new Float64Array(0)

  /** Index in `cells` at which the row for a vector id starts. The call may reallocate `cells`. */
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
  /** Normal form of the state last passed to {@link load}, and the id of that normal form's configuration. */
  readonly loaded: VectorPair
  loadedConfiguration = -1
  /** The normal forms of the stored states, indexed by state number. */
  #stateIndex = new StateTable()
  readonly #configurations: TupleTree
  #networks: TupleTree
  #configurationShifts = new ShiftCache()
  #networkShifts = new ShiftCache()
  readonly #scratch: VectorPair
  /** Configuration and network ids of the last normal form computed. */
  #normalConfigurationId = -1
  #normalNetworkId = -1

  /** @param like any state of the model; only the lengths of its vectors are used */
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
    const rows = this.#configurationShifts.cells.byteLength + this.#networkShifts.cells.byteLength
    return this.#stateIndex.bytes + this.#configurations.bytes + this.#networks.bytes + rows
  }

  /** Returns the normal form of a state, in scratch vectors that the next call overwrites. */
  of(state: VectorPair): VectorPair {
    return this.relative.normal(state, this.#scratch)
  }

  /** Sets `loaded` to the normal form of a stored state. @param number the state's number in the store */
  load(state: VectorPair, number: number): void {
    const { configuration, network } = this.loaded
    if (number < this.#stateIndex.size) {
      this.loadedConfiguration = this.#stateIndex.configuration(number)
      this.#configurations.read(this.loadedConfiguration, configuration)
      this.#networks.read(this.#stateIndex.network(number), network)
    } else {
      copyInto(this.loaded, this.of(state))
      this.loadedConfiguration = this.#configurations.intern(configuration)
    }
  }

  /** Drops the state index. Normalised configurations keep their ids. */
  dropIndex(): void {
    this.#stateIndex = new StateTable()
    this.#networks = new TupleTree(this.#networks.width)
  }

  /** Clears the caches after the store has renumbered its configurations and networks. */
  clearShiftCaches(): void {
    this.#configurationShifts = new ShiftCache()
    this.#networkShifts = new ShiftCache()
  }

  /**
   * Number of the stored state with the same normal form; -1 if there is none.
   *
   * @param configuration, network the store's ids for the state's vectors
   */
  find(state: VectorPair, configuration: number, network: number): number {
    this.#normalise(state, configuration, network)
    return this.#stateIndex.find(this.#normalConfigurationId, this.#normalNetworkId)
  }

  /** Adds a state's normal form; the arguments are as for {@link find}. @returns `true` if the normal form is new */
  add(state: VectorPair, configuration: number, network: number): boolean {
    this.#normalise(state, configuration, network)
    return this.#stateIndex.add(this.#normalConfigurationId, this.#normalNetworkId, -1)
  }

  #normalise(state: VectorPair, configuration: number, network: number): void {
    // Dead letters (messages to a permanently crashed node) depend on both vectors, so the caches do not apply.
    if (this.relative.parts.compared(state) !== state) {
      this.#normaliseUncached(state)
      return
    }
    const one = this.#configurationShifts.rowOf(configuration)
    const other = this.#networkShifts.rowOf(network)
    const configurations = this.#configurationShifts.cells
    const networks = this.#networkShifts.cells
    if (Number.isNaN(configurations[one + minColumn])) this.#cacheConfigurationRange(state, one)
    if (Number.isNaN(networks[other + minColumn])) this.#cacheNetworkRange(state, other)
    const inConfiguration = configurations[one + minColumn]
    const inNetwork = networks[other + minColumn]
    const least = min(inConfiguration, inNetwork)
    const most = max(configurations[one + maxColumn], networks[other + maxColumn])
    const by = this.relative.evenDistanceFor(least, configurations[one + clockColumn], most)
    if (by === undefined) {
      this.#normaliseUncached(state)
      return
    }
    if (configurations[one + shiftColumn] !== by) this.#shiftConfiguration(state, one, by)
    const networkBy = inNetwork === Number.POSITIVE_INFINITY ? 0 : by
    if (networks[other + shiftColumn] !== networkBy) this.#shiftNetwork(state, other, networkBy)
    this.#normalConfigurationId = configurations[one + shiftedIdColumn] | 0
    this.#normalNetworkId = networks[other + shiftedIdColumn] | 0
  }

  #cacheConfigurationRange({ configuration }: VectorPair, row: number): void {
    const { cells } = this.#configurationShifts
    cells[row + minColumn] = this.relative.shifts.leastInConfiguration(configuration)
    cells[row + maxColumn] = this.relative.shifts.most
    cells[row + clockColumn] = this.relative.slowestClock(configuration)
  }

  #cacheNetworkRange({ network }: VectorPair, row: number): void {
    this.#networkShifts.cells[row + minColumn] = this.relative.shifts.leastInNetwork(network)
    this.#networkShifts.cells[row + maxColumn] = this.relative.shifts.most
  }

  #shiftConfiguration(state: VectorPair, row: number, by: number): void {
    const { cells } = this.#configurationShifts
    // Shift the mailboxes too, because interned ids depend on the order in which values are first seen.
    cells[row + shiftedIdColumn] = this.#configurations.intern(
      this.relative.shifts.shift(state, by, this.#scratch).configuration,
    )
    cells[row + shiftColumn] = by
  }

  #shiftNetwork({ network }: VectorPair, row: number, by: number): void {
    const { cells } = this.#networkShifts
    cells[row + shiftedIdColumn] = this.#networks.intern(
      this.relative.shifts.shiftNetwork(network, by, this.#scratch.network),
    )
    cells[row + shiftColumn] = by
  }

  #normaliseUncached(state: VectorPair): void {
    const { configuration, network } = this.of(state)
    this.#normalConfigurationId = this.#configurations.intern(configuration)
    this.#normalNetworkId = this.#networks.intern(network)
  }
}

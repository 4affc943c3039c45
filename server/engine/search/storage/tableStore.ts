import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { StateTable, TupleTree } from '../../interning/index.js'
import { copyOf, type Relative, type StateVectors, type Successors, type VectorPair } from '../../semantics/index.js'
import type { StateStore } from '../parts.js'
import { Fingerprint, FingerprintSet } from './fingerprints.js'
import { NormalForms } from './normalForms.js'
import { RecordFiles, Spool } from './recordFiles.js'

const statesPerYield = 4096

/** State store in TypeScript: a hash table of (configuration, network) ids or, once compacted, vectors on disk. */
export class TableStore implements StateStore {
  /** Bytes that a compacted store may use to cache vectors, or 5% of the fingerprints' size if more. Tests lower it. */
  cacheBytes = 2 ** 19
  readonly files = new RecordFiles()
  readonly isFull = false
  configurations: TupleTree
  networks: TupleTree
  onRenumber?: () => void
  /** Set if states are compared up to a shift of counters and times. The normal forms then serve as the state index. */
  readonly normal: NormalForms | undefined
  #table = new StateTable()
  /** Set by {@link compact}: a file with each state's predecessor and vectors, and the visited states' fingerprints. */
  #compacted: { readonly records: Spool; readonly visited: FingerprintSet } | undefined
  readonly #wordsPerRecord: number
  readonly #scratchVectors: VectorPair
  readonly #fingerprint = new Fingerprint()
  /** The state last passed to {@link select}, and the ids of its vectors. The network id is -1 until it is needed. */
  #selectedState: VectorPair
  #selectedConfigurationId = -1
  #selectedNetworkId = -1

  /** @param relative if given, states with the same normal form are merged, and the first state found is kept */
  constructor(
    readonly successors: Successors,
    relative?: Relative,
  ) {
    this.configurations = new TupleTree(successors.configuration.length)
    this.networks = new TupleTree(successors.network.length)
    this.#scratchVectors = copyOf(successors)
    this.normal = relative && new NormalForms(relative, successors)
    this.#wordsPerRecord = 1 + this.configurations.width + this.networks.width
    this.#selectedState = successors
  }

  get bytes(): number {
    const tables = [this.#table, this.configurations, this.networks, this.normal, this.#compacted?.records]
    return tables.reduce((sum, table) => sum + (table?.bytes ?? 0), this.fingerprintBytes)
  }

  get fingerprintBytes(): number {
    return this.#compacted?.visited.bytes ?? 0
  }

  get isIndexed(): boolean {
    return !this.#compacted
  }

  get mayMiss(): boolean {
    return !this.isIndexed
  }

  get size(): number {
    return this.#compacted ? this.#compacted.records.length / this.#wordsPerRecord : this.#table.size
  }

  configuration(state: number): number {
    return this.#compacted
      ? this.configurations.intern(this.#vectorsOf(state).configuration)
      : this.#table.configuration(state)
  }

  network(state: number): number {
    return this.#compacted ? this.networks.intern(this.#vectorsOf(state).network) : this.#table.network(state)
  }

  predecessor(state: number): number {
    return this.#compacted ? this.#compacted.records.at(state * this.#wordsPerRecord) : this.#table.predecessor(state)
  }

  read(state: number, locals: Int32Array, network: Int32Array): void {
    if (this.#compacted) {
      let at = state * this.#wordsPerRecord + 1
      for (const vector of [locals, network])
        for (let i = 0; i < vector.length; i++) vector[i] = this.#compacted.records.at(at++)
    } else {
      this.configurations.read(this.#table.configuration(state), locals)
      this.networks.read(this.#table.network(state), network)
    }
  }

  /** Copies a state into `successors`, so that {@link select} only has to intern what a step changes. */
  load(state: number): void {
    const { configuration, network } = this.successors
    const isDue = this.#compacted && state % 256 === 0
    if (
      isDue &&
      this.configurations.bytes + this.networks.bytes > Math.max(this.cacheBytes, this.fingerprintBytes / 20)
    )
      this.spill()
    this.configurations.load(this.configuration(state), configuration)
    this.networks.load(this.network(state), network)
  }

  /** Selects a state, usually a successor of the loaded one, for look-up or insertion. @returns its configuration id */
  select(state: VectorPair): number {
    const changed = state === this.successors ? this.successors.changedLocals : -1
    this.#selectedState = state
    this.#selectedNetworkId = -1
    this.#selectedConfigurationId = this.configurations.internChanged(state.configuration, changed)
    return this.#selectedConfigurationId
  }

  /** State number of the state passed to {@link select}; -1 if it is not stored, or if the store is compacted. */
  get selectedNumber(): number {
    const network = this.#internSelectedNetwork()
    if (this.normal) return this.normal.find(this.#selectedState, this.#selectedConfigurationId, network)
    return this.#table.find(this.#selectedConfigurationId, network)
  }

  hasSelected(): boolean {
    if (!this.#compacted) return this.selectedNumber >= 0
    const { high, low } = this.#fingerprintOf(this.#selectedState)
    return this.#compacted.visited.has(high, low)
  }

  /** Adds the state passed to {@link select}. @returns `true` if the state is new */
  addSelected(predecessor: number): boolean {
    if (this.#compacted) return this.#addToDisk(predecessor)
    const network = this.#internSelectedNetwork()
    if (!this.normal) return this.#table.add(this.#selectedConfigurationId, network, predecessor)
    const isNew = this.normal.add(this.#selectedState, this.#selectedConfigurationId, network)
    if (isNew) this.#table.append(this.#selectedConfigurationId, network, predecessor)
    return isNew
  }

  #addToDisk(predecessor: number): boolean {
    const { visited, records } = this.#compacted!
    const { high, low } = this.#fingerprintOf(this.#selectedState)
    const isNew = visited.add(high, low)
    if (isNew) appendStateRecord(records, predecessor, this.#selectedState)
    return isNew
  }

  numberOf({ configuration, network }: VectorPair): number {
    this.select({ configuration, network })
    return this.selectedNumber
  }

  /** Pairs a state with the id of its configuration, as a `Judge` expects. */
  numbered({ configuration: locals, network }: VectorPair): StateVectors {
    return { configuration: this.configurations.intern(locals), locals, network }
  }

  /** @returns `true` if the state is new */
  add({ configuration, network }: VectorPair, predecessor = -1): boolean {
    this.select({ configuration, network })
    return this.addSelected(predecessor)
  }

  /** Adds a path of consecutive states after the state `from`. @returns the state number of the path's last state */
  addPath(path: readonly VectorPair[], from = -1): number {
    return path.reduce((before, state) => (this.add(state, before) ? this.size - 1 : this.selectedNumber), from)
  }

  /** See {@link StateStore.compact}. Leaves the store unchanged if both memory and disk are full. */
  *compact(isMemoryFull: boolean): Generator<number, void> {
    const records = new Spool(this.files, 0)
    const visited = new FingerprintSet()
    const { size } = this
    for (let state = 0; state < size; state++) {
      appendStateRecord(records, this.predecessor(state), this.#vectorsOf(state))
      if (isMemoryFull && this.files.folder.isFull) return
      if (state % statesPerYield === 0) yield (state + 1) / size / 2
    }
    this.#compacted = { records, visited }
    this.#table = new StateTable()
    this.normal?.dropIndex()
    this.spill()
    if (isMemoryFull) collectGarbage()
    for (let state = 0; state < size; state++) {
      const { high, low } = this.#fingerprintOf(this.#vectorsOf(state))
      visited.add(high, low)
      if (state % statesPerYield === 0) yield (size + state) / size / 2
    }
  }

  spill(): void {
    this.configurations = new TupleTree(this.configurations.width)
    this.networks = new TupleTree(this.networks.width)
    this.normal?.clearShiftCaches()
    this.onRenumber?.()
  }

  #vectorsOf(state: number): VectorPair {
    this.read(state, this.#scratchVectors.configuration, this.#scratchVectors.network)
    return this.#scratchVectors
  }

  #internSelectedNetwork(): number {
    const changed = this.#selectedState === this.successors ? this.successors.changedMailboxes : -1
    if (this.#selectedNetworkId < 0)
      this.#selectedNetworkId = this.networks.internChanged(this.#selectedState.network, changed)
    return this.#selectedNetworkId
  }

  #fingerprintOf(state: VectorPair): Fingerprint {
    const { configuration, network } = this.normal?.of(state) ?? state
    this.#fingerprint.of(configuration, network)
    return this.#fingerprint
  }
}

function appendStateRecord(records: Spool, predecessor: number, { configuration, network }: VectorPair): void {
  for (const words of [[predecessor], configuration, network]) records.push(words)
}

/** Forces a garbage collection. Otherwise new tables would hit the memory limit before V8 frees the old ones. */
export function collectGarbage(): void {
  const isExposed = runInNewContext('typeof gc') === 'function'
  setFlagsFromString('--expose-gc')
  runInNewContext('gc')()
  // Reset the flag, or every later VM context in this process would get a global `gc`.
  if (!isExposed) setFlagsFromString('--no-expose-gc')
}

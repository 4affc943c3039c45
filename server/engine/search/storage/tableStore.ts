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
  /** Bytes that a compact store may use to cache vectors, or 5% of its fingerprints' size if more. Tests lower it. */
  cacheBytes = 2 ** 19
  readonly files = new RecordFiles()
  readonly isFull = false
  configurations: TupleTree
  networks: TupleTree
  onRenumber?: () => void
  /** Normal forms, if states are compared up to a shift of counters and times. They then serve as the state index. */
  readonly normal: NormalForms | undefined
  #table = new StateTable()
  /** After {@link compact}: the predecessor and the vectors of each state, and the fingerprints. */
  #disk: { readonly records: Spool; readonly visited: FingerprintSet } | undefined
  readonly #recordWords: number
  readonly #vectors: VectorPair
  readonly #fingerprint = new Fingerprint()
  /** The selected state, and the ids of its vectors. The network id is computed lazily, and is -1 until then. */
  #selected: VectorPair
  #configuration = -1
  #network = -1

  /** @param relative merges states with the same normal form, keeping the first one found */
  constructor(
    readonly successors: Successors,
    relative?: Relative,
  ) {
    this.configurations = new TupleTree(successors.configuration.length)
    this.networks = new TupleTree(successors.network.length)
    this.#vectors = copyOf(successors)
    this.normal = relative && new NormalForms(relative, successors)
    this.#recordWords = 1 + this.configurations.width + this.networks.width
    this.#selected = successors
  }

  get bytes(): number {
    const tables = [this.#table, this.configurations, this.networks, this.normal, this.#disk?.records]
    return tables.reduce((sum, table) => sum + (table?.bytes ?? 0), this.fingerprintBytes)
  }

  get fingerprintBytes(): number {
    return this.#disk?.visited.bytes ?? 0
  }

  get isIndexed(): boolean {
    return !this.#disk
  }

  get mayMiss(): boolean {
    return !this.isIndexed
  }

  get size(): number {
    return this.#disk ? this.#disk.records.length / this.#recordWords : this.#table.size
  }

  configuration(state: number): number {
    return this.#disk
      ? this.configurations.intern(this.#vectorsOf(state).configuration)
      : this.#table.configuration(state)
  }

  network(state: number): number {
    return this.#disk ? this.networks.intern(this.#vectorsOf(state).network) : this.#table.network(state)
  }

  predecessor(state: number): number {
    return this.#disk ? this.#disk.records.at(state * this.#recordWords) : this.#table.predecessor(state)
  }

  read(state: number, locals: Int32Array, network: Int32Array): void {
    if (this.#disk) {
      let at = state * this.#recordWords + 1
      for (const vector of [locals, network])
        for (let i = 0; i < vector.length; i++) vector[i] = this.#disk.records.at(at++)
    } else {
      this.configurations.read(this.#table.configuration(state), locals)
      this.networks.read(this.#table.network(state), network)
    }
  }

  /** Copies a state into `successors`, so that {@link select} only has to intern what a step changes. */
  load(state: number): void {
    const { configuration, network } = this.successors
    const isDue = this.#disk && state % 256 === 0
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
    this.#selected = state
    this.#network = -1
    this.#configuration = this.configurations.internChanged(state.configuration, changed)
    return this.#configuration
  }

  /** Number of the selected state; -1 if it is unknown, or if there is no index. */
  get selectedNumber(): number {
    const network = this.#selectedNetwork()
    if (this.normal) return this.normal.find(this.#selected, this.#configuration, network)
    return this.#table.find(this.#configuration, network)
  }

  hasSelected(): boolean {
    if (!this.#disk) return this.selectedNumber >= 0
    const { high, low } = this.#fingerprintOf(this.#selected)
    return this.#disk.visited.has(high, low)
  }

  /** @returns `true` if the state is new */
  addSelected(predecessor: number): boolean {
    if (this.#disk) return this.#addToDisk(predecessor)
    const network = this.#selectedNetwork()
    if (!this.normal) return this.#table.add(this.#configuration, network, predecessor)
    const isNew = this.normal.add(this.#selected, this.#configuration, network)
    if (isNew) this.#table.append(this.#configuration, network, predecessor)
    return isNew
  }

  #addToDisk(predecessor: number): boolean {
    const { visited, records } = this.#disk!
    const { high, low } = this.#fingerprintOf(this.#selected)
    const isNew = visited.add(high, low)
    if (isNew) append(records, predecessor, this.#selected)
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

  /** Adds a path of consecutive states after the state `from`. @returns the number of the last one */
  addPath(path: readonly VectorPair[], from = -1): number {
    return path.reduce((before, state) => (this.add(state, before) ? this.size - 1 : this.selectedNumber), from)
  }

  /** See {@link StateStore.compact}. Leaves the store unchanged if both memory and disk are full. */
  *compact(isMemoryFull: boolean): Generator<number, void> {
    const records = new Spool(this.files, 0)
    const visited = new FingerprintSet()
    const { size } = this
    for (let state = 0; state < size; state++) {
      append(records, this.predecessor(state), this.#vectorsOf(state))
      if (isMemoryFull && this.files.folder.isFull) return
      if (state % statesPerYield === 0) yield (state + 1) / size / 2
    }
    this.#disk = { records, visited }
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
    this.normal?.forgetVectors()
    this.onRenumber?.()
  }

  #vectorsOf(state: number): VectorPair {
    this.read(state, this.#vectors.configuration, this.#vectors.network)
    return this.#vectors
  }

  #selectedNetwork(): number {
    const changed = this.#selected === this.successors ? this.successors.changedMailboxes : -1
    if (this.#network < 0) this.#network = this.networks.internChanged(this.#selected.network, changed)
    return this.#network
  }

  #fingerprintOf(state: VectorPair): Fingerprint {
    const { configuration, network } = this.normal?.of(state) ?? state
    this.#fingerprint.of(configuration, network)
    return this.#fingerprint
  }
}

function append(records: Spool, predecessor: number, { configuration, network }: VectorPair): void {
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

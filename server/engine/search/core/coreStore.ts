import type { Successors, VectorPair, Vectors } from '../../semantics/index.js'
import type { StateStore } from '../parts.js'
import { ComponentIds } from './componentIds.js'
import { CoreMemory, field } from './coreMemory.js'
import { MoveLists } from './moveLists.js'

/** Must be a multiple of the core's chunk size, because only whole chunks are spilled to disk. */
const statesPerYield = 1 << 15
/** Id of the file of predecessors; must match assembly/storage/disk.ts. */
const predecessorFileId = 0
/** A compacted store keeps at most 1/256 of the states queued in memory, and caches configurations for 1/64. */
const statesPerEntry = { queued: 256, configuration: 64 }

/**
 * State store in the core's memory, with a packed key and a predecessor per state. Configurations are interned on
 * demand. Once compacted, it keeps only fingerprints in memory, which are exact for keys of up to 64 bits.
 */
export class CoreStore implements StateStore {
  /** A compacted store may always keep this many queued states per thread, and configurations. Tests lower them. */
  static minInMemory = { queued: 1 << 13, configurations: 1 << 15 }
  readonly memory = new CoreMemory()
  readonly files = this.memory.files
  readonly components: ComponentIds
  readonly configurations: Vectors
  readonly moves: MoveLists
  /** Address of the state table. */
  readonly table: number
  isIndexed = true
  onRenumber?: () => void
  #wasMemoryFull = false
  /** State number after the last queued state whose key is in memory. */
  #loadedStatesEnd = 0
  /** Number of states in the store when states were last spilled to disk. */
  #sizeAtLastSpill = 0

  /** Checkpoints are images of the memory, so the order of these allocations is part of their format. */
  constructor(successors: Successors) {
    const { memory } = this
    const { model } = successors
    const components = new ComponentIds(memory, model)
    this.components = components
    memory.set(field.componentCount, components.count)
    memory.set(field.configurationWidth, model.width)
    memory.set(field.nodeCount, model.nodes.length)
    memory.set(field.observerCount, model.observers.all.length)
    memory.core.layOut()
    memory.set(field.configurationTable, memory.createTable(memory.get(field.configurationBytes), 'byte'))
    this.table = memory.createTable(memory.get(field.keyBytes), 'predecessor')
    memory.set(field.stateTable, this.table)
    this.moves = new MoveLists(model, successors, memory, components)
    this.configurations = {
      get size() {
        return memory.core.size(memory.get(field.configurationTable))
      },
      intern: (source) => memory.core.internConfiguration(components.put(source, undefined)),
      read(id, into) {
        memory.core.readConfiguration(id)
        components.readShown(into, undefined)
      },
    }
  }

  get size(): number {
    return this.memory.core.size(this.table)
  }

  get bytes(): number {
    return this.#coreBytes + this.components.bytes
  }

  /** Bytes used in the core's memory. That memory cannot shrink, so once it has been full, free blocks do not count. */
  get #coreBytes(): number {
    return this.memory.bytes - (this.#wasMemoryFull ? this.memory.core.freeBytes() >>> 0 : 0)
  }

  /** Whether the core's memory is nearly full. 1/32 is kept in reserve, because threads stop only between batches. */
  get isFull(): boolean {
    return this.#coreBytes > (CoreMemory.maxBytes * 31) / 32
  }

  get mayMiss(): boolean {
    return this.memory.get(field.mayMissStates) !== 0
  }

  get fingerprintBytes(): number {
    return this.memory.core.fingerprintBytes() >>> 0
  }

  configuration(state: number): number {
    return this.memory.core.configurationOf(state)
  }

  predecessor(state: number): number {
    return this.memory.core.predecessorOf(state)
  }

  read(state: number, locals: Int32Array, network: Int32Array): void {
    this.memory.core.readState(state)
    this.components.readShown(locals, network)
  }

  numberOf({ configuration, network }: VectorPair): number {
    const at = this.components.putIfIdsKnown(configuration, network)
    return at === 0 ? -1 : this.memory.core.findState(at)
  }

  add({ configuration, network }: VectorPair): void {
    this.memory.core.addState(this.components.put(configuration, network))
    this.moves.begin()
  }

  *compact(isMemoryFull: boolean): Generator<number, void> {
    const { core } = this.memory
    const { size } = this
    this.isIndexed = false
    this.#wasMemoryFull = isMemoryFull
    core.beginCompacting()
    this.#limitConfigurations()
    for (let from = 0; from < size; from += statesPerYield) {
      core.spillStates(from, from + statesPerYield)
      yield from / size / 2
    }
    for (let left = core.fingerprintPiece(); left > 0; left = core.fingerprintPiece()) yield 1 - left / size / 2
  }

  spill(): void {
    this.#forgetConfigurations()
    this.#keepOnlyInMemory(0, 0)
  }

  /** Loads a compacted store's next queued states from disk. @returns the state number after the last one loaded */
  fetch(from: number, to: number, threads: number): number {
    const { size } = this
    const queued = Math.max(to - from, CoreStore.minInMemory.queued * threads, Math.floor(size / statesPerEntry.queued))
    this.#limitConfigurations()
    if (to > this.#loadedStatesEnd || size > this.#sizeAtLastSpill + queued) this.#keepOnlyInMemory(from, from + queued)
    return this.#loadedStatesEnd
  }

  #keepOnlyInMemory(from: number, to: number): void {
    const { memory, size } = this
    this.files.keepOnly([predecessorFileId, memory.at(this.table)])
    memory.core.spillStates(0, from)
    memory.core.spillStates(to, size)
    memory.core.fetchStates(from, to)
    this.#loadedStatesEnd = to
    this.#sizeAtLastSpill = size
  }

  #limitConfigurations(): void {
    const most = Math.max(CoreStore.minInMemory.configurations, this.size / statesPerEntry.configuration)
    if (this.configurations.size > most) this.#forgetConfigurations()
  }

  /** Empties the configuration table. This is safe because the table only saves evaluating predicates twice. */
  #forgetConfigurations(): void {
    this.memory.core.emptyConfigurations()
    this.onRenumber?.()
  }
}

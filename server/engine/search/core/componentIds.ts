import { sumOf } from '../../../common/util/collections.js'
import { grown } from '../../interning/index.js'
import { emptyMailbox, type Model } from '../../semantics/index.js'
import { type CoreMemory, field } from './coreMemory.js'

/**
 * Translates between the model's value ids and the core's. A state's components are its configuration, followed by its
 * mailboxes. The core numbers each component's values from 0 as they are found, so that a state takes few bits.
 */
export class ComponentIds {
  /** When the key layout changes, up to this many states are repacked at once, and more in steps. Tests lower it. */
  static maxStatesRepackedAtOnce = 1 << 14
  /** Limit on the combinations of small components; see assembly/tables/combinations.ts. Tests lower it. */
  static maxCombinations = 1 << 10
  readonly width: number
  readonly nodes: number
  readonly count: number
  /** Kind of each component, such as the mailboxes of one role. Components of one kind are widened together. */
  readonly kinds: readonly string[]
  /** For each component, maps core ids to model ids. */
  readonly #modelIds: Int32Array[]
  /** Number of known values of each component. */
  readonly #valueCounts: Int32Array
  /**
   * Maps model ids to core ids, or -1. All nodes share one array, as do all mailboxes, because each local state or
   * mailbox value belongs to one node. The empty mailbox is the exception; see {@link #emptyMailboxIds}.
   */
  readonly #coreIds: Int32Array[]
  /** Core id of the empty mailbox, by node. */
  readonly #emptyMailboxIds: Int32Array
  /** Address of the vector through which states are passed to the core. */
  readonly #scratchAddress: number

  constructor(
    readonly memory: CoreMemory,
    model: Model,
  ) {
    this.width = model.width
    this.nodes = model.nodes.length
    this.count = this.width + this.nodes
    const roles = model.nodes.map(({ role }) => role)
    const others = Array.from({ length: this.width - this.nodes }, (_, index) => `${index}`)
    this.kinds = [...roles.map((role) => `node ${role}`), ...others, ...roles.map((role) => `mailbox ${role}`)]
    this.#modelIds = Array.from({ length: this.count }, () => new Int32Array(16))
    this.#valueCounts = new Int32Array(this.count)
    this.#coreIds = Array.from({ length: this.width - this.nodes + 2 }, () => new Int32Array(16).fill(-1))
    this.#emptyMailboxIds = new Int32Array(this.nodes).fill(-1)
    this.#scratchAddress = memory.allocate(4 * this.count)
    memory.set(field.maxCombinations, ComponentIds.maxCombinations)
  }

  /**
   * The core id of a value, assigning the next one if the value is new.
   *
   * @param modelId the value's id in the model
   */
  number(component: number, modelId: number): number {
    const known = this.#findCoreId(component, modelId)
    if (known >= 0) return known
    const number = this.#valueCounts[component]++
    if (number === this.#modelIds[component].length)
      this.#modelIds[component] = grown(this.#modelIds[component], number)
    this.#modelIds[component][number] = modelId
    this.#setCoreId(component, modelId, number)
    this.#widenLayoutFor(component, number)
    return number
  }

  /** Whether a value has a core id in this very component. Several components share one `#coreIds` array. */
  has(component: number, modelId: number): boolean {
    const known = this.#findCoreId(component, modelId)
    return known >= 0 && known < this.#valueCounts[component] && this.modelIdOf(component, known) === modelId
  }

  /** The core id of a value; -1 if it has none. */
  #findCoreId(component: number, modelId: number): number {
    if (component >= this.width && modelId === emptyMailbox) return this.#emptyMailboxIds[component - this.width]
    const numbers = this.#coreIds[this.#coreIdArrayIndexOf(component)]
    return modelId < numbers.length ? numbers[modelId] : -1
  }

  #setCoreId(component: number, modelId: number, number: number): void {
    if (component >= this.width && modelId === emptyMailbox) {
      this.#emptyMailboxIds[component - this.width] = number
      return
    }
    const array = this.#coreIdArrayIndexOf(component)
    const numbers = this.#coreIds[array]
    if (modelId >= numbers.length) {
      this.#coreIds[array] = new Int32Array(Math.ceil(1.25 * (modelId + 1))).fill(-1)
      this.#coreIds[array].set(numbers)
    }
    this.#coreIds[array][modelId] = number
  }

  /** Index of a component's array in {@link #coreIds}. */
  #coreIdArrayIndexOf(component: number): number {
    return component < this.nodes ? 0 : component >= this.width ? 1 : 2 + component - this.nodes
  }

  /**
   * Widens the key layout for a new id, in this component and in all components of its kind, which will need the room
   * soon. During a parallel round, or if repacking would be slow and the current state can be deferred, it only sets
   * `field.layoutOverflow`, so that the layout changes later.
   */
  #widenLayoutFor(component: number, number: number): void {
    const { memory } = this
    const { core } = memory
    if (!core.overflowsLayout(component, number)) return
    const kind = this.kinds[component]
    for (let other = 0; other < this.count; other++) if (this.kinds[other] === kind) core.overflowsLayout(other, number)
    const isLong = core.size(memory.get(field.stateTable)) > ComponentIds.maxStatesRepackedAtOnce
    if (memory.isInParallelRound || (isLong && memory.get(field.mayDefer))) {
      memory.set(field.layoutOverflow, 1)
    } else core.changeLayout()
  }

  /** Number of known values of a component. */
  valueCount(component: number): number {
    return this.#valueCounts[component]
  }

  /** Translates the WebAssembly core's id of a component's value to the model's id. */
  modelIdOf(component: number, number: number): number {
    return this.#modelIds[component][number]
  }

  /** Copies the state that the core has unpacked for a callback into two vectors of model ids. */
  readShown(configuration: Int32Array, network: Int32Array | undefined): void {
    const { memory, width, nodes } = this
    const from = memory.core.shownAddress()
    for (let i = 0; i < width; i++) configuration[i] = this.#modelIds[i][memory.at(from + 4 * i)]
    if (network)
      for (let i = 0; i < nodes; i++) network[i] = this.#modelIds[width + i][memory.at(from + 4 * (width + i))]
  }

  /** Writes a state into a scratch vector for the core, assigning core ids as needed. @returns its address */
  put(configuration: Int32Array, network: Int32Array | undefined): number {
    const { width, nodes } = this
    // Assign each id before writing it, because assigning an id may grow the memory.
    for (let i = 0; i < width; i++) this.memory.put(this.#scratchAddress + 4 * i, this.number(i, configuration[i]))
    if (network) {
      for (let i = 0; i < nodes; i++)
        this.memory.put(this.#scratchAddress + 4 * (width + i), this.number(width + i, network[i]))
    }
    return this.#scratchAddress
  }

  /**
   * Like {@link put}, but assigns no new ids.
   *
   * @returns 0 if a value has no core id, in which case the core cannot have the state
   */
  putIfIdsKnown(configuration: Int32Array, network: Int32Array): number {
    const { width, nodes } = this
    for (let i = 0; i < width + nodes; i++) {
      const number = this.#findCoreId(i, i < width ? configuration[i] : network[i - width])
      if (number < 0) return 0
      this.memory.put(this.#scratchAddress + 4 * i, number)
    }
    return this.#scratchAddress
  }

  get bytes(): number {
    return sumOf([...this.#modelIds, ...this.#coreIds], ({ byteLength }) => byteLength)
  }

  /** Serialises the ids for a checkpoint: for each component, its value count, then the model id of each value. */
  save(): Int32Array {
    return Int32Array.from(
      this.#modelIds.flatMap((all, component) => [
        this.#valueCounts[component],
        ...all.subarray(0, this.#valueCounts[component]),
      ]),
    )
  }

  /** Restores the ids that {@link save} serialised. The core's memory must be restored first. */
  restore(saved: Int32Array): void {
    let from = 0
    for (let component = 0; component < this.count; component++) {
      const all = saved.slice(from + 1, from + 1 + saved[from])
      from += 1 + all.length
      this.#modelIds[component] = all
      this.#valueCounts[component] = all.length
      all.forEach((modelId, number) => {
        this.#setCoreId(component, modelId, number)
      })
    }
  }
}

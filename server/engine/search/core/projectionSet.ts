import { numberIn, sumOf } from '../../../common/util/collections.js'
import type { VectorPair } from '../../semantics/index.js'
import type { CoreStore } from './coreStore.js'

/** These two must match assembly/tables/projections.ts. */
const slotBits = 17
const tagBits = 6
const maxEntries = 3 << (slotBits - 2)
/** The bits of a projection, without its leading 1. */
const maxBits = 63

/** Says which states count as equal. Its functions get a component of the core, and a value's id in the model. */
export interface Classes {
  /** The components that matter. */
  readonly components: readonly number[]
  /** Values with the same result count as equal. */
  classOf(component: number, id: number): number | string
  /** An object that makes a difference only if two components of a state have it. No set has such a state. */
  sharedBy?(component: number, id: number): object | undefined
}

/** Fills a set of states in the core, which thus need no callback; see assembly/tables/projections.ts. */
export class ProjectionSet {
  #address = 0
  #classes: Classes | undefined
  /** For each of the components that matter: the ids of its classes, and their number of bits in a projection. */
  #classIds: Map<number | string, number>[] = []
  #bits: number[] = []
  readonly #sharedIds = new Map<object, number>()
  /** The classes for which the set must be laid out anew. It stays valid until then, but does not grow. */
  #due: Classes | undefined

  /** @param field the field of the core's header that points to the set */
  constructor(
    readonly store: CoreStore,
    readonly field: number,
  ) {}

  /** Whether {@link add} would have no effect with these classes. */
  isClosedTo(classes: Classes): boolean {
    return classes === this.#classes && (this.store.memory.at(this.#address) >= maxEntries || this.#isTooWide)
  }

  /** Adds all states that equal this one, or none. Other classes than last time empty the set. */
  add(classes: Classes, { configuration, network }: VectorPair): void {
    const { memory, components } = this.store
    if (classes !== this.#classes) this.#due = classes
    if (!memory.isInParallelRound) this.makeRoom()
    if (this.#due || this.isClosedTo(classes)) return
    const vector = components.put(configuration, network)
    const memo = memory.at(this.#address + 8)
    for (const [at, component] of classes.components.entries()) {
      const value = memory.at(vector + 4 * component)
      if (memory.core.memoGet(memo, component, value, 0) !== 0) continue
      const id = components.modelIdOf(component, value)
      const number = numberIn(this.#classIds[at], classes.classOf(component, id))
      if (number >= 2 ** this.#bits[at]) {
        if (!this.#isTooWide) this.#due = classes
        return
      }
      const shared = classes.sharedBy?.(component, id)
      const tag = shared ? 1 + (numberIn(this.#sharedIds, shared) % (2 ** tagBits - 1)) : 0
      memory.memoSet(memo, component, value, 0, ((number + 1) << tagBits) | tag)
    }
    memory.core.addProjection(this.#address, vector)
  }

  /** Empties the set and lays it out anew, if that is due. Single-threaded. */
  makeRoom(): void {
    const { memory } = this.store
    const classes = this.#due
    if (!classes) return
    this.#due = undefined
    this.#address ||= this.#allocate()
    if (classes !== this.#classes) {
      this.#classes = classes
      this.#classIds = classes.components.map(() => new Map())
      this.#sharedIds.clear()
      memory.core.clearMemo(memory.at(this.#address + 8))
    }
    const needed = this.#neededBits
    const spare = Math.floor((maxBits - sumOf(needed, (bits) => bits)) / needed.length)
    // A class and its tag must also fit into an entry of the memo.
    this.#bits = needed.map((bits) => Math.min(bits + spare, 30 - tagBits))
    memory.put(this.#address, 0)
    memory.block(memory.at(this.#address + 4) >>> 0, 8 << slotBits).fill(0)
    memory.write(this.#address + 12, [
      needed.length,
      ...classes.components.flatMap((each, at) => [each, this.#bits[at]]),
    ])
    memory.set(this.field, this.#address)
  }

  get #neededBits(): number[] {
    return this.#classIds.map(({ size }) => 32 - Math.clz32(Math.max(0, size - 1)))
  }

  get #isTooWide(): boolean {
    return sumOf(this.#neededBits, (bits) => bits) > maxBits
  }

  #allocate(): number {
    const { memory, components } = this.store
    const address = memory.allocate(16 + 8 * components.count)
    memory.write(address + 4, [memory.allocate(8 << slotBits), memory.createMemo()])
    return address
  }
}

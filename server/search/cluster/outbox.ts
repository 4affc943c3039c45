import type { Components } from '../core/components.js'
import { componentHash, partitionOf } from './contentHashes.js'
import type { Dictionary } from './dictionary.js'
import { PageWriter } from './pageWriter.js'
import { ShardWriter } from './shards.js'

/** Size at which a shard is full, in bytes. */
const fullShard = 4 << 20

/** The states that a partition expands. */
interface Parents {
  /** The model's numbers of a state's components. */
  contentOf(state: number): readonly number[]
  /** See {@link ShardWriter.add}. */
  positionOf(state: number): number
  /** Called with the error of a machine in a state. The successors of that state may be left out. */
  failed(error: unknown): void
}

/** Sorts the successors of one level into shards, and writes the page of the dictionary that they need. */
export class Outbox {
  /** Shards that are ready to be stored. The caller takes them out. */
  readonly full: { readonly partition: number; readonly shard: ShardWriter }[] = []
  readonly #page: PageWriter
  readonly #shards: ShardWriter[]
  /** For each component, the entry and the hash of each value, by the core's number. The entry is -1 until it is needed. */
  readonly #known: Int32Array[]
  /** Entries of the latest successor, and the sum of their hashes. */
  readonly #entries: Int32Array
  #sum = 0
  /** State of the latest lesson. */
  #taught = -1
  /** Parent of the latest successor, and its position. */
  #parent = -1
  #position = 0

  constructor(
    readonly dictionary: Dictionary,
    readonly components: Components,
    readonly parents: Parents,
    partitions: number,
  ) {
    const { count } = dictionary
    this.#page = new PageWriter(dictionary)
    this.#shards = Array.from({ length: partitions }, () => new ShardWriter(count))
    this.#known = Array.from({ length: count }, () => new Int32Array(0))
    this.#entries = new Int32Array(count)
  }

  /** Takes records of the core's outbox; see core/assembly/cluster/sending.ts. */
  take(records: Int32Array): void {
    const { count } = this.dictionary
    const shards = this.#shards
    for (let at = 0; at < records.length; at += count + 1) {
      const parent = records[at]
      if (parent < 0) this.#teach(parent & 0x7fffffff)
      else if (this.#translate(records, at + 1, parent)) {
        if (parent !== this.#parent) this.#position = this.parents.positionOf(parent)
        this.#parent = parent
        const partition = partitionOf(this.#sum, shards.length)
        shards[partition].add(this.#entries, this.#position)
        if (shards[partition].length >= fullShard) this.#close(partition)
      }
    }
  }

  /** Makes the last shards {@link full}. @returns the page */
  end(): Uint8Array {
    for (const [partition, { states }] of this.#shards.entries()) if (states > 0) this.#close(partition)
    return this.#page.end()
  }

  #close(partition: number): void {
    this.full.push({ partition, shard: this.#shards[partition] })
    this.#shards[partition] = new ShardWriter(this.dictionary.count)
  }

  /** Makes a successor the latest one. @returns `false` if a machine fails in its parent */
  #translate(records: Int32Array, from: number, parent: number): boolean {
    const known = this.#known
    const entries = this.#entries
    let sum = 0
    // All components are looked up, because the processor cannot predict which of them have changed.
    for (let component = 0; component < entries.length; component++) {
      const at = 2 * records[from + component]
      let values = known[component]
      if (at >= values.length || values[at] < 0) {
        if (!this.#learn(component, at / 2, parent)) return false
        values = known[component]
      }
      entries[component] = values[at]
      sum = (sum + values[at + 1]) | 0
    }
    this.#sum = sum
    return true
  }

  #learn(component: number, number: number, parent: number): boolean {
    const meaning = this.components.meaning(component, number)
    const isTaught = this.#page.entryOf(component, meaning) !== undefined || this.#teach(parent)
    if (!isTaught) return false
    const entry = this.#page.entryOf(component, meaning)
    if (entry === undefined) throw new Error('A successor has a part that no action of its parent makes.')
    const before = this.#known[component]
    if (2 * number >= before.length) {
      this.#known[component] = new Int32Array(4 * number + 2).fill(-1)
      this.#known[component].set(before)
    }
    this.#known[component].set([entry, componentHash(this.dictionary.model, component, meaning)], 2 * number)
    return true
  }

  /** @returns `false` if a machine fails in the state */
  #teach(state: number): boolean {
    if (state === this.#taught) return true
    try {
      this.#page.teach(this.parents.contentOf(state))
    } catch (error) {
      this.parents.failed(error)
      return false
    }
    this.#taught = state
    return true
  }
}

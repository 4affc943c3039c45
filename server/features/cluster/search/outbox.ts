import type { ComponentIds } from '../../../engine/search/core/componentIds.js'
import type { CoreMemory } from '../../../engine/search/core/coreMemory.js'
import { envelopesIn } from '../../../engine/search/vectorPairs.js'
import { componentHash, type Dictionary, entryAt, type PagePlace } from './dictionary.js'
import { VarintReader, writeVarints } from './varints.js'

/** Size in bytes at which a shard is full. `allShards` limits the open shards of all partitions together. */
const fullShard = 2 << 20
const allShards = 64 << 20
/** Offsets of the words of a shard in the core, in bytes; see core/assembly/cluster/shards.ts. */
const offset = { length: 8, states: 12 } as const

/** The states that a partition expands. */
interface Parents {
  /** The model's numbers of a state's components. */
  contentOf(state: number): readonly number[]
  /** Called with the error of a machine in a state. The successors of that state may be left out. */
  failed(error: unknown): void
}

/** Collects the shards that the core writes in one level, and writes the page of the dictionary that they need. */
export class Outbox {
  /** Shards that are ready to be stored. The caller takes them out. */
  readonly full: { readonly partition: number; readonly bytes: Uint8Array; readonly states: number }[] = []
  readonly #memory: CoreMemory
  readonly #page: PageWriter
  /** Address of each partition's shard in the core. */
  readonly #shards: number[]
  readonly #fullLength: number
  /** The state whose successors were most recently described in the dictionary page. */
  #derivedFrom = -1

  constructor(
    readonly dictionary: Dictionary,
    readonly components: ComponentIds,
    readonly parents: Parents,
    partitions: number,
  ) {
    const { memory } = components
    this.#memory = memory
    this.#page = new PageWriter(dictionary)
    this.#shards = Array.from({ length: partitions }, (_, partition) => memory.core.shardOf(partition))
    this.#fullLength = Math.min(fullShard, allShards / partitions)
  }

  /** Takes the records of the core's outbox, and the shards that are full; see core/assembly/cluster/sending.ts. */
  take(): void {
    const memory = this.#memory
    const { core } = memory
    const from = core.outbox.value
    const end = from + core.outboxBytes.value
    for (let record = from; record < end; record += 4 * (this.dictionary.count + 1)) {
      const parent = memory.at(record)
      if (parent < 0) this.#derive(parent & 0x7fffffff)
      else if (!core.sendRecord(record) && this.#nameValues(record + 4, parent)) core.sendRecord(record)
    }
    core.outboxBytes.value = 0
    this.#shards.forEach((shard, partition) => {
      if (memory.at(shard + offset.length) >= this.#fullLength) this.#close(partition)
    })
  }

  /** Makes the last shards {@link full}. @returns the page */
  end(): Uint8Array {
    for (const partition of this.#shards.keys()) this.#close(partition)
    return this.#page.end()
  }

  #close(partition: number): void {
    const memory = this.#memory
    const shard = this.#shards[partition]
    const states = memory.at(shard + offset.states)
    if (states === 0) return
    const bytes = memory.block(memory.at(shard), memory.at(shard + offset.length)).slice()
    this.full.push({ partition, bytes, states })
    memory.core.emptyShard(partition)
  }

  /** Tells the core the cluster-wide ids of a successor's values. @returns `false` if a machine fails in its parent */
  #nameValues(vector: number, parent: number): boolean {
    const { core } = this.#memory
    for (let component = 0; component < this.dictionary.count; component++) {
      const value = this.#memory.at(vector + 4 * component)
      if (core.dictionaryIdOf(component, value) !== 0) continue
      const meaning = this.components.modelIdOf(component, value)
      if (this.#page.entryOf(component, meaning) === undefined && !this.#derive(parent)) return false
      const entry = this.#page.entryOf(component, meaning)
      if (entry === undefined) throw new Error('A successor has a part that no action of its parent makes.')
      core.setDictionaryId(component, value, entry, componentHash(this.dictionary.model, component, meaning))
    }
    return true
  }

  /** Adds the new values in a state's successors to the dictionary. @returns `false` if a machine fails in the state */
  #derive(state: number): boolean {
    if (state === this.#derivedFrom) return true
    try {
      this.#page.derive(this.parents.contentOf(state))
    } catch (error) {
      this.parents.failed(error)
      return false
    }
    this.#derivedFrom = state
    return true
  }
}

/** Writes a page of the {@link Dictionary}. The page's entries are in the dictionary only until `end` is called. */
class PageWriter {
  readonly #bytes: number[] = []
  readonly #first: number

  constructor(readonly dictionary: Dictionary) {
    this.#first = dictionary.size
  }

  /**
   * Entry of a component's value. A new mailbox gets one.
   *
   * @returns `undefined` if a derivation has to come first
   */
  entryOf(component: number, meaning: number): number | undefined {
    const { dictionary } = this
    const { width } = dictionary.model
    const known = dictionary.entryOf(component, meaning)
    if (known !== undefined || component < width) return known
    const envelopes = envelopesIn(dictionary.model, meaning).map((envelope) => dictionary.sharedEnvelope(envelope))
    if (!envelopes.every((envelope) => envelope !== undefined)) return undefined
    writeVarints(this.#bytes, [1 + component - width, envelopes.length, ...envelopes.flat()])
    return dictionary.add(component, meaning)
  }

  /**
   * Writes a derivation. Afterwards, all that is new in the successors of the state has entries.
   *
   * @param state the model's numbers of its components, which must have entries
   * @throws ProtocolError if a machine fails in the state. Nothing is written then.
   */
  derive(state: readonly number[]): void {
    const { dictionary } = this
    const news: number[][] = []
    const outcomes = dictionary.outcomesOf(state)
    for (const { action, parts } of outcomes) {
      parts.forEach((meaning, part) => {
        const component = dictionary.componentOfPart(part)
        if (dictionary.entryOf(component, meaning) !== undefined) return
        news.push([...dictionary.sharedAction(action), part, dictionary.hashOf(component, meaning)])
        dictionary.add(component, meaning)
      })
    }
    const entries = state.map((meaning, component) => dictionary.entryOf(component, meaning)!)
    writeVarints(this.#bytes, [0, ...entries, news.length, ...news.flat(), dictionary.checksumOf(outcomes)])
  }

  /** Takes the page's entries out of the dictionary, which gets them back with the other pages of the level. */
  end(): Uint8Array {
    this.dictionary.truncate(this.#first)
    return Uint8Array.from(this.#bytes)
  }
}

// A shard is a list of states that one partition has found for another one. States that follow each other are mostly
// alike, so a state is written as a difference: the change of the parent's position, the entry in the dictionary of each
// changed component plus 1, and 0. An entry identifies its component. The first state has all components.
//
// The core writes and reads shards (core/assembly/cluster). This reader follows runs through them.

export class ShardReader {
  /** Position of the current state's parent among all states that its partition received in its level. */
  parent = 0
  readonly #reader: VarintReader

  /** @param place place of the page that was written together with the shard */
  constructor(
    bytes: Uint8Array,
    readonly place: PagePlace,
  ) {
    this.#reader = new VarintReader(bytes)
  }

  /** Goes to the next state. @returns the entries of its changed components */
  next(): number[] {
    const reader = this.#reader
    const entries: number[] = []
    this.parent = (this.parent + reader.read()) | 0
    for (let number = reader.read(); number !== 0; number = reader.read()) entries.push(entryAt(this.place, number - 1))
    return entries
  }
}

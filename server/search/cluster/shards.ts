/**
 * A shard is a list of states that one partition has found for another one. States that follow each other are mostly
 * alike, so a state is written as a difference: the change of the parent's position, the number of changed components,
 * and their entries in the dictionary. An entry tells its component. The first state has all components.
 */
import { entryAt, type PagePlace } from './dictionary.js'
import { VarintReader, VarintWriter } from './varints.js'

export class ShardWriter {
  states = 0
  readonly #writer = new VarintWriter()
  readonly #last: Int32Array
  readonly #changed: Int32Array
  #parent = 0

  /** @param count number of components of a state */
  constructor(count: number) {
    this.#last = new Int32Array(count).fill(-1)
    this.#changed = new Int32Array(count)
  }

  get length(): number {
    return this.#writer.length
  }

  get bytes(): Uint8Array {
    return this.#writer.bytes
  }

  /** @param parent position of the state's parent among all states that its partition received in its level */
  add(entries: Int32Array, parent: number): void {
    const last = this.#last
    const changed = this.#changed
    const writer = this.#writer
    let changes = 0
    for (let component = 0; component < last.length; component++) {
      const entry = entries[component]
      const difference = entry ^ last[component]
      last[component] = entry
      changed[changes] = entry
      // Adds 1 if the entries differ. A branch would mostly be predicted wrongly.
      changes += (difference | (0 - difference)) >>> 31
    }
    writer.write(parent - this.#parent)
    writer.write(changes)
    for (let i = 0; i < changes; i++) writer.write(changed[i])
    this.#parent = parent
    this.states++
  }
}

export class ShardReader {
  /** Position of the current state's parent; see {@link ShardWriter.add}. */
  parent = 0
  readonly #reader: VarintReader

  /** @param place place of the page that was written together with the shard */
  constructor(
    bytes: Uint8Array,
    readonly place: PagePlace,
  ) {
    this.#reader = new VarintReader(bytes)
  }

  get isAtEnd(): boolean {
    return this.#reader.isAtEnd
  }

  /** Goes to the next state. @returns the number of its changes, each of which {@link entry} has to read */
  next(): number {
    this.parent = (this.parent + this.#reader.read()) | 0
    return this.#reader.read()
  }

  entry(): number {
    return entryAt(this.place, this.#reader.read())
  }
}

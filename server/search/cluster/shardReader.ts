/**
 * A shard is a list of states that one partition has found for another one. States that follow each other are mostly
 * alike, so a state is written as a difference: the change of the parent's position, the entry in the dictionary of each
 * changed component plus 1, and 0. An entry tells its component. The first state has all components.
 *
 * The core writes and reads shards (core/assembly/cluster). This reader follows runs through them.
 */
import { entryAt, type PagePlace } from './dictionary.js'
import { VarintReader } from './varints.js'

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

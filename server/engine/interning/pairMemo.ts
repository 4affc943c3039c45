import { mixPair } from './hash.js'

/** Hash map from pairs of integers to numbers from 0: open addressing, linear probing, 12 bytes for each slot. */
export class PairMemo {
  /**
   * Total entries added to all `PairMemo`s. If synchronous work leaves it unchanged, all its lookups were cache hits.
   */
  static additions = 0
  #slots = new Int32Array(3 * 1024)
  #mask = 1023
  #size = 0

  get bytes(): number {
    return this.#slots.byteLength
  }

  /** The value stored for the pair; -1 if there is none. */
  get(a: number, b: number): number {
    const slots = this.#slots
    for (let slot = mixPair(a, b) & this.#mask; ; slot = (slot + 1) & this.#mask) {
      const at = slot * 3
      const value = slots[at + 2]
      if (value === 0) return -1
      if (slots[at] === a && slots[at + 1] === b) return value - 1
    }
  }

  /** Adds a pair that the map does not have yet. */
  add(a: number, b: number, value: number): void {
    if (this.#size * 2 > this.#mask) this.#grow()
    this.#size++
    PairMemo.additions++
    this.#put(a, b, value + 1)
  }

  *entries(): Iterable<[a: number, b: number, value: number]> {
    const slots = this.#slots
    for (let at = 0; at < slots.length; at += 3)
      if (slots[at + 2] !== 0) yield [slots[at], slots[at + 1], slots[at + 2] - 1]
  }

  #put(a: number, b: number, stored: number): void {
    const slots = this.#slots
    let slot = mixPair(a, b) & this.#mask
    while (slots[slot * 3 + 2] !== 0) slot = (slot + 1) & this.#mask
    slots[slot * 3] = a
    slots[slot * 3 + 1] = b
    slots[slot * 3 + 2] = stored
  }

  #grow(): void {
    const old = this.#slots
    this.#slots = new Int32Array(old.length * 2)
    this.#mask = this.#mask * 2 + 1
    for (let at = 0; at < old.length; at += 3) if (old[at + 2] !== 0) this.#put(old[at], old[at + 1], old[at + 2])
  }
}

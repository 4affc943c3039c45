import { grown, imul, mix } from './hash.js'

/** Gives each distinct sequence of integers an id from 0; the empty sequence is 0. */
export class SequenceTable {
  /** All sequences, one after the other. */
  #pool = new Int32Array(256)
  /** Index in the pool at which each sequence begins. A sequence ends where the next one begins. */
  #starts = new Int32Array(64)
  #slots = new Int32Array(128)
  #mask = 127
  #size = 0

  constructor() {
    this.intern(new Int32Array(0), 0)
  }

  get size(): number {
    return this.#size
  }

  get bytes(): number {
    return this.#pool.byteLength + this.#starts.byteLength + this.#slots.byteLength
  }

  length(id: number): number {
    return this.#starts[id + 1] - this.#starts[id]
  }

  at(id: number, index: number): number {
    return this.#pool[this.#starts[id] + index]
  }

  /** Id of the sequence that the first `length` integers of `source` form. */
  intern(source: Int32Array, length: number): number {
    const end = this.#endWithRoom(length)
    for (let i = 0; i < length; i++) this.#pool[end + i] = source[i]
    return this.#internLast(length)
  }

  /** Id of sequence `id` with `value` inserted at `index`. */
  with(id: number, index: number, value: number): number {
    const start = this.#starts[id]
    const length = this.#starts[id + 1] - start + 1
    const end = this.#endWithRoom(length)
    const pool = this.#pool
    for (let i = 0; i < length; i++) pool[end + i] = i === index ? value : pool[start + (i < index ? i : i - 1)]
    return this.#internLast(length)
  }

  /** Id of sequence `id` with the item at `index` removed. */
  without(id: number, index: number): number {
    const start = this.#starts[id]
    const length = this.#starts[id + 1] - start - 1
    const end = this.#endWithRoom(length)
    const pool = this.#pool
    for (let i = 0; i < length; i++) pool[end + i] = pool[start + (i < index ? i : i + 1)]
    return this.#internLast(length)
  }

  /** Index in the pool after the last sequence. Grows the pool so that `length` more integers fit. */
  #endWithRoom(length: number): number {
    const end = this.#starts[this.#size]
    if (end + length > this.#pool.length) this.#pool = grown(this.#pool, end, end + length)
    return end
  }

  /** Interns the sequence that was just written at the end of the pool. It is kept there only if it is new. */
  #internLast(length: number): number {
    const id = this.#size
    const start = this.#starts[id]
    let slot = this.#hash(start, length) & this.#mask
    for (;;) {
      const stored = this.#slots[slot]
      if (stored === 0) break
      if (this.#equals(stored - 1, start, length)) return stored - 1
      slot = (slot + 1) & this.#mask
    }
    this.#size++
    if (id + 2 > this.#starts.length) this.#starts = grown(this.#starts, id + 1)
    this.#starts[id + 1] = start + length
    this.#slots[slot] = id + 1
    if (this.#size * 4 > this.#mask * 3) this.#growSlots()
    return id
  }

  #equals(id: number, other: number, length: number): boolean {
    const pool = this.#pool
    const start = this.#starts[id]
    if (this.#starts[id + 1] - start !== length) return false
    for (let i = 0; i < length; i++) if (pool[start + i] !== pool[other + i]) return false
    return true
  }

  #hash(start: number, length: number): number {
    const pool = this.#pool
    let h = length
    for (let i = 0; i < length; i++) {
      h = imul(h ^ pool[start + i], 0x9e3779b1)
      h ^= h >>> 15
    }
    return mix(h)
  }

  #growSlots(): void {
    this.#mask = this.#mask * 2 + 1
    this.#slots = new Int32Array(this.#mask + 1)
    for (let id = 0; id < this.#size; id++) {
      let slot = this.#hash(this.#starts[id], this.length(id)) & this.#mask
      while (this.#slots[slot] !== 0) slot = (slot + 1) & this.#mask
      this.#slots[slot] = id + 1
    }
  }
}

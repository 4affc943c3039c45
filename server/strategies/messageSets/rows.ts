/** Growable tables of integers, and helpers for the bit sets stored in their rows. */

/** Cached, because look-ups in `Math` are slow while `pure()` replaces `Math.random`. */
const { clz32 } = Math

export const hasBit = (words: Int32Array, bit: number): boolean => (words[bit >> 5] & (1 << bit)) !== 0

export function setBit(words: Int32Array, bit: number, at = 0): void {
  words[at + (bit >> 5)] |= 1 << bit
}

/** The index, within the whole bit set, of the lowest 1 in `word`. @param index the word's index in the set */
export const lowestBit = (word: number, index: number): number => 32 * index + 31 - clz32(word & -word)

/** A table of integers in one flat array. Both the number of rows and their width can grow. New cells are 0. */
export class IntRows {
  words = new Int32Array(0)
  #rowCapacity = 0

  constructor(public width = 1) {}

  get bytes(): number {
    return this.words.byteLength
  }

  /** Offset of a row in {@link words}. This may replace the array, and a larger `width` moves all rows. */
  offsetOfRow(row: number, width = this.width): number {
    if (row >= this.#rowCapacity || width > this.width) this.#grow(row, width)
    return row * this.width
  }

  get(row: number, column = 0): number {
    return row < this.#rowCapacity ? this.words[row * this.width + column] : 0
  }

  set(row: number, column: number, value: number): void {
    const at = this.offsetOfRow(row)
    this.words[at + column] = value
  }

  /** Copies the first `width` words of a row. */
  read(row: number, into: Int32Array, width: number): void {
    const at = this.offsetOfRow(row, width)
    for (let i = 0; i < width; i++) into[i] = this.words[at + i]
  }

  write(row: number, from: Int32Array, width: number): void {
    const at = this.offsetOfRow(row, width)
    for (let i = 0; i < width; i++) this.words[at + i] = from[i]
  }

  #grow(row: number, width: number): void {
    const capacity = row < this.#rowCapacity ? this.#rowCapacity : 64 + row + (row >> 1)
    const words = new Int32Array(capacity * width)
    if (width === this.width) words.set(this.words)
    else {
      for (let each = 0; each < this.#rowCapacity; each++)
        for (let i = 0; i < this.width; i++) words[each * width + i] = this.words[each * this.width + i]
    }
    this.words = words
    this.width = width
    this.#rowCapacity = capacity
  }
}

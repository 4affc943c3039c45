import { grown, imul } from './hash.js'

/** Tuples up to this width are stored whole. */
const widestLeaf = 4

/**
 * Gives each distinct tuple of any width an id. A tuple is stored as a tree of small tuples, so that parts which
 * several states share are stored once (tree compression: Laarman, van de Pol, Weber, "Parallel Recursive State
 * Compression for Free", SPIN 2011).
 *
 * A successor differs from its predecessor in few components. So after `load`, `internChanged` looks up only the leaves
 * that hold a changed component.
 */
export class TupleTree {
  readonly #leaves: readonly TupleTable[]
  /** Index of the first component of each leaf. */
  readonly #starts: readonly number[]
  /** Components of each leaf, as bits; see {@link componentBit}. */
  readonly #masks: readonly number[]
  readonly #above: TupleTree | undefined
  readonly #ids: Int32Array
  /** The last loaded tuple. Its leaves are in `#loadedIds`. */
  #loaded = 0
  readonly #loadedIds: Int32Array

  constructor(readonly width: number) {
    const count = Math.ceil(width / widestLeaf)
    this.#starts = Array.from({ length: count }, (_, leaf) => Math.floor((leaf * width) / count))
    const ends = this.#starts.map((_, leaf) => this.#starts[leaf + 1] ?? width)
    this.#leaves = this.#starts.map((start, leaf) => new TupleTable(ends[leaf] - start))
    this.#masks = this.#starts.map((start, leaf) => {
      let mask = 0
      for (let component = start; component < ends[leaf]; component++) mask |= componentBit(component)
      return mask
    })
    this.#above = count > 1 ? new TupleTree(count) : undefined
    this.#ids = new Int32Array(count)
    this.#loadedIds = new Int32Array(count)
  }

  get size(): number {
    return this.#above ? this.#above.size : this.#leaves[0].size
  }

  get bytes(): number {
    return this.#leaves.reduce((sum, leaf) => sum + leaf.bytes, this.#above?.bytes ?? 0)
  }

  /** Id of the tuple in `source`. */
  intern(source: Int32Array): number {
    return this.internChanged(source, -1)
  }

  /**
   * Id of the tuple in `source`.
   *
   * @param changed components in which it may differ from the last loaded tuple, as bits; -1 for all
   */
  internChanged(source: Int32Array, changed: number): number {
    if (changed === 0) return this.#loaded
    if (!this.#above) return this.#leaves[0].intern(source, 0)
    const ids = this.#ids
    const masks = this.#masks
    let changedLeaves = 0
    for (let leaf = 0; leaf < masks.length; leaf++) {
      if ((masks[leaf] & changed) === 0) {
        ids[leaf] = this.#loadedIds[leaf]
      } else {
        ids[leaf] = this.#leaves[leaf].intern(source, this.#starts[leaf])
        changedLeaves |= componentBit(leaf)
      }
    }
    return this.#above.internChanged(ids, changed === -1 ? -1 : changedLeaves)
  }

  /** Copies tuple `id` to `into`. {@link internChanged} then compares with this tuple. */
  load(id: number, into: Int32Array): void {
    this.#loaded = id
    const ids = this.#loadedIds
    if (this.#above) this.#above.load(id, ids)
    else ids[0] = id
    this.#readLeaves(ids, into)
  }

  /** Copies tuple `id` to `into`. */
  read(id: number, into: Int32Array): void {
    const ids = this.#ids
    if (this.#above) this.#above.read(id, ids)
    else ids[0] = id
    this.#readLeaves(ids, into)
  }

  #readLeaves(ids: Int32Array, into: Int32Array): void {
    for (let leaf = 0; leaf < ids.length; leaf++) this.#leaves[leaf].read(ids[leaf], into, this.#starts[leaf])
  }
}

/**
 * Bit of a component in a set of changed components. In wide tuples several components share a bit, which only causes
 * some unnecessary look-ups.
 */
export const componentBit = (component: number): number => 1 << (component % 31)

/** Components in which two vectors differ, as bits. */
export function differences(a: Int32Array, b: Int32Array): number {
  let bits = 0
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) bits |= componentBit(i)
  return bits
}

/**
 * Gives each distinct tuple of a fixed width (1 to 4) an id from 0. The hash runs in the inner loop of the search. So
 * it is written out for four components, and narrower tuples are filled up with zeros.
 */
export class TupleTable {
  #tuples: Int32Array<ArrayBuffer>
  /** Id plus 1, and above the mask the bits of the hash, which save reading most other tuples; 0 in a free slot. */
  #slots = new Int32Array(128)
  #mask = 127
  #size = 0

  constructor(readonly width: number) {
    this.#tuples = new Int32Array(64 * width)
  }

  get size(): number {
    return this.#size
  }

  get bytes(): number {
    return this.#tuples.byteLength + this.#slots.byteLength
  }

  /** Copies tuple `id` to `into`, starting at `offset`. */
  read(id: number, into: Int32Array, offset: number): void {
    const width = this.width
    const tuples = this.#tuples
    for (let i = 0, from = id * width; i < width; i++) into[offset + i] = tuples[from + i]
  }

  /** Id of the tuple that begins at `offset` in `source`. */
  intern(source: Int32Array, offset: number): number {
    const width = this.width
    const tuples = this.#tuples
    const slots = this.#slots
    const mask = this.#mask
    const a = source[offset]
    const b = width > 1 ? source[offset + 1] : 0
    const c = width > 2 ? source[offset + 2] : 0
    const d = width > 3 ? source[offset + 3] : 0
    const hashed = hash(a, b, c, d)
    let slot = hashed & mask
    for (;;) {
      const stored = slots[slot]
      if (stored === 0) return this.#add(slot, a, b, c, d)
      const id = (stored & mask) - 1
      const at = id * width
      if (
        ((stored ^ hashed) & ~mask) === 0 &&
        tuples[at] === a &&
        (width < 2 || tuples[at + 1] === b) &&
        (width < 3 || tuples[at + 2] === c) &&
        (width < 4 || tuples[at + 3] === d)
      ) {
        return id
      }
      slot = (slot + 1) & mask
    }
  }

  #add(slot: number, a: number, b: number, c: number, d: number): number {
    const { width } = this
    const id = this.#size++
    const at = id * width
    if (at + width > this.#tuples.length) this.#tuples = grown(this.#tuples, at, at + width)
    const tuples = this.#tuples
    tuples[at] = a
    if (width > 1) tuples[at + 1] = b
    if (width > 2) tuples[at + 2] = c
    if (width > 3) tuples[at + 3] = d
    this.#slots[slot] = (id + 1) | (hash(a, b, c, d) & ~this.#mask)
    if (this.#size * 4 > this.#mask * 3) this.#growSlots()
    return id
  }

  #growSlots(): void {
    const { width } = this
    const tuples = this.#tuples
    const mask = this.#mask * 2 + 1
    const slots = new Int32Array(mask + 1)
    for (let id = 0; id < this.#size; id++) {
      const at = id * width
      const b = width > 1 ? tuples[at + 1] : 0
      const c = width > 2 ? tuples[at + 2] : 0
      const d = width > 3 ? tuples[at + 3] : 0
      const hashed = hash(tuples[at], b, c, d)
      let slot = hashed & mask
      while (slots[slot] !== 0) slot = (slot + 1) & mask
      slots[slot] = (id + 1) | (hashed & ~mask)
    }
    this.#slots = slots
    this.#mask = mask
  }
}

function hash(a: number, b: number, c: number, d: number): number {
  let h = imul(a, 0x9e3779b1)
  h = imul(h ^ (h >>> 15) ^ b, 0x85ebca77)
  h = imul(h ^ (h >>> 13) ^ c, 0xc2b2ae3d)
  h = imul(h ^ (h >>> 16) ^ d, 0x27d4eb2f)
  return h ^ (h >>> 15)
}

/**
 * Hash compaction (Wolper, Leroy, "Reliable Hashing without Collision Detection", 1993): only a fingerprint of 64 bits
 * is kept of each visited state. Two states with the same fingerprint are taken for one, so that the search misses the
 * second state and all states that are reached only through it.
 */

import { sumOf } from '../../../common/util/collections.js'
import { mix } from '../../interning/index.js'

export const fingerprintBits = 64

/** Fingerprint of a state, in two halves of 32 bits. */
export class Fingerprint {
  high = 0
  low = 0

  /** Computes the fingerprint of a state into `high` and `low`, so that nothing is allocated. */
  of(configuration: Int32Array, network: Int32Array): void {
    let high = 0x243f6a88
    let low = 0x13198a2e
    // `high` is mixed like MurmurHash3 (Austin Appleby, public domain). `low` is mixed differently, and with `high`.
    for (let i = 0, inside = configuration.length, all = inside + network.length; i < all; i++) {
      const word = i < inside ? configuration[i] : network[i - inside]
      let k = Math.imul(word, 0xcc9e2d51)
      k = Math.imul((k << 15) | (k >>> 17), 0x1b873593)
      high ^= k
      high = (Math.imul((high << 13) | (high >>> 19), 5) + 0xe6546b64) | 0
      low = Math.imul(low ^ word, 0x85ebca6b)
      low = Math.imul((low ^ (low >>> 15)) + high, 0xc2b2ae35)
      low ^= low >>> 13
    }
    high = mix(high ^ (low >>> 16))
    low = mix(low + high)
    this.high = high
    // A slot of zeros is free, so no fingerprint may be stored as zeros.
    this.low = low === 0 && (high & storedOfHigh) === 0 ? 1 : low
  }
}

/** Number of the first bits of a fingerprint, which select the part of the set. They are not stored. */
const partBits = 10
/** Mask of the other bits of the first half. They fit into three bytes. */
const storedOfHigh = 2 ** (32 - partBits) - 1
/** Initial capacity of a part. Capacities differ, so that the parts do not all grow at the same time. */
const firstCapacity = (part: number): number => 16 + (part % 16)
/**
 * Share of a part's slots that may be used, and factor by which a fuller part grows. At least 85% of the slots stay in
 * use, so that a fingerprint takes 7.6 to 8.2 bytes.
 */
const fullest = 0.92
const growth = 1.08

/**
 * Set of fingerprints. It consists of many small hash tables with open addressing, so that each can grow a little,
 * alone and quickly. The fingerprints in a table are in order, except for collisions, so that one pass copies them into
 * a larger table.
 */
export class FingerprintSet {
  readonly #parts = Array.from({ length: 1 << partBits }, (_, part) => new Part(firstCapacity(part)))
  size = 0
  bytes = sumOf(this.#parts, ({ bytes }) => bytes)

  has(high: number, low: number): boolean {
    const part = this.#parts[high >>> (32 - partBits)]
    return !part.isFree(part.slotOf(high & storedOfHigh, low))
  }

  /** Adds a fingerprint. @returns `true` if it is new */
  add(high: number, low: number): boolean {
    const number = high >>> (32 - partBits)
    const part = this.#parts[number]
    const slot = part.slotOf(high & storedOfHigh, low)
    if (!part.isFree(slot)) return false
    part.put(slot, high & storedOfHigh, low)
    this.size++
    if (part.count > part.capacity * fullest) {
      const larger = part.enlarged(Math.ceil(part.capacity * growth))
      this.#parts[number] = larger
      this.bytes += larger.bytes - part.bytes
    }
    return true
  }
}

/** Hash table of a set. A slot has three bytes of the first half of a fingerprint and the whole second half. */
class Part {
  count = 0
  readonly #highs: Uint8Array
  readonly #lows: Int32Array

  constructor(readonly capacity: number) {
    this.#highs = new Uint8Array(3 * capacity)
    this.#lows = new Int32Array(capacity)
  }

  get bytes(): number {
    return this.#highs.byteLength + this.#lows.byteLength
  }

  /** Slot that holds the fingerprint, or the free slot for it. */
  slotOf(high: number, low: number): number {
    const { capacity } = this
    const lows = this.#lows
    let slot = Math.floor(((low >>> 0) * capacity) / 2 ** 32)
    for (;;) {
      if (lows[slot] === low && this.#high(slot) === high) return slot
      if (this.isFree(slot)) return slot
      if (++slot === capacity) slot = 0
    }
  }

  isFree(slot: number): boolean {
    return this.#lows[slot] === 0 && this.#high(slot) === 0
  }

  put(slot: number, high: number, low: number): void {
    const at = 3 * slot
    this.#highs[at] = high
    this.#highs[at + 1] = high >>> 8
    this.#highs[at + 2] = high >>> 16
    this.#lows[slot] = low
    this.count++
  }

  /** Returns a larger table with the same fingerprints. */
  enlarged(capacity: number): Part {
    const larger = new Part(capacity)
    for (let slot = 0; slot < this.capacity; slot++) {
      if (this.isFree(slot)) continue
      const [high, low] = [this.#high(slot), this.#lows[slot]]
      larger.put(larger.slotOf(high, low), high, low)
    }
    return larger
  }

  #high(slot: number): number {
    const highs = this.#highs
    const at = 3 * slot
    return highs[at] | (highs[at + 1] << 8) | (highs[at + 2] << 16)
  }
}

/**
 * Probability that two of `states` states have the same fingerprint, if fingerprints are random. Only then can the
 * search have missed a state.
 */
export const missProbability = (states: number): number =>
  -Math.expm1(-(states * (states - 1)) / 2 / 2 ** fingerprintBits)

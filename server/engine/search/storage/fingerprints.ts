/**
 * Hash compaction (Wolper, Leroy, "Reliable Hashing without Collision Detection", 1993): only a 64-bit fingerprint of
 * each visited state is kept. On a collision, the search misses the second state and every state that is reachable only
 * through it.
 */

import { sumOf } from '../../../common/util/collections.js'
import { mix } from '../../interning/index.js'

export const fingerprintBits = 64

/** A state's 64-bit fingerprint, as two 32-bit halves. */
export class Fingerprint {
  high = 0
  low = 0

  /** Computes the fingerprint of a state into `high` and `low`, which avoids allocating a result. */
  of(configuration: Int32Array, network: Int32Array): void {
    let high = 0x243f6a88
    let low = 0x13198a2e
    // `high` is mixed as in MurmurHash3 (Austin Appleby, public domain). `low` uses another mix, which includes `high`.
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
    // An all-zero slot means empty, so no fingerprint may be stored as zero.
    this.low = low === 0 && (high & storedHighMask) === 0 ? 1 : low
  }
}

/** The top bits of a fingerprint select a segment of the set, and are not stored. */
const segmentBits = 10
/** Mask for the bits of a fingerprint's high half that are stored. They fit into three bytes. */
const storedHighMask = 2 ** (32 - segmentBits) - 1
/** Initial capacity of a segment. Capacities differ, so that the segments do not all grow at the same time. */
const initialCapacity = (segment: number): number => 16 + (segment % 16)
/**
 * Maximum load factor of a segment, and its growth factor. The load stays above 85%, so a fingerprint takes 7.6 to 8.2
 * bytes.
 */
const maxLoadFactor = 0.92
const growthFactor = 1.08

/**
 * A set of fingerprints, split into many small open-addressing hash tables (segments) that resize independently and
 * cheaply. Entries are sorted except for collisions, so a resize is one sequential pass.
 */
export class FingerprintSet {
  readonly #segments = Array.from(
    { length: 1 << segmentBits },
    (_, segment) => new FingerprintSegment(initialCapacity(segment)),
  )
  size = 0
  bytes = sumOf(this.#segments, ({ bytes }) => bytes)

  has(high: number, low: number): boolean {
    const segment = this.#segments[high >>> (32 - segmentBits)]
    return !segment.isFree(segment.slotOf(high & storedHighMask, low))
  }

  /** Adds a fingerprint. @returns `true` if it is new */
  add(high: number, low: number): boolean {
    const number = high >>> (32 - segmentBits)
    const segment = this.#segments[number]
    const slot = segment.slotOf(high & storedHighMask, low)
    if (!segment.isFree(slot)) return false
    segment.put(slot, high & storedHighMask, low)
    this.size++
    if (segment.count > segment.capacity * maxLoadFactor) {
      const larger = segment.enlarged(Math.ceil(segment.capacity * growthFactor))
      this.#segments[number] = larger
      this.bytes += larger.bytes - segment.bytes
    }
    return true
  }
}

/** One hash table of a fingerprint set. A slot holds three bytes of the high half, and the whole low half. */
class FingerprintSegment {
  count = 0
  readonly #highBytes: Uint8Array
  readonly #lowHalves: Int32Array

  constructor(readonly capacity: number) {
    this.#highBytes = new Uint8Array(3 * capacity)
    this.#lowHalves = new Int32Array(capacity)
  }

  get bytes(): number {
    return this.#highBytes.byteLength + this.#lowHalves.byteLength
  }

  /** Index of the slot that holds a fingerprint, or of the empty slot where the fingerprint belongs. */
  slotOf(high: number, low: number): number {
    const { capacity } = this
    const lows = this.#lowHalves
    let slot = Math.floor(((low >>> 0) * capacity) / 2 ** 32)
    for (;;) {
      if (lows[slot] === low && this.#highBitsAt(slot) === high) return slot
      if (this.isFree(slot)) return slot
      if (++slot === capacity) slot = 0
    }
  }

  isFree(slot: number): boolean {
    return this.#lowHalves[slot] === 0 && this.#highBitsAt(slot) === 0
  }

  put(slot: number, high: number, low: number): void {
    const at = 3 * slot
    this.#highBytes[at] = high
    this.#highBytes[at + 1] = high >>> 8
    this.#highBytes[at + 2] = high >>> 16
    this.#lowHalves[slot] = low
    this.count++
  }

  /** Returns a larger table with the same fingerprints. */
  enlarged(capacity: number): FingerprintSegment {
    const larger = new FingerprintSegment(capacity)
    for (let slot = 0; slot < this.capacity; slot++) {
      if (this.isFree(slot)) continue
      const [high, low] = [this.#highBitsAt(slot), this.#lowHalves[slot]]
      larger.put(larger.slotOf(high, low), high, low)
    }
    return larger
  }

  #highBitsAt(slot: number): number {
    const highs = this.#highBytes
    const at = 3 * slot
    return highs[at] | (highs[at + 1] << 8) | (highs[at + 2] << 16)
  }
}

/**
 * Probability of a fingerprint collision among `states` states, assuming random fingerprints. Without a collision, the
 * search cannot have missed a state.
 */
export const missProbability = (states: number): number =>
  -Math.expm1(-(states * (states - 1)) / 2 / 2 ** fingerprintBits)

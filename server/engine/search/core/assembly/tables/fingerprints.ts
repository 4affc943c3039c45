/**
 * Fingerprints of the visited states. They replace the index of a compacted state table: membership tests read no keys,
 * so the keys can be on disk.
 * For a key of at most 64 bits, the fingerprint is a bijection, so there are no collisions. For a longer key it is a
 * 64-bit hash (Wolper, Leroy 1993), which may collide.
 * A fingerprint's top bits select a segment. Each segment is a set (`buckets.ts`) that grows independently, by a
 * sixteenth. Fingerprints spread evenly, so the state count tells how full each segment is. Their sizes differ, so that
 * they do not all grow at the same time.
 */
import { field_fingerprintBits, field_fingerprints, field_mayMissStates, field_spareSlots, getField, header } from '../memory'
import { add, bytesOf, capacityFor, capacityOf, copySet, createSet, freeSet, has, homeBucket } from './buckets'

/** Binary logarithm of the number of segments; must match `hashIndex.ts`. */
const segmentBits: u32 = 6
const segmentCount: u32 = 1 << segmentBits
/** Size of the array of segment addresses, in bytes. */
export const segmentArrayBytes: u32 = segmentCount << 2
/** Entries kept free in each segment, because a small segment may get far more than its share. */
const reservedEntries: u32 = 96

/** State count at which some segment of the fingerprint set must grow, as last computed by this thread. */
export let stateCapacity: u32 = 0

/** Whether the state table is compacted, so that fingerprints replace its hash index. */
@inline
export function isStateTableCompacted(): bool {
  return getField(field_fingerprints) !== 0
}

/** Chooses the fingerprint size for keys of `keyBits` bits. All segments must be reallocated afterwards. */
export function chooseFingerprints(keyBits: u32): void {
  store<u32>(header + field_fingerprintBits, min(max(keyBits, 32), 64))
  if (keyBits > 64) store<u32>(header + field_mayMissStates, 1)
}

/** Fingerprint of a stored key, in the upper bits. Reads four bytes after a short key. */
@inline
export function fingerprintOf(key: u32, bytes: u32): u64 {
  const bits = <u64>getField(field_fingerprintBits)
  let hash: u64 = load<u64>(key)
  for (let at: u32 = 8; at < bytes; at += 8) hash = mixBits(hash, 64) ^ load<u64>(key + min(at, bytes - 8))
  return mixBits(hash, bits) << (64 - bits)
}

/** Mixes the lowest `bits` bits of a value, and clears the rest. Each step is invertible, so no two inputs collide. */
@inline
function mixBits(value: u64, bits: u64): u64 {
  const mask = <u64>-1 >> (64 - bits)
  const half = bits >> 1
  let hash = (value * 0x9e3779b97f4a7c15) & mask
  hash = ((hash ^ (hash >> half)) * 0xbf58476d1ce4e5b9) & mask
  hash = ((hash ^ (hash >> half)) * 0x94d049bb133111eb) & mask
  return hash ^ (hash >> half)
}

/** Address of the pointer to one segment of the fingerprint set. */
@inline
function segmentPointer(index: u32): u32 {
  return getField(field_fingerprints) + (index << 2)
}

@inline
function segmentOf(fingerprint: u64): u32 {
  return load<u32>(segmentPointer(<u32>(fingerprint >> <u64>(64 - segmentBits))))
}

/** Address of the bucket in which the look-up of a fingerprint begins. */
@inline
export function bucketOfFingerprint(fingerprint: u64): u32 {
  return homeBucket(segmentOf(fingerprint), fingerprint << <u64>segmentBits)
}

export function hasFingerprint(fingerprint: u64): bool {
  return has(segmentOf(fingerprint), fingerprint << <u64>segmentBits)
}

/** Adds a fingerprint. @returns `true` if it is new */
export function addFingerprint(fingerprint: u64): bool {
  return add(segmentOf(fingerprint), fingerprint << <u64>segmentBits)
}

/**
 * Replaces one segment of the fingerprint set by an empty one.
 * @param states number of states that all segments together must hold
 */
export function replaceWithEmptySegment(index: u32, states: u32): void {
  const old = load<u32>(segmentPointer(index))
  if (old !== 0) freeSet(old)
  store<u32>(segmentPointer(index), createSegment(index, entriesPerSegment(states)))
}

/** Enlarges a segment if it cannot hold its share of `states` states. No other thread may use the segment. */
export function enlargeSegment(index: u32, states: u32): void {
  const old = load<u32>(segmentPointer(index))
  if (usableEntries(capacityOf(old)) >= entriesPerSegment(states)) return
  const larger = createSegment(index, entriesPerSegment(states))
  copySet(old, larger)
  store<u32>(segmentPointer(index), larger)
  freeSet(old)
}

/** Enlarges every segment that cannot hold its share of `states` states. Single-threaded. */
export function enlargeSegments(states: u32): void {
  for (let index: u32 = 0; index < segmentCount; index++) enlargeSegment(index, states)
  updateStateCapacity()
}

/**
 * Recomputes {@link stateCapacity}. The capacity allows a slightly higher load than {@link enlargeSegment} does, so
 * that parallel rounds are not interrupted too often.
 */
export function updateStateCapacity(): void {
  let least: u32 = 0xffffffff
  for (let index: u32 = 0; index < segmentCount; index++)
    least = min(least, capacityOf(load<u32>(segmentPointer(index))))
  stateCapacity = (usableEntries(least) + (least >> 6) - reservedEntries - getField(field_spareSlots)) << segmentBits
}

/** Capacity that one segment needs when the table has `states` states. */
function entriesPerSegment(states: u32): u32 {
  return (states >> segmentBits) + 1 + reservedEntries + 2 * getField(field_spareSlots)
}

/** Entries that a segment may hold at the maximum load factor of 91%. Above that, look-ups probe too many buckets. */
function usableEntries(capacity: u32): u32 {
  return capacity - (capacity >> 4) - (capacity >> 5)
}

/** Allocates an empty segment for `entries` entries. Sizes vary with `index`, so segments grow at different times. */
function createSegment(index: u32, entries: u32): u32 {
  const bits = getField(field_fingerprintBits) - segmentBits
  // The size is in 1,024ths of a bucket.
  let size = <u64>(1024 + index)
  while (usableEntries(capacityFor(<u32>(size >> 10), bits)) < entries) size += size >> 4
  return createSet(nextPrime(<u32>(size >> 10)), bits)
}

function nextPrime(least: u32): u32 {
  let number = least | 1
  for (let divisor: u32 = 3; divisor * divisor <= number; divisor += 2) {
    if (number % divisor !== 0) continue
    number += 2
    divisor = 1
  }
  return number
}

/** Size of the whole fingerprint set, in bytes. */
export function fingerprintBytes(): u32 {
  let sum: u32 = 0
  for (let index: u32 = 0; index < segmentCount; index++) {
    const segment = load<u32>(segmentPointer(index))
    if (segment !== 0) sum += bytesOf(segment)
  }
  return sum
}

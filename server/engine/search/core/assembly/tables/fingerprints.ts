/**
 * Fingerprints of the visited states. They replace the index of a compact table of states: they say whether a state is
 * known without reading any key, so the keys can be on disk.
 *
 * The fingerprint of a key with at most 64 bits is a permutation of these bits, so that different keys have different
 * fingerprints. That of a longer key is a hash of 64 bits (Wolper, Leroy 1993), and two keys may have the same one.
 *
 * The first bits of a fingerprint select one of the parts. Each part is a set (`buckets.ts`) that grows alone, by a
 * sixteenth. All parts get about the same number of fingerprints, so the number of states says how full they are. Their
 * sizes differ, so that they do not all grow at the same time.
 */
import { field_fingerprintBits, field_fingerprints, field_mayMiss, field_spareSlots, get, header } from '../memory'
import { add, bytesOf, capacityFor, capacityOf, copySet, createSet, freeSet, has, homeBucket } from './buckets'

/** Binary logarithm of the number of parts; as in `parts.ts`. */
const partBits: u32 = 6
const partCount: u32 = 1 << partBits
/** Size of the block with the addresses of the parts, in bytes. */
export const partsBytes: u32 = partCount << 2
/** Number of entries in each part that stay free, because a small part may get many more than its share. */
const leeway: u32 = 96

/** Number of states at which a part of the fingerprint set has to grow, as far as this thread knows. */
export let roomForStates: u32 = 0

/** Do fingerprints replace the index of the states? */
@inline
export function isCompact(): bool {
  return get(field_fingerprints) !== 0
}

/** Chooses the fingerprint size for keys of `keyBits` bits. All parts have to be renewed afterwards. */
export function chooseFingerprints(keyBits: u32): void {
  store<u32>(header + field_fingerprintBits, min(max(keyBits, 32), 64))
  if (keyBits > 64) store<u32>(header + field_mayMiss, 1)
}

/** Fingerprint of a stored key, in the upper bits. Reads four bytes after a short key. */
@inline
export function fingerprintOf(key: u32, bytes: u32): u64 {
  const bits = <u64>get(field_fingerprintBits)
  let hash: u64 = load<u64>(key)
  for (let at: u32 = 8; at < bytes; at += 8) hash = mixed(hash, 64) ^ load<u64>(key + min(at, bytes - 8))
  return mixed(hash, bits) << (64 - bits)
}

/** Mixes the lowest `bits` bits of a value, and clears the rest. Each step is invertible, so nothing collides. */
@inline
function mixed(value: u64, bits: u64): u64 {
  const mask = <u64>-1 >> (64 - bits)
  const half = bits >> 1
  let hash = (value * 0x9e3779b97f4a7c15) & mask
  hash = ((hash ^ (hash >> half)) * 0xbf58476d1ce4e5b9) & mask
  hash = ((hash ^ (hash >> half)) * 0x94d049bb133111eb) & mask
  return hash ^ (hash >> half)
}

/** Address of the pointer to one part of the fingerprint set. */
@inline
function placeOfPart(index: u32): u32 {
  return get(field_fingerprints) + (index << 2)
}

@inline
function partOf(fingerprint: u64): u32 {
  return load<u32>(placeOfPart(<u32>(fingerprint >> <u64>(64 - partBits))))
}

/** Address of the bucket in which the look-up of a fingerprint begins. */
@inline
export function placeOfFingerprint(fingerprint: u64): u32 {
  return homeBucket(partOf(fingerprint), fingerprint << <u64>partBits)
}

export function hasFingerprint(fingerprint: u64): bool {
  return has(partOf(fingerprint), fingerprint << <u64>partBits)
}

/** Adds a fingerprint. @returns `true` if it is new */
export function addFingerprint(fingerprint: u64): bool {
  return add(partOf(fingerprint), fingerprint << <u64>partBits)
}

/**
 * Replaces one part of the fingerprint set by an empty one.
 * @param states number of states for which all parts together need room
 */
export function renewPart(index: u32, states: u32): void {
  const old = load<u32>(placeOfPart(index))
  if (old !== 0) freeSet(old)
  store<u32>(placeOfPart(index), emptyPart(index, shareOf(states)))
}

/** Enlarges a part if it has no room for its share of a number of states. No other thread may use the part. */
export function enlargePart(index: u32, states: u32): void {
  const old = load<u32>(placeOfPart(index))
  if (usable(capacityOf(old)) >= shareOf(states)) return
  const larger = emptyPart(index, shareOf(states))
  copySet(old, larger)
  store<u32>(placeOfPart(index), larger)
  freeSet(old)
}

/** Enlarges all parts that have no room for their share of a number of states. Only while no other thread works. */
export function enlargeParts(states: u32): void {
  for (let index: u32 = 0; index < partCount; index++) enlargePart(index, states)
  measureRoom()
}

/**
 * Sets {@link roomForStates}. A part may become a little fuller than {@link enlargePart} leaves it, because otherwise
 * there would be many short rounds.
 */
export function measureRoom(): void {
  let least: u32 = 0xffffffff
  for (let index: u32 = 0; index < partCount; index++) least = min(least, capacityOf(load<u32>(placeOfPart(index))))
  roomForStates = (usable(least) + (least >> 6) - leeway - get(field_spareSlots)) << partBits
}

/** Number of entries that one part needs when the table has `states` states. */
function shareOf(states: u32): u32 {
  return (states >> partBits) + 1 + leeway + 2 * get(field_spareSlots)
}

/** Number of entries that may be used: 91%. In a fuller set, a look-up has to try many buckets. */
function usable(capacity: u32): u32 {
  return capacity - (capacity >> 4) - (capacity >> 5)
}

/** Allocates an empty part with room for `entries`. Sizes vary with `index`, so that parts grow at different times. */
function emptyPart(index: u32, entries: u32): u32 {
  const bits = get(field_fingerprintBits) - partBits
  // The size is in 1,024ths of a bucket.
  let size = <u64>(1024 + index)
  while (usable(capacityFor(<u32>(size >> 10), bits)) < entries) size += size >> 4
  return createSet(primeFrom(<u32>(size >> 10)), bits)
}

function primeFrom(least: u32): u32 {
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
  for (let index: u32 = 0; index < partCount; index++) {
    const part = load<u32>(placeOfPart(index))
    if (part !== 0) sum += bytesOf(part)
  }
  return sum
}

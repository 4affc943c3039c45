/**
 * A compact hash set of uniformly distributed numbers (after Cleary, "Compact Hash Tables Using Bidirectional Linear
 * Probing", 1984). A number's top bits select its home bucket, so only the remainder has to be stored. If the home
 * bucket is full, others are probed. An entry is the remainder and the probe count, which together with its bucket
 * determine the number. So the set is exact.
 * Numbers are left-aligned in 64 bits. A bucket is one cache line: the low byte of each entry (its tag), then the other
 * bits of each entry, then a count byte. Threads can insert concurrently: each locks the bucket, and writes the entry
 * before it increments the count. Entries never move, so reads need no lock.
 * A set is a block [bucket count, bits per number, bits per remainder, entries per bucket, pages...].
 */
import { allocate, free } from '../memory'
import { freePage, pageBytes, takePage } from './pages'

const set_bucketCount: u32 = 0
const set_numberBits: u32 = 4
const set_remainderBits: u32 = 8
const set_entriesPerBucket: u32 = 12
const set_pages: u32 = 16

const bucketBytes: u32 = 64
const bucketsPerPage: u32 = pageBytes / bucketBytes
const bucket_count: u32 = 63
/** Bit of a bucket's count byte that is set while a thread writes to the bucket. */
const lockBit: u32 = 0x80
/** Largest number of entries in a bucket, so that all tags are in two words of 64 bits. */
const maxEntriesPerBucket: u32 = 16
/** Bits for an entry's probe count. Even at maximum load, fewer than 1 in 10^10 inserts find 64 full buckets. */
const probeBits: u32 = 6

/**
 * Allocates an empty set.
 *
 * @param buckets a prime, so that successive probes hit different buckets
 * @param bits bits per number; at most 58
 */
export function createSet(buckets: u32, bits: u32): u32 {
  const set = allocate(set_pages + (pageCountFor(buckets) << 2))
  store<u32>(set, buckets, set_bucketCount)
  store<u32>(set, bits, set_numberBits)
  store<u32>(set, remainderBitsFor(buckets, bits), set_remainderBits)
  store<u32>(set, entriesPerBucketFor(buckets, bits), set_entriesPerBucket)
  for (let page: u32 = 0; page < pageCountFor(buckets); page++) store<u32>(set + (page << 2), takePage(), set_pages)
  return set
}

export function freeSet(set: u32): void {
  const pages = pageCountFor(load<u32>(set, set_bucketCount))
  for (let page: u32 = 0; page < pages; page++) freePage(load<u32>(set + (page << 2), set_pages))
  free(set, set_pages + (pages << 2))
}

function pageCountFor(buckets: u32): u32 {
  return (buckets + bucketsPerPage - 1) / bucketsPerPage
}

/** Number of low bits needed to tell apart the numbers that share a home bucket. */
function remainderBitsFor(buckets: u32, bits: u32): u32 {
  return bits - (31 - clz<u32>(buckets))
}

/** Number of entries that fit into a bucket. */
function entriesPerBucketFor(buckets: u32, bits: u32): u32 {
  return min(maxEntriesPerBucket, (8 * bucket_count) / (remainderBitsFor(buckets, bits) + probeBits))
}

/** Capacity that a set with these parameters would have; see {@link createSet}. */
export function capacityFor(buckets: u32, bits: u32): u32 {
  return buckets * entriesPerBucketFor(buckets, bits)
}

/** Capacity of a set, in entries. */
export function capacityOf(set: u32): u32 {
  return load<u32>(set, set_bucketCount) * load<u32>(set, set_entriesPerBucket)
}

/** Size of the buckets, in bytes. */
export function bytesOf(set: u32): u32 {
  return load<u32>(set, set_bucketCount) * bucketBytes
}

@inline
function homeIndexOf(set: u32, number: u64): u32 {
  return <u32>(((number >> 32) * <u64>load<u32>(set, set_bucketCount)) >> 32)
}

@inline
function bucketAt(set: u32, index: u32): u32 {
  return load<u32>(set + ((index / bucketsPerPage) << 2), set_pages) + (index % bucketsPerPage) * bucketBytes
}

/** Address of the bucket in which the look-up of a number begins. */
@inline
export function homeBucket(set: u32, number: u64): u32 {
  return bucketAt(set, homeIndexOf(set, number))
}

/** Index of the next bucket to probe. Quadratic probing avoids long runs of full buckets. */
@inline
function nextBucketIndex(set: u32, index: u32, probe: u32): u32 {
  const next = index + probe + 1
  const buckets = load<u32>(set, set_bucketCount)
  return next < buckets ? next : next % buckets
}

@inline
function lowBitsMask(count: u32): u64 {
  return ((<u64>1) << <u64>count) - 1
}

@inline
function encodeEntry(set: u32, number: u64, probe: u32): u64 {
  const remainderBits = load<u32>(set, set_remainderBits)
  const remainder = (number >> <u64>(64 - load<u32>(set, set_numberBits))) & lowBitsMask(remainderBits)
  return remainder | (<u64>probe << <u64>remainderBits)
}

/** Number of bits in a bucket entry, not counting its tag (the low byte). */
@inline
function upperEntryBitsOf(set: u32): u32 {
  return load<u32>(set, set_remainderBits) + probeBits - 8
}

/** Bit offset in a bucket of an entry's upper bits, which are stored apart from its tag (the low byte). */
@inline
function upperBitsOffsetOf(set: u32, slot: u32): u32 {
  return (load<u32>(set, set_entriesPerBucket) << 3) + slot * upperEntryBitsOf(set)
}

/** Byte offset of a 64-bit word that covers bit `position` and stays inside the bucket, which alone is locked. */
@inline
function wordOffsetCovering(position: u32): u32 {
  return min(position >> 3, bucketBytes - 8)
}

@inline
function readEntry(set: u32, bucket: u32, slot: u32): u64 {
  const position = upperBitsOffsetOf(set, slot)
  const word = wordOffsetCovering(position)
  const rest = (load<u64>(bucket + word) >> <u64>(position - (word << 3))) & lowBitsMask(upperEntryBitsOf(set))
  return (rest << 8) | <u64>load<u8>(bucket + slot)
}

@inline
function writeEntry(set: u32, bucket: u32, slot: u32, entry: u64): void {
  const position = upperBitsOffsetOf(set, slot)
  const word = wordOffsetCovering(position)
  store<u64>(bucket + word, load<u64>(bucket + word) | ((entry >> 8) << <u64>(position - (word << 3))))
  store<u8>(bucket + slot, <u8>entry)
}

/** Whether `entry` is among the first `count` entries of a bucket. Compares eight one-byte tags at a time. */
@inline
function hasEntry(set: u32, bucket: u32, count: u32, entry: u64): bool {
  const ones: u64 = 0x0101010101010101
  for (let first: u32 = 0; first < count; first += 8) {
    const differences = load<u64>(bucket + first) ^ ((entry & 0xff) * ones)
    for (let zeros = (differences - ones) & ~differences & (ones << 7); zeros !== 0; zeros &= zeros - 1) {
      const slot = first + (<u32>ctz<u64>(zeros) >> 3)
      if (slot < count && readEntry(set, bucket, slot) === entry) return true
    }
  }
  return false
}

export function has(set: u32, number: u64): bool {
  let index = homeIndexOf(set, number)
  for (let probe: u32 = 0; probe >> probeBits === 0; probe++) {
    const bucket = bucketAt(set, index)
    const count = <u32>atomic.load<u8>(bucket, bucket_count) & ~lockBit
    if (hasEntry(set, bucket, count, encodeEntry(set, number, probe))) return true
    if (count < load<u32>(set, set_entriesPerBucket)) break
    index = nextBucketIndex(set, index, probe)
  }
  return false
}

/**
 * Adds a number.
 *
 * @returns `true` if it is new
 * @throws (a trap) if every probe finds a full bucket
 */
@inline
export function add(set: u32, number: u64): bool {
  let index = homeIndexOf(set, number)
  let probe: u32 = 0
  while (probe >> probeBits === 0) {
    const bucket = bucketAt(set, index)
    const count = <u32>atomic.load<u8>(bucket, bucket_count) & ~lockBit
    const entry = encodeEntry(set, number, probe)
    if (hasEntry(set, bucket, count, entry)) return false
    if (count === load<u32>(set, set_entriesPerBucket)) index = nextBucketIndex(set, index, probe++)
    else if (<u32>atomic.cmpxchg<u8>(bucket, <u8>count, <u8>(count | lockBit), bucket_count) === count) {
      writeEntry(set, bucket, count, entry)
      atomic.store<u8>(bucket, <u8>(count + 1), bucket_count)
      return true
    }
  }
  return unreachable()
}

/** Copies all numbers into an empty set. No other thread may use either set. */
export function copySet(from: u32, to: u32): void {
  const buckets = load<u32>(from, set_bucketCount)
  const remainderBits = <u64>load<u32>(from, set_remainderBits)
  for (let index: u32 = 0; index < buckets; index++) {
    const bucket = bucketAt(from, index)
    const count = <u32>load<u8>(bucket, bucket_count)
    const firstAtHome = smallestNumberIn(index, buckets)
    for (let slot: u32 = 0; slot < count; slot++) {
      const entry = readEntry(from, bucket, slot)
      const probe = <u32>(entry >> remainderBits)
      const first = probe === 0 ? firstAtHome : smallestNumberIn(homeOfEntry(index, probe, buckets), buckets)
      insertUnlocked(to, decodeEntry(from, first, entry))
    }
  }
}

/** Smallest 64-bit number whose home bucket is `home`. */
@inline
function smallestNumberIn(home: u32, buckets: u32): u64 {
  return (((<u64>home << 32) + <u64>(buckets - 1)) / <u64>buckets) << 32
}

/** Home bucket of an entry that probe number `probe` put in bucket `index`; see {@link nextBucketIndex}. */
@inline
function homeOfEntry(index: u32, probe: u32, buckets: u32): u32 {
  const distance = (probe * (probe + 1)) >> 1
  return distance <= index ? index - distance : (index + buckets - (distance % buckets)) % buckets
}

/** Decodes a bucket entry: returns the smallest number that is at least `first` and has the entry's remainder. */
@inline
function decodeEntry(set: u32, first: u64, entry: u64): u64 {
  const unused = 64 - load<u32>(set, set_numberBits)
  return first + (((entry << <u64>unused) - first) & lowBitsMask(unused + load<u32>(set, set_remainderBits)))
}

/** Like {@link add}, but without locking, for a number known to be new. */
@inline
function insertUnlocked(set: u32, number: u64): void {
  let index = homeIndexOf(set, number)
  for (let probe: u32 = 0; probe >> probeBits === 0; probe++) {
    const bucket = bucketAt(set, index)
    const count = <u32>load<u8>(bucket, bucket_count)
    if (count < load<u32>(set, set_entriesPerBucket)) {
      writeEntry(set, bucket, count, encodeEntry(set, number, probe))
      store<u8>(bucket, <u8>(count + 1), bucket_count)
      return
    }
    index = nextBucketIndex(set, index, probe)
  }
  unreachable()
}

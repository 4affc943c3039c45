/**
 * A table's hash index, with open addressing. The top bits of a hash select a segment. A nearly full segment grows by
 * half on its own, which is quick and needs little extra memory. Segments differ in size, so that they do not all grow
 * at once, and new keys soon reuse the freed memory.
 * A segment is [address of the slots, slot count, slots in use, mask of the slot bits that hold the key's id].
 */
import { enlargeSegment, isStateTableCompacted, updateStateCapacity } from './fingerprints'
import { keyAddress, hashOf, table_index, growDirectories, directoryCapacity, size } from './keys'
import { unusedKeyMark } from './layout'
import { allocate, field_earlySegments, field_hasThreadFailed, field_expectedNewStates, field_enlargedSegments, field_nextSegment, field_spareSlots, field_stateTable, field_threadCount, free, getField, header } from '../memory'

const segment_slots: u32 = 0
export const segment_slotCount: u32 = 4
const segment_usedSlots: u32 = 8
export const segment_idMask: u32 = 12

/** Binary logarithm of the number of segments in a hash index. The header of each takes 2^4 bytes. */
const segmentBits: u32 = 6
export const segmentCount: u32 = 1 << segmentBits
const initialSegmentSlots: u32 = 32
/** Upper bound on the keys that parallel threads can add before they notice that a table is full. */
const keyHeadroom: u32 = 1 << 18
/** Number of slots rehashed together. Their keys are prefetched first, so that the cache misses overlap. */
const rehashBatchSize: u32 = 64

/**
 * This thread's scratch arrays: key hashes, ids being rehashed, and the slots that it has filled in each segment of the
 * state index during this round.
 */
let batchHashes: u32 = 0
let rehashedIds: u32 = 0
let localUsedCounts: u32 = 0

export function prepareHashIndex(): void {
  batchHashes = allocate(rehashBatchSize << 2)
  rehashedIds = allocate(rehashBatchSize << 2)
  localUsedCounts = allocate(segmentCount << 2)
}

@inline
export function segmentOf(table: u32, hash: u32): u32 {
  return load<u32>(table, table_index) + ((hash >> (32 - segmentBits)) << 4)
}

@inline
export function slotOf(hash: u32, count: u32): u32 {
  return <u32>((<u64>(hash << segmentBits) * <u64>count) >> 32)
}

/** The tag stored in a slot's upper bits. The hash is remixed, so that keys that share a slot get different tags. */
@inline
export function tagOf(hash: u32, numberMask: u32): u32 {
  return (hash * 0x9e3779b1) & ~numberMask
}

@inline
export function slotAt(segment: u32, slot: u32): u32 {
  return load<u32>(segment, segment_slots) + (slot << 2)
}

/** Allocates the index of a table. */
export function allocateIndex(table: u32): void {
  const segments = allocate(segmentCount << 4)
  store<u32>(table, segments, table_index)
  for (let i: u32 = 0; i < segmentCount; i++)
    allocateSegment(table, segments + (i << 4), initialSegmentSlots + ((i * initialSegmentSlots) >> segmentBits))
}

/** Frees the index of a table. */
export function freeIndex(table: u32): void {
  const segments = load<u32>(table, table_index)
  for (let segment = segments; segment < segments + (segmentCount << 4); segment += 16)
    free(slotAt(segment, 0), load<u32>(segment, segment_slotCount) << 2)
  free(segments, segmentCount << 4)
  store<u32>(table, 0, table_index)
}

/** Allocates `count` empty slots for an index segment, with enough id bits per slot for the table to grow by 50%. */
function allocateSegment(table: u32, segment: u32, count: u32): void {
  const numbers = size(table)
  const slots = allocate(count << 2)
  touchPages(slots, count << 2)
  store<u32>(segment, slots, segment_slots)
  store<u32>(segment, count, segment_slotCount)
  store<u32>(segment, 0, segment_usedSlots)
  store<u32>(segment, <u32>((<u64>1 << (32 - clz<u32>(numbers + (numbers >> 1) + 2 * keyHeadroom))) - 1),
    segment_idMask)
}

/** Writes to each page of a new block. A read first would cause a copy-on-write fault that stalls all processors. */
function touchPages(block: u32, bytes: u32): void {
  for (let at = block; at < block + bytes; at += 4096) store<u32>(at, 0)
}

/** Atomically adds to an index segment's count of used slots. */
@inline
export function addUsedSlots(segment: u32, count: u32): void {
  atomic.add<u32>(segment + segment_usedSlots, count)
}

/** Counts a newly used slot in a thread-local counter, which avoids contention during a parallel round. */
@inline
export function countUsedLocally(table: u32, segment: u32): void {
  const place = localCountAddress(table, segment)
  store<u32>(place, load<u32>(place) + 1)
}

@inline
function localCountAddress(table: u32, segment: u32): u32 {
  return localUsedCounts + ((segment - load<u32>(table, table_index)) >> 2)
}

/** Adds the slots that this thread filled during a parallel batch to the shared counts of the hash index. */
export function mergeLocalCounts(): void {
  const segments = load<u32>(getField(field_stateTable), table_index)
  for (let i: u32 = 0; i < segmentCount; i++) {
    const place = localUsedCounts + (i << 2)
    if (load<u32>(place)) addUsedSlots(segments + (i << 4), load<u32>(place))
    store<u32>(place, 0)
  }
}

/** Whether a segment of the hash index is so full that it must grow. */
@inline
function isSegmentFull(segment: u32): bool {
  const count = load<u32>(segment, segment_slotCount)
  return load<u32>(segment, segment_usedSlots) + max(count >> 3, getField(field_spareSlots)) >= count
}

/**
 * Whether an index segment is so full that the parallel round must end. Threads merge their slot counts only after the
 * round, so each is assumed to have filled as many slots as this thread. The threshold is higher than that of {@link
 * isSegmentFull}, to avoid many short rounds.
 */
@inline
function isSegmentOverfull(table: u32, segment: u32): bool {
  const count = load<u32>(segment, segment_slotCount)
  const more =
    table === getField(field_stateTable) ? load<u32>(localCountAddress(table, segment)) * getField(field_threadCount) : 0
  return load<u32>(segment, segment_usedSlots) + more + max(count >> 4, getField(field_spareSlots)) >= count
}

/**
 * Whether a segment must be rebuilt, or the chunk directories enlarged, before many more keys are added.
 *
 * @param id the next key's id
 * @param isParallel whether several threads are running
 */
@inline
export function needsMoreRoom(table: u32, segment: u32, id: u32, isParallel: bool): bool {
  if (isParallel ? isSegmentOverfull(table, segment) : isSegmentFull(segment)) return true
  return id + keyHeadroom >= load<u32>(segment, segment_idMask) || areDirectoriesNearlyFull(table, id)
}

/** Whether the chunk directories must grow before many more keys are added. @param id the next key's id */
@inline
export function areDirectoriesNearlyFull(table: u32, id: u32): bool {
  return id + keyHeadroom >= directoryCapacity(table)
}

/** Enlarges the chunk directories and rebuilds a segment, once {@link needsMoreRoom}. Single-threaded. */
export function growTable(table: u32, segment: u32): void {
  growDirectories(table, size(table) + 2 * keyHeadroom)
  const count = load<u32>(segment, segment_slotCount)
  rehashSegment(table, segment, isSegmentFull(segment) ? grownSlotCount(count) : count)
}

@inline
function grownSlotCount(count: u32): u32 {
  return count + (count >> 1)
}

/** Rehashes one segment of the hash index. @param slotCount new number of slots */
function rehashSegment(table: u32, segment: u32, slotCount: u32): void {
  const old = load<u32>(segment, segment_slots)
  const bytes = load<u32>(segment, segment_slotCount) << 2
  const numberMask = load<u32>(segment, segment_idMask)
  allocateSegment(table, segment, slotCount)
  for (let at = old; at < old + bytes; ) {
    let waiting: u32 = 0
    let sum: u32 = 0
    for (; at < old + bytes && waiting < rehashBatchSize; at += 4) {
      const stored = load<u32>(at)
      if (stored === 0) continue
      const id = (stored & numberMask) - 1
      store<u32>(rehashedIds + (waiting << 2), id)
      waiting++
      sum += load<u32>(keyAddress(table, id))
    }
    indexPrefetchSum = sum
    for (let i: u32 = 0; i < waiting; i++) {
      const id = load<u32>(rehashedIds + (i << 2))
      insertIntoSegment(segment, hashOf(table, keyAddress(table, id)), id)
    }
  }
  free(old, bytes)
}

/**
 * Sum of the words that are read to prefetch keys and slots. It is exported, because the compiler would remove the
 * reads if nothing used them.
 */
export let indexPrefetchSum: u32 = 0

@inline
function insertIntoSegment(segment: u32, hash: u32, id: u32): void {
  const count = load<u32>(segment, segment_slotCount)
  let slot = slotOf(hash, count)
  while (load<u32>(slotAt(segment, slot)) !== 0) if (++slot === count) slot = 0
  store<u32>(slotAt(segment, slot), tagOf(hash, load<u32>(segment, segment_idMask)) | (id + 1))
  store<u32>(segment, load<u32>(segment, segment_usedSlots) + 1, segment_usedSlots)
}

/** Empties one segment of a hash index. */
export function clearSegment(table: u32, index: u32): void {
  const segment = load<u32>(table, table_index) + (index << 4)
  memory.fill(slotAt(segment, 0), 0, load<u32>(segment, segment_slotCount) << 2)
  store<u32>(segment, 0, segment_usedSlots)
}

/**
 * Inserts the keys in [`first`, `end`) into an emptied index. Threads can do so concurrently, because each owns some
 * segments and skips the keys of the others.
 *
 * @param thread index of this thread, below `threads`
 */
export function indexKeys(table: u32, first: u32, end: u32, thread: u32, threads: u32): void {
  for (let from = first; from < end; from += rehashBatchSize) {
    let chosen: u64 = 0
    for (let i: u32 = 0; i < min(rehashBatchSize, end - from); i++) {
      const key = keyAddress(table, from + i)
      const hash = hashOf(table, key)
      store<u32>(batchHashes + (i << 2), hash)
      const isOwn = ((hash >> (32 - segmentBits)) * threads) >> segmentBits === thread
      chosen |= (<u64>isOwn & <u64>(load<u32>(key) !== unusedKeyMark)) << <u64>i
    }
    indexBatch(table, from, chosen)
  }
}

/** Inserts a batch of keys into the index. @param chosen bit set of the keys to insert, counted from `from` */
function indexBatch(table: u32, from: u32, chosen: u64): void {
  let sum: u32 = 0
  for (let rest = chosen; rest !== 0; rest &= rest - 1) {
    const hash = load<u32>(batchHashes + (<u32>ctz<u64>(rest) << 2))
    const segment = segmentOf(table, hash)
    sum += load<u32>(slotAt(segment, slotOf(hash, load<u32>(segment, segment_slotCount))))
  }
  indexPrefetchSum = sum
  for (let rest = chosen; rest !== 0; rest &= rest - 1) {
    const i = <u32>ctz<u64>(rest)
    const hash = load<u32>(batchHashes + (i << 2))
    const segment = segmentOf(table, hash)
    if (isSegmentFull(segment)) rehashSegment(table, segment, grownSlotCount(load<u32>(segment, segment_slotCount)))
    insertIntoSegment(segment, hash, from + i)
  }
}

/**
 * Enlarges a table before a parallel round, leaving room for all keys that threads can add before they notice that the
 * table is full. Single-threaded.
 */
export function makeRoom(table: u32): void {
  ensureDirectoryHeadroom(table)
  for (let index: u32 = 0; index < segmentCount; index++) makeRoomInSegment(table, index, 0, false)
}

/** Enlarges a table's chunk directories before the threads expand the next batch of states. */
export function ensureDirectoryHeadroom(table: u32): void {
  growDirectories(table, size(table) + 2 * keyHeadroom)
}

/**
 * Enlarges the state index, or the fingerprint set, for a parallel round. All threads call this function and divide the
 * segments among them. It returns once every segment has room. The chunk directories must already be large enough.
 */
export function enlargeInParallel(): void {
  const states = getField(field_stateTable)
  const expected = getField(field_expectedNewStates)
  let made: u32 = 0
  for (; ; made++) {
    const index = atomic.add<u32>(header + field_nextSegment, 1)
    if (index >= segmentCount) break
    if (isStateTableCompacted()) enlargeSegment(index, size(states) + expected)
    else makeRoomInSegment(states, index, expected >> segmentBits, hasBit(load<u64>(header + field_earlySegments), index))
  }
  // Wait until all segments are finished, not until all threads arrive, so that an unscheduled thread delays nobody.
  atomic.add<u32>(header + field_enlargedSegments, made)
  while (atomic.load<u32>(header + field_enlargedSegments) < segmentCount) if (getField(field_hasThreadFailed)) unreachable()
  if (isStateTableCompacted()) updateStateCapacity()
}

/**
 * Picks segments of the state index to enlarge slightly early, so that every thread rehashes equally many segments.
 * Otherwise one thread would often rehash a large segment while the other threads wait.
 */
export function chooseEarlySegments(): void {
  store<u64>(header + field_earlySegments, 0)
  if (isStateTableCompacted()) return
  const segments = load<u32>(getField(field_stateTable), table_index)
  const expected = getField(field_expectedNewStates) >> segmentBits
  let due: u64 = 0
  for (let index: u32 = 0; index < segmentCount; index++) {
    const segment = segments + (index << 4)
    if (spareCapacityOf(segment, load<u32>(segment, segment_slotCount), expected) <= 0) due |= (<u64>1) << <u64>index
  }
  let early: u64 = 0
  while (<u32>popcnt<u64>(due | early) % getField(field_threadCount) !== 0) {
    const next = fullestSegment(segments, due | early, expected)
    if (next === 0) break
    early |= next
  }
  store<u64>(header + field_earlySegments, early)
}

/** The fullest index segment, as a one-bit mask; 0 if none is nearly full. @param others mask of segments to ignore */
function fullestSegment(segments: u32, others: u64, expected: u32): u64 {
  let fullest: u64 = 0
  let least = i32.MAX_VALUE
  for (let index: u32 = 0; index < segmentCount; index++) {
    const segment = segments + (index << 4)
    const count = load<u32>(segment, segment_slotCount)
    const room = spareCapacityOf(segment, count, expected)
    if (hasBit(others, index) || room >= least || room > <i32>(count >> 5)) continue
    least = room
    fullest = (<u64>1) << <u64>index
  }
  return fullest
}

@inline
function hasBit(bits: u64, index: u32): bool {
  return ((bits >> <u64>index) & 1) !== 0
}

/**
 * Slots that an index segment can spare in a parallel round. Unless this is positive, the segment must grow first.
 *
 * @param count the segment's number of slots
 * @param expected number of keys that the segment is expected to receive in the round
 */
function spareCapacityOf(segment: u32, count: u32, expected: u32): i32 {
  return count - load<u32>(segment, segment_usedSlots) -
    max(max(count >> 3, 2 * getField(field_spareSlots)), (count >> 4) + expected)
}

/**
 * Enlarges a segment of the hash index before a parallel round, if needed; see {@link spareCapacityOf}.
 * @param isEarly whether to enlarge the segment even if it has room
 */
function makeRoomInSegment(table: u32, index: u32, expected: u32, isEarly: bool): void {
  const segment = load<u32>(table, table_index) + (index << 4)
  let count = load<u32>(segment, segment_slotCount)
  if (isEarly) count = grownSlotCount(count)
  while (spareCapacityOf(segment, count, expected) <= 0) count = grownSlotCount(count)
  if (count !== load<u32>(segment, segment_slotCount) || needsMoreRoom(table, segment, size(table), false))
    rehashSegment(table, segment, count)
}

/** Address of the index slot that holds a key's id. */
export function slotOfKey(table: u32, hash: u32, id: u32): u32 {
  const segment = segmentOf(table, hash)
  const count = load<u32>(segment, segment_slotCount)
  const numberMask = load<u32>(segment, segment_idMask)
  let slot = slotOf(hash, count)
  while ((load<u32>(slotAt(segment, slot)) & numberMask) !== id + 1) if (++slot === count) slot = 0
  return slotAt(segment, slot)
}

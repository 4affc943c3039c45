/**
 * A table's hash index, with open addressing. The top bits of a hash select a segment. A nearly full segment grows by
 * half on its own, which is quick and needs little extra memory. Segments differ in size, so that they do not all grow
 * at once, and new keys soon reuse the freed memory.
 * A segment is [address of the slots, slot count, slots in use, mask of the slot bits that hold the key's id].
 */
import { enlargePart, isCompact, measureRoom } from './fingerprints'
import { entry, hashOf, partsOf, reachKeys, reachOf, size } from './keys'
import { noKey } from './layout'
import { allocate, field_earlyParts, field_exhausted, field_expected, field_madeRoom, field_nextPart, field_spareSlots, field_states, field_threads, free, get, header } from '../memory'

const part_slots: u32 = 0
export const part_count: u32 = 4
const part_taken: u32 = 8
export const part_numberMask: u32 = 12

/** Binary logarithm of the number of segments in a hash index. The header of each takes 2^4 bytes. */
const partBits: u32 = 6
export const partCount: u32 = 1 << partBits
const slotsAtFirst: u32 = 32
/** Upper bound on the keys that parallel threads can add before they notice that a table is full. */
const numbersAhead: u32 = 1 << 18
/** Number of slots rehashed together. Their keys are prefetched first, so that the cache misses overlap. */
const batch: u32 = 64

/**
 * This thread's scratch arrays: key hashes, ids being rehashed, and the slots that it has filled in each segment of the
 * state index during this round.
 */
let hashes: u32 = 0
let moved: u32 = 0
let own: u32 = 0

export function prepareParts(): void {
  hashes = allocate(batch << 2)
  moved = allocate(batch << 2)
  own = allocate(partCount << 2)
}

@inline
export function partOf(table: u32, hash: u32): u32 {
  return load<u32>(table, partsOf) + ((hash >> (32 - partBits)) << 4)
}

@inline
export function slotOf(hash: u32, count: u32): u32 {
  return <u32>((<u64>(hash << partBits) * <u64>count) >> 32)
}

/**
 * A hash's tag, kept in the upper bits of a slot. It is remixed, so that keys with the same slot get different tags.
 */
@inline
export function tagOf(hash: u32, numberMask: u32): u32 {
  return (hash * 0x9e3779b1) & ~numberMask
}

/** Address of a slot. */
@inline
export function slotAt(part: u32, slot: u32): u32 {
  return load<u32>(part, part_slots) + (slot << 2)
}

/** Allocates the index of a table. */
export function provideParts(table: u32): void {
  const parts = allocate(partCount << 4)
  store<u32>(table, parts, partsOf)
  for (let i: u32 = 0; i < partCount; i++) provide(table, parts + (i << 4), slotsAtFirst + ((i * slotsAtFirst) >> partBits))
}

/** Frees the index of a table. */
export function freeParts(table: u32): void {
  const parts = load<u32>(table, partsOf)
  for (let part = parts; part < parts + (partCount << 4); part += 16) free(slotAt(part, 0), load<u32>(part, part_count) << 2)
  free(parts, partCount << 4)
  store<u32>(table, 0, partsOf)
}

/** Allocates `count` empty slots for a segment, with enough id bits for a table more than 50% larger. */
function provide(table: u32, part: u32, count: u32): void {
  const numbers = size(table)
  const slots = allocate(count << 2)
  touch(slots, count << 2)
  store<u32>(part, slots, part_slots)
  store<u32>(part, count, part_count)
  store<u32>(part, 0, part_taken)
  store<u32>(part, <u32>((<u64>1 << (32 - clz<u32>(numbers + (numbers >> 1) + 2 * numbersAhead))) - 1), part_numberMask)
}

/**
 * Writes to each page of a new block. Reading it first would cause a copy-on-write fault that stalls all processors.
 */
function touch(block: u32, bytes: u32): void {
  for (let at = block; at < block + bytes; at += 4096) store<u32>(at, 0)
}

/** Adds to the number of slots in use. */
@inline
export function countTaken(part: u32, count: u32): void {
  atomic.add<u32>(part + part_taken, count)
}

/**
 * Counts a used slot for this thread only, until the parallel batch ends. A shared count would slow down the others.
 */
@inline
export function countOwn(table: u32, part: u32): void {
  const place = ownOf(table, part)
  store<u32>(place, load<u32>(place) + 1)
}

@inline
function ownOf(table: u32, part: u32): u32 {
  return own + ((part - load<u32>(table, partsOf)) >> 2)
}

/** Adds the slots that this thread filled during a parallel batch to the shared counts of the hash index. */
export function countRound(): void {
  const parts = load<u32>(get(field_states), partsOf)
  for (let i: u32 = 0; i < partCount; i++) {
    const place = own + (i << 2)
    if (load<u32>(place)) countTaken(parts + (i << 4), load<u32>(place))
    store<u32>(place, 0)
  }
}

/** Whether a segment of the hash index is so full that it must grow. */
@inline
function isFull(part: u32): bool {
  const count = load<u32>(part, part_count)
  return load<u32>(part, part_taken) + max(count >> 3, get(field_spareSlots)) >= count
}

/**
 * Whether a segment is so full that the parallel round must end. The state table's counts for this round are not merged
 * yet, so assume that each thread has filled as many slots as this one. The threshold is higher than that of {@link
 * isFull}, to avoid many short rounds.
 */
@inline
function isOverfull(table: u32, part: u32): bool {
  const count = load<u32>(part, part_count)
  const more = table === get(field_states) ? load<u32>(ownOf(table, part)) * get(field_threads) : 0
  return load<u32>(part, part_taken) + more + max(count >> 4, get(field_spareSlots)) >= count
}

/**
 * Whether a segment must be rebuilt, or the chunk directories enlarged, before many more keys are added.
 *
 * @param id the next key's id
 * @param together whether several threads are running
 */
@inline
export function isCrowded(table: u32, part: u32, id: u32, together: bool): bool {
  if (together ? isOverfull(table, part) : isFull(part)) return true
  return id + numbersAhead >= load<u32>(part, part_numberMask) || isNearEnd(table, id)
}

/** Whether the chunk directories must grow before many more keys are added. @param id the next key's id */
@inline
export function isNearEnd(table: u32, id: u32): bool {
  return id + numbersAhead >= reachOf(table)
}

/** Enlarges the chunk directories and rebuilds a segment, once {@link isCrowded}. Single-threaded. */
export function relieve(table: u32, part: u32): void {
  reachKeys(table, size(table) + 2 * numbersAhead)
  const count = load<u32>(part, part_count)
  rebuild(table, part, isFull(part) ? more(count) : count)
}

@inline
function more(count: u32): u32 {
  return count + (count >> 1)
}

/** Rehashes one segment of the hash index. @param slotCount new number of slots */
function rebuild(table: u32, part: u32, slotCount: u32): void {
  const old = load<u32>(part, part_slots)
  const bytes = load<u32>(part, part_count) << 2
  const numberMask = load<u32>(part, part_numberMask)
  provide(table, part, slotCount)
  for (let at = old; at < old + bytes; ) {
    let waiting: u32 = 0
    let sum: u32 = 0
    for (; at < old + bytes && waiting < batch; at += 4) {
      const stored = load<u32>(at)
      if (stored === 0) continue
      const id = (stored & numberMask) - 1
      store<u32>(moved + (waiting << 2), id)
      waiting++
      sum += load<u32>(entry(table, id))
    }
    indexed = sum
    for (let i: u32 = 0; i < waiting; i++) {
      const id = load<u32>(moved + (i << 2))
      put(part, hashOf(table, entry(table, id)), id)
    }
  }
  free(old, bytes)
}

/**
 * Sum of the words that are read to prefetch keys and slots. It is exported, because the compiler would remove the
 * reads if nothing used them.
 */
export let indexed: u32 = 0

@inline
function put(part: u32, hash: u32, id: u32): void {
  const count = load<u32>(part, part_count)
  let slot = slotOf(hash, count)
  while (load<u32>(slotAt(part, slot)) !== 0) if (++slot === count) slot = 0
  store<u32>(slotAt(part, slot), tagOf(hash, load<u32>(part, part_numberMask)) | (id + 1))
  store<u32>(part, load<u32>(part, part_taken) + 1, part_taken)
}

/** Empties one segment of a hash index. */
export function clearPart(table: u32, index: u32): void {
  const part = load<u32>(table, partsOf) + (index << 4)
  memory.fill(slotAt(part, 0), 0, load<u32>(part, part_count) << 2)
  store<u32>(part, 0, part_taken)
}

/**
 * Inserts the keys in [`first`, `end`) into an emptied index. Threads can do so concurrently, because each owns some
 * segments and skips the keys of the others.
 *
 * @param thread index of this thread, below `threads`
 */
export function indexKeys(table: u32, first: u32, end: u32, thread: u32, threads: u32): void {
  for (let from = first; from < end; from += batch) {
    let chosen: u64 = 0
    for (let i: u32 = 0; i < min(batch, end - from); i++) {
      const key = entry(table, from + i)
      const hash = hashOf(table, key)
      store<u32>(hashes + (i << 2), hash)
      const isOwn = ((hash >> (32 - partBits)) * threads) >> partBits === thread
      chosen |= (<u64>isOwn & <u64>(load<u32>(key) !== noKey)) << <u64>i
    }
    indexBatch(table, from, chosen)
  }
}

/** @param chosen bit set of the keys in the batch to insert */
function indexBatch(table: u32, from: u32, chosen: u64): void {
  let sum: u32 = 0
  for (let rest = chosen; rest !== 0; rest &= rest - 1) {
    const hash = load<u32>(hashes + (<u32>ctz<u64>(rest) << 2))
    const part = partOf(table, hash)
    sum += load<u32>(slotAt(part, slotOf(hash, load<u32>(part, part_count))))
  }
  indexed = sum
  for (let rest = chosen; rest !== 0; rest &= rest - 1) {
    const i = <u32>ctz<u64>(rest)
    const hash = load<u32>(hashes + (i << 2))
    const part = partOf(table, hash)
    if (isFull(part)) rebuild(table, part, more(load<u32>(part, part_count)))
    put(part, hash, from + i)
  }
}

/**
 * Enlarges a table before a parallel round, with room for all keys that threads add before they notice it is full.
 * Single-threaded.
 */
export function makeRoom(table: u32): void {
  reachFurther(table)
  for (let index: u32 = 0; index < partCount; index++) makeRoomIn(table, index, 0, false)
}

/** Enlarges a table's chunk directories before the threads expand the next batch of states. */
export function reachFurther(table: u32): void {
  reachKeys(table, size(table) + 2 * numbersAhead)
}

/**
 * Enlarges the state index, or the fingerprint set, for a parallel round. All threads call it and share the segments,
 * and it returns when all have room. The chunk directories must already be large enough.
 */
export function shareMakingRoom(): void {
  const states = get(field_states)
  const expected = get(field_expected)
  let made: u32 = 0
  for (; ; made++) {
    const index = atomic.add<u32>(header + field_nextPart, 1)
    if (index >= partCount) break
    if (isCompact()) enlargePart(index, size(states) + expected)
    else makeRoomIn(states, index, expected >> partBits, hasBit(load<u64>(header + field_earlyParts), index))
  }
  // Wait for finished segments, not for threads, so that a thread that has not been scheduled yet delays nobody.
  atomic.add<u32>(header + field_madeRoom, made)
  while (atomic.load<u32>(header + field_madeRoom) < partCount) if (get(field_exhausted)) unreachable()
  if (isCompact()) measureRoom()
}

/**
 * Picks segments of the state index to enlarge slightly early, so that every thread gets equally many. Otherwise one
 * thread would often rehash a large segment while the others wait.
 */
export function chooseEarlyParts(): void {
  store<u64>(header + field_earlyParts, 0)
  if (isCompact()) return
  const parts = load<u32>(get(field_states), partsOf)
  const expected = get(field_expected) >> partBits
  let due: u64 = 0
  for (let index: u32 = 0; index < partCount; index++) {
    const part = parts + (index << 4)
    if (roomOf(part, load<u32>(part, part_count), expected) <= 0) due |= (<u64>1) << <u64>index
  }
  let early: u64 = 0
  while (<u32>popcnt<u64>(due | early) % get(field_threads) !== 0) {
    const next = fullestPart(parts, due | early, expected)
    if (next === 0) break
    early |= next
  }
  store<u64>(header + field_earlyParts, early)
}

/** The fullest segment, as a one-bit mask; 0 if none is nearly full. @param others bit set of segments to ignore */
function fullestPart(parts: u32, others: u64, expected: u32): u64 {
  let fullest: u64 = 0
  let least = i32.MAX_VALUE
  for (let index: u32 = 0; index < partCount; index++) {
    const part = parts + (index << 4)
    const count = load<u32>(part, part_count)
    const room = roomOf(part, count, expected)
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
 * A segment's spare capacity for a parallel round. It must grow first unless this is positive.
 *
 * @param count its number of slots
 * @param expected number of keys that it is expected to get in the round
 */
function roomOf(part: u32, count: u32, expected: u32): i32 {
  return count - load<u32>(part, part_taken) - max(max(count >> 3, 2 * get(field_spareSlots)), (count >> 4) + expected)
}

/**
 * Enlarges a segment of the hash index before a parallel round, if needed; see {@link roomOf}.
 * @param isEarly whether to enlarge it in any case
 */
function makeRoomIn(table: u32, index: u32, expected: u32, isEarly: bool): void {
  const part = load<u32>(table, partsOf) + (index << 4)
  let count = load<u32>(part, part_count)
  if (isEarly) count = more(count)
  while (roomOf(part, count, expected) <= 0) count = more(count)
  if (count !== load<u32>(part, part_count) || isCrowded(table, part, size(table), false)) rebuild(table, part, count)
}

/** Address of the index slot that holds a key's id. */
export function placeOf(table: u32, hash: u32, id: u32): u32 {
  const part = partOf(table, hash)
  const count = load<u32>(part, part_count)
  const numberMask = load<u32>(part, part_numberMask)
  let slot = slotOf(hash, count)
  while ((load<u32>(slotAt(part, slot)) & numberMask) !== id + 1) if (++slot === count) slot = 0
  return slotAt(part, slot)
}

/**
 * Index of a table: a hash table with open addressing. The first bits of the hash select one of its parts. A part that
 * is nearly full grows by half, alone, which is quick and needs little extra memory. The parts have different sizes, so
 * that they do not all grow at the same time, and new keys soon use the freed memory.
 *
 * A part is [address of the slots, number of slots, number of slots in use, mask of the bits in a slot that contain the
 * key's number].
 */
import { enlargePart, isCompact, measureRoom } from './fingerprints'
import { entry, hashOf, partsOf, reachKeys, reachOf, size } from './keys'
import { noKey } from './layout'
import { allocate, field_earlyParts, field_exhausted, field_expected, field_madeRoom, field_nextPart, field_spareSlots, field_states, field_threads, free, get, header } from '../memory'

const part_slots: u32 = 0
export const part_count: u32 = 4
const part_taken: u32 = 8
export const part_numberMask: u32 = 12

/** Binary logarithm of the number of sub-tables (parts) in a hash index. The header of each takes 2^4 bytes. */
const partBits: u32 = 6
export const partCount: u32 = 1 << partBits
const slotsAtFirst: u32 = 32
/** Largest number of new keys that several threads can add before they notice that there is no more room. */
const numbersAhead: u32 = 1 << 18
/**
 * Number of slots that are moved together. The memory of their keys is read first, so that the processor loads it at
 * the same time.
 */
const batch: u32 = 64

/**
 * Addresses of this thread's memory: hashes of keys, numbers of keys that are being moved, and for each part of the
 * states' index the number of slots that this thread has filled in the current round.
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

/** Tag of a hash: the upper bits of a slot. It is mixed again, so that keys with the same slot have different tags. */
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

/** Allocates `count` empty slots for a part, with enough bits for the key numbers of a table over 50% larger. */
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
 * Writes to each page of a block. If a new page were read first, the system would have to replace it at the first
 * write, which interrupts all processors.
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

/** Is this sub-table of the hash index so full that it has to grow? */
@inline
function isFull(part: u32): bool {
  const count = load<u32>(part, part_count)
  return load<u32>(part, part_taken) + max(count >> 3, get(field_spareSlots)) >= count
}

/**
 * Is a part so full that the threads must end their round? In the table of states, the slots of the current round are
 * not counted yet, so it assumes that each thread has filled as many as this one. The limit is higher than that of
 * {@link isFull}, because otherwise there would be many short rounds.
 */
@inline
function isOverfull(table: u32, part: u32): bool {
  const count = load<u32>(part, part_count)
  const more = table === get(field_states) ? load<u32>(ownOf(table, part)) * get(field_threads) : 0
  return load<u32>(part, part_taken) + more + max(count >> 4, get(field_spareSlots)) >= count
}

/**
 * Must a part be rebuilt, or the directories be enlarged, before many more keys are added?
 *
 * @param id next number
 * @param together do several threads work?
 */
@inline
export function isCrowded(table: u32, part: u32, id: u32, together: bool): bool {
  if (together ? isOverfull(table, part) : isFull(part)) return true
  return id + numbersAhead >= load<u32>(part, part_numberMask) || isNearEnd(table, id)
}

/** Must the directories be enlarged before many more keys are added? @param id next number */
@inline
export function isNearEnd(table: u32, id: u32): bool {
  return id + numbersAhead >= reachOf(table)
}

/** Enlarges the directories and rebuilds a part, if {@link isCrowded}. Only while no other thread works. */
export function relieve(table: u32, part: u32): void {
  reachKeys(table, size(table) + 2 * numbersAhead)
  const count = load<u32>(part, part_count)
  rebuild(table, part, isFull(part) ? more(count) : count)
}

@inline
function more(count: u32): u32 {
  return count + (count >> 1)
}

/** Rehashes one sub-table of the hash index. @param slotCount new number of slots */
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

/** Empties one sub-table of a hash index. */
export function clearPart(table: u32, index: u32): void {
  const part = load<u32>(table, partsOf) + (index << 4)
  memory.fill(slotAt(part, 0), 0, load<u32>(part, part_count) << 2)
  store<u32>(part, 0, part_taken)
}

/**
 * Adds keys to an emptied index. Several threads can do that at the same time, because each has parts of its own, and
 * skips the keys of other parts.
 *
 * @param first number of the first key
 * @param end end of the keys (not included)
 * @param thread number of this thread, below `threads`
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

/** @param chosen a bit for each key of the batch, which is 1 if the key is added */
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
 * Enlarges a table, so that it has room for all keys that several threads add before they notice that it is full. Only
 * while no other thread works.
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
 * Enlarges the index of the states, or their fingerprints, for a round. All threads call it, and share the parts. It
 * returns when all parts have room. The directories must be large enough already.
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
  // Wait for finished parts, not for threads, so that a thread that has not been scheduled yet delays nobody.
  atomic.add<u32>(header + field_madeRoom, made)
  while (atomic.load<u32>(header + field_madeRoom) < partCount) if (get(field_exhausted)) unreachable()
  if (isCompact()) measureRoom()
}

/**
 * Chooses parts of the states' index that grow in the next round a little before they have to, so that all threads get
 * equally many parts. Otherwise a large part mostly grows alone, while the other threads wait.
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

/** The bit of the part that has the least room; 0 if none is nearly full. @param others bits of parts that do not count */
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
 * Number of keys that a part may get until it has to grow before a round.
 *
 * @param count number of its slots
 * @param expected number of keys that the part is expected to get in the round
 */
function roomOf(part: u32, count: u32, expected: u32): i32 {
  return count - load<u32>(part, part_taken) - max(max(count >> 3, 2 * get(field_spareSlots)), (count >> 4) + expected)
}

/**
 * Enlarges a sub-table of the hash index before a parallel batch; see {@link roomOf}.
 * @param isEarly does it grow in any case?
 */
function makeRoomIn(table: u32, index: u32, expected: u32, isEarly: bool): void {
  const part = load<u32>(table, partsOf) + (index << 4)
  let count = load<u32>(part, part_count)
  if (isEarly) count = more(count)
  while (roomOf(part, count, expected) <= 0) count = more(count)
  if (count !== load<u32>(part, part_count) || isCrowded(table, part, size(table), false)) rebuild(table, part, count)
}

/** Address of the slot that has the number of a key. */
export function placeOf(table: u32, hash: u32, id: u32): u32 {
  const part = partOf(table, hash)
  const count = load<u32>(part, part_count)
  const numberMask = load<u32>(part, part_numberMask)
  let slot = slotOf(hash, count)
  while ((load<u32>(slotAt(part, slot)) & numberMask) !== id + 1) if (++slot === count) slot = 0
  return slotAt(part, slot)
}

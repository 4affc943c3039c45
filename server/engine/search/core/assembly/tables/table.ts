/**
 * Concurrent hash table that interns keys as consecutive ids from 0. `keys.ts` stores the keys, and `hashIndex.ts` is
 * the index.
 * A slot holds a key's id plus 1, with a tag from its hash in the upper bits. The tag avoids most comparisons with
 * other keys, each of which would be a cache miss.
 * A thread writes a key before it claims the slot by compare-and-swap, so any thread that sees the slot also sees the
 * key. If it loses the race, the id becomes a *spare*: its key is {@link unusedKeyMark} until the thread reuses the id.
 */
import { isStateTableCompacted } from './fingerprints'
import { copyKey, keyAddress, removeLastKey, hashOf, hasPredecessors, keysEqual, predecessorChunkOf, allocateDirectories, reserveKeyId, takeReservedStateNumber, size } from './keys'
import { unusedKeyMark } from './layout'
import { allocate, field_tableGrowthMode, field_stateTable, getField, header } from '../memory'
import { countUsedLocally, addUsedSlots, needsMoreRoom, segment_slotCount, segment_idMask, segmentOf, slotOfKey, allocateIndex, growTable, slotAt, slotOf, tagOf } from './hashIndex'
import { popPredecessor, pushPredecessor } from '../predecessors'

/** Address of the key ids that this thread reserved but has not used (spares), as pairs [table, id + 1]. */
let spareIds: u32 = 0
let spareCount: u32 = 0
const maxSpareIds: u32 = 64

/** Allocates this thread's scratch memory. */
export function prepareTables(): void {
  spareIds = allocate(maxSpareIds << 3)
}

/** Initialises a table's storage and index. @param bytes size of a key */
export function initialiseTable(table: u32, bytes: u32): void {
  store<u32>(table, bytes)
  allocateDirectories(table)
  allocateIndex(table)
}

/** Address of the slot in which the look-up of a hash begins. */
@inline
export function firstSlotOf(table: u32, hash: u32): u32 {
  const segment = segmentOf(table, hash)
  return slotAt(segment, slotOf(hash, load<u32>(segment, segment_slotCount)))
}

/** Address of the key that a look-up compares first; 0 if there is none. @param slot content of the first slot */
@inline
export function firstKeyToCompare(table: u32, hash: u32, slot: u32): u32 {
  const numberMask = load<u32>(segmentOf(table, hash), segment_idMask)
  if (slot === 0 || (slot & ~numberMask) !== tagOf(hash, numberMask)) return 0
  return keyAddress(table, (slot & numberMask) - 1)
}

/** Whether the last call of {@link intern} added a new key. */
export let wasInserted: bool = false

/**
 * Looks up a key, and adds it if it is new.
 *
 * @param predecessor stored with a new key, if the table has predecessors
 * @returns the key's id
 * @throws (a trap) if parallel threads have filled all slots
 */
export function intern(table: u32, key: u32, hash: u32, predecessor: u32): u32 {
  const bytes = load<u32>(table)
  const segment = segmentOf(table, hash)
  const count = load<u32>(segment, segment_slotCount)
  const numberMask = load<u32>(segment, segment_idMask)
  const tag = tagOf(hash, numberMask)
  let slot = slotOf(hash, count)
  const slots = slotAt(segment, 0)
  let hasWrapped = false
  wasInserted = false
  while (true) {
    const place = slots + (slot << 2)
    const stored = load<u32>(place)
    if (stored !== 0) {
      if ((stored & ~numberMask) === tag) {
        const id = (stored & numberMask) - 1
        if (keysEqual(keyAddress(table, id), key, bytes)) return id
      }
      if (++slot === count) {
        if (hasWrapped) unreachable()
        hasWrapped = true
        slot = 0
      }
      continue
    }
    if (needsMoreRoom(table, segment, size(table), load<u32>(header + field_tableGrowthMode) !== singleThreadMode)) {
      if (load<u32>(header + field_tableGrowthMode) === singleThreadMode) {
        growTable(table, segment)
        return intern(table, key, hash, predecessor)
      }
      store<u32>(header + field_tableGrowthMode, mustGrowTable)
    }
    const spare = spareCount === 0 ? -1 : takeSpareId(table)
    const id = spare >= 0 ? <u32>spare : isParallelInsert(table) ? takeReservedStateNumber() : reserveKeyId(table)
    copyKey(key, keyAddress(table, id), bytes)
    if (claimSlot(table, segment, place, id, tag, predecessor)) return id
  }
}

/** Id of a key; -1 if it is not in the table. */
export function find(table: u32, key: u32, hash: u32): i32 {
  const bytes = load<u32>(table)
  const segment = segmentOf(table, hash)
  const count = load<u32>(segment, segment_slotCount)
  const numberMask = load<u32>(segment, segment_idMask)
  const tag = tagOf(hash, numberMask)
  const first = slotOf(hash, count)
  let slot = first
  const slots = slotAt(segment, 0)
  do {
    const stored = load<u32>(slots + (slot << 2))
    if (stored === 0) return -1
    if ((stored & ~numberMask) === tag) {
      const id = (stored & numberMask) - 1
      if (keysEqual(keyAddress(table, id), key, bytes)) return id
    }
    if (++slot === count) slot = 0
  } while (slot !== first)
  return -1
}

/**
 * Values of `field_tableGrowthMode`. `singleThreadMode`: only one thread is running, and it may enlarge tables.
 * `mustGrowTable`: several threads are running, and must stop because a table has to grow.
 */
const singleThreadMode: u32 = 0
export const mustGrowTable: u32 = 2

/** Whether `table` is the state table during a parallel round, when each thread keeps its own ids and slot counts. */
@inline
function isParallelInsert(table: u32): bool {
  return load<u32>(header + field_tableGrowthMode) !== singleThreadMode && table === getField(field_stateTable)
}

/** Claims a slot for a new key by compare-and-swap. @returns `false` if another thread got there first */
function claimSlot(table: u32, segment: u32, place: u32, id: u32, tag: u32, predecessor: u32): bool {
  if (atomic.cmpxchg<u32>(place, 0, tag | (id + 1)) !== 0) {
    keepSpareId(table, id)
    return false
  }
  if (hasPredecessors(table)) pushPredecessor(predecessorChunkOf(table, id), predecessor)
  if (isParallelInsert(table)) countUsedLocally(table, segment)
  else addUsedSlots(segment, 1)
  wasInserted = true
  return true
}

/** Keeps a reserved but unused id as a spare, for this thread's next new key. */
function keepSpareId(table: u32, id: u32): void {
  store<u32>(keyAddress(table, id), unusedKeyMark)
  let at = spareIds
  while (load<u32>(at, 4) !== 0) at += 8
  store<u32>(at, table)
  store<u32>(at, id + 1, 4)
  spareCount++
}

/** Takes one of this thread's spare ids for a table. @returns -1 if there is none */
export function takeSpareId(table: u32): i32 {
  if (spareCount === 0) return -1
  for (let at = spareIds; at < spareIds + (maxSpareIds << 3); at += 8) {
    if (load<u32>(at, 4) !== 0 && load<u32>(at) === table) {
      const id = load<u32>(at, 4) - 1
      store<u32>(at, 0, 4)
      spareCount--
      return id
    }
  }
  return -1
}

/** Drops this thread's spare ids for a table. */
export function dropSpareIds(table: u32): void {
  while (takeSpareId(table) >= 0) {}
}

/**
 * Moves the last key to the unused id `to`, and shrinks the table by one key. If `to` is the last id, that id is just
 * removed. Otherwise `to` must be the first unused id of its chunk. Single-threaded.
 */
export function moveLast(table: u32, to: u32): void {
  const last = size(table) - 1
  if (last !== to) {
    if (!isStateTableCompacted()) changeIdInIndex(table, last, to)
    copyKey(keyAddress(table, last), keyAddress(table, to), load<u32>(table))
    pushPredecessor(predecessorChunkOf(table, to), popPredecessor(predecessorChunkOf(table, last)))
  }
  removeLastKey(table)
}

/** Changes a key's id in the index. */
function changeIdInIndex(table: u32, from: u32, to: u32): void {
  const hash = hashOf(table, keyAddress(table, from))
  store<u32>(slotOfKey(table, hash, from),
    tagOf(hash, load<u32>(segmentOf(table, hash), segment_idMask)) | (to + 1))
}

/**
 * Chunked storage for a table's keys, and for one extra value per key.
 * A table is a block [key size in bytes (at least 4), kind of extra value, (unused), address of the index, directory
 * capacity, directory of key chunks, directory of extra chunks]. The key count is kept apart from these words to avoid
 * false sharing. For the same reason, parallel threads reserve ids a chunk at a time.
 */
import { allocate, field_exhausted, field_states, free, get } from '../memory'
import { createPredecessors, freePredecessors, movePredecessors } from '../predecessors'

const extraKindOf: u32 = 4
export const sizeOf: u32 = 128
export const partsOf: u32 = 12
const maxChunksOf: u32 = 16
const directoryOf: u32 = 20
const extrasOf: u32 = 24

/** Binary logarithm of the keys per chunk. Chunks are small, so that they can reuse memory freed by the index. */
export const chunkBits: u32 = 10
export const inChunk: u32 = (1 << chunkBits) - 1

/** Marks a table that stores a predecessor with each key, not one byte; as `extraKinds` in `coreMemory.ts`. */
const predecessors: u32 = 2

/** Largest number of keys in a table. */
const maxKeys: u32 = 0x3ffffc00
const chunksAtFirst: u32 = 1024

@inline
export function size(table: u32): u32 {
  return load<u32>(table, sizeOf)
}

/** Does the table store a predecessor with each key, rather than one byte? */
@inline
export function hasPredecessors(table: u32): bool {
  return load<u32>(table, extraKindOf) === predecessors
}

@inline
function chunkOf(directory: u32, id: u32): u32 {
  return load<u32>(directory + ((id >> chunkBits) << 2))
}

/** Address of the directory slot that points to the chunk of key `id`. */
@inline
export function placeOfKeys(table: u32, id: u32): u32 {
  return load<u32>(table, directoryOf) + ((id >> chunkBits) << 2)
}

/** Address of the directory slot that points to the extras (predecessors or flags) for the chunk of key `id`. */
@inline
export function placeOfExtras(table: u32, id: u32): u32 {
  return load<u32>(table, extrasOf) + ((id >> chunkBits) << 2)
}

/** Address of a key. */
@inline
export function entry(table: u32, id: u32): u32 {
  return chunkOf(load<u32>(table, directoryOf), id) + (id & inChunk) * load<u32>(table)
}

/** Address of a key's extra byte. */
@inline
export function extra(table: u32, id: u32): u32 {
  return chunkOf(load<u32>(table, extrasOf), id) + (id & inChunk)
}

/** Address of the predecessors of a key's chunk. */
@inline
export function predecessorChunkOf(table: u32, id: u32): u32 {
  return chunkOf(load<u32>(table, extrasOf), id)
}

/**
 * Copies a key word by word. If its size is not a multiple of 4, the last word overlaps the previous one, because the
 * bytes after the key may belong to another thread.
 */
@inline
export function copyKey(from: u32, to: u32, bytes: u32): void {
  for (let i: u32 = 0; i < bytes - 4; i += 4) store<u32>(to + i, load<u32>(from + i))
  store<u32>(to + bytes - 4, load<u32>(from + bytes - 4))
}

@inline
export function isKey(at: u32, key: u32, bytes: u32): bool {
  for (let i: u32 = 0; i < bytes - 4; i += 4) if (load<u32>(at + i) !== load<u32>(key + i)) return false
  return load<u32>(at + bytes - 4) === load<u32>(key + bytes - 4)
}

@inline
export function hashOf(table: u32, key: u32): u32 {
  const last = key + load<u32>(table) - 4
  let h: u32 = 0x9e3779b1
  for (let at = key; at < last; at += 4) {
    h = (h ^ load<u32>(at)) * 0x85ebca77
    h ^= h >> 15
  }
  h = (h ^ load<u32>(last)) * 0x85ebca77
  h ^= h >> 15
  h *= 0xc2b2ae3d
  return h ^ (h >> 16)
}

/** Allocates the directories of a new table. */
export function provideChunks(table: u32): void {
  store<u32>(table, chunksAtFirst, maxChunksOf)
  store<u32>(table, allocate(chunksAtFirst << 2), directoryOf)
  store<u32>(table, allocate(chunksAtFirst << 2), extrasOf)
}

/** Enlarges the chunk directories until they can hold `keys` keys. Single-threaded. */
export function reachKeys(table: u32, keys: u32): void {
  while (load<u32>(table, maxChunksOf) <= keys >> chunkBits) {
    const chunks = load<u32>(table, maxChunksOf)
    store<u32>(table, longer(load<u32>(table, directoryOf), chunks), directoryOf)
    store<u32>(table, longer(load<u32>(table, extrasOf), chunks), extrasOf)
    store<u32>(table, chunks << 1, maxChunksOf)
  }
}

/** Capacity of the chunk directories, in keys. */
@inline
export function reachOf(table: u32): u32 {
  return load<u32>(table, maxChunksOf) << chunkBits
}

function longer(directory: u32, chunks: u32): u32 {
  const result = allocate(chunks << 3)
  memory.copy(result, directory, chunks << 2)
  free(directory, chunks << 2)
  return result
}

/** The range of state numbers that this thread has reserved: a chunk, or the rest of one. */
let nextOfRun: u32 = 0
let endOfRun: u32 = 0

/**
 * Returns an unused state number from the range that this thread has reserved.
 * @throws (a trap) if the directories have no room
 */
export function reserveOfRun(): u32 {
  if (nextOfRun === endOfRun) {
    const table = get(field_states)
    do {
      nextOfRun = atomic.load<u32>(table + sizeOf)
      endOfRun = (nextOfRun | inChunk) + 1
    } while (atomic.cmpxchg<u32>(table + sizeOf, nextOfRun, endOfRun) !== nextOfRun)
    furnishFor(table, nextOfRun)
  }
  return nextOfRun++
}

/** Takes a state number that this thread has reserved but not used. @returns -1 if there is none */
export function leftOfRun(): i32 {
  return nextOfRun === endOfRun ? -1 : nextOfRun++
}

/** Reserves the next key number of a table. @throws (a trap) if the directories have no room */
export function reserve(table: u32): u32 {
  const id = atomic.add<u32>(table + sizeOf, 1)
  furnishFor(table, id)
  return id
}

/** Ensures that an id's chunk exists. The thread that got the chunk's first id allocates it, while others spin. */
@inline
function furnishFor(table: u32, id: u32): void {
  if (id >= maxKeys || id >= reachOf(table)) unreachable()
  if ((id & inChunk) === 0) {
    provideChunk(table, id)
    return
  }
  const place = placeOfKeys(table, id)
  while (atomic.load<u32>(place) === 0) if (get(field_exhausted)) unreachable()
}

/** Allocates the chunk that starts at `id`, and the matching chunk of extra values. */
function provideChunk(table: u32, id: u32): void {
  store<u32>(placeOfExtras(table, id), hasPredecessors(table) ? createPredecessors() : allocate(1 << chunkBits))
  atomic.store<u32>(placeOfKeys(table, id), allocate(load<u32>(table) << chunkBits))
}

/** Removes the last key of a table with predecessors, and frees its chunk if it becomes empty. Single-threaded. */
export function giveBack(table: u32): void {
  const last = size(table) - 1
  store<u32>(table, last, sizeOf)
  if ((last & inChunk) !== 0) return
  // Free the empty chunk: repacking would skip it, leaving it too small for longer keys.
  const offset = (last >> chunkBits) << 2
  free(moveAway(load<u32>(table, directoryOf) + offset), load<u32>(table) << chunkBits)
  freePredecessors(moveAway(load<u32>(table, extrasOf) + offset))
}

/** Removes all keys of a table without predecessors. Single-threaded. */
export function dropKeys(table: u32): void {
  for (let first: u32 = 0; first < size(table); first += 1 << chunkBits) {
    free(moveAway(placeOfKeys(table, first)), load<u32>(table) << chunkBits)
    free(moveAway(placeOfExtras(table, first)), 1 << chunkBits)
  }
  store<u32>(table, 0, sizeOf)
}

/** Sets a word to 0. @returns its old value */
function moveAway(place: u32): u32 {
  const chunk = load<u32>(place)
  store<u32>(place, 0)
  return chunk
}

/**
 * Replaces a chunk of keys by an empty one.
 *
 * @param first number of the chunk's first key
 * @param bytes new size of a key
 * @returns the address of the old chunk, which {@link leaveChunk} has to free
 */
export function moveChunk(table: u32, first: u32, bytes: u32): u32 {
  const place = placeOfKeys(table, first)
  const old = load<u32>(place)
  store<u32>(place, allocate(bytes << chunkBits))
  return old
}

/**
 * Frees the old chunk from {@link moveChunk}, and relocates its chunk of extra values. That usually lies between two
 * key chunks, and would fragment the freed memory.
 */
export function leaveChunk(table: u32, first: u32, old: u32, bytes: u32): void {
  free(old, bytes << chunkBits)
  const place = placeOfExtras(table, first)
  const extras = load<u32>(place)
  // The chunk's predecessors may be on disk.
  if (extras === 0) return
  store<u32>(place, hasPredecessors(table) ? movePredecessors(extras) : moveBytes(extras))
}

/** Moves a chunk of extra bytes to newly allocated memory. @returns its new address */
function moveBytes(chunk: u32): u32 {
  const moved = allocate(1 << chunkBits)
  memory.copy(moved, chunk, 1 << chunkBits)
  free(chunk, 1 << chunkBits)
  return moved
}

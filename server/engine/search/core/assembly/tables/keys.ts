/**
 * Chunked storage for a table's keys, and for one extra value per key.
 * A table is a block [key size in bytes (at least 4), kind of extra value, (unused), address of the index, directory
 * capacity, directory of key chunks, directory of extra chunks]. The key count is kept apart from these words to avoid
 * false sharing. For the same reason, parallel threads reserve ids a chunk at a time.
 */
import { allocate, field_hasThreadFailed, field_stateTable, free, getField } from '../memory'
import { createPredecessors, freePredecessors, movePredecessors } from '../predecessors'

const table_extraKind: u32 = 4
export const table_size: u32 = 128
export const table_index: u32 = 12
const table_maxChunks: u32 = 16
const table_keyDirectory: u32 = 20
const table_extraDirectory: u32 = 24

/** Binary logarithm of the keys per chunk. Chunks are small, so that they can reuse memory freed by the index. */
export const chunkBits: u32 = 10
export const chunkMask: u32 = (1 << chunkBits) - 1

/** Marks a table that stores a predecessor with each key, rather than a flag byte; must match `coreMemory.ts`. */
const extraKind_predecessor: u32 = 2

/** Largest number of keys in a table. */
const maxKeys: u32 = 0x3ffffc00
const initialDirectoryChunks: u32 = 1024

@inline
export function size(table: u32): u32 {
  return load<u32>(table, table_size)
}

/** Whether a table stores a predecessor with each key, rather than a flag byte. */
@inline
export function hasPredecessors(table: u32): bool {
  return load<u32>(table, table_extraKind) === extraKind_predecessor
}

@inline
function chunkOf(directory: u32, id: u32): u32 {
  return load<u32>(directory + ((id >> chunkBits) << 2))
}

/** Address of the directory slot that points to the chunk of key `id`. */
@inline
export function keyChunkPointer(table: u32, id: u32): u32 {
  return load<u32>(table, table_keyDirectory) + ((id >> chunkBits) << 2)
}

/** Address of the directory slot that points to the extras (predecessors or flags) for the chunk of key `id`. */
@inline
export function extraChunkPointer(table: u32, id: u32): u32 {
  return load<u32>(table, table_extraDirectory) + ((id >> chunkBits) << 2)
}

@inline
export function keyAddress(table: u32, id: u32): u32 {
  return chunkOf(load<u32>(table, table_keyDirectory), id) + (id & chunkMask) * load<u32>(table)
}

/** Address of the flag byte that a table without predecessors stores with a key. */
@inline
export function flagByteAddress(table: u32, id: u32): u32 {
  return chunkOf(load<u32>(table, table_extraDirectory), id) + (id & chunkMask)
}

/** Address of the block that holds the predecessors for the chunk of key `id`. */
@inline
export function predecessorChunkOf(table: u32, id: u32): u32 {
  return chunkOf(load<u32>(table, table_extraDirectory), id)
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
export function keysEqual(at: u32, key: u32, bytes: u32): bool {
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

/** Allocates a new table's two arrays of chunk pointers (its directories). */
export function allocateDirectories(table: u32): void {
  store<u32>(table, initialDirectoryChunks, table_maxChunks)
  store<u32>(table, allocate(initialDirectoryChunks << 2), table_keyDirectory)
  store<u32>(table, allocate(initialDirectoryChunks << 2), table_extraDirectory)
}

/** Enlarges the chunk directories until they can hold `keys` keys. Single-threaded. */
export function growDirectories(table: u32, keys: u32): void {
  while (load<u32>(table, table_maxChunks) <= keys >> chunkBits) {
    const chunks = load<u32>(table, table_maxChunks)
    store<u32>(table, doubleDirectory(load<u32>(table, table_keyDirectory), chunks), table_keyDirectory)
    store<u32>(table, doubleDirectory(load<u32>(table, table_extraDirectory), chunks), table_extraDirectory)
    store<u32>(table, chunks << 1, table_maxChunks)
  }
}

/** Capacity of the chunk directories, in keys. */
@inline
export function directoryCapacity(table: u32): u32 {
  return load<u32>(table, table_maxChunks) << chunkBits
}

function doubleDirectory(directory: u32, chunks: u32): u32 {
  const result = allocate(chunks << 3)
  memory.copy(result, directory, chunks << 2)
  free(directory, chunks << 2)
  return result
}

/** The state numbers that this thread has reserved but not used: [next, end), all within one chunk. */
let nextReservedNumber: u32 = 0
let endOfReserved: u32 = 0

/**
 * Returns an unused state number from the range that this thread has reserved.
 * @throws (a trap) if the directories have no room
 */
export function takeReservedStateNumber(): u32 {
  if (nextReservedNumber === endOfReserved) {
    const table = getField(field_stateTable)
    do {
      nextReservedNumber = atomic.load<u32>(table + table_size)
      endOfReserved = (nextReservedNumber | chunkMask) + 1
    } while (atomic.cmpxchg<u32>(table + table_size, nextReservedNumber, endOfReserved) !== nextReservedNumber)
    ensureChunk(table, nextReservedNumber)
  }
  return nextReservedNumber++
}

/** Takes a state number that this thread has reserved but not used. @returns -1 if there is none */
export function takeUnusedStateNumber(): i32 {
  return nextReservedNumber === endOfReserved ? -1 : nextReservedNumber++
}

/** Reserves the next key number of a table. @throws (a trap) if the directories have no room */
export function reserveKeyId(table: u32): u32 {
  const id = atomic.add<u32>(table + table_size, 1)
  ensureChunk(table, id)
  return id
}

/** Ensures that the chunk for key `id` exists. The thread with the chunk's first id allocates it; others spin. */
@inline
function ensureChunk(table: u32, id: u32): void {
  if (id >= maxKeys || id >= directoryCapacity(table)) unreachable()
  if ((id & chunkMask) === 0) {
    allocateChunk(table, id)
    return
  }
  const place = keyChunkPointer(table, id)
  while (atomic.load<u32>(place) === 0) if (getField(field_hasThreadFailed)) unreachable()
}

/** Allocates the chunk that starts at `id`, and the matching chunk of extra values. */
function allocateChunk(table: u32, id: u32): void {
  store<u32>(extraChunkPointer(table, id), hasPredecessors(table) ? createPredecessors() : allocate(1 << chunkBits))
  atomic.store<u32>(keyChunkPointer(table, id), allocate(load<u32>(table) << chunkBits))
}

/** Removes the last key of a table with predecessors, and frees its chunk if it becomes empty. Single-threaded. */
export function removeLastKey(table: u32): void {
  const last = size(table) - 1
  store<u32>(table, last, table_size)
  if ((last & chunkMask) !== 0) return
  // Free the empty chunk: repacking would skip it, and it would then be too small for longer keys.
  const offset = (last >> chunkBits) << 2
  free(takePointer(load<u32>(table, table_keyDirectory) + offset), load<u32>(table) << chunkBits)
  freePredecessors(takePointer(load<u32>(table, table_extraDirectory) + offset))
}

/** Removes all keys of a table without predecessors. Single-threaded. */
export function dropKeys(table: u32): void {
  for (let first: u32 = 0; first < size(table); first += 1 << chunkBits) {
    free(takePointer(keyChunkPointer(table, first)), load<u32>(table) << chunkBits)
    free(takePointer(extraChunkPointer(table, first)), 1 << chunkBits)
  }
  store<u32>(table, 0, table_size)
}

/** Clears the pointer at an address. @returns the pointer's old value */
function takePointer(place: u32): u32 {
  const chunk = load<u32>(place)
  store<u32>(place, 0)
  return chunk
}

/**
 * Replaces a chunk of keys by an empty one.
 *
 * @param first number of the chunk's first key
 * @param bytes new size of a key
 * @returns the address of the old chunk, which {@link freeReplacedChunk} has to free
 */
export function replaceChunk(table: u32, first: u32, bytes: u32): u32 {
  const place = keyChunkPointer(table, first)
  const old = load<u32>(place)
  store<u32>(place, allocate(bytes << chunkBits))
  return old
}

/**
 * Frees the old chunk from {@link replaceChunk}, and relocates the matching chunk of predecessors or flags. That chunk
 * usually lies between two key chunks, where it would fragment the freed memory.
 */
export function freeReplacedChunk(table: u32, first: u32, old: u32, bytes: u32): void {
  free(old, bytes << chunkBits)
  const place = extraChunkPointer(table, first)
  const extras = load<u32>(place)
  // The chunk's predecessors may be on disk.
  if (extras === 0) return
  store<u32>(place, hasPredecessors(table) ? movePredecessors(extras) : relocateFlagChunk(extras))
}

/** Moves a chunk of extra bytes to newly allocated memory. @returns its new address */
function relocateFlagChunk(chunk: u32): u32 {
  const moved = allocate(1 << chunkBits)
  memory.copy(moved, chunk, 1 << chunkBits)
  free(chunk, 1 << chunkBits)
  return moved
}

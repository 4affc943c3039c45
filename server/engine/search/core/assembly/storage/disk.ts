/**
 * Moves chunks of a compacted state table to and from disk. A chunk on disk has the address 0 in its directory. Only
 * full chunks are spilled, and only by the main thread while no other thread runs.
 * Keys are loaded back to be expanded. Predecessors never are: they are read one at a time, to build a trace.
 */
import { readFile, writeFile } from '../imports'
import { allocate, field_stateTable, free, getField } from '../memory'
import { freePredecessors, readPredecessor } from '../predecessors'
import { chunkBits, chunkMask, extraChunkPointer, keyChunkPointer, size } from '../tables/keys'

/** Id of the file of predecessors, 4 bytes each. The id of a file of keys is its key size in bytes. */
const predecessorFileId: u32 = 0
const statesPerChunk: u32 = 1 << chunkBits
const noState: u32 = 0xffffffff

/** Address of a buffer for one chunk of predecessors in their on-disk form. */
let predecessorBuffer: u32 = 0
/** Read cache for one chunk of keys from disk: its address, its size, and its first state. */
let keyCache: u32 = 0
let keyCacheBytes: u32 = 0
let firstCachedState: u32 = noState

/** Allocates the disk buffers in advance, so that reads work when memory is full. Call it after each layout change. */
export function prepareDisk(): void {
  if (predecessorBuffer === 0) predecessorBuffer = allocate(4 * statesPerChunk)
  else free(keyCache, keyCacheBytes)
  keyCacheBytes = load<u32>(getField(field_stateTable)) << chunkBits
  keyCache = allocate(keyCacheBytes)
  firstCachedState = noState
}

/** Address of a state's stored key. A key on disk is read into a cache, which the next call may overwrite. */
@inline
export function keyOfState(state: u32): u32 {
  const states = getField(field_stateTable)
  const chunk = load<u32>(keyChunkPointer(states, state))
  return (chunk !== 0 ? chunk : readKeyChunk(state & ~chunkMask)) + (state & chunkMask) * load<u32>(states)
}

function readKeyChunk(first: u32): u32 {
  if (firstCachedState !== first) {
    firstCachedState = noState
    readFile(keyCacheBytes >> chunkBits, first >> chunkBits, keyCache, keyCacheBytes)
    firstCachedState = first
  }
  return keyCache
}

/** The state from which the search first reached `state`; 0xffffffff for an initial state. */
export function predecessorOf(state: u32): u32 {
  const chunk = load<u32>(extraChunkPointer(getField(field_stateTable), state))
  if (chunk !== 0) return readPredecessor(chunk, state & chunkMask)
  readFile(predecessorFileId, state, predecessorBuffer, 4)
  return load<u32>(predecessorBuffer)
}

/** Moves the full chunks in a range of states to disk. The chunks stay in memory if the disk is full. */
export function spillStates(from: u32, to: u32): void {
  const states = getField(field_stateTable)
  const end = min(to, size(states))
  for (let first = (from + chunkMask) & ~chunkMask; first + statesPerChunk <= end; first += statesPerChunk) {
    if (!spillKeys(first, load<u32>(states)) || !spillPredecessors(first)) return
  }
}

/** Loads the keys of the states in [`from`, `to`) into memory. */
export function fetchStates(from: u32, to: u32): void {
  const states = getField(field_stateTable)
  const end = min(to, size(states))
  for (let first = from & ~chunkMask; first < end; first += statesPerChunk) fetchKeys(first, load<u32>(states))
}

/**
 * Brings a chunk of keys into memory.
 *
 * @param first number of the chunk's first state
 * @param bytes size of a key
 * @returns `false` if the chunk was already in memory
 */
export function fetchKeys(first: u32, bytes: u32): bool {
  const place = keyChunkPointer(getField(field_stateTable), first)
  if (load<u32>(place) !== 0) return false
  const chunk = allocate(bytes << chunkBits)
  readFile(bytes, first >> chunkBits, chunk, bytes << chunkBits)
  store<u32>(place, chunk)
  return true
}

/** Moves a chunk of keys to disk; see {@link fetchKeys}. @returns `false` if the disk is full */
export function spillKeys(first: u32, bytes: u32): bool {
  const place = keyChunkPointer(getField(field_stateTable), first)
  const chunk = load<u32>(place)
  if (chunk === 0) return true
  if (!writeFile(bytes, first >> chunkBits, chunk, bytes << chunkBits)) return false
  store<u32>(place, 0)
  free(chunk, bytes << chunkBits)
  return true
}

function spillPredecessors(first: u32): bool {
  const place = extraChunkPointer(getField(field_stateTable), first)
  const chunk = load<u32>(place)
  if (chunk === 0) return true
  store<u32>(predecessorBuffer, readPredecessor(chunk, 0, predecessorBuffer))
  if (!writeFile(predecessorFileId, first >> chunkBits, predecessorBuffer, 4 * statesPerChunk)) return false
  store<u32>(place, 0)
  freePredecessors(chunk)
  return true
}

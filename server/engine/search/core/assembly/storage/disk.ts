/**
 * Moves chunks of a compacted state table to and from disk. A chunk on disk has the address 0 in its directory. Only
 * full chunks are spilled, and only by the main thread while no other thread runs.
 * Keys are loaded back to be expanded. Predecessors never are: they are read one at a time, to build a trace.
 */
import { readFile, writeFile } from '../imports'
import { allocate, field_states, free, getField } from '../memory'
import { freePredecessors, readPredecessor } from '../predecessors'
import { chunkBits, chunkMask, extraChunkPointer, keyChunkPointer, size } from '../tables/keys'

/** Id of the file of predecessors, 4 bytes each. The id of a file of keys is its key size in bytes. */
const predecessorFile: u32 = 0
const chunkSize: u32 = 1 << chunkBits
const none: u32 = 0xffffffff

/** Address of a buffer for one chunk of predecessors in their on-disk form. */
let predecessorBuffer: u32 = 0
/** Read cache for one chunk of keys from disk: its address, its size, and its first state. */
let keyCache: u32 = 0
let keyCacheBytes: u32 = 0
let firstCachedState: u32 = none

/** Allocates the read buffers up front, so that reading works when memory is full. Call it after each new layout. */
export function prepareDisk(): void {
  if (predecessorBuffer === 0) predecessorBuffer = allocate(4 * chunkSize)
  else free(keyCache, keyCacheBytes)
  keyCacheBytes = load<u32>(getField(field_states)) << chunkBits
  keyCache = allocate(keyCacheBytes)
  firstCachedState = none
}

/** Address of a state's stored key. If the key is on disk, the next call may overwrite it. */
@inline
export function keyOfState(state: u32): u32 {
  const states = getField(field_states)
  const chunk = load<u32>(keyChunkPointer(states, state))
  return (chunk !== 0 ? chunk : readKeyChunk(state & ~chunkMask)) + (state & chunkMask) * load<u32>(states)
}

function readKeyChunk(first: u32): u32 {
  if (firstCachedState !== first) {
    firstCachedState = none
    readFile(keyCacheBytes >> chunkBits, first >> chunkBits, keyCache, keyCacheBytes)
    firstCachedState = first
  }
  return keyCache
}

/** State from which a state was found first; 0xffffffff for an initial state. */
export function predecessorOf(state: u32): u32 {
  const chunk = load<u32>(extraChunkPointer(getField(field_states), state))
  if (chunk !== 0) return readPredecessor(chunk, state & chunkMask)
  readFile(predecessorFile, state, predecessorBuffer, 4)
  return load<u32>(predecessorBuffer)
}

/** Moves the full chunks in a range of states to disk. They stay in memory if the disk is full. */
export function spillStates(from: u32, to: u32): void {
  const states = getField(field_states)
  const end = min(to, size(states))
  for (let first = (from + chunkMask) & ~chunkMask; first + chunkSize <= end; first += chunkSize) {
    if (!spillKeys(first, load<u32>(states)) || !spillPredecessors(first)) return
  }
}

/** Loads the keys of the states in [`from`, `to`) into memory. */
export function fetchStates(from: u32, to: u32): void {
  const states = getField(field_states)
  const end = min(to, size(states))
  for (let first = from & ~chunkMask; first < end; first += chunkSize) fetchKeys(first, load<u32>(states))
}

/**
 * Brings a chunk of keys into memory.
 *
 * @param first number of its first state
 * @param bytes size of a key
 * @returns `false` if it was there already
 */
export function fetchKeys(first: u32, bytes: u32): bool {
  const place = keyChunkPointer(getField(field_states), first)
  if (load<u32>(place) !== 0) return false
  const chunk = allocate(bytes << chunkBits)
  readFile(bytes, first >> chunkBits, chunk, bytes << chunkBits)
  store<u32>(place, chunk)
  return true
}

/** Moves a chunk of keys to disk; see {@link fetchKeys}. @returns `false` if the disk is full */
export function spillKeys(first: u32, bytes: u32): bool {
  const place = keyChunkPointer(getField(field_states), first)
  const chunk = load<u32>(place)
  if (chunk === 0) return true
  if (!writeFile(bytes, first >> chunkBits, chunk, bytes << chunkBits)) return false
  store<u32>(place, 0)
  free(chunk, bytes << chunkBits)
  return true
}

function spillPredecessors(first: u32): bool {
  const place = extraChunkPointer(getField(field_states), first)
  const chunk = load<u32>(place)
  if (chunk === 0) return true
  store<u32>(predecessorBuffer, readPredecessor(chunk, 0, predecessorBuffer))
  if (!writeFile(predecessorFile, first >> chunkBits, predecessorBuffer, 4 * chunkSize)) return false
  store<u32>(place, 0)
  freePredecessors(chunk)
  return true
}

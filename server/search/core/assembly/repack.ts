/**
 * Repacks the keys of all tables by a new layout, and rebuilds the indexes and fingerprints, because the hashes change.
 * That takes seconds for a large table, so it is done piece by piece. Until the last piece is done, no table can be
 * searched for a key.
 */
import { beginFingerprints, fingerprintPiece } from './storage/compacting'
import { fetchKeys, spillKeys } from './storage/disk'
import { freeCombinations, groupBefore, storedKey, takeKey } from './tables/combinations'
import { isCompact } from './tables/fingerprints'
import { chunkBits, copyKey, entry, leaveChunk, moveChunk, size } from './tables/keys'
import { noKey, repackKey } from './tables/layout'
import { allocate, field_components, field_configuration, field_configurationBytes, field_configurations, field_keyBytes, field_states, field_words, get } from './memory'
import { clearPart, indexKeys, partCount } from './tables/parts'

/** Number of keys in a piece, and number of index parts that are emptied in one. */
const keysOfPiece: u32 = 32 << chunkBits
const partsOfPiece: u32 = 4

/** Address of two keys that this thread uses temporarily. */
let scratch: u32 = 0

/** Number of words in a state's key by the layout before. */
let wordsBefore: u32 = 0
/** Current table, number of components in its keys, and size of a key by the old and by the new layout, in bytes. */
let table: u32 = 0
let components: u32 = 0
let bytesBefore: u32 = 0
let bytes: u32 = 0
/**
 * Progress in the current table: number of repacked keys, of emptied index parts, and of keys that are back in the
 * index.
 */
let packed: u32 = 0
let emptied: u32 = 0
let indexed: u32 = 0

/** Allocates the memory of this thread. */
export function prepareRepack(): void {
  scratch = allocate(8192 + 16)
}

/**
 * Begins with the table of configurations; that of the states follows.
 *
 * @param words number of words in a state's key by the layout before
 */
export function beginRepack(words: u32): void {
  wordsBefore = words
  take(get(field_configurations), get(field_configuration), get(field_configurationBytes))
}

function take(next: u32, count: u32, bytesFromNow: u32): void {
  table = next
  components = count
  bytesBefore = load<u32>(next)
  bytes = bytesFromNow
  store<u32>(next, bytes)
  packed = 0
  emptied = 0
  indexed = 0
  if (hasFingerprints()) beginFingerprints()
}

/** Has the current table fingerprints in place of an index? */
function hasFingerprints(): bool {
  return table === get(field_states) && isCompact()
}

/** Repacks the next piece. @returns `true` if everything is done */
export function repackKeys(): bool {
  const keys = size(table)
  if (packed < keys) {
    const end = min(keys, packed + keysOfPiece)
    for (; packed < end; packed = min(end, packed + (1 << chunkBits))) repackChunk(packed, min(end - packed, 1 << chunkBits))
  } else if (hasFingerprints()) {
    if (fingerprintPiece() === 0) return endTable()
  } else if (emptied < partCount) {
    const end = emptied + partsOfPiece
    for (; emptied < end; emptied++) clearPart(table, emptied)
  } else if (indexed < keys) {
    const end = min(keys, indexed + keysOfPiece)
    indexKeys(table, indexed, end)
    indexed = end
  } else return endTable()
  return false
}

/** Goes on with the next table. @returns `true` if there is none */
function endTable(): bool {
  if (table === get(field_states)) {
    freeCombinations(groupBefore)
    return true
  }
  take(get(field_states), get(field_components), get(field_keyBytes))
  return false
}

function repackChunk(first: u32, count: u32): void {
  const wasOnDisk = hasFingerprints() && fetchKeys(first, bytesBefore)
  const old = bytes === bytesBefore ? entry(table, first) : moveChunk(table, first, bytes)
  const chunk = entry(table, first)
  for (let i: u32 = 0; i < count; i++) repackAt(old + i * bytesBefore, chunk + i * bytes)
  if (chunk !== old) leaveChunk(table, first, old, bytesBefore)
  if (wasOnDisk) spillKeys(first, bytes)
}

function repackAt(from: u32, to: u32): void {
  if (load<u32>(from) === noKey) {
    store<u32>(to, noKey)
    return
  }
  const isState = table === get(field_states)
  if (isState) takeKey(groupBefore, from, bytesBefore, wordsBefore, scratch + 4096)
  else copyKey(from, scratch + 4096, bytesBefore)
  repackKey(scratch + 4096, components, get(field_words), scratch)
  copyKey(isState ? storedKey(scratch) : scratch, to, bytes)
}

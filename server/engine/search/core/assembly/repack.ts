/**
 * Repacks the keys of all tables into a new layout, and rebuilds the indexes and fingerprints, because the hashes
 * change. That takes seconds for a large table, so it runs in pieces, which all threads can share. No table supports
 * look-ups until the last piece is done.
 */
import { beginFingerprints, fingerprintPiece } from './storage/compacting'
import { fetchKeys, spillKeys } from './storage/disk'
import { freeCombinations, previousGroup, storedKey, expandKey } from './tables/combinations'
import { isCompact } from './tables/fingerprints'
import { chunkBits, copyKey, keyAddress, freeReplacedChunk, replaceChunk, size } from './tables/keys'
import { noKey, repackKey } from './tables/layout'
import { allocate, field_components, field_configuration, field_configurationBytes, field_configurations, field_keyBytes, field_states, field_keyWords, getField, repacking } from './memory'
import { clearSegment, indexKeys, segmentCount } from './tables/hashIndex'
import { thisThread } from './predecessors'

/** Work per thread in one piece: keys to repack or index, or hash index segments to clear. */
const keysPerPiece: u32 = 32 << chunkBits
const segmentsPerPiece: u32 = 4

/**
 * Byte offsets in the shared block `repacking`: the current table, its previous key size in bytes, and the previous
 * size of a state's key in words.
 */
const repacking_table: u32 = 0
const repacking_bytes: u32 = 4
const repacking_words: u32 = 8
/** The current piece: its stage, its half-open range of keys or segments, and its number of threads. */
const piece_stage: u32 = 12
const piece_from: u32 = 16
const piece_to: u32 = 20
const piece_threads: u32 = 24

/** Stages of repacking a table, in order. */
const packing: u32 = 0
const emptying: u32 = 1
const indexing: u32 = 2

/** Address of this thread's two scratch keys. */
let scratch: u32 = 0

/** Allocates this thread's scratch memory. */
export function prepareRepack(): void {
  scratch = allocate(8192 + 16)
}

/**
 * Starts repacking with the configuration table; the state table follows.
 *
 * @param words size of a state's key in the previous layout
 */
export function beginRepack(words: u32): void {
  store<u32>(repacking, words, repacking_words)
  beginTable(getField(field_configurations), getField(field_configurationBytes))
}

/** @param bytes size of a key in the new layout */
function beginTable(table: u32, bytes: u32): void {
  store<u32>(repacking, table, repacking_table)
  store<u32>(repacking, load<u32>(table), repacking_bytes)
  store<u32>(table, bytes)
  beginStage(packing)
  if (hasFingerprints()) beginFingerprints()
}

function beginStage(stage: u32): void {
  store<u32>(repacking, stage, piece_stage)
  store<u32>(repacking, 0, piece_to)
}

@inline
function currentTable(): u32 {
  return load<u32>(repacking, repacking_table)
}

/** Does the table being repacked use fingerprints instead of an index? */
function hasFingerprints(): bool {
  return currentTable() === getField(field_states) && isCompact()
}

/** Repacks the next piece, in this thread alone. @returns `true` if everything is done */
export function repackKeys(): bool {
  if (choosePiece(1)) sharePiece()
  else if (!hasFingerprints() || fingerprintPiece() === 0) return endTable()
  return false
}

/**
 * Chooses the next piece for several threads, all of which then have to call {@link sharePiece}.
 *
 * @returns `false` if the next step is {@link repackKeys}, for example because only the main thread reads the disk
 */
export function chooseSharedPiece(threads: u32): bool {
  return !hasFingerprints() && size(currentTable()) > keysPerPiece && choosePiece(threads)
}

/** Chooses the next piece of the current table. @returns `false` if there is none */
function choosePiece(threads: u32): bool {
  const stage = load<u32>(repacking, piece_stage)
  const from = load<u32>(repacking, piece_to)
  const end = stage === emptying ? segmentCount : size(currentTable())
  if (from === end) {
    if (stage === indexing || hasFingerprints()) return false
    beginStage(stage + 1)
    return choosePiece(threads)
  }
  store<u32>(repacking, from, piece_from)
  store<u32>(repacking, min(end, from + threads * (stage === emptying ? segmentsPerPiece : keysPerPiece)), piece_to)
  store<u32>(repacking, threads, piece_threads)
  return true
}

/** Does this thread's share of the current batch of repacking work. */
export function sharePiece(): void {
  const table = currentTable()
  const stage = load<u32>(repacking, piece_stage)
  const from = load<u32>(repacking, piece_from)
  const to = load<u32>(repacking, piece_to)
  const threads = load<u32>(repacking, piece_threads)
  if (stage === packing) {
    for (let first = from + (thisThread << chunkBits); first < to; first += threads << chunkBits) {
      repackChunk(table, first, min(to - first, 1 << chunkBits))
    }
  } else if (stage === emptying) {
    for (let segment = from + thisThread; segment < to; segment += threads) clearSegment(table, segment)
  } else indexKeys(table, from, to, thisThread, threads)
}

/** Moves on to the next table. @returns `true` if there is none */
function endTable(): bool {
  if (currentTable() === getField(field_states)) {
    freeCombinations(previousGroup)
    return true
  }
  beginTable(getField(field_states), getField(field_keyBytes))
  return false
}

function repackChunk(table: u32, first: u32, count: u32): void {
  const bytesBefore = load<u32>(repacking, repacking_bytes)
  const bytes = load<u32>(table)
  const wasOnDisk = hasFingerprints() && fetchKeys(first, bytesBefore)
  const old = bytes === bytesBefore ? keyAddress(table, first) : replaceChunk(table, first, bytes)
  const chunk = keyAddress(table, first)
  for (let i: u32 = 0; i < count; i++) repackAt(table, old + i * bytesBefore, bytesBefore, chunk + i * bytes)
  if (chunk !== old) freeReplacedChunk(table, first, old, bytesBefore)
  if (wasOnDisk) spillKeys(first, bytes)
}

function repackAt(table: u32, from: u32, bytesBefore: u32, to: u32): void {
  if (load<u32>(from) === noKey) {
    store<u32>(to, noKey)
    return
  }
  const isState = table === getField(field_states)
  if (isState) expandKey(previousGroup, from, bytesBefore, load<u32>(repacking, repacking_words), scratch + 4096)
  else copyKey(from, scratch + 4096, bytesBefore)
  repackKey(scratch + 4096, getField(isState ? field_components : field_configuration), getField(field_keyWords),
    scratch)
  copyKey(isState ? storedKey(scratch) : scratch, to, load<u32>(table))
}

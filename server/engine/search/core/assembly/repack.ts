/**
 * Repacks the keys of all tables into a new layout, and rebuilds the indexes and fingerprints, because the hashes
 * change. That takes seconds for a large table, so it runs in pieces, which all threads can share. No table supports
 * look-ups until the last piece is done.
 */
import { beginFingerprints, fingerprintPiece } from './storage/compacting'
import { fetchKeys, spillKeys } from './storage/disk'
import { freeCombinations, previousGroup, storedKey, expandKey } from './tables/combinations'
import { isStateTableCompacted } from './tables/fingerprints'
import { chunkBits, copyKey, keyAddress, freeReplacedChunk, replaceChunk, size } from './tables/keys'
import { unusedKeyMark, repackKey } from './tables/layout'
import { allocate, field_componentCount, field_configurationWidth, field_configurationBytes, field_configurationTable, field_keyBytes, field_stateTable, field_keyWords, getField, repackProgress } from './memory'
import { clearSegment, indexKeys, segmentCount } from './tables/hashIndex'
import { thisThreadIndex } from './predecessors'

/** Work per thread in one repacking step (piece): the keys to repack or index, or the index segments to clear. */
const keysPerPiece: u32 = 32 << chunkBits
const segmentsPerPiece: u32 = 4

/**
 * Byte offsets in the block `repackProgress`: the current table, its previous key size in bytes, and the previous
 * size of a state's key in words.
 */
const repacking_table: u32 = 0
const repacking_bytes: u32 = 4
const repacking_words: u32 = 8
/** Byte offsets that describe the current repacking step: its stage, its range of keys or segments, and its threads. */
const piece_stage: u32 = 12
const piece_from: u32 = 16
const piece_to: u32 = 20
const piece_threads: u32 = 24

/** Stages of repacking a table, in order. */
const stage_repackKeys: u32 = 0
const stage_clearIndex: u32 = 1
const stage_rebuildIndex: u32 = 2

/** Address of this thread's two scratch keys. */
let scratchKeys: u32 = 0

/** Allocates this thread's scratch memory. */
export function prepareRepack(): void {
  scratchKeys = allocate(8192 + 16)
}

/**
 * Starts repacking with the configuration table; the state table follows.
 *
 * @param words size of a state's key in the previous layout
 */
export function beginRepack(words: u32): void {
  store<u32>(repackProgress, words, repacking_words)
  beginTable(getField(field_configurationTable), getField(field_configurationBytes))
}

/** @param bytes size of a key in the new layout */
function beginTable(table: u32, bytes: u32): void {
  store<u32>(repackProgress, table, repacking_table)
  store<u32>(repackProgress, load<u32>(table), repacking_bytes)
  store<u32>(table, bytes)
  beginStage(stage_repackKeys)
  if (hasFingerprints()) beginFingerprints()
}

function beginStage(stage: u32): void {
  store<u32>(repackProgress, stage, piece_stage)
  store<u32>(repackProgress, 0, piece_to)
}

@inline
function currentTable(): u32 {
  return load<u32>(repackProgress, repacking_table)
}

/** Whether the table being repacked uses fingerprints instead of a hash index. */
function hasFingerprints(): bool {
  return currentTable() === getField(field_stateTable) && isStateTableCompacted()
}

/** Runs the next repacking step in this thread alone. @returns `true` once all tables are repacked */
export function repackKeys(): bool {
  if (choosePiece(1)) sharePiece()
  else if (!hasFingerprints() || fingerprintPiece() === 0) return endTable()
  return false
}

/**
 * Chooses the next range of keys or segments to repack in parallel. Every thread must then call {@link sharePiece}.
 *
 * @returns `false` if the next step is {@link repackKeys}, for example because only the main thread reads the disk
 */
export function chooseSharedPiece(threads: u32): bool {
  return !hasFingerprints() && size(currentTable()) > keysPerPiece && choosePiece(threads)
}

/** Chooses the next range of keys or segments to repack in the current table. @returns `false` if none is left */
function choosePiece(threads: u32): bool {
  const stage = load<u32>(repackProgress, piece_stage)
  const from = load<u32>(repackProgress, piece_to)
  const end = stage === stage_clearIndex ? segmentCount : size(currentTable())
  if (from === end) {
    if (stage === stage_rebuildIndex || hasFingerprints()) return false
    beginStage(stage + 1)
    return choosePiece(threads)
  }
  store<u32>(repackProgress, from, piece_from)
  store<u32>(repackProgress, min(end, from + threads * (stage === stage_clearIndex ? segmentsPerPiece : keysPerPiece)), piece_to)
  store<u32>(repackProgress, threads, piece_threads)
  return true
}

/** Does this thread's share of the current batch of repacking work. */
export function sharePiece(): void {
  const table = currentTable()
  const stage = load<u32>(repackProgress, piece_stage)
  const from = load<u32>(repackProgress, piece_from)
  const to = load<u32>(repackProgress, piece_to)
  const threads = load<u32>(repackProgress, piece_threads)
  if (stage === stage_repackKeys) {
    for (let first = from + (thisThreadIndex << chunkBits); first < to; first += threads << chunkBits) {
      repackChunk(table, first, min(to - first, 1 << chunkBits))
    }
  } else if (stage === stage_clearIndex) {
    for (let segment = from + thisThreadIndex; segment < to; segment += threads) clearSegment(table, segment)
  } else indexKeys(table, from, to, thisThreadIndex, threads)
}

/** Finishes repacking the current table, and starts on the next. @returns `true` if no table is left */
function endTable(): bool {
  if (currentTable() === getField(field_stateTable)) {
    freeCombinations(previousGroup)
    return true
  }
  beginTable(getField(field_stateTable), getField(field_keyBytes))
  return false
}

function repackChunk(table: u32, first: u32, count: u32): void {
  const bytesBefore = load<u32>(repackProgress, repacking_bytes)
  const bytes = load<u32>(table)
  const wasOnDisk = hasFingerprints() && fetchKeys(first, bytesBefore)
  const old = bytes === bytesBefore ? keyAddress(table, first) : replaceChunk(table, first, bytes)
  const chunk = keyAddress(table, first)
  for (let i: u32 = 0; i < count; i++) repackStoredKey(table, old + i * bytesBefore, bytesBefore, chunk + i * bytes)
  if (chunk !== old) freeReplacedChunk(table, first, old, bytesBefore)
  if (wasOnDisk) spillKeys(first, bytes)
}

function repackStoredKey(table: u32, from: u32, bytesBefore: u32, to: u32): void {
  if (load<u32>(from) === unusedKeyMark) {
    store<u32>(to, unusedKeyMark)
    return
  }
  const isState = table === getField(field_stateTable)
  if (isState) expandKey(previousGroup, from, bytesBefore, load<u32>(repackProgress, repacking_words), scratchKeys + 4096)
  else copyKey(from, scratchKeys + 4096, bytesBefore)
  repackKey(scratchKeys + 4096, getField(isState ? field_componentCount : field_configurationWidth), getField(field_keyWords),
    scratchKeys)
  copyKey(isState ? storedKey(scratchKeys) : scratchKeys, to, load<u32>(table))
}

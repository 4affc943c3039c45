/**
 * The successor buffer. Successors are looked up in the state table in batches, so that their cache misses overlap.
 * Their order is preserved.
 */
import { storedKey } from './tables/combinations'
import { flag_satisfiesWithin, lastFoundFlags, isOutsideWithin, lookUpConfiguration, unknownId } from './tables/configurations'
import { repackKey } from './tables/layout'
import { allocate, field_hasWithin, field_insideSet, field_componentCount, field_layoutVersion, field_maxInFlight, field_stateTable, field_keyWords, free, getField, header } from './memory'
import { hashOf, size } from './tables/keys'
import { resetNoOpCache } from './tables/noOpMessages'
import { hasProjection } from './tables/projections'
import { countExpansionForRecentCache, clearRecentStates, maySkipKnownSuccessors, isRecentState, clearRecentIfLayoutChanged } from './tables/recent'
import { isSingleThreaded, countSuccessors, countOutsideWithin, generated, stateKey } from './thread'

/** Byte offsets in the record of a buffered successor. Its key follows, and then one word of padding. */
export const successor_parent: u32 = 0
export const successor_kind: u32 = 4
export const successor_a: u32 = 8
export const successor_b: u32 = 12
/** Configuration ids of the parent and of the successor; {@link unknownId} if they have not been looked up. */
export const successor_parentConfiguration: u32 = 16
export const successor_configuration: u32 = 20
export const successor_hash: u32 = 24
export const successor_isDeferred: u32 = 28
/**
 * Offsets of two counts, set only in a state's first buffered successor: the state's successors that were skipped
 * because they had been looked up recently, and those skipped because `within` excludes them.
 */
export const successor_skipped: u32 = 32
export const successor_skippedOutside: u32 = 36
/** Offset of the flags of the successor's configuration, which are 0 until predicates have been evaluated for it. */
export const successor_flags: u32 = 40
/** Address to prefetch: first the hash slot, then the first key to compare; 0 if there is none. */
export const successor_prefetch: u32 = 44
export const successor_key: u32 = 48

/** Number of buffered successors that are looked up together. */
export const lookUpBatchSize: u32 = 64
/** Maximum number of buffered successors. If one state has more, the buffer is flushed during the expansion. */
const maxBufferedSuccessors: u32 = 4096

/** Current capacity of the successor buffer. It starts small, because few states have many successors. */
export let bufferCapacity: u32 = 256
/** Address of the successor buffer, and the size of one record in bytes. */
export let successorBuffer: u32 = 0
export let successorBytes: u32 = 0
/** Number of buffered successors that wait to be looked up. */
export let bufferedCount: u32 = 0
/** Address of the successor record that is being filled, just after the buffered records. */
export let successor: u32 = 0
/** Number of successors in the batch that is being looked up. */
export let flushingCount: u32 = 0
/** Number of the current state's successors that were not buffered; see {@link successor_skipped}. */
let skippedKnownCount: u32 = 0
let skippedOutsideCount: u32 = 0
/** Address of this thread's scratch key. */
export let scratchKey: u32 = 0

export function prepareSuccessorBuffer(): void {
  scratchKey = allocate(8192)
}

/** Reallocates the successor buffer if the size of keys has changed. The buffer must be empty. */
export function ensureSuccessorBuffer(): void {
  clearRecentIfLayoutChanged()
  const bytes = successor_key + ((getField(field_keyWords) + 1) << 2)
  if (bytes === successorBytes) return
  successorBytes = bytes
  successorBuffer = allocate(successorBytes * (bufferCapacity + 1))
  successor = successorBuffer
}

/** Doubles the successor buffer. @returns `false` if it already has the maximum size */
export function growSuccessorBuffer(): bool {
  if (bufferCapacity === maxBufferedSuccessors) return false
  const old = successorBuffer
  const bytes = successorBytes * (bufferCapacity + 1)
  bufferCapacity <<= 1
  successorBuffer = allocate(successorBytes * (bufferCapacity + 1))
  memory.copy(successorBuffer, old, bytes)
  successor = successorBuffer + bufferedCount * successorBytes
  free(old, bytes)
  return true
}

/** Drops the pointer to the successor buffer, because a restored checkpoint has overwritten the buffer's memory. */
export function resetSuccessorBuffer(): void {
  successorBytes = 0
  resetNoOpCache()
}

/**
 * Adds the successor that was just written to the buffer, unless its look-up is unnecessary.
 * @returns `false` if the combination of its grouped components has no id yet (see tables/combinations.ts)
 */
@inline
export function bufferSuccessor(): bool {
  const key = successor + successor_key
  if (getField(field_hasWithin) && !maySatisfyWithin(key)) {
    skippedOutsideCount++
    return true
  }
  const stored = storedKey(key)
  if (stored === 0) return false
  const hash = hashOf(getField(field_stateTable), stored)
  if (isRecentState(key, hash)) {
    skippedKnownCount++
    return true
  }
  store<u32>(successor, hash, successor_hash)
  store<u32>(successor, 0, successor_isDeferred)
  store<u32>(successor, 0, successor_skipped)
  store<u32>(successor, 0, successor_skippedOutside)
  bufferedCount++
  successor += successorBytes
  return true
}

/** Counts self-loops of the current state without buffering them. @returns `false` if they must be buffered */
@inline
export function skipSelfLoops(count: u32): bool {
  // With a limit on messages in flight, even a self-loop may count as cut, because an initial state can exceed it.
  if (!maySkipKnownSuccessors() || getField(field_maxInFlight) !== 0xffffffff) return false
  skippedKnownCount += count
  return true
}

/**
 * Looks up the configuration (the state without its mailboxes) of the successor that was just written, unless the
 * successor is known to satisfy `within`.
 * @param key the successor's key
 * @returns `false` if the successor can be skipped, because `within` is known to exclude its configuration
 */
@inline
function maySatisfyWithin(key: u32): bool {
  if (hasProjection(getField(field_insideSet), key)) {
    store<u32>(successor, unknownId, successor_configuration)
    store<u32>(successor, flag_satisfiesWithin, successor_flags)
    return true
  }
  store<u32>(successor, lookUpConfiguration(key), successor_configuration)
  store<u32>(successor, lastFoundFlags, successor_flags)
  return !isOutsideWithin(lastFoundFlags) || !maySkipKnownSuccessors()
}

/** Resets the counts of skipped successors before the next state is expanded. */
export function resetSkippedCounts(): void {
  countExpansionForRecentCache(generated)
  skippedKnownCount = 0
  skippedOutsideCount = 0
}

/**
 * Counts the successors of the current state that were not buffered.
 * @param first buffer index of the state's first successor, if it has one
 */
export function recordSkippedCounts(first: u32): void {
  if ((skippedKnownCount | skippedOutsideCount) === 0) return
  // If the state is deferred later, the main thread counts all its successors again. So store these counts with the
  // first buffered successor, which is dropped in that case.
  if (isSingleThreaded || bufferedCount <= first) countSkipped(skippedKnownCount, skippedOutsideCount)
  else {
    store<u32>(successorBuffer + first * successorBytes, skippedKnownCount, successor_skipped)
    store<u32>(successorBuffer + first * successorBytes, skippedOutsideCount, successor_skippedOutside)
  }
}

@inline
export function countSkipped(known: u32, outside: u32): void {
  countSuccessors(known + outside)
  if (outside !== 0) countOutsideWithin(outside)
}

/** Drops the buffered successors from index `count` on. */
export function truncateBuffer(count: u32): void {
  bufferedCount = count
  successor = successorBuffer + count * successorBytes
}

/** Repacks the keys of the current state and of the buffered successors after the bit layout has changed. */
export function repackSuccessors(): void {
  const words = getField(field_keyWords)
  const components = getField(field_componentCount)
  store<u32>(header + field_layoutVersion, getField(field_layoutVersion) + 1)
  clearRecentStates()
  memory.copy(scratchKey, stateKey, 4096)
  repackKey(scratchKey, components, words, stateKey)
  if (successorBytes === 0) return
  const old = successorBuffer
  const oldBytes = successorBytes
  successorBytes = successor_key + ((words + 1) << 2)
  successorBuffer = allocate(successorBytes * (bufferCapacity + 1))
  const count = max(flushingCount, bufferedCount + 1)
  for (let i: u32 = 0; i < count; i++) {
    const from = old + i * oldBytes
    const to = successorBuffer + i * successorBytes
    memory.copy(to, from, successor_key)
    memory.copy(scratchKey, from + successor_key, oldBytes - successor_key)
    repackKey(scratchKey, components, words, to + successor_key)
    // Only the successor that is being written can have a combination of grouped components without an id.
    const stored = storedKey(to + successor_key)
    if (stored !== 0) store<u32>(to, hashOf(getField(field_stateTable), stored), successor_hash)
  }
  successor = successorBuffer + bufferedCount * successorBytes
  free(old, oldBytes * (bufferCapacity + 1))
}

/** Takes all successors out of the buffer for look-up. @returns the number of successors */
export function beginFlush(): u32 {
  flushingCount = bufferedCount
  truncateBuffer(0)
  return flushingCount
}

/** Ends the look-up of the successors that {@link beginFlush} took. */
export function endFlush(): void {
  flushingCount = 0
}

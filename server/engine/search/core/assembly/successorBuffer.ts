/**
 * The successor buffer. Successors are looked up in the state table in batches, so that their cache misses overlap.
 * Their order is preserved.
 */
import { storedKey } from './tables/combinations'
import { foundFlags, isOutside, lookUpConfiguration, unknownId } from './tables/configurations'
import { repackKey } from './tables/layout'
import { allocate, field_bounded, field_components, field_layoutVersion, field_maxInFlight, field_states, field_keyWords, free, getField, header } from './memory'
import { hashOf, size } from './tables/keys'
import { resetNoOpCache } from './tables/noOpMessages'
import { countForRecent, forgetRecent, maySkipKnownSuccessors, isRecent, refreshRecent } from './tables/recent'
import { isSingleThreaded, countGenerated, countOutside, generated, stateKey } from './thread'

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
 * Set in the first buffered successor of a state: how many of the state's successors were not buffered because they
 * were looked up recently, and how many because they are outside `within`.
 */
export const successor_skipped: u32 = 32
export const successor_skippedOutside: u32 = 36
/** Flags of the successor's configuration; 0 if it is not judged. */
export const successor_flags: u32 = 40
/** Address to prefetch: first the hash slot, then the first key to compare; 0 if there is none. */
export const successor_prefetch: u32 = 44
export const successor_key: u32 = 48

/** Number of buffered successors that are looked up together. */
export const lookUpBatchSize: u32 = 64
/** Maximum number of buffered successors. If one state has more, they are looked up in parts. */
const maxBuffered: u32 = 4096

/** Current capacity of the successor buffer. It starts small, because few states have many successors. */
export let bufferCapacity: u32 = 256
/** Address of the successor buffer, and the size of one record in bytes. */
export let successorBuffer: u32 = 0
export let successorBytes: u32 = 0
/** Number of buffered successors that wait to be looked up. */
export let bufferedCount: u32 = 0
/** Address of the successor record that is being filled. It follows the buffered ones. */
export let successor: u32 = 0
/** Number of successors in the batch that is being looked up. */
export let flushingCount: u32 = 0
/** Number of the current state's successors that were not buffered; see {@link successor_skipped}. */
let skipped: u32 = 0
let skippedOutside: u32 = 0
/** Address of this thread's scratch key. */
export let scratchKey: u32 = 0

export function prepareSuccessorBuffer(): void {
  scratchKey = allocate(8192)
}

/** Reallocates the successor buffer if the size of keys has changed. The buffer must be empty. */
export function ensureSuccessorBuffer(): void {
  refreshRecent()
  const bytes = successor_key + ((getField(field_keyWords) + 1) << 2)
  if (bytes === successorBytes) return
  successorBytes = bytes
  successorBuffer = allocate(successorBytes * (bufferCapacity + 1))
  successor = successorBuffer
}

/** Doubles the successor buffer. @returns `false` if it already has the maximum size */
export function growSuccessorBuffer(): bool {
  if (bufferCapacity === maxBuffered) return false
  const old = successorBuffer
  const bytes = successorBytes * (bufferCapacity + 1)
  bufferCapacity <<= 1
  successorBuffer = allocate(successorBytes * (bufferCapacity + 1))
  memory.copy(successorBuffer, old, bytes)
  successor = successorBuffer + bufferedCount * successorBytes
  free(old, bytes)
  return true
}

/** Forgets the successor buffer, because a restored checkpoint has overwritten its memory. */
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
  if (getField(field_bounded) && !mayBeInsideBound(key)) {
    skippedOutside++
    return true
  }
  const stored = storedKey(key)
  if (stored === 0) return false
  const hash = hashOf(getField(field_states), stored)
  if (isRecent(key, hash)) {
    skipped++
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
export function skipLoops(count: u32): bool {
  // With a limit on messages in flight, even a self-loop may be cut: an initial state can exceed the limit.
  if (!maySkipKnownSuccessors() || getField(field_maxInFlight) !== 0xffffffff) return false
  skipped += count
  return true
}

/**
 * Looks up the configuration (the state without its mailboxes) of the successor that was just written.
 * @param key the successor's key
 * @returns `false` if it is known to be outside `within`
 */
@inline
function mayBeInsideBound(key: u32): bool {
  store<u32>(successor, lookUpConfiguration(key), successor_configuration)
  store<u32>(successor, foundFlags, successor_flags)
  return !isOutside(foundFlags) || !maySkipKnownSuccessors()
}

/** Prepares for the successors of the next state. */
export function beginState(): void {
  countForRecent(generated)
  skipped = 0
  skippedOutside = 0
}

/**
 * Counts the successors of the current state that were not buffered.
 * @param first buffer index of the state's first successor, if it has one
 */
export function endState(first: u32): void {
  if ((skipped | skippedOutside) === 0) return
  // If the state is deferred later, the main thread counts all its successors again. So store these counts with the
  // first buffered successor, which is dropped in that case.
  if (isSingleThreaded || bufferedCount <= first) countSkipped(skipped, skippedOutside)
  else {
    store<u32>(successorBuffer + first * successorBytes, skipped, successor_skipped)
    store<u32>(successorBuffer + first * successorBytes, skippedOutside, successor_skippedOutside)
  }
}

@inline
export function countSkipped(known: u32, outside: u32): void {
  countGenerated(known + outside)
  if (outside !== 0) countOutside(outside)
}

/** Drops the buffered successors from index `count` on. */
export function truncateBuffer(count: u32): void {
  bufferedCount = count
  successor = successorBuffer + count * successorBytes
}

/** Repacks the keys of the current state and of the buffered successors after the bit layout has changed. */
export function repackSuccessors(): void {
  const words = getField(field_keyWords)
  const components = getField(field_components)
  store<u32>(header + field_layoutVersion, getField(field_layoutVersion) + 1)
  forgetRecent()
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
    if (stored !== 0) store<u32>(to, hashOf(getField(field_states), stored), successor_hash)
  }
  successor = successorBuffer + bufferedCount * successorBytes
  free(old, oldBytes * (bufferCapacity + 1))
}

/** Takes all successors out of the buffer, to look them up. @returns their number */
export function beginFlush(): u32 {
  flushingCount = bufferedCount
  truncateBuffer(0)
  return flushingCount
}

/** Ends the look-up of the successors that {@link beginFlush} took. */
export function endFlush(): void {
  flushingCount = 0
}

/**
 * The successor buffer. Successors are looked up in the state table in batches, so that their cache misses overlap.
 * Their order is preserved.
 */
import { storedKey } from './tables/combinations'
import { foundFlags, isOutside, lookUp, unknown } from './tables/configurations'
import { repackKey } from './tables/layout'
import { allocate, field_bounded, field_components, field_layouts, field_maxInFlight, field_states, field_words, free, get, header } from './memory'
import { hashOf, size } from './tables/keys'
import { forgetQuiet } from './tables/quiet'
import { countForRecent, forgetRecent, isEnough, isRecent, refreshRecent } from './tables/recent'
import { alone, countGenerated, countOutside, generated, stateKey } from './thread'

/** Byte offsets in the record of a buffered successor. Its key follows, and then one word of padding. */
export const row_parent: u32 = 0
export const row_kind: u32 = 4
export const row_a: u32 = 8
export const row_b: u32 = 12
/** Configuration ids of the parent and of the successor; {@link unknown} if they have not been looked up. */
export const row_before: u32 = 16
export const row_configuration: u32 = 20
export const row_hash: u32 = 24
export const row_putOff: u32 = 28
/**
 * Set in the first buffered successor of a state: how many of the state's successors were not buffered because they
 * were looked up recently, and how many because they are outside `within`.
 */
export const row_skipped: u32 = 32
export const row_skippedOutside: u32 = 36
/** Flags of the successor's configuration; 0 if it is not judged. */
export const row_flags: u32 = 40
/** Address to prefetch: first the hash slot, then the first key to compare; 0 if there is none. */
export const row_place: u32 = 44
export const row_key: u32 = 48

/** Number of buffered successors that are looked up together. */
export const batch: u32 = 64
/** Maximum number of buffered successors. If one state has more, they are looked up in parts. */
const maxRows: u32 = 4096

/** Current capacity of the successor buffer. It starts small, because few states have many successors. */
export let room: u32 = 256
/** Address of the successor buffer, and the size of one record in bytes. */
export let rows: u32 = 0
export let rowBytes: u32 = 0
/** Number of buffered successors that wait to be looked up. */
export let rowCount: u32 = 0
/** Address of the successor record that is being filled. It follows the buffered ones. */
export let row: u32 = 0
/** Number of successors in the batch that is being looked up. */
export let settling: u32 = 0
/** Number of the current state's successors that were not buffered; see {@link row_skipped}. */
let skipped: u32 = 0
let skippedOutside: u32 = 0
/** Address of this thread's scratch key. */
export let spareKey: u32 = 0

export function prepareRows(): void {
  spareKey = allocate(8192)
}

/** Reallocates the successor buffer if the size of keys has changed. The buffer must be empty. */
export function furnishRows(): void {
  refreshRecent()
  const bytes = row_key + ((get(field_words) + 1) << 2)
  if (bytes === rowBytes) return
  rowBytes = bytes
  rows = allocate(rowBytes * (room + 1))
  row = rows
}

/** Doubles the successor buffer. @returns `false` if it already has the maximum size */
export function makeRoomForRows(): bool {
  if (room === maxRows) return false
  const old = rows
  const bytes = rowBytes * (room + 1)
  room <<= 1
  rows = allocate(rowBytes * (room + 1))
  memory.copy(rows, old, bytes)
  row = rows + rowCount * rowBytes
  free(old, bytes)
  return true
}

/** Forgets the successor buffer, because a restored checkpoint has overwritten its memory. */
export function forgetRows(): void {
  rowBytes = 0
  forgetQuiet()
}

/**
 * Adds the successor that was just written to the buffer, unless its look-up is unnecessary.
 * @returns `false` if the combination of its grouped components has no id yet (see tables/combinations.ts)
 */
@inline
export function keepRow(): bool {
  const key = row + row_key
  if (get(field_bounded) && !isKept(key)) {
    skippedOutside++
    return true
  }
  const stored = storedKey(key)
  if (stored === 0) return false
  const hash = hashOf(get(field_states), stored)
  if (isRecent(key, hash)) {
    skipped++
    return true
  }
  store<u32>(row, hash, row_hash)
  store<u32>(row, 0, row_putOff)
  store<u32>(row, 0, row_skipped)
  store<u32>(row, 0, row_skippedOutside)
  rowCount++
  row += rowBytes
  return true
}

/** Counts self-loops of the current state without buffering them. @returns `false` if they must be buffered */
@inline
export function skipLoops(count: u32): bool {
  // With a limit on messages in flight, even a self-loop may be cut: an initial state can exceed the limit.
  if (!isEnough() || get(field_maxInFlight) !== 0xffffffff) return false
  skipped += count
  return true
}

/**
 * Looks up the configuration (the state without its mailboxes) of the successor that was just written.
 * @param key the successor's key
 * @returns `false` if it is known to be outside `within`
 */
@inline
function isKept(key: u32): bool {
  store<u32>(row, lookUp(key), row_configuration)
  store<u32>(row, foundFlags, row_flags)
  return !isOutside(foundFlags) || !isEnough()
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
  if (alone || rowCount <= first) countSkipped(skipped, skippedOutside)
  else {
    store<u32>(rows + first * rowBytes, skipped, row_skipped)
    store<u32>(rows + first * rowBytes, skippedOutside, row_skippedOutside)
  }
}

@inline
export function countSkipped(known: u32, outside: u32): void {
  countGenerated(known + outside)
  if (outside !== 0) countOutside(outside)
}

/** Drops the buffered successors from index `count` on. */
export function dropRows(count: u32): void {
  rowCount = count
  row = rows + count * rowBytes
}

/** Repacks the keys of the current state and of the buffered successors after the bit layout has changed. */
export function repackRows(): void {
  const words = get(field_words)
  const components = get(field_components)
  store<u32>(header + field_layouts, get(field_layouts) + 1)
  forgetRecent()
  memory.copy(spareKey, stateKey, 4096)
  repackKey(spareKey, components, words, stateKey)
  if (rowBytes === 0) return
  const old = rows
  const oldBytes = rowBytes
  rowBytes = row_key + ((words + 1) << 2)
  rows = allocate(rowBytes * (room + 1))
  const count = max(settling, rowCount + 1)
  for (let i: u32 = 0; i < count; i++) {
    const from = old + i * oldBytes
    const to = rows + i * rowBytes
    memory.copy(to, from, row_key)
    memory.copy(spareKey, from + row_key, oldBytes - row_key)
    repackKey(spareKey, components, words, to + row_key)
    // Only the successor that is being written can have a combination of grouped components without an id.
    const stored = storedKey(to + row_key)
    if (stored !== 0) store<u32>(to, hashOf(get(field_states), stored), row_hash)
  }
  row = rows + rowCount * rowBytes
  free(old, oldBytes * (room + 1))
}

/** Takes all successors out of the buffer, to look them up. @returns their number */
export function takeRows(): u32 {
  settling = rowCount
  dropRows(0)
  return settling
}

/** Ends the look-up of the successors that {@link takeRows} took. */
export function leaveRows(): void {
  settling = 0
}

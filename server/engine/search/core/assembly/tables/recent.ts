/**
 * This thread's cache of recently looked-up states. Nearby steps often lead to the same state, whose look-up can then
 * be skipped. It holds only states that neither `within` nor a limit excludes.
 */
import { forgetConfigurations } from './configurations'
import { allocate, field_layoutVersion, field_maxStates, field_steps, field_keyWords, getField } from '../memory'

let recentKeys: u32 = 0
const recentBytes: u32 = 1 << 18
const maxWords: u32 = 4
/** Layout version of the keys in the cache. */
let layoutVersion: u32 = 0
/** Whether to use the cache is reconsidered after every this many expanded states. */
const statesPerWindow: u32 = 4096
/** The cache is used only if states average this many successors. With fewer, most are new, so it would not pay. */
const minSuccessorsPerState: u32 = 3
let isUsed: bool = true
/** States expanded in the current window, and this thread's successor count when the window began. */
let expandedInWindow: u32 = 0
let generatedBefore: f64 = 0

export function prepareRecent(): void {
  recentKeys = allocate(recentBytes)
  forgetRecent()
}

/** Empties the cache by filling it with a word that no key starts with. */
export function forgetRecent(): void {
  memory.fill(recentKeys, 0xff, recentBytes)
  forgetConfigurations()
  layoutVersion = getField(field_layoutVersion)
}

/** Empties the cache if the layout has changed. */
export function refreshRecent(): void {
  if (layoutVersion !== getField(field_layoutVersion)) forgetRecent()
}

/** Counts a state that is expanded. @param generated number of this thread's successors so far */
@inline
export function countForRecent(generated: f64): void {
  if (++expandedInWindow < statesPerWindow) return
  isUsed = generated - generatedBefore >= minSuccessorsPerState * statesPerWindow
  expandedInWindow = 0
  generatedBefore = generated
}

/** Address of the cache entry for a hash. An entry has 8 or 16 bytes, depending on the size of a key. */
@inline
function slotAddressOf(hash: u32): u32 {
  const shift: u32 = getField(field_keyWords) <= 2 ? 3 : 4
  return recentKeys + ((hash << shift) & (recentBytes - 1))
}

/** Is a key in the cache, and may its successor be skipped? Reads four bytes after the key. */
@inline
export function isRecent(key: u32, hash: u32): bool {
  if (!isUsed) return false
  const place = slotAddressOf(hash)
  if (load<u64>(place) !== load<u64>(key)) return false
  return (getField(field_keyWords) <= 2 || load<u64>(place, 8) === load<u64>(key, 8)) &&
    getField(field_keyWords) <= maxWords && maySkipKnownSuccessors()
}

/** Whether known successors may be skipped early. Not if step properties or a state limit need every transition. */
@inline
export function maySkipKnownSuccessors(): bool {
  return getField(field_maxStates) === 0xffffffff && getField(field_steps) === 0
}

@inline
export function noteRecent(key: u32, hash: u32): void {
  if (!isUsed || getField(field_keyWords) > maxWords) return
  const place = slotAddressOf(hash)
  store<u64>(place, load<u64>(key))
  if (getField(field_keyWords) > 2) store<u64>(place, load<u64>(key, 8), 8)
}

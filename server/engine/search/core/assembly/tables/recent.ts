/**
 * This thread's cache of recently looked-up states. Nearby steps often lead to the same state, whose look-up can then
 * be skipped. States that `within` or a limit excludes are never cached.
 */
import { forgetConfigurations } from './configurations'
import { allocate, field_layoutVersion, field_maxStates, field_stepCache, field_keyWords, getField } from '../memory'

let recentKeys: u32 = 0
const recentCacheBytes: u32 = 1 << 18
const maxCachedKeyWords: u32 = 4
/** Layout version of the keys in the cache. */
let layoutVersion: u32 = 0
/** After each window of this many expanded states, the thread decides again whether to use the cache. */
const statesPerWindow: u32 = 4096
/** The cache is used only if states average this many successors. With fewer, most successors are new states. */
const minSuccessorsPerState: u32 = 3
let isCacheEnabled: bool = true
/** States expanded in the current window, and this thread's successor count when the window began. */
let expandedInWindow: u32 = 0
let successorsAtWindowStart: f64 = 0

export function allocateRecentStates(): void {
  recentKeys = allocate(recentCacheBytes)
  clearRecentStates()
}

/** Empties the cache by filling it with a word that no key starts with. */
export function clearRecentStates(): void {
  memory.fill(recentKeys, 0xff, recentCacheBytes)
  forgetConfigurations()
  layoutVersion = getField(field_layoutVersion)
}

/** Empties the cache of recent states if the bit layout of keys has changed. */
export function clearRecentIfLayoutChanged(): void {
  if (layoutVersion !== getField(field_layoutVersion)) clearRecentStates()
}

/** Counts an expanded state, and periodically turns the cache on or off. @param generated successors so far */
@inline
export function countExpansionForRecentCache(generated: f64): void {
  if (++expandedInWindow < statesPerWindow) return
  isCacheEnabled = generated - successorsAtWindowStart >= minSuccessorsPerState * statesPerWindow
  expandedInWindow = 0
  successorsAtWindowStart = generated
}

/** Address of the cache entry for a hash. An entry has 8 or 16 bytes, depending on the size of a key. */
@inline
function slotAddressOf(hash: u32): u32 {
  const shift: u32 = getField(field_keyWords) <= 2 ? 3 : 4
  return recentKeys + ((hash << shift) & (recentCacheBytes - 1))
}

/** Whether a successor was looked up recently and may be skipped. Reads four bytes past the key. */
@inline
export function isRecentState(key: u32, hash: u32): bool {
  if (!isCacheEnabled) return false
  const place = slotAddressOf(hash)
  if (load<u64>(place) !== load<u64>(key)) return false
  return (getField(field_keyWords) <= 2 || load<u64>(place, 8) === load<u64>(key, 8)) &&
    getField(field_keyWords) <= maxCachedKeyWords && maySkipKnownSuccessors()
}

/** Whether visited successors may be skipped early. Step properties and a state limit need every transition. */
@inline
export function maySkipKnownSuccessors(): bool {
  return getField(field_maxStates) === 0xffffffff && getField(field_stepCache) === 0
}

@inline
export function cacheRecentState(key: u32, hash: u32): void {
  if (!isCacheEnabled || getField(field_keyWords) > maxCachedKeyWords) return
  const place = slotAddressOf(hash)
  store<u64>(place, load<u64>(key))
  if (getField(field_keyWords) > 2) store<u64>(place, load<u64>(key, 8), 8)
}

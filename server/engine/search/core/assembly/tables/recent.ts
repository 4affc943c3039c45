/**
 * This thread's cache of recently looked-up states. Nearby steps often lead to the same state, whose look-up can then
 * be skipped. It holds only states that neither `within` nor a limit excludes.
 */
import { forgetConfigurations } from './configurations'
import { allocate, field_layouts, field_maxStates, field_steps, field_words, get } from '../memory'

let recent: u32 = 0
const recentBytes: u32 = 1 << 18
const maxWords: u32 = 4
/** Layout version of the keys in the cache. */
let layout: u32 = 0
/** Whether to use the cache is reconsidered after every this many expanded states. */
const window: u32 = 4096
/** The cache is used only if states average this many successors. With fewer, most are new, so it would not pay. */
const fewestSuccessors: u32 = 3
let isUsed: bool = true
/** States expanded in the current window, and this thread's successor count when the window began. */
let expanded: u32 = 0
let generatedBefore: f64 = 0

export function prepareRecent(): void {
  recent = allocate(recentBytes)
  forgetRecent()
}

/** Empties the cache by filling it with a word that no key starts with. */
export function forgetRecent(): void {
  memory.fill(recent, 0xff, recentBytes)
  forgetConfigurations()
  layout = get(field_layouts)
}

/** Empties the cache if the layout has changed. */
export function refreshRecent(): void {
  if (layout !== get(field_layouts)) forgetRecent()
}

/** Counts a state that is expanded. @param generated number of this thread's successors so far */
@inline
export function countForRecent(generated: f64): void {
  if (++expanded < window) return
  isUsed = generated - generatedBefore >= fewestSuccessors * window
  expanded = 0
  generatedBefore = generated
}

/** Address of the cache entry for a hash. An entry has 8 or 16 bytes, depending on the size of a key. */
@inline
function placeOf(hash: u32): u32 {
  const shift: u32 = get(field_words) <= 2 ? 3 : 4
  return recent + ((hash << shift) & (recentBytes - 1))
}

/** Is a key in the cache, and may its successor be skipped? Reads four bytes after the key. */
@inline
export function isRecent(key: u32, hash: u32): bool {
  if (!isUsed) return false
  const place = placeOf(hash)
  if (load<u64>(place) !== load<u64>(key)) return false
  return (get(field_words) <= 2 || load<u64>(place, 8) === load<u64>(key, 8)) && get(field_words) <= maxWords && isEnough()
}

/** Whether known successors may be skipped early. Not if step properties or a state limit need every transition. */
@inline
export function isEnough(): bool {
  return get(field_maxStates) === 0xffffffff && get(field_steps) === 0
}

@inline
export function noteRecent(key: u32, hash: u32): void {
  if (!isUsed || get(field_words) > maxWords) return
  const place = placeOf(hash)
  store<u64>(place, load<u64>(key))
  if (get(field_words) > 2) store<u64>(place, load<u64>(key, 8), 8)
}

/**
 * Finds the states of a level from which a step may decide a property; see `contentRuns/runChooser.ts`. It applies the
 * recorded moves, but requests no others and adds no state, so that it cannot outgrow or fill the tables of the search.
 */
import { bufferSuccessorsOf } from './edges'
import { allocate, field_components, field_keyWords, getField } from '../memory'
import { mustDefer, hasProgress } from '../moves'
import { successor_a, successor_b, successor_key, successor_kind, successorBytes, successorBuffer } from '../successorBuffer'
import { showState } from '../flushing'
import { setComponent } from '../tables/layout'
import { lose } from '../tables/moveLists'
import { forgetRecent } from '../tables/recent'
import { stateKey } from '../thread'
import { unitHashOf, rankOf } from './contentIndex'

/** What a property is evaluated on, other than a state (0); must match `contentRuns/runChooser.ts`. */
const subject_step: u32 = 1
const subject_stuckState: u32 = 2

let subject: u32 = 0
/** Address of a key mask that is 0 in the components that the property reads. */
let unreadMask: u32 = 0
/** Address and size of the cache of hashes of successors that do not decide the property. */
let cache: u32 = 0
let cacheEntries: u32 = 0
/** Address range of the candidate's remaining buffered successors. */
let nextSuccessor: u32 = 0
let endOfSuccessors: u32 = 0
/** Are some successors of the candidate unknown, because a move is not recorded? */
export let lacksMoves: bool = false

/**
 * Starts the search for candidates, with an empty read set and an empty cache.
 *
 * @param block address of the cache
 * @param size its number of 8-byte entries
 */
export function beginCandidates(decidedBy: u32, block: u32, size: u32): void {
  subject = decidedBy
  cache = block
  cacheEntries = size
  const bytes = (getField(field_components) + 4) << 2
  if (unreadMask === 0) unreadMask = allocate(bytes)
  memory.fill(unreadMask, 0xff, bytes)
  memory.fill(cache, 0, cacheEntries << 3)
  forgetRecent()
}

/** Adds a component to the property's read set. Cached results stay valid: they were reached without reading it. */
export function noteRead(component: u32): void {
  setComponent(unreadMask, component, 0)
}

/**
 * First candidate among the states whose {@link unitHashOf} is in [`low`, `high`), and whose {@link rankOf} does not
 * exceed `most`.
 *
 * @returns `to` if there is none
 */
export function nextCandidate(from: u32, to: u32, low: f64, high: f64, most: f64): u32 {
  let state = from
  for (; state < to; state++) {
    const fraction = unitHashOf(state)
    if (fraction >= low && fraction < high && rankOf(state) <= most && isCandidate(state)) break
  }
  return state
}

/** Shows the checker the candidate's next successor that may decide the property. @returns its address; 0 if none */
export function showNextUntested(): u32 {
  if (!hasUntestedSuccessor()) return 0
  showState(nextSuccessor + successor_key)
  nextSuccessor += successorBytes
  return nextSuccessor - successorBytes
}

/** Caches that a successor of the candidate does not decide the property. */
export function markSuccessorHarmless(successor: u32): void {
  const hash = hashOfSuccessor(successor)
  store<u64>(cacheSlotOf(hash), hash)
}

function isCandidate(state: u32): bool {
  const count = bufferSuccessorsOf(state, subject === subject_step)
  lacksMoves = mustDefer
  nextSuccessor = successorBuffer
  endOfSuccessors = successorBuffer + count * successorBytes
  return lacksMoves || (subject === subject_stuckState ? !hasProgress : hasUntestedSuccessor())
}

/** Skips the successors that are cached as deciding nothing. @returns whether any other is left */
function hasUntestedSuccessor(): bool {
  for (; nextSuccessor < endOfSuccessors; nextSuccessor += successorBytes) {
    const hash = hashOfSuccessor(nextSuccessor)
    if (load<u64>(cacheSlotOf(hash)) !== hash) return true
  }
  return false
}

/** Nonzero hash of what the property reads of a successor. A collision can only change which trace is shown. */
function hashOfSuccessor(successor: u32): u64 {
  let hash: u64 = 1
  if (subject === subject_step) {
    const kind = load<u32>(successor, successor_kind)
    // A message's position in its mailbox does not affect the step. Keep only the sign bit, which marks a rejection.
    const operand = kind <= lose ? load<u32>(successor, successor_b) >> 31 : load<u32>(successor, successor_b)
    hash = mixInKey(mixed(mixed(hash, kind), ((<u64>operand) << 32) | load<u32>(successor, successor_a)), stateKey)
  }
  return mixInKey(hash, successor + successor_key) | 1
}

@inline
function mixInKey(hash: u64, key: u32): u64 {
  for (let at: u32 = 0; at < getField(field_keyWords) << 2; at += 8)
    hash = mixed(hash, load<u64>(key + at) & ~load<u64>(unreadMask + at))
  return hash
}

@inline
function mixed(hash: u64, word: u64): u64 {
  hash = (hash ^ word) * 0x9e3779b97f4a7c15
  hash = (hash ^ (hash >> 32)) * 0xbf58476d1ce4e5b9
  return hash ^ (hash >> 29)
}

@inline
function cacheSlotOf(hash: u64): u32 {
  return cache + (<u32>(((hash >> 32) * cacheEntries) >> 32) << 3)
}

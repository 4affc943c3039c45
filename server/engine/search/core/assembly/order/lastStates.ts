/**
 * Finds the *candidates* for a trace's last step: the states of a BFS level from which a step may give a property its
 * verdict (see `contentRuns/runChooser.ts`). It only applies recorded moves, so it cannot fill the search's tables.
 */
import { bufferSuccessorsOf } from './edges'
import { allocate, field_componentCount, field_keyWords, getField } from '../memory'
import { mustDeferState, hasNonFaultAction } from '../moves'
import { successor_a, successor_b, successor_key, successor_kind, successorBytes, successorBuffer } from '../successorBuffer'
import { unpackForChecker } from '../flushing'
import { setComponent } from '../tables/layout'
import { lose } from '../tables/moveLists'
import { clearRecentStates } from '../tables/recent'
import { stateKey } from '../thread'
import { unitHashOf, rankOf } from './contentIndex'

/** Whether a property is evaluated on a step, a deadlocked state or any state (0); as `contentRuns/runChooser.ts`. */
const subject_step: u32 = 1
const subject_deadlock: u32 = 2

let propertySubject: u32 = 0
/** Address of a key mask that is 0 in the components that the property reads. */
let unreadBitsMask: u32 = 0
/** Address and entry count of a cache with the hashes of successors that give the property no verdict. */
let testedHashCache: u32 = 0
let testedHashCapacity: u32 = 0
/** Address range of the current candidate state's buffered successors that have not been tested yet. */
let nextSuccessor: u32 = 0
let endOfSuccessors: u32 = 0
/** Whether some successors of the current candidate state are unknown, because one of its moves is not recorded. */
export let lacksMoves: bool = false

/**
 * Starts looking for candidate states, with an empty cache and no component marked as read by the property.
 *
 * @param block address of the cache
 * @param size its number of 8-byte entries
 */
export function beginCandidates(decidedBy: u32, block: u32, size: u32): void {
  propertySubject = decidedBy
  testedHashCache = block
  testedHashCapacity = size
  const bytes = (getField(field_componentCount) + 4) << 2
  if (unreadBitsMask === 0) unreadBitsMask = allocate(bytes)
  memory.fill(unreadBitsMask, 0xff, bytes)
  memory.fill(testedHashCache, 0, testedHashCapacity << 3)
  clearRecentStates()
}

/** Notes that the property reads a state component. Cached results stay valid, because they did not depend on it. */
export function noteRead(component: u32): void {
  setComponent(unreadBitsMask, component, 0)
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

/** Passes the candidate state's next untested successor to the checker. @returns the successor's address; 0 if none */
export function showNextUntested(): u32 {
  if (!hasUntestedSuccessor()) return 0
  unpackForChecker(nextSuccessor + successor_key)
  nextSuccessor += successorBytes
  return nextSuccessor - successorBytes
}

/** Caches that a successor of the candidate state gives the property no verdict. */
export function markSuccessorHarmless(successor: u32): void {
  const hash = hashOfSuccessor(successor)
  store<u64>(cacheSlotOf(hash), hash)
}

function isCandidate(state: u32): bool {
  const count = bufferSuccessorsOf(state, propertySubject === subject_step)
  lacksMoves = mustDeferState
  nextSuccessor = successorBuffer
  endOfSuccessors = successorBuffer + count * successorBytes
  return lacksMoves || (propertySubject === subject_deadlock ? !hasNonFaultAction : hasUntestedSuccessor())
}

/** Skips the successors that are cached as giving the property no verdict. @returns whether a successor remains */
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
  if (propertySubject === subject_step) {
    const kind = load<u32>(successor, successor_kind)
    // A message's position in its mailbox does not affect the step. Keep only the sign bit, which marks a rejection.
    const operand = kind <= lose ? load<u32>(successor, successor_b) >> 31 : load<u32>(successor, successor_b)
    hash = mixInKey(mixHash(mixHash(hash, kind), ((<u64>operand) << 32) | load<u32>(successor, successor_a)), stateKey)
  }
  return mixInKey(hash, successor + successor_key) | 1
}

@inline
function mixInKey(hash: u64, key: u32): u64 {
  for (let at: u32 = 0; at < getField(field_keyWords) << 2; at += 8)
    hash = mixHash(hash, load<u64>(key + at) & ~load<u64>(unreadBitsMask + at))
  return hash
}

@inline
function mixHash(hash: u64, word: u64): u64 {
  hash = (hash ^ word) * 0x9e3779b97f4a7c15
  hash = (hash ^ (hash >> 32)) * 0xbf58476d1ce4e5b9
  return hash ^ (hash >> 29)
}

@inline
function cacheSlotOf(hash: u64): u32 {
  return testedHashCache + (<u32>(((hash >> 32) * testedHashCapacity) >> 32) << 3)
}

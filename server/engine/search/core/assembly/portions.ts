/**
 * Work stealing for a parallel round, in small portions of states. A thread first takes portions of states that it
 * found itself: they share many successors, which are likely still in its caches. It then steals other threads'
 * portions, starting from the end of the round.
 */
import { chunkBits, predecessorChunkOf } from './tables/keys'
import { allocate, field_roundStart, field_portionClaims, field_stateTable, field_threadCount, field_roundEnd, getField, header } from './memory'
import { creatingThreadOf, thisThreadIndex } from './predecessors'

/** Binary logarithm of the number of states that a thread takes at a time (a portion). */
const portionBits: u32 = 6
/** Marks a claimed portion. An unclaimed portion's mark is the number of its states that are already expanded. */
const claimedMark: u32 = 0xffffffff

/** The range of states (portion) that this thread claimed last: its index, and its unexpanded states [from, to). */
let claimedPortionIndex: u32 = 0
export let portionFrom: u32 = 0
export let portionTo: u32 = 0

/** Portion indexes. All of this thread's portions below `ownCursor` are claimed, as are all from `stealCursor` on. */
let ownCursor: u32 = 0
let stealCursor: u32 = 0

@inline
function firstPortion(): u32 {
  return getField(field_roundStart) >> portionBits
}

@inline
function endOfPortions(): u32 {
  return (getField(field_roundEnd) + (1 << portionBits) - 1) >> portionBits
}

/** Allocates a claim word per portion of states; see {@link claimedMark}. @param maxStates maximum size of a round */
export function preparePortions(maxStates: u32): void {
  store<u32>(header + field_portionClaims, allocate(((maxStates >> portionBits) + 2) << 2))
}

/** Marks all states of a parallel round as unclaimed. The main thread calls this before the workers start. */
export function openRound(): void {
  memory.fill(getField(field_portionClaims), 0, (endOfPortions() - firstPortion()) << 2)
}

/** Whether every state of the round is expanded or deferred. The main thread calls it after the workers finish. */
export function isRoundOver(): bool {
  for (let index = firstPortion(); index < endOfPortions(); index++)
    if (load<u32>(claimWordAddress(index)) !== claimedMark) return false
  return true
}

/** Resets this thread's work-stealing cursors at the start of a parallel round. */
export function beginPortions(): void {
  ownCursor = firstPortion()
  stealCursor = endOfPortions()
}

/** Claims the next range of states for this thread to expand. @returns `false` if none is left */
export function claimPortion(): bool {
  const end = endOfPortions()
  while (ownCursor < end) {
    const index = ownCursor++
    if (preferredThreadOf(index << portionBits) === thisThreadIndex && tryClaimPortion(index)) return true
  }
  while (stealCursor > firstPortion()) if (tryClaimPortion(--stealCursor)) return true
  return false
}

/** The preferred thread for expanding a state: the thread that found it, or round-robin if its chunk is on disk. */
@inline
function preferredThreadOf(state: u32): u32 {
  const chunk = predecessorChunkOf(getField(field_stateTable), state)
  return chunk === 0 ? (state >> chunkBits) % getField(field_threadCount) : creatingThreadOf(chunk)
}

/** Returns the unexpanded states of this thread's claimed range to the pool. @param from the first such state */
export function releasePortion(from: u32): void {
  store<u32>(claimWordAddress(claimedPortionIndex), from - (claimedPortionIndex << portionBits))
}

/** Claims a range of states for this thread. @returns `false` if another thread has claimed the range */
@inline
function tryClaimPortion(index: u32): bool {
  const mark = load<u32>(claimWordAddress(index))
  if (mark === claimedMark || atomic.cmpxchg<u32>(claimWordAddress(index), mark, claimedMark) !== mark) return false
  claimedPortionIndex = index
  portionFrom = max(getField(field_roundStart), (index << portionBits) + mark)
  portionTo = min(getField(field_roundEnd), (index + 1) << portionBits)
  return true
}

@inline
function claimWordAddress(index: u32): u32 {
  return getField(field_portionClaims) + ((index - firstPortion()) << 2)
}

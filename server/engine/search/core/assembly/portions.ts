/**
 * Work stealing for a parallel round, in small portions of states. A thread first takes portions of states that it
 * found itself: they share many successors, which are likely still in its caches. It then steals other threads'
 * portions, starting from the end of the round.
 */
import { chunkBits, predecessorChunkOf } from './tables/keys'
import { allocate, field_from, field_portions, field_states, field_threads, field_to, getField, header } from './memory'
import { creatingThreadOf, thisThread } from './predecessors'

/** Binary logarithm of the number of states that a thread takes at a time (a portion). */
const portionBits: u32 = 6
/** Marks a claimed portion. An unclaimed portion's mark is the number of its states that are already expanded. */
const claimedMark: u32 = 0xffffffff

/** The portion that this thread claimed last: its index, and the half-open range of its unexpanded states. */
let portion: u32 = 0
export let portionFrom: u32 = 0
export let portionTo: u32 = 0

/** This thread's own portions are all claimed below `ownCursor`, and everyone's from `stealCursor` on. */
let ownCursor: u32 = 0
let stealCursor: u32 = 0

@inline
function firstPortion(): u32 {
  return getField(field_from) >> portionBits
}

@inline
function endOfPortions(): u32 {
  return (getField(field_to) + (1 << portionBits) - 1) >> portionBits
}

/** Allocates one mark per portion; see {@link claimedMark}. @param maxStates largest number of states in a round */
export function preparePortions(maxStates: u32): void {
  store<u32>(header + field_portions, allocate(((maxStates >> portionBits) + 2) << 2))
}

/** Marks all states of a parallel batch as not yet taken. The main thread calls it before the others begin. */
export function openRound(): void {
  memory.fill(getField(field_portions), 0, (endOfPortions() - firstPortion()) << 2)
}

/** Whether every state of the round is expanded or deferred. The main thread calls it after the workers finish. */
export function isRoundOver(): bool {
  for (let index = firstPortion(); index < endOfPortions(); index++)
    if (load<u32>(markOf(index)) !== claimedMark) return false
  return true
}

/** Prepares this thread for taking its share of a parallel batch of states. */
export function beginPortions(): void {
  ownCursor = firstPortion()
  stealCursor = endOfPortions()
}

/** Claims the next range of states for this thread to expand. @returns `false` if none is left */
export function claimPortion(): bool {
  const end = endOfPortions()
  while (ownCursor < end) {
    const index = ownCursor++
    if (ownerOf(index << portionBits) === thisThread && tryClaim(index)) return true
  }
  while (stealCursor > firstPortion()) if (tryClaim(--stealCursor)) return true
  return false
}

/** The thread that should preferably expand a state: the one that found it, or round-robin if that data is on disk. */
@inline
function ownerOf(state: u32): u32 {
  const chunk = predecessorChunkOf(getField(field_states), state)
  return chunk === 0 ? (state >> chunkBits) % getField(field_threads) : creatingThreadOf(chunk)
}

/** Releases the rest of the portion that was claimed last. @param from its first unexpanded state */
export function releasePortion(from: u32): void {
  store<u32>(markOf(portion), from - (portion << portionBits))
}

/** Claims a range of states for this thread. @returns `false` if another thread has it */
@inline
function tryClaim(index: u32): bool {
  const mark = load<u32>(markOf(index))
  if (mark === claimedMark || atomic.cmpxchg<u32>(markOf(index), mark, claimedMark) !== mark) return false
  portion = index
  portionFrom = max(getField(field_from), (index << portionBits) + mark)
  portionTo = min(getField(field_to), (index + 1) << portionBits)
  return true
}

@inline
function markOf(index: u32): u32 {
  return getField(field_portions) + ((index - firstPortion()) << 2)
}

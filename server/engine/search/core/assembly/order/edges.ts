/**
 * Recomputes the successors of stored states after the search. It only applies recorded moves and adds no state, so the
 * tables can neither fill up nor overflow the key layout.
 */
import { field_hasWithin, field_maxInFlight, field_maxStates, field_stateTable, field_stepCache, field_stopped, field_symmetry, getField, header } from '../memory'
import { expandInFull } from '../fullExpansion'
import { mustDeferState } from '../moves'
import { truncateBuffer, successor_a, successor_b, successor_hash, successor_key, successor_kind, successorBytes, bufferedCount, successorBuffer } from '../successorBuffer'
import { prefetchStates } from '../flushing'
import { storedKey } from '../tables/combinations'
import { configurationIdOf } from '../tables/configurations'
import { find } from '../tables/table'
import { allowCheckerCalls } from '../thread'

const none: u32 = 0xffffffff

/**
 * Fills the successor buffer for one state. Sets `mustDeferState` if a move is not recorded.
 *
 * @param needsEveryStep `false` if self-loops and recently seen states may be left out
 * @returns the number of successors
 */
export function bufferSuccessorsOf(state: u32, needsEveryStep: bool): u32 {
  // Setting `stopped` prevents look-ups. Clearing `bounded` and `steps` avoids interning configurations. A state limit
  // forces every step to be buffered. Clearing `symmetry` keeps actual successors rather than representatives.
  const stopped = swapField(field_stopped, 1)
  const bounded = swapField(field_hasWithin, 0)
  const steps = swapField(field_stepCache, 0)
  const maxInFlight = swapField(field_maxInFlight, none)
  const maxStates = swapField(field_maxStates, needsEveryStep ? 0 : none)
  const symmetry = swapField(field_symmetry, 0)
  allowCheckerCalls(false)
  truncateBuffer(0)
  expandInFull(state, state + 1)
  const count = bufferedCount
  truncateBuffer(0)
  allowCheckerCalls(true)
  swapField(field_symmetry, symmetry)
  swapField(field_stopped, stopped)
  swapField(field_hasWithin, bounded)
  swapField(field_stepCache, steps)
  swapField(field_maxInFlight, maxInFlight)
  swapField(field_maxStates, maxStates)
  return count
}

/**
 * Writes a state's edges, in action order. The state table must still have its index.
 *
 * @param targets receives the number of each successor, or -1 if it is not stored
 * @param actions receives `kind`, `a` and `b` of each action
 * @returns the number of edges; -1 if a move is not recorded, or if there are more than `most`
 */
export function writeEdges(state: u32, targets: u32, actions: u32, most: u32): i32 {
  const count = bufferSuccessorsOf(state, true)
  if (mustDeferState || count > most) return -1
  prefetchStates(count)
  for (let edge: u32 = 0; edge < count; edge++) {
    const at = successorBuffer + edge * successorBytes
    store<i32>(targets + (edge << 2),
      find(getField(field_stateTable), storedKey(at + successor_key), load<u32>(at, successor_hash)))
    store<u32>(actions + edge * 12, load<u32>(at, successor_kind))
    store<u32>(actions + edge * 12, load<u32>(at, successor_a), 4)
    store<u32>(actions + edge * 12, load<u32>(at, successor_b), 8)
  }
  return count
}

/** Id of the configuration to which an edge of the last {@link writeEdges} leads; -1 if it has none. */
export function configurationAfter(edge: u32): i32 {
  return configurationIdOf(successorBuffer + edge * successorBytes + successor_key, false)
}

/** Sets a field of the header. @returns its previous value */
@inline
function swapField(field: u32, value: u32): u32 {
  const before = getField(field)
  store<u32>(header + field, value)
  return before
}

/**
 * Recomputes the successors of stored states after the search. It only applies recorded moves and adds no state, so the
 * tables can neither fill up nor overflow the key layout.
 */
import { field_bounded, field_maxInFlight, field_maxStates, field_states, field_steps, field_stopped, field_symmetry, get, header } from '../memory'
import { expandInFull } from '../fullExpansion'
import { missing } from '../moves'
import { dropRows, row_a, row_b, row_hash, row_key, row_kind, rowBytes, rowCount, rows } from '../rows'
import { askForStates } from '../settling'
import { storedKey } from '../tables/combinations'
import { find } from '../tables/table'
import { allowAsking } from '../thread'

const none: u32 = 0xffffffff

/**
 * Fills the successor buffer for one state. Sets `missing` if a move is not recorded.
 *
 * @param needsEveryStep `false` if self-loops and recently seen states may be left out
 * @returns the number of successors
 */
export function fillRows(state: u32, needsEveryStep: bool): u32 {
  // Setting `stopped` prevents look-ups. Clearing `bounded` and `steps` avoids interning configurations. A state limit
  // forces every step to be buffered. Clearing `symmetry` keeps actual successors rather than representatives.
  const stopped = exchange(field_stopped, 1)
  const bounded = exchange(field_bounded, 0)
  const steps = exchange(field_steps, 0)
  const maxInFlight = exchange(field_maxInFlight, none)
  const maxStates = exchange(field_maxStates, needsEveryStep ? 0 : none)
  const symmetry = exchange(field_symmetry, 0)
  allowAsking(false)
  dropRows(0)
  expandInFull(state, state + 1)
  const count = rowCount
  dropRows(0)
  allowAsking(true)
  exchange(field_symmetry, symmetry)
  exchange(field_stopped, stopped)
  exchange(field_bounded, bounded)
  exchange(field_steps, steps)
  exchange(field_maxInFlight, maxInFlight)
  exchange(field_maxStates, maxStates)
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
  const count = fillRows(state, true)
  if (missing || count > most) return -1
  askForStates(count)
  for (let edge: u32 = 0; edge < count; edge++) {
    const at = rows + edge * rowBytes
    store<i32>(targets + (edge << 2), find(get(field_states), storedKey(at + row_key), load<u32>(at, row_hash)))
    store<u32>(actions + edge * 12, load<u32>(at, row_kind))
    store<u32>(actions + edge * 12, load<u32>(at, row_a), 4)
    store<u32>(actions + edge * 12, load<u32>(at, row_b), 8)
  }
  return count
}

/** Sets a field of the header. @returns its previous value */
@inline
function exchange(field: u32, value: u32): u32 {
  const before = get(field)
  store<u32>(header + field, value)
  return before
}

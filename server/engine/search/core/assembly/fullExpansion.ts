/** Expands states without a partial-order reduction: by all their moves, or by their macro steps. */
import { judgeStuck } from './imports'
import { applyMacroSteps } from './macroSteps'
import { field_judgesStuck, field_macroSteps, field_nodes, field_outgrown, field_stopped, get } from './memory'
import { applyAllMoves, enter, finish, progress } from './moves'
import { batch, furnishRows, rowCount } from './rows'
import { settle } from './settling'
import { alone, interrupted, leaveStuck, stopAt } from './thread'

/**
 * Expands states with all their actions. Leaves an incomplete batch of rows, which the next call continues.
 *
 * @param to end of the states (not included)
 * @returns the first state that is not expanded
 */
export function expandInFull(from: u32, to: u32): u32 {
  furnishRows()
  for (let number = from; number < to; number++) {
    expand(number)
    // If other threads work, a state whose successors do not fit into the keys is postponed, so that only the end of a
    // round stops a thread.
    if (alone && (get(field_stopped) | get(field_outgrown))) return number
    if (rowCount >= batch) {
      settle()
      if (get(field_stopped)) return number
      if (!alone && interrupted()) return number + 1
    }
  }
  return to
}

function expand(number: u32): void {
  const nodes = get(field_nodes)
  const rowsBefore = rowCount
  enter(number)
  if (get(field_macroSteps)) applyMacroSteps(nodes)
  else applyAllMoves(nodes)
  if (!finish(number, rowsBefore)) return
  if (progress || get(field_stopped) || !get(field_judgesStuck)) return
  if (!alone) {
    leaveStuck(number)
    return
  }
  settle()
  if (get(field_stopped)) return
  judgeStuck(number)
  stopAt(number)
}

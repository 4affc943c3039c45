/** Expands states without a partial-order reduction: by all their moves, or by their macro steps. */
import { judgeStuck } from './imports'
import { applyMacroSteps } from './macroSteps'
import { field_judgesStuck, field_macroSteps, field_nodes, field_outgrown, field_stopped, get } from './memory'
import { applyAllMoves, enter, finish, progress } from './moves'
import { batch, furnishRows, rowCount } from './rows'
import { settle } from './settling'
import { alone, interrupted, leaveStuck, stopAt } from './thread'

/**
 * Fully expands the states in [`from`, `to`). May leave successors in the buffer, for the next call to continue.
 *
 * @returns the first state that was not expanded
 */
export function expandInFull(from: u32, to: u32): u32 {
  furnishRows()
  for (let number = from; number < to; number++) {
    expand(number)
    // In a parallel round, a state whose successors overflow the key layout is deferred instead of stopping here.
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

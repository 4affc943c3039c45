/** Expands states without partial-order reduction, by applying all their enabled moves or all their macro steps. */
import { judgeStuck } from './imports'
import { applyMacroSteps } from './macroSteps'
import { field_checksDeadlock, field_macroSteps, field_nodeCount, field_layoutOverflow, field_stopped, getField } from './memory'
import { applyAllMoves, beginExpansion, endExpansion, hasNonFaultAction } from './moves'
import { lookUpBatchSize, ensureSuccessorBuffer, bufferedCount } from './successorBuffer'
import { flushSuccessors } from './flushing'
import { isSingleThreaded, mustStopRound, reportDeadlock, setStoppedAtState } from './thread'

/**
 * Fully expands the states in [`from`, `to`). May leave successors in the buffer, for the next call to continue.
 *
 * @returns the first state that was not expanded
 */
export function expandInFull(from: u32, to: u32): u32 {
  ensureSuccessorBuffer()
  for (let number = from; number < to; number++) {
    expandState(number)
    // In a parallel round, a state whose successors overflow the key layout is deferred instead of stopping here.
    if (isSingleThreaded && (getField(field_stopped) | getField(field_layoutOverflow))) return number
    if (bufferedCount >= lookUpBatchSize) {
      flushSuccessors()
      if (getField(field_stopped)) return number
      if (!isSingleThreaded && mustStopRound()) return number + 1
    }
  }
  return to
}

function expandState(number: u32): void {
  const nodes = getField(field_nodeCount)
  const bufferedBefore = bufferedCount
  beginExpansion(number)
  if (getField(field_macroSteps)) applyMacroSteps(nodes)
  else applyAllMoves(nodes)
  if (!endExpansion(number, bufferedBefore)) return
  if (hasNonFaultAction || getField(field_stopped) || !getField(field_checksDeadlock)) return
  if (!isSingleThreaded) {
    reportDeadlock(number)
    return
  }
  flushSuccessors()
  if (getField(field_stopped)) return
  judgeStuck(number)
  setStoppedAtState(number)
}

/** Expands states, either by all their enabled actions or, with partial-order reduction, by an ample set. */
import { field_layoutOverflow, field_usesAmpleSets, field_stopped, getField } from '../memory'
import { expandInFull } from '../fullExpansion'
import { beginExpansion, endExpansion, mustDeferState } from '../moves'
import { lookUpBatchSize, ensureSuccessorBuffer, bufferedCount } from '../successorBuffer'
import { flushSuccessors } from '../flushing'
import { isSingleThreaded, mustStopRound, stoppedAtState } from '../thread'
import { markExpandedByAmpleSet } from './catalogue'
import { applyAmpleSet, chooseAmpleSet } from './choosing'

/**
 * Expands the states in [`from`, `to`), and flushes the successor buffer.
 *
 * @returns the first state that was not expanded
 */
export function run(from: u32, to: u32): u32 {
  const end = expandStates(from, to)
  if (getField(field_stopped)) return stoppedAtState
  flushSuccessors()
  return getField(field_stopped) ? stoppedAtState : end
}

/** Like `run`, but leaves an incomplete batch of successors in the buffer, for the next call to continue. */
export function expandStates(from: u32, to: u32): u32 {
  return getField(field_usesAmpleSets) ? expandByAmpleSets(from, to) : expandInFull(from, to)
}

function expandByAmpleSets(from: u32, to: u32): u32 {
  ensureSuccessorBuffer()
  for (let number = from; number < to; number++) {
    const bufferedBefore = bufferedCount
    beginExpansion(number)
    const ample = chooseAmpleSet()
    if (ample !== 0) {
      markExpandedByAmpleSet(number)
      applyAmpleSet(ample)
    }
    if (ample !== 0 || mustDeferState) endExpansion(number, bufferedBefore)
    else expandInFull(number, number + 1)
    if (isSingleThreaded && (getField(field_stopped) | getField(field_layoutOverflow))) return number
    if (bufferedCount >= lookUpBatchSize) flushSuccessors()
    if (getField(field_stopped)) return number
    if (!isSingleThreaded && mustStopRound()) return number + 1
  }
  return to
}

/** Expands states: with all their actions, or with those of an ample set if the search may postpone the others. */
import { field_outgrown, field_postpones, field_stopped, get } from '../memory'
import { expandInFull } from '../fullExpansion'
import { enter, finish, missing } from '../moves'
import { batch, furnishRows, rowCount } from '../rows'
import { settle } from '../settling'
import { alone, interrupted, stoppedAt } from '../thread'
import { markReduced } from './catalogue'
import { applyAmpleSet, chooseAmpleSet } from './choosing'

/**
 * Expands the states in [`from`, `to`), and flushes the successor buffer.
 *
 * @returns the first state that was not expanded
 */
export function run(from: u32, to: u32): u32 {
  const end = expandAll(from, to)
  if (get(field_stopped)) return stoppedAt
  settle()
  return get(field_stopped) ? stoppedAt : end
}

/** Like `run`, but leaves an incomplete batch of successors in the buffer, for the next call to continue. */
export function expandAll(from: u32, to: u32): u32 {
  return get(field_postpones) ? expandByAmpleSets(from, to) : expandInFull(from, to)
}

function expandByAmpleSets(from: u32, to: u32): u32 {
  furnishRows()
  for (let number = from; number < to; number++) {
    const rowsBefore = rowCount
    enter(number)
    const ample = chooseAmpleSet()
    if (ample !== 0) {
      markReduced(number)
      applyAmpleSet(ample)
    }
    if (ample !== 0 || missing) finish(number, rowsBefore)
    else expandInFull(number, number + 1)
    if (alone && (get(field_stopped) | get(field_outgrown))) return number
    if (rowCount >= batch) settle()
    if (get(field_stopped)) return number
    if (!alone && interrupted()) return number + 1
  }
  return to
}

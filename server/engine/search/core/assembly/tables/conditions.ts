/**
 * Cached results of the inputs' `when` conditions, which the checker writes; see `core/conditions.ts`.
 * The block is [memo, address of each condition's read set...]. A read set is [count, parts...]: the parts of a state
 * that the condition has read so far, padded to whole pairs. The memo is a trie rooted at the read set's address: the
 * values of each pair lead to the next branch, and those of the last pair to the result.
 */
import { judgeCondition } from '../imports'
import { field_componentCount, field_conditions, getField } from '../memory'
import { countMessagesIn, unpackForChecker } from '../flushing'
import { component } from './layout'
import { memoGet } from './memo'
import { mayCallChecker, stateKey } from '../thread'

export const answer_unknown: u32 = 0
export const answer_false: u32 = 1
export const answer_true: u32 = 2

/** Bit sets over the first 64 conditions: those evaluated in the current state, and those that are true. */
let evaluatedConditions: u64 = 0
let trueConditions: u64 = 0

@inline
export function clearConditionResults(): void {
  evaluatedConditions = trueConditions = 0
}

/** Value of a condition in the current state. @param condition its index in `Model.conditions` */
export function conditionResultOf(condition: u32): u32 {
  const bit: u64 = condition < 64 ? (<u64>1) << <u64>condition : 0
  if (evaluatedConditions & bit) return trueConditions & bit ? answer_true : answer_false
  let answer = cachedResultOf(condition)
  if (answer === answer_unknown && mayCallChecker) {
    unpackForChecker(stateKey)
    answer = judgeCondition(condition)
  }
  if (answer !== answer_unknown) evaluatedConditions |= bit
  if (answer === answer_true) trueConditions |= bit
  return answer
}

function cachedResultOf(condition: u32): u32 {
  const block = getField(field_conditions)
  const reads = atomic.load<u32>(block + (condition << 2), 4)
  if (reads === 0) return answer_unknown
  const end = reads + 4 + (load<u32>(reads) << 2)
  let branch = reads
  for (let at = reads + 4; at < end && branch !== 0; at += 8)
    branch = memoGet(load<u32>(block), branch, readSetValueOf(load<u32>(at)), readSetValueOf(load<u32>(at, 4)))
  return branch
}

/** Value of a read set entry: a component index, or the component count for messages in flight. Padding gives 0. */
@inline
function readSetValueOf(part: u32): u32 {
  const components = getField(field_componentCount)
  return part < components ? component(stateKey, part) : part === components ? countMessagesIn(stateKey) : 0
}

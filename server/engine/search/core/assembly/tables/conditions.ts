/**
 * Cached results of the inputs' `when` conditions, which the checker writes; see `core/conditions.ts`.
 * The block is [memo, address of each condition's read set...]. A read set is [count, parts...]: the parts of a state
 * that the condition has read so far, padded to whole pairs. The memo is a trie rooted at the read set's address: the
 * values of each pair lead to the next branch, and those of the last pair to the result.
 */
import { judgeCondition } from '../imports'
import { field_components, field_conditions, getField } from '../memory'
import { messagesIn, showState } from '../flushing'
import { component } from './layout'
import { memoGet } from './memo'
import { mayCallChecker, stateKey } from '../thread'

export const answer_unknown: u32 = 0
const answer_false: u32 = 1
export const answer_true: u32 = 2

/** Bit sets over the first 64 conditions: those evaluated in the current state, and those that are true. */
let evaluatedConditions: u64 = 0
let trueConditions: u64 = 0

@inline
export function forgetAnswers(): void {
  evaluatedConditions = trueConditions = 0
}

/** Value of a condition in the current state. @param condition its index in `Model.conditions` */
export function answerOf(condition: u32): u32 {
  const bit: u64 = condition < 64 ? (<u64>1) << <u64>condition : 0
  if (evaluatedConditions & bit) return trueConditions & bit ? answer_true : answer_false
  let answer = cachedAnswer(condition)
  if (answer === answer_unknown && mayCallChecker) {
    showState(stateKey)
    answer = judgeCondition(condition)
  }
  if (answer !== answer_unknown) evaluatedConditions |= bit
  if (answer === answer_true) trueConditions |= bit
  return answer
}

function cachedAnswer(condition: u32): u32 {
  const block = getField(field_conditions)
  const reads = atomic.load<u32>(block + (condition << 2), 4)
  if (reads === 0) return answer_unknown
  const end = reads + 4 + (load<u32>(reads) << 2)
  let branch = reads
  for (let at = reads + 4; at < end && branch !== 0; at += 8)
    branch = memoGet(load<u32>(block), branch, valueOf(load<u32>(at)), valueOf(load<u32>(at, 4)))
  return branch
}

/** @param part a component's index, or the component count for the number of messages in flight; higher for padding */
@inline
function valueOf(part: u32): u32 {
  const components = getField(field_components)
  return part < components ? component(stateKey, part) : part === components ? messagesIn(stateKey) : 0
}

/**
 * Known answers of the conditions of inputs (`when`), which the checker writes; see `core/conditions.ts`.
 *
 * The block is [memo, address of the reads of each condition...]. The reads of a condition are [count, parts...]: the parts
 * of a state that it has read so far, padded to whole pairs. The memo is a trie. From the address of the reads, the
 * values of each pair lead to the next branch, and those of the last pair to the answer.
 */
import { judgeCondition } from '../imports'
import { field_components, field_conditions, get } from '../memory'
import { messagesIn, show } from '../settling'
import { component } from './layout'
import { remembered } from './memo'
import { mayAsk, stateKey } from '../thread'

export const answer_unknown: u32 = 0
const answer_false: u32 = 1
export const answer_true: u32 = 2

/** Which of the first 64 conditions have an answer in the current state, and which are true. */
let answered: u64 = 0
let allowed: u64 = 0

@inline
export function forgetAnswers(): void {
  answered = allowed = 0
}

/** Answer of a condition in the current state, by its number in `Model.conditions`. */
export function answerOf(condition: u32): u32 {
  const bit: u64 = condition < 64 ? (<u64>1) << <u64>condition : 0
  if (answered & bit) return allowed & bit ? answer_true : answer_false
  let answer = knownAnswer(condition)
  if (answer === answer_unknown && mayAsk) {
    show(stateKey)
    answer = judgeCondition(condition)
  }
  if (answer !== answer_unknown) answered |= bit
  if (answer === answer_true) allowed |= bit
  return answer
}

function knownAnswer(condition: u32): u32 {
  const block = get(field_conditions)
  const reads = atomic.load<u32>(block + (condition << 2), 4)
  if (reads === 0) return answer_unknown
  const end = reads + 4 + (load<u32>(reads) << 2)
  let branch = reads
  for (let at = reads + 4; at < end && branch !== 0; at += 8)
    branch = remembered(load<u32>(block), branch, valueOf(load<u32>(at)), valueOf(load<u32>(at, 4)))
  return branch
}

/** @param part a component. The number after the last one is the number of messages in flight, and the next is padding. */
@inline
function valueOf(part: u32): u32 {
  const components = get(field_components)
  return part < components ? component(stateKey, part) : part === components ? messagesIn(stateKey) : 0
}

/** Single-threaded queries on stored states, for partial-order reduction. State ranges are [`from`, `to`). */
import { field_componentCount, field_configurationWidth, field_mayDefer, field_nodeCount, field_symmetry, getField, header } from '../memory'
import { beginExpansion, mustDeferState } from '../moves'
import { ensureSuccessorBuffer } from '../successorBuffer'
import { readState } from '../flushing'
import { stateKey } from '../thread'
import { catalogue_selected, contentHashOf, catalogueField, wasExpandedByAmpleSet, summaryOf, value_hash, value_summary, valueBytes } from './catalogue'
import { chooseAmpleSet } from './choosing'
import { matchesInvalidatedSet, ample_id } from './ampleSets'

/** Id of the ample set that a state would use; -1 for none; -2 if the stored states must be repacked first. */
export function ampleSetIn(state: u32): i32 {
  ensureSuccessorBuffer()
  beginExpansion(state)
  const ample = chooseAmpleSet()
  store<u32>(header + field_mayDefer, 0)
  return mustDeferState ? -2 : ample === 0 ? -1 : load<i32>(ample, ample_id)
}

/** First state that may have been expanded with an ample set that has turned out unsound; `to` if there is none. */
export function nextInvalidatedState(from: u32, to: u32): u32 {
  for (let state = from; state < to; state++) {
    if (!wasExpandedByAmpleSet(state)) continue
    readState(state, stateKey)
    if (matchesInvalidatedSet()) return state
  }
  return to
}

/** Content hash of a state, scaled to [0, 1). It is independent of how the search has numbered the values. */
export function unitHashOf(state: u32): f64 {
  readState(state, stateKey)
  let hash: u64 = 0
  for (let i: u32 = 0; i < getField(field_componentCount); i++) hash += contentHashOf(stateKey, i)
  hash = (hash ^ (hash >> 32)) * 0x9e3779b97f4a7c15
  return <f64>(hash >> 11) / 9007199254740992.0
}

/** Sort key that prefers states with fewer faults: {@link unitHashOf} minus the remaining fault budget. */
export function rankOf(state: u32): f64 {
  const unitHash = unitHashOf(state)
  return unitHash - <f64>(<i32>summaryOf(stateKey, getField(field_nodeCount)))
}

/** Writes the states whose {@link unitHashOf} is in [`low`, `high`) to `catalogue_selected`. @returns their count */
export function selectByUnitHash(from: u32, to: u32, low: f64, high: f64): u32 {
  let count: u32 = 0
  for (let state = from; state < to; state++) {
    const unitHash = unitHashOf(state)
    if (unitHash >= low && unitHash < high) writeSelectedState(count++, state)
  }
  return count
}

/**
 * Writes the states that may be predecessors of a target state to `catalogue_selected`.
 *
 * @param target address of the hash and summary of each of the target's components; see `catalogue.ts`
 * @returns their count
 */
export function selectPossiblePredecessors(from: u32, to: u32, target: u32, hasClock: bool): u32 {
  let count: u32 = 0
  for (let state = from; state < to; state++) {
    readState(state, stateKey)
    const isNear =
      getField(field_symmetry) ? mayReachOrbit(target, hasClock) : mayReachByNodeAction(target) || (hasClock && mayReachByTimeStep(target))
    if (isNear) writeSelectedState(count++, state)
  }
  return count
}

/** Whether a node action could lead to the target state. An action changes one node and takes at most one message. */
@inline
function mayReachByNodeAction(target: u32): bool {
  const first = getField(field_configurationWidth)
  let hasActed = false
  for (let node: u32 = 0; node < getField(field_nodeCount); node++) {
    const taken = summaryOf(stateKey, first + node) & ~load<u32>(target + (first + node) * valueBytes, value_summary)
    if (taken === 0 && contentHashOf(stateKey, node) === load<u64>(target + node * valueBytes, value_hash)) continue
    if (hasActed || popcnt(taken) > 1) return false
    hasActed = true
  }
  return true
}

/** Whether a time step could lead from the current state to the target. It changes only times, and sends no message. */
@inline
function mayReachByTimeStep(target: u32): bool {
  const first = getField(field_configurationWidth)
  for (let node: u32 = 0; node < getField(field_nodeCount); node++) {
    if (summaryOf(stateKey, node) !== load<u32>(target + node * valueBytes, value_summary)) return false
    if (load<u32>(target + (first + node) * valueBytes, value_summary) & ~summaryOf(stateKey, first + node))
      return false
  }
  return true
}

/** Whether one action could lead to a state symmetric to the target. Compares summaries, which contain no node ids. */
function mayReachOrbit(target: u32, hasClock: bool): bool {
  const nodes = getField(field_nodeCount)
  const first = getField(field_configurationWidth)
  let difference: u32 = 0
  let before: u32 = 0
  let after: u32 = 0
  for (let node: u32 = 0; node < nodes; node++) {
    difference += summaryOf(stateKey, node) - load<u32>(target + node * valueBytes, value_summary)
    before |= summaryOf(stateKey, first + node)
    after |= load<u32>(target + (first + node) * valueBytes, value_summary)
  }
  // Several messages can expire in one step of time.
  if (difference === 0 && hasClock) return true
  if (popcnt(before & ~after) > 1) return false
  for (let node: u32 = 0; node < nodes; node++) {
    const changed = summaryOf(stateKey, node) - difference
    for (let other: u32 = 0; other < nodes; other++) {
      if (changed === load<u32>(target + other * valueBytes, value_summary)) return true
    }
  }
  return false
}

@inline
function writeSelectedState(index: u32, state: u32): void {
  store<u32>(catalogueField(catalogue_selected) + (index << 2), state)
}

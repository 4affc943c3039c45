/** Queries on stored states, for a search with a catalogue. They run single-threaded. Ranges are [`from`, `to`). */
import { field_components, field_configuration, field_mayWait, field_nodes, field_symmetry, get, header } from '../memory'
import { enter, missing } from '../moves'
import { furnishRows } from '../rows'
import { readState } from '../settling'
import { stateKey } from '../thread'
import { catalogue_selected, contentHashOf, inCatalogue, isReduced, summaryOf, value_hash, value_summary, valueBytes } from './catalogue'
import { chooseAmpleSet } from './choosing'
import { doesOverturnedFit, ample_number } from './ampleSets'

/** Id of the ample set that a state would use; -1 for none; -2 if the stored states must be repacked first. */
export function ampleSetIn(state: u32): i32 {
  furnishRows()
  enter(state)
  const ample = chooseAmpleSet()
  store<u32>(header + field_mayWait, 0)
  return missing ? -2 : ample === 0 ? -1 : load<i32>(ample, ample_number)
}

/** First state that may have been expanded with an ample set that has turned out unsound; `to` if there is none. */
export function nextOverturned(from: u32, to: u32): u32 {
  for (let state = from; state < to; state++) {
    if (!isReduced(state)) continue
    readState(state, stateKey)
    if (doesOverturnedFit()) return state
  }
  return to
}

/** Content hash of a state, scaled to [0, 1). It is independent of how the search has numbered the values. */
export function fractionOf(state: u32): f64 {
  readState(state, stateKey)
  let hash: u64 = 0
  for (let i: u32 = 0; i < get(field_components); i++) hash += contentHashOf(stateKey, i)
  hash = (hash ^ (hash >> 32)) * 0x9e3779b97f4a7c15
  return <f64>(hash >> 11) / 9007199254740992.0
}

/** Sort key that prefers states with fewer faults: {@link fractionOf} minus the remaining fault budget. */
export function rankOf(state: u32): f64 {
  const fraction = fractionOf(state)
  return fraction - <f64>(<i32>summaryOf(stateKey, get(field_nodes)))
}

/** Selects the states whose {@link fractionOf} is in [`low`, `high`). @returns their count */
export function selectByFraction(from: u32, to: u32, low: f64, high: f64): u32 {
  let count: u32 = 0
  for (let state = from; state < to; state++) {
    const fraction = fractionOf(state)
    if (fraction >= low && fraction < high) select(count++, state)
  }
  return count
}

/**
 * Selects the states that may be predecessors of a target.
 *
 * @param target address of the values of its components; see `catalogue.ts`
 * @returns their count
 */
export function selectNear(from: u32, to: u32, target: u32, hasClock: bool): u32 {
  let count: u32 = 0
  for (let state = from; state < to; state++) {
    readState(state, stateKey)
    const isNear = get(field_symmetry) ? mayReachOrbit(target, hasClock) : mayNodeReach(target) || (hasClock && mayTimeReach(target))
    if (isNear) select(count++, state)
  }
  return count
}

/** Could one node's action lead to the target? It changes only that node, and takes at most one of its messages. */
@inline
function mayNodeReach(target: u32): bool {
  const first = get(field_configuration)
  let hasActed = false
  for (let node: u32 = 0; node < get(field_nodes); node++) {
    const taken = summaryOf(stateKey, first + node) & ~load<u32>(target + (first + node) * valueBytes, value_summary)
    if (taken === 0 && contentHashOf(stateKey, node) === load<u64>(target + node * valueBytes, value_hash)) continue
    if (hasActed || popcnt(taken) > 1) return false
    hasActed = true
  }
  return true
}

/** Could a time step lead to the target? It changes only times, and sends no message. */
@inline
function mayTimeReach(target: u32): bool {
  const first = get(field_configuration)
  for (let node: u32 = 0; node < get(field_nodes); node++) {
    if (summaryOf(stateKey, node) !== load<u32>(target + node * valueBytes, value_summary)) return false
    if (load<u32>(target + (first + node) * valueBytes, value_summary) & ~summaryOf(stateKey, first + node)) return false
  }
  return true
}

/** Could one action lead to a renaming of the target? Compares summaries without ids, in any order of nodes. */
function mayReachOrbit(target: u32, hasClock: bool): bool {
  const nodes = get(field_nodes)
  const first = get(field_configuration)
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
function select(index: u32, state: u32): void {
  store<u32>(inCatalogue(catalogue_selected) + (index << 2), state)
}

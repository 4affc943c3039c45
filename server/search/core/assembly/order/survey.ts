/**
 * Answers to the checker about the states of a search in partial order, while no other thread works. A range of states
 * is given by `from` and `to` (not included).
 */
import { field_components, field_mayWait, field_nodes, get, header } from '../memory'
import { enter, missing } from '../moves'
import { furnishRows, spareKey } from '../rows'
import { readState } from '../settling'
import { component } from '../tables/layout'
import { stateKey } from '../thread'
import { catalogue_selected, contentHashOf, inCatalogue, isReduced } from './catalogue'
import { chooseOffer } from './choosing'
import { doesOverturnedFit, offer_number } from './offers'

/** Number of the offer that a state would take; -1 if it would take none; -2 if keys have to be repacked first. */
export function offerIn(state: u32): i32 {
  furnishRows()
  enter(state)
  const offer = chooseOffer()
  store<u32>(header + field_mayWait, 0)
  return missing ? -2 : offer === 0 ? -1 : load<i32>(offer, offer_number)
}

/** First state that may have taken an overturned offer; `to` if there is none. */
export function nextOverturned(from: u32, to: u32): u32 {
  for (let state = from; state < to; state++) {
    if (!isReduced(state)) continue
    readState(state, stateKey)
    if (doesOverturnedFit()) return state
  }
  return to
}

/** Hash of the content of a state, from 0 to 1 (not included). It does not depend on any number that a search gives. */
export function fractionOf(state: u32): f64 {
  readState(state, stateKey)
  let hash: u64 = 0
  for (let i: u32 = 0; i < get(field_components); i++) hash += contentHashOf(stateKey, i)
  hash = (hash ^ (hash >> 32)) * 0x9e3779b97f4a7c15
  return <f64>(hash >> 11) / 9007199254740992.0
}

/** Selects the states whose {@link fractionOf} is from `low` to `high` (not included). @returns their number */
export function selectByFraction(from: u32, to: u32, low: f64, high: f64): u32 {
  let count: u32 = 0
  for (let state = from; state < to; state++) {
    const fraction = fractionOf(state)
    if (fraction >= low && fraction < high) select(count++, state)
  }
  return count
}

/** Selects the states that differ from a target in the local state of one node at most. @returns their number */
export function selectNear(from: u32, to: u32, target: u32): u32 {
  readState(target, spareKey)
  let count: u32 = 0
  for (let state = from; state < to; state++) {
    readState(state, stateKey)
    let others: u32 = 0
    for (let node: u32 = 0; node < get(field_nodes) && others < 2; node++) {
      if (component(stateKey, node) !== component(spareKey, node)) others++
    }
    if (others < 2) select(count++, state)
  }
  return count
}

@inline
function select(index: u32, state: u32): void {
  store<u32>(inCatalogue(catalogue_selected) + (index << 2), state)
}

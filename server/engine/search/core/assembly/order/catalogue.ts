/**
 * Catalogue for partial-order reduction: ample sets, and facts about values and states. The checker writes it between
 * levels (`reductions/partialOrder/inCore/catalogue.ts`), so all threads see the same one.
 */
import { field_catalogue, get } from '../memory'
import { component } from '../tables/layout'

/** Hash table from a local state, an action and a class of surroundings to a list of ample sets; see `ampleSets.ts`. */
export const catalogue_anchors: u32 = 0
/** Number after the last state of the current level. */
export const catalogue_levelEnd: u32 = 4
/** Address of the states that `contentIndex.ts` has selected. */
export const catalogue_selected: u32 = 8
/** Address of a bit for each state, which is set if actions were postponed in the state. */
const catalogue_reduced: u32 = 12
/**
 * For each component, the address of its values. A value is [meaning, hash (two words), summary]. The summary of a
 * local state is a hash of the parts that time does not change, that of the surroundings is the number of faults that
 * are left, and that of a mailbox has one bit for each message.
 */
const catalogue_values: u32 = 16
export const valueBytes: u32 = 16
export const value_hash: u32 = 4
export const value_summary: u32 = 12

@inline
export function inCatalogue(offset: u32): u32 {
  return load<u32>(get(field_catalogue) + offset)
}

@inline
function valueOf(key: u32, index: u32): u32 {
  return inCatalogue(catalogue_values + (index << 2)) + component(key, index) * valueBytes
}

/** The model's number of a node's local state, or the class of the surroundings. */
@inline
export function meaningOf(key: u32, index: u32): u32 {
  return load<u32>(valueOf(key, index))
}

/** Hash of the content of a component. */
@inline
export function contentHashOf(key: u32, index: u32): u64 {
  return load<u64>(valueOf(key, index), value_hash)
}

@inline
export function summaryOf(key: u32, index: u32): u32 {
  return load<u32>(valueOf(key, index), value_summary)
}

@inline
function wordOf(state: u32): u32 {
  return inCatalogue(catalogue_reduced) + ((state >> 5) << 2)
}

@inline
export function isReduced(state: u32): bool {
  return ((load<u32>(wordOf(state)) >> (state & 31)) & 1) !== 0
}

@inline
export function markReduced(state: u32): void {
  atomic.or<u32>(wordOf(state), 1 << (state & 31))
}

export function unmarkReduced(state: u32): void {
  atomic.and<u32>(wordOf(state), ~(1 << (state & 31)))
}

/** Number of states in which actions were postponed. @param to end of the states (not included) */
export function countReduced(from: u32, to: u32): u32 {
  let count: u32 = 0
  for (let state = from; state < to; state++) if (isReduced(state)) count++
  return count
}

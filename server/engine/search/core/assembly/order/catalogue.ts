/**
 * Catalogue for partial-order reduction: ample sets, and facts about values and states. The checker writes it only
 * between levels (`strategies/partialOrder/inCore/catalogue.ts`), so all threads see the same contents.
 */
import { field_catalogue, getField } from '../memory'
import { component } from '../tables/layout'

/** Hash table from (local state, action, environment class) to a list of ample sets; see `ampleSets.ts`. */
export const catalogue_anchors: u32 = 0
/** Offset of the state number at which the current BFS level ends (exclusive). */
export const catalogue_levelEnd: u32 = 4
/** Address of the array in which the queries of `contentIndex.ts` return state numbers. */
export const catalogue_selected: u32 = 8
/** Address of the bit set of the states that were expanded with an ample set. */
const catalogue_reduced: u32 = 12
/**
 * For each component, the address of its values, each [model id, hash (two words), summary]. The summary is, for a
 * local state, a hash of its time-independent parts; for the environment, the remaining fault budget; and for a
 * mailbox, a Bloom filter of its messages.
 */
const catalogue_values: u32 = 16
export const valueBytes: u32 = 16
export const value_hash: u32 = 4
export const value_summary: u32 = 12

@inline
export function catalogueField(offset: u32): u32 {
  return load<u32>(getField(field_catalogue) + offset)
}

@inline
function valueOf(key: u32, index: u32): u32 {
  return catalogueField(catalogue_values + (index << 2)) + component(key, index) * valueBytes
}

/** The model's id of a node's local state, or the class of the environment's state. */
@inline
export function modelIdOf(key: u32, index: u32): u32 {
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
function reducedBitAddress(state: u32): u32 {
  return catalogueField(catalogue_reduced) + ((state >> 5) << 2)
}

@inline
export function wasExpandedByAmpleSet(state: u32): bool {
  return ((load<u32>(reducedBitAddress(state)) >> (state & 31)) & 1) !== 0
}

@inline
export function markExpandedByAmpleSet(state: u32): void {
  atomic.or<u32>(reducedBitAddress(state), 1 << (state & 31))
}

export function unmarkReduced(state: u32): void {
  atomic.and<u32>(reducedBitAddress(state), ~(1 << (state & 31)))
}

/** Number of states in [`from`, `to`) that were expanded with an ample set. */
export function countReduced(from: u32, to: u32): u32 {
  let count: u32 = 0
  for (let state = from; state < to; state++) if (wasExpandedByAmpleSet(state)) count++
  return count
}

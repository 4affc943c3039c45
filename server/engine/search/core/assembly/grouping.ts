/** Chooses a new bit layout for packed states. Groups small components if few combinations of their values occur. */
import { keyOfState } from './storage/disk'
import { addCombination, beginCombinations, combinationOf, endCombinations, freeCombinations, group, group_bits, group_bit, group_byte, group_count, group_combinations, group_savedBytes, previousGroup } from './tables/combinations'
import { size } from './tables/keys'
import { fitGroup, groupFrom, layOut, noKey, repackKey, smallBits, totalSmallBits, ungroup, ungroupedBytes } from './tables/layout'
import { allocate, field_components, field_configuration, field_keyBytes, field_states, field_keyWords, getField } from './memory'

/** Grouping starts only up to this many states, because it first has to scan them all for their combinations. */
const maxStatesForGrouping: u32 = 1 << 19

/** Address of this thread's two scratch keys. */
let scratch: u32 = 0

/** Allocates this thread's scratch memory. */
export function prepareGrouping(): void {
  scratch = allocate(8192 + 16)
}

/** May the next key layout start to store several small components as one number (a group)? */
export function mayBeginGrouping(): bool {
  return load<u32>(group, group_savedBytes) === 0 && isWorthGrouping(totalSmallBits()) &&
    size(getField(field_states)) <= maxStatesForGrouping
}

/** Chooses the new layout. @param mayBegin whether grouping may start, which needs all keys in the state table */
export function chooseLayout(mayBegin: bool): void {
  layOut()
  if (load<u32>(previousGroup, group_savedBytes) !== 0) {
    // If regrouping fails, try no other group: each would lack the current state's new combinations, and fail again.
    if (beginGroup() && endGroup(convertOldCombinations())) return
  } else if (mayBegin && size(getField(field_states)) <= maxStatesForGrouping) {
    // If all small components together have too many combinations, try only the smallest, then only the mailboxes.
    // Mailboxes are often correlated even if nodes act independently, for example through broadcasts.
    if (tryGroup(1, smallBits) || tryGroup(1, smallBits >> 1) || tryGroup(getField(field_configuration), smallBits))
      return
  }
  ungroup()
}

/** Groups components if that saves bytes; see `groupFrom`. @returns `true` if it does */
function tryGroup(first: u32, maxBits: u32): bool {
  groupFrom(first, maxBits)
  return beginGroup() && endGroup(countStateCombinations())
}

/**
 * Starts counting the distinct value combinations of the grouped components.
 * @returns `false` if the group is too small
 */
function beginGroup(): bool {
  if (!isWorthGrouping(load<u32>(group, group_bits))) return false
  beginCombinations()
  return true
}

/** Is it worth trying to group components that take `bits` bits in total? */
function isWorthGrouping(bits: u32): bool {
  return bits >= 8 && ungroupedBytes() > 4
}

/** Finishes counting. @param areFew whether all combinations got an id @returns `true` if the group saves bytes */
function endGroup(areFew: bool): bool {
  if (areFew) endCombinations(fitGroup(load<u32>(group, group_count)))
  const saves = areFew && load<u32>(group, group_savedBytes) !== 0 && getField(field_keyBytes) < ungroupedBytes()
  if (!saves) freeCombinations(group)
  return saves
}

/** Counts the combinations in all states, which must be ungrouped. @returns `false` if there are too many */
function countStateCombinations(): bool {
  const count = size(getField(field_states))
  for (let id: u32 = 0; id < count; id++) {
    const key = keyOfState(id)
    if (load<u32>(key) !== noKey && !tryAddCombination(key)) return false
  }
  return true
}

/**
 * Converts the previous layout's combinations, and returns `false` if there are too many. The states need not be
 * scanned, because an existing group never gains components.
 */
function convertOldCombinations(): bool {
  const count = load<u32>(previousGroup, group_count)
  const meant = load<u32>(previousGroup, group_combinations)
  const key = scratch + 4096
  memory.fill(key, 0, 4096)
  const place = key + load<u32>(previousGroup, group_byte)
  for (let number: u32 = 0; number < count; number++) {
    store<u64>(place, <u64>load<u32>(meant + (number << 2)) << <u64>load<u32>(previousGroup, group_bit))
    if (!tryAddCombination(key)) return false
  }
  return true
}

/** Adds the combination of a key packed in the previous layout. @returns `false` if there are too many */
function tryAddCombination(key: u32): bool {
  repackKey(key, getField(field_components), getField(field_keyWords), scratch)
  return addCombination(combinationOf(scratch))
}

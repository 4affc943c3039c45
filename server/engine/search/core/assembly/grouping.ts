/** Chooses a new bit layout for packed states. Groups small components if few combinations of their values occur. */
import { keyOfState } from './storage/disk'
import { addCombination, beginCombinations, combinationOf, endCombinations, freeCombinations, group, group_bits, group_bit, group_byte, group_count, group_combinations, group_savedBytes, previousGroup } from './tables/combinations'
import { size } from './tables/keys'
import { fitCombinationId, groupComponentsFrom, layOut, unusedKeyMark, repackKey, maxSmallComponentBits, totalSmallComponentBits, ungroup, ungroupedBytes } from './tables/layout'
import { allocate, field_componentCount, field_configurationWidth, field_keyBytes, field_stateTable, field_keyWords, getField } from './memory'

/** Grouping starts only while there are at most this many states, because it must first scan all stored states. */
const maxStatesForGrouping: u32 = 1 << 19

/** Address of this thread's two scratch keys. */
let scratchKeys: u32 = 0

/** Allocates this thread's scratch memory. */
export function prepareGrouping(): void {
  scratchKeys = allocate(8192 + 16)
}

/** Whether the next key layout may start to store several small components as one id (a group). */
export function mayBeginGrouping(): bool {
  return load<u32>(group, group_savedBytes) === 0 && isWorthGrouping(totalSmallComponentBits()) &&
    size(getField(field_stateTable)) <= maxStatesForGrouping
}

/** Chooses the new layout. @param mayBegin whether grouping may start, which needs all keys in the state table */
export function chooseLayout(mayBegin: bool): void {
  layOut()
  if (load<u32>(previousGroup, group_savedBytes) !== 0) {
    // If regrouping fails, try no other group: any group would lack the current state's new combinations, and fail too.
    if (beginCountingGroup() && endCountingGroup(convertOldCombinations())) return
  } else if (mayBegin && size(getField(field_stateTable)) <= maxStatesForGrouping) {
    // If all small components together have too many combinations, try only the smallest, then only the mailboxes.
    // Mailboxes are often correlated even if nodes act independently, for example through broadcasts.
    if (tryGroup(1, maxSmallComponentBits) || tryGroup(1, maxSmallComponentBits >> 1) || tryGroup(getField(field_configurationWidth), maxSmallComponentBits))
      return
  }
  ungroup()
}

/** Groups the small components from index `first` on, if that shortens the keys. @returns whether it did */
function tryGroup(first: u32, maxBits: u32): bool {
  groupComponentsFrom(first, maxBits)
  return beginCountingGroup() && endCountingGroup(countStateCombinations())
}

/**
 * Starts counting the distinct value combinations of the grouped components.
 * @returns `false` if the group is too small
 */
function beginCountingGroup(): bool {
  if (!isWorthGrouping(load<u32>(group, group_bits))) return false
  beginCombinations()
  return true
}

/** Whether grouping could shorten the keys, given that the components to group take `bits` bits in total. */
function isWorthGrouping(bits: u32): bool {
  return bits >= 8 && ungroupedBytes() > 4
}

/** Ends the counting of combinations. @param areFew whether each got an id @returns whether the group saves bytes */
function endCountingGroup(areFew: bool): bool {
  if (areFew) endCombinations(fitCombinationId(load<u32>(group, group_count)))
  const saves = areFew && load<u32>(group, group_savedBytes) !== 0 && getField(field_keyBytes) < ungroupedBytes()
  if (!saves) freeCombinations(group)
  return saves
}

/** Interns the value combinations of all stored states, whose keys must be ungrouped. @returns `false` if too many */
function countStateCombinations(): bool {
  const count = size(getField(field_stateTable))
  for (let id: u32 = 0; id < count; id++) {
    const key = keyOfState(id)
    if (load<u32>(key) !== unusedKeyMark && !tryAddCombination(key)) return false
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
  const key = scratchKeys + 4096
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
  repackKey(key, getField(field_componentCount), getField(field_keyWords), scratchKeys)
  return addCombination(combinationOf(scratchKeys))
}

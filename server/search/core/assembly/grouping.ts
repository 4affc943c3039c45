/** Chooses a new layout for keys. Small components are grouped if only few combinations of their values occur. */
import { keyOfState } from './storage/disk'
import { addCombination, beginCombinations, combinationOf, endCombinations, freeCombinations, group, group_bits, group_bit, group_byte, group_count, group_meant, group_saved, groupBefore } from './tables/combinations'
import { size } from './tables/keys'
import { layOut, noKey, repackKey, shortest, ungroup } from './tables/layout'
import { allocate, field_components, field_keyBytes, field_states, field_words, get, header } from './memory'

/**
 * Largest number of states for which a grouping may begin, because the combinations of all states have to be counted
 * first.
 */
const mostStates: u32 = 1 << 18

/** Address of two keys that this thread uses temporarily. */
let scratch: u32 = 0

/** Allocates the memory of this thread. */
export function prepareGrouping(): void {
  scratch = allocate(8192 + 16)
}

/** Chooses the new layout. @param mayBegin are all keys in the table of states? Only then a grouping may begin. */
export function layOutAnew(mayBegin: bool): void {
  layOut(mayBegin && size(get(field_states)) <= mostStates)
  if (load<u32>(group, group_bits) < 8 || get(field_keyBytes) <= shortest) {
    ungroup()
    return
  }
  beginCombinations()
  if (areFew() && endCombinations(get(field_keyBytes))) {
    store<u32>(header + field_keyBytes, get(field_keyBytes) - load<u32>(group, group_saved))
  } else {
    freeCombinations(group)
    ungroup()
  }
}

/** Counts the combinations that have occurred. @returns `false` if there are too many */
function areFew(): bool {
  return load<u32>(groupBefore, group_saved) === 0 ? areFewOfStates() : areFewOfBefore()
}

function areFewOfStates(): bool {
  const count = size(get(field_states))
  for (let id: u32 = 0; id < count; id++) {
    const key = keyOfState(id)
    if (load<u32>(key) !== noKey && !isAdded(key)) return false
  }
  return true
}

/**
 * Converts the combinations of the layout before. They are enough, because a grouping that continues never gets new
 * components.
 */
function areFewOfBefore(): bool {
  const count = load<u32>(groupBefore, group_count)
  const meant = load<u32>(groupBefore, group_meant)
  const key = scratch + 4096
  memory.fill(key, 0, 4096)
  const place = key + load<u32>(groupBefore, group_byte)
  for (let number: u32 = 0; number < count; number++) {
    store<u64>(place, <u64>load<u32>(meant + (number << 2)) << <u64>load<u32>(groupBefore, group_bit))
    if (!isAdded(key)) return false
  }
  return true
}

/** Adds the combination of a key that is packed by the layout before. @returns `false` if there are too many */
function isAdded(key: u32): bool {
  repackKey(key, get(field_components), get(field_words), scratch)
  return addCombination(combinationOf(scratch))
}

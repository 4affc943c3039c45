/**
 * Dictionary compression for small components. Few of the possible combinations of their values occur, so they are
 * placed side by side in a key, and the stored key holds only the id of their combination.
 * Only the main thread assigns ids. It writes a combination and its id atomically, so other threads see both or
 * neither. `layout.ts` selects the components, and `grouping.ts` decides whether grouping is worthwhile.
 * A group is a block [start byte, start bit, width in bits including padding, combination mask, bytes saved (0 if
 * nothing is grouped), id mask, combination count, maximum count, combinations by id, slots, slot index mask]. A slot
 * is [combination, id + 1].
 */
import { copyKey } from './keys'
import { allocate, field_keyBytes, field_maxCombinations, field_keyWords, free, getField } from '../memory'

export const group_byte: u32 = 0
export const group_bit: u32 = 4
export const group_bits: u32 = 8
export const group_mask: u32 = 12
export const group_savedBytes: u32 = 16
const group_idMask: u32 = 20
export const group_count: u32 = 24
const group_maxCount: u32 = 28
export const group_combinations: u32 = 32
const group_slots: u32 = 36
const group_slotMask: u32 = 40

/** Addresses of the blocks that describe the grouped components, in the current and in the previous key layout. */
export const group: u32 = 20480
export const previousGroup: u32 = 40960

/** Addresses of two scratch keys of this thread: one for compressing a key, and one for expanding it. */
let compressedKey: u32 = 0
let keyToExpand: u32 = 0

/** Allocates this thread's scratch memory. */
export function prepareCombinations(): void {
  compressedKey = allocate(4096 + 16)
  keyToExpand = allocate(4096 + 16)
}

/** Compresses a key into its stored form, valid until the next call; 0 if its grouped values have no combination id. */
@inline
export function storedKey(key: u32): u32 {
  return load<u32>(group, group_savedBytes) === 0 ? key : compressKey(key)
}

function compressKey(key: u32): u32 {
  const number = combinationIdOf(combinationOf(key))
  if (number === 0) return 0
  const byte = load<u32>(group, group_byte)
  const saved = load<u32>(group, group_savedBytes)
  if (getField(field_keyWords) <= 2) {
    // Write a short key with one store, because loading a word that was just stored in pieces stalls the processor.
    const first = <u64>((byte << 3) + load<u32>(group, group_bit))
    const lower = ((<u64>1) << first) - 1
    const upper = load<u64>(key) & ~(lower | (<u64>load<u32>(group, group_mask) << first))
    store<u64>(compressedKey, (load<u64>(key) & lower) | (<u64>(number - 1) << first) | (upper >> <u64>(saved << 3)))
    return compressedKey
  }
  const bit = <u64>load<u32>(group, group_bit)
  const behind = bit + <u64>(load<u32>(group, group_bits) - (saved << 3))
  const before = load<u64>(key + byte) & (((<u64>1) << bit) - 1)
  const bytes = getField(field_keyBytes)
  for (let i: u32 = 0; i < byte; i += 4) store<u32>(compressedKey + i, load<u32>(key + i))
  store<u64>(compressedKey + byte,
    before | (<u64>(number - 1) << bit) | ((load<u64>(key + byte + saved) >> behind) << behind))
  for (let i = byte + 8; i < bytes; i += 4) store<u32>(compressedKey + i, load<u32>(key + i + saved))
  return compressedKey
}

/**
 * Expands a stored key, replacing the combination's number with the grouped components.
 *
 * @param grouped group of the key's layout
 * @param at address of the stored key
 * @param bytes size of the stored key
 * @param words number of words in the result
 * @param into address of the result; eight bytes after it are overwritten
 */
export function expandKey(grouped: u32, at: u32, bytes: u32, words: u32, into: u32): void {
  const saved = load<u32>(grouped, group_savedBytes)
  const from = saved === 0 ? into : keyToExpand
  copyKey(at, from, bytes)
  store<u64>(from + bytes, 0)
  if (saved === 0) return
  const byte = load<u32>(grouped, group_byte)
  const bit = <u64>load<u32>(grouped, group_bit)
  const behind = bit + <u64>load<u32>(grouped, group_bits)
  const present = load<u64>(from + byte)
  const number = <u32>(present >> bit) & load<u32>(grouped, group_idMask)
  const combination = <u64>load<u32>(load<u32>(grouped, group_combinations) + (number << 2))
  for (let i: u32 = 0; i < byte; i += 4) store<u32>(into + i, load<u32>(from + i))
  const after = (load<u64>(from + byte - saved) >> behind) << behind
  store<u64>(into + byte, (present & (((<u64>1) << bit) - 1)) | (combination << bit) | after)
  for (let i = byte + 8; i < words << 2; i += 4) store<u32>(into + i, load<u32>(from + i - saved))
}

@inline
export function combinationOf(key: u32): u32 {
  return <u32>(load<u64>(key + load<u32>(group, group_byte)) >> <u64>load<u32>(group, group_bit)) &
    load<u32>(group, group_mask)
}

/** Id of a combination of values of the grouped components, plus 1; 0 if it has none. */
@inline
function combinationIdOf(combination: u32): u32 {
  const pair = load<u64>(slotAddressOf(combination))
  return <u32>(pair >> 32)
}

/** Address of the hash slot that holds a combination of values, or of the empty slot where it belongs. */
@inline
function slotAddressOf(combination: u32): u32 {
  const slots = load<u32>(group, group_slots)
  const mask = load<u32>(group, group_slotMask)
  let slot = ((combination * 0x9e3779b1) >> 16) & mask
  while (true) {
    const place = slots + (slot << 3)
    const pair = load<u64>(place)
    if (pair === 0 || <u32>pair === combination) return place
    slot = (slot + 1) & mask
  }
}

/** Interns a combination of the grouped components' values. Main thread only. @returns `false` if no id is left */
export function addCombination(combination: u32): bool {
  const place = slotAddressOf(combination)
  if (load<u64>(place) !== 0) return true
  const count = load<u32>(group, group_count)
  if (count >= load<u32>(group, group_maxCount)) return false
  store<u32>(load<u32>(group, group_combinations) + (count << 2), combination)
  store<u32>(group, count + 1, group_count)
  atomic.store<u64>(place, <u64>combination | (<u64>(count + 1) << 32))
  return true
}

/** Allocates an empty combination table. At first only half of it may be filled, to leave room for later states. */
export function beginCombinations(): void {
  const most = getField(field_maxCombinations)
  store<u32>(group, 0, group_count)
  store<u32>(group, most >> 1, group_maxCount)
  store<u32>(group, allocate(most << 2), group_combinations)
  store<u32>(group, slotCountFor(most) - 1, group_slotMask)
  store<u32>(group, allocate(slotCountFor(most) << 3), group_slots)
}

/** Number of hash slots needed for `most` combinations. */
function slotCountFor(most: u32): u32 {
  return 2 << (32 - clz<u32>(most - 1))
}

/** Fixes the width of a combination id at `numberBits`, once the stored states' combinations are counted. */
export function endCombinations(numberBits: u32): void {
  store<u32>(group, ((<u32>1) << numberBits) - 1, group_idMask)
  store<u32>(group, min((<u32>1) << numberBits, getField(field_maxCombinations)), group_maxCount)
}

/** Frees a component group's table of value combinations. */
export function freeCombinations(grouped: u32): void {
  if (load<u32>(grouped, group_combinations) === 0) return
  free(load<u32>(grouped, group_combinations), getField(field_maxCombinations) << 2)
  free(load<u32>(grouped, group_slots), slotCountFor(getField(field_maxCombinations)) << 3)
  forgetCombinations(grouped)
}

export function forgetCombinations(grouped: u32): void {
  store<u32>(grouped, 0, group_combinations)
  store<u32>(grouped, 0, group_savedBytes)
}

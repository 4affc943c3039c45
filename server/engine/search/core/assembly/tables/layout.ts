/**
 * The layout of keys: how a state's components are packed into bits. The configuration (nodes, environment, observers)
 * comes first, then the mailboxes. Each component is as wide as its largest value id, and ids are small because each
 * component numbers its values from 0. Small components can be grouped; see `combinations.ts`.
 * For each component, the layout has its start byte, start bit, mask and largest id. The group's descriptor follows,
 * and then a flag per component that says whether it is grouped.
 */
import { forgetCombinations, group, group_bit, group_bits, group_byte, group_mask, group_savedBytes } from './combinations'
import { field_componentCount, field_configurationWidth, field_configurationBytes, field_configurationMask, field_configurationWords, field_keyBytes, field_keyWords, getField, header } from '../memory'

/** Addresses of the current layout, and of the previous one, which is needed while keys are repacked. */
const layout: u32 = 4096
const previousLayout: u32 = 24576
const layoutBytes: u32 = 20480
const groupFlags: u32 = 20544
const component_byte: u32 = 0
const component_bit: u32 = 4
const component_mask: u32 = 8
const component_largestId: u32 = 12

@inline
function readComponentAt(at: u32, key: u32): u32 {
  return <u32>(load<u64>(key + load<u32>(at, component_byte)) >> load<u32>(at, component_bit)) &
    load<u32>(at, component_mask)
}

/** Value of the component `index` in a key. May read four bytes past the key. */
@inline
export function component(key: u32, index: u32): u32 {
  return readComponentAt(layout + (index << 4), key)
}

@inline
export function setComponent(key: u32, index: u32, value: u32): void {
  const at = layout + (index << 4)
  const place = key + load<u32>(at, component_byte)
  const bit = <u64>load<u32>(at, component_bit)
  const others = load<u64>(place) & ~(<u64>load<u32>(at, component_mask) << bit)
  store<u64>(place, others | (<u64>value << bit))
}

/** Copies the first `count` components of a key into a vector. */
export function unpack(key: u32, count: u32, into: u32): void {
  for (let i: u32 = 0; i < count; i++) store<u32>(into + (i << 2), component(key, i))
}

/** Packs the first `count` components of a vector into a key. @param key address of the key, which must be all zeros */
export function pack(vector: u32, count: u32, key: u32): void {
  for (let i: u32 = 0; i < count; i++) setComponent(key, i, load<u32>(vector + (i << 2)))
}

/** Copies a state key's configuration, which is every component but the mailboxes. */
@inline
export function copyConfiguration(key: u32, into: u32): void {
  const last = (getField(field_configurationWords) - 1) << 2
  for (let i: u32 = 0; i < last; i += 4) store<u32>(into + i, load<u32>(key + i))
  store<u32>(into + last, load<u32>(key + last) & getField(field_configurationMask))
}

/** Largest number of bits in a small component. Only small components can be grouped. */
export const maxSmallComponentBits: u32 = 4
const smallComponentValueLimit: u32 = (<u32>1) << maxSmallComponentBits

/** Sentinel in the first word of an unused key. No real key begins with it. */
export const unusedKeyMark: u32 = 0xffffffff

/**
 * Chooses a layout in which every component's largest id fits. Grouped components stay grouped while they are small; if
 * any remain, call {@link fitCombinationId} next.
 */
export function layOut(): void {
  memory.copy(previousLayout, layout, layoutBytes)
  sizeGroupedComponents()
}

/** Chooses a bit layout for keys in which no components are grouped. */
export function ungroup(): void {
  groupComponentsFrom(getField(field_componentCount), 0)
}

/**
 * Chooses a layout that groups the small components from index `first` on.
 *
 * @param first must not be 0, because component 0 keeps keys distinct from {@link unusedKeyMark}
 * @param maxBits maximum width of a grouped component
 */
export function groupComponentsFrom(first: u32, maxBits: u32): void {
  for (let i: u32 = 0; i < getField(field_componentCount); i++)
    store<u8>(groupFlags + i, i >= first && minBitsOf(i) <= maxBits ? 1 : 0)
  sizeGroupedComponents()
}

/** Sets the bit widths of the grouped components, and removes from the group any that have become too wide. */
function sizeGroupedComponents(): void {
  let total: u32 = 0
  for (let i: u32 = 0; i < getField(field_componentCount); i++) {
    const bits: u32 = hasTwoValues(i) ? 2 : minBitsOf(i)
    if (bits > maxSmallComponentBits || total + bits > 32) store<u8>(groupFlags + i, 0)
    if (!isGrouped(i)) continue
    setBitWidth(i, bits)
    total += bits
  }
  forgetCombinations(group)
  store<u32>(group, <u32>(((<u64>1) << <u64>total) - 1), group_mask)
  fitComponents(total, total)
}

/**
 * Sizes the combination id that replaces the group in stored keys. Leaves room for twice as many combinations, unless
 * that costs another byte.
 *
 * @param combinations number of combinations so far
 * @returns the width of the id in bits
 */
export function fitCombinationId(combinations: u32): u32 {
  return fitComponents(32 - clz<u32>(combinations), 32 - clz<u32>(2 * combinations - 1))
}

/**
 * Sizes the ungrouped components, and places all components. A stored key takes as few bytes as possible, and its spare
 * bits go to components that may grow.
 *
 * @param least bits that the group needs in a stored key
 * @param wanted bits that the group gets if there is room
 * @returns the bits that the group was given
 */
function fitComponents(least: u32, wanted: u32): u32 {
  const needed = neededKeyBits(false) + least
  const total = max((needed + 7) & ~7, 32)
  const ofGroup = min(wanted, least + total - needed)
  let room = total - ofGroup
  for (let i: u32 = 0; i < getField(field_componentCount); i++) {
    if (isGrouped(i)) continue
    setBitWidth(i, minBitsOf(i))
    room -= minBitsOf(i)
  }
  distributeSpareBits(distributeSpareBits(distributeSpareBits(room, 1, 3, 2), smallComponentValueLimit, 0xffffffff, 27), 4,
    smallComponentValueLimit - 1, 27)
  placeComponents(ofGroup)
  return ofGroup
}

/** Size of a stored key if no component were grouped, in bytes. */
export function ungroupedBytes(): u32 {
  return max((neededKeyBits(true) + 7) >> 3, 4)
}

/**
 * Total bits that the components of a key need. A component with two values usually gets a third soon, so it is given
 * an extra bit in advance, which avoids repacking later.
 *
 * @param withGroup whether to include the grouped components
 */
function neededKeyBits(withGroup: bool): u32 {
  let bits: u32 = 0
  let pairs: u32 = 0
  for (let i: u32 = 0; i < getField(field_componentCount); i++) {
    if (isGrouped(i) && !withGroup) continue
    bits += minBitsOf(i)
    if (hasTwoValues(i)) pairs++
  }
  return bits + min(pairs, 8)
}

/** Minimum bit width of a component. Component 0 never has all bits set, so no key equals {@link unusedKeyMark}. */
function minBitsOf(index: u32): u32 {
  return 32 - clz<u32>(load<u32>(layout + (index << 4), component_largestId) + (index === 0 ? 1 : 0))
}

/** Whether exactly two values of a component have been seen so far. */
function hasTwoValues(index: u32): bool {
  return load<u32>(layout + (index << 4), component_largestId) === 1
}

function isGrouped(index: u32): bool {
  return load<u8>(groupFlags + index) !== 0
}

function bitWidthOf(index: u32): u32 {
  return popcnt<u32>(load<u32>(layout + (index << 4), component_mask))
}

function setBitWidth(index: u32, bits: u32): void {
  store<u32>(layout + (index << 4), ((<u32>1) << bits) - 1, component_mask)
}

/**
 * Assigns each component its bit position in a key. The grouped components straddle the boundary between the
 * configuration and the mailboxes, and are padded so that compression saves whole bytes.
 *
 * @param ofGroup width of the group in a stored key
 */
function placeComponents(ofGroup: u32): void {
  const components = getField(field_componentCount)
  const first = getField(field_configurationWidth)
  const begin = placeRange(0, first, 0, 0)
  const middle = placeRange(0, first, 1, begin)
  setConfigurationSize(middle)
  const used = placeRange(first, components, 1, middle) - begin
  const saved = (max(used, ofGroup) - ofGroup + 7) >> 3
  const groupBits = ofGroup + (saved << 3)
  store<u32>(group, begin >> 3, group_byte)
  store<u32>(group, begin & 7, group_bit)
  store<u32>(group, groupBits, group_bits)
  store<u32>(group, saved, group_savedBytes)
  const bits = placeRange(first, components, 0, begin + groupBits)
  store<u32>(header + field_keyWords, max((bits + 31) >> 5, 1))
  store<u32>(header + field_keyBytes, max(((bits + 7) >> 3) - saved, 4))
}

/**
 * Assigns consecutive bit positions to the components in [`from`, `to`).
 *
 * @param mark 1 to place the grouped components, 0 for the others
 * @param first bit at which to start
 * @returns the bit position after the last component placed
 */
function placeRange(from: u32, to: u32, mark: u32, first: u32): u32 {
  let bit = first
  for (let i = from; i < to; i++) {
    if (<u32>load<u8>(groupFlags + i) !== mark) continue
    const at = layout + (i << 4)
    const bits = bitWidthOf(i)
    // Prefer aligned 8-byte accesses, so that the processor can forward a store to the next load.
    const unit: u32 = (bit & 63) + bits <= 64 ? 63 : 31
    store<u32>(at, (bit & ~unit) >> 3, component_byte)
    store<u32>(at, bit & unit, component_bit)
    bit += bits
  }
  return bit
}

/**
 * Distributes spare bits round-robin among the ungrouped components whose largest id is between `from` and `to`, up to
 * a width of `most`.
 *
 * @param room number of spare bits
 * @returns the number of spare bits left
 */
function distributeSpareBits(room: u32, from: u32, to: u32, most: u32): u32 {
  const components = getField(field_componentCount)
  for (let given = true; room > 0 && given; ) {
    given = false
    for (let i: u32 = 0; i < components && room > 0; i++) {
      const largest = load<u32>(layout + (i << 4), component_largestId)
      if (isGrouped(i) || largest < from || largest > to || bitWidthOf(i) >= most) continue
      setBitWidth(i, bitWidthOf(i) + 1)
      room--
      given = true
    }
  }
  return room
}

function setConfigurationSize(bits: u32): void {
  store<u32>(header + field_configurationWords, (bits + 31) >> 5)
  store<u32>(header + field_configurationBytes, max((bits + 7) >> 3, 4))
  store<u32>(header + field_configurationMask, bits & 31 ? (<u32>1 << (bits & 31)) - 1 : 0xffffffff)
}

/** Total bit width of the components that are small enough to be grouped. */
export function totalSmallComponentBits(): u32 {
  let bits: u32 = 0
  for (let i: u32 = 1; i < getField(field_componentCount); i++) if (bitWidthOf(i) <= maxSmallComponentBits) bits += bitWidthOf(i)
  return bits
}

/** Number of bits that a stored key uses. All bits after them are 0. */
export function storedKeyBits(): u32 {
  let bits = load<u32>(group, group_bits) - (load<u32>(group, group_savedBytes) << 3)
  for (let i: u32 = 0; i < getField(field_componentCount); i++) if (!isGrouped(i)) bits += bitWidthOf(i)
  return bits
}

/** Records a new value id of component `index`. @returns `true` if the id is too wide for the current key layout */
export function overflowsLayout(index: u32, value: u32): bool {
  const at = layout + (index << 4)
  store<u32>(at, max(load<u32>(at, component_largestId), value), component_largestId)
  const mask = load<u32>(at, component_mask)
  return index === 0 ? value >= mask : value > mask
}

/**
 * Repacks a key from the previous layout to the current one.
 *
 * @param count number of components
 * @param words number of words in the new key
 * @param into address of the new key; four bytes after it are overwritten
 */
export function repackKey(key: u32, count: u32, words: u32, into: u32): void {
  for (let i: u32 = 0; i <= words; i++) store<u32>(into + (i << 2), 0)
  // Collect the first eight bytes in a register, because each store to that word would wait for the previous store.
  let first: u64 = 0
  for (let i: u32 = 0; i < count; i++) {
    const at = layout + (i << 4)
    const value = readComponentAt(previousLayout + (i << 4), key)
    if (load<u32>(at, component_byte) === 0) first |= <u64>value << <u64>load<u32>(at, component_bit)
    else setComponent(into, i, value)
  }
  store<u64>(into, load<u64>(into) | first)
}

/** Maps the bits of a packed state (a key) to its components, to find quickly where two keys differ. */
import { allocate, field_componentCount, field_layoutVersion, field_nodeCount, field_keyWords, getField } from '../memory'
import { setComponent } from '../tables/layout'
import { descriptorBytes, ensureCapacity } from './blocks'

/** Table with 16 bytes per key bit: a mask that clears the bit's component from its word, and the component's index. */
let bitOwners: u32 = 0
/** Addresses of two bit masks over a state key: the bits of all components, and those of the nodes and environment. */
export let usedBitsMask: u32 = 0
export let nodeBitsMask: u32 = 0
/** Buffer that holds `bitOwners` and the two key masks, and the layout version that they describe, plus 1. */
let maskBuffer: u32 = 0
let layoutVersion: u32 = 0

/** Address of the `bitOwners` entry for the lowest set bit of a word. @param at the word's byte offset in the key */
@inline
export function ownerOf(at: u32, bits: u64): u32 {
  return bitOwners + (((at << 3) + <u32>ctz<u64>(bits)) << 4)
}

/** Index of the state component that a key bit belongs to. @param owner the bit's entry, from {@link ownerOf} */
@inline
export function componentOfBitEntry(owner: u32): u32 {
  return load<u32>(owner, 8)
}

/** Clears, in a word of a key, all bits of the component that the `bitOwners` entry `owner` describes. */
@inline
export function clearOwnerBits(owner: u32, bits: u64): u64 {
  return bits & load<u64>(owner)
}

/** Rebuilds `bitOwners`, `usedBitsMask` and `nodeBitsMask` if the bit layout of state keys has changed. */
export function refreshBitMasks(): void {
  if (layoutVersion === getField(field_layoutVersion) + 1) return
  layoutVersion = getField(field_layoutVersion) + 1
  if (maskBuffer === 0) maskBuffer = allocate(descriptorBytes)
  const bytes = ((getField(field_keyWords) + 2) & ~1) << 2
  const spare = ensureCapacity(maskBuffer, (3 + 8 * 16) * bytes)
  usedBitsMask = spare + bytes
  nodeBitsMask = usedBitsMask + bytes
  bitOwners = nodeBitsMask + bytes
  memory.fill(usedBitsMask, 0, 2 * bytes)
  for (let index: u32 = 0; index < getField(field_componentCount); index++) {
    memory.fill(spare, 0xff, bytes)
    setComponent(spare, index, 0)
    for (let at: u32 = 0; at < bytes; at += 8) {
      const others = load<u64>(spare + at)
      store<u64>(usedBitsMask + at, load<u64>(usedBitsMask + at) | ~others)
      if (index <= getField(field_nodeCount)) store<u64>(nodeBitsMask + at, load<u64>(nodeBitsMask + at) | ~others)
      for (let bits = ~others; bits !== 0; bits &= bits - 1) {
        store<u64>(ownerOf(at, bits), others)
        store<u32>(ownerOf(at, bits), index, 8)
      }
    }
  }
}

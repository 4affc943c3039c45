/** Maps the bits of a packed state (a key) to its components, to find quickly where two keys differ. */
import { allocate, field_components, field_layoutVersion, field_nodes, field_keyWords, getField } from '../memory'
import { setComponent } from '../tables/layout'
import { descriptorBytes, ensureCapacity } from './blocks'

/** Table with 16 bytes per key bit: a mask that clears the bit's component from its word, and the component's index. */
let bitOwners: u32 = 0
/** Addresses of two key masks: one for all components, and one for the nodes and the environment. */
export let usedBits: u32 = 0
export let nodeBits: u32 = 0
/** Buffer that holds `bitOwners`, `usedBits` and `nodeBits`, and the layout version that they describe, plus 1. */
let maskBuffer: u32 = 0
let layoutVersion: u32 = 0

/** Address of the `bitOwners` entry for the lowest set bit of a word. @param at the word's byte offset in the key */
@inline
export function ownerOf(at: u32, bits: u64): u32 {
  return bitOwners + (((at << 3) + <u32>ctz<u64>(bits)) << 4)
}

/** Index of the component to which a bit belongs. @param owner from {@link ownerOf} */
@inline
export function componentIndexOf(owner: u32): u32 {
  return load<u32>(owner, 8)
}

/** Clears the bits of the owner's component in a word. */
@inline
export function clearOwnerBits(owner: u32, bits: u64): u64 {
  return bits & load<u64>(owner)
}

/** Rebuilds the masks if the layout has changed. */
export function refreshBitMasks(): void {
  if (layoutVersion === getField(field_layoutVersion) + 1) return
  layoutVersion = getField(field_layoutVersion) + 1
  if (maskBuffer === 0) maskBuffer = allocate(descriptorBytes)
  const bytes = ((getField(field_keyWords) + 2) & ~1) << 2
  const spare = ensureCapacity(maskBuffer, (3 + 8 * 16) * bytes)
  usedBits = spare + bytes
  nodeBits = usedBits + bytes
  bitOwners = nodeBits + bytes
  memory.fill(usedBits, 0, 2 * bytes)
  for (let index: u32 = 0; index < getField(field_components); index++) {
    memory.fill(spare, 0xff, bytes)
    setComponent(spare, index, 0)
    for (let at: u32 = 0; at < bytes; at += 8) {
      const others = load<u64>(spare + at)
      store<u64>(usedBits + at, load<u64>(usedBits + at) | ~others)
      if (index <= getField(field_nodes)) store<u64>(nodeBits + at, load<u64>(nodeBits + at) | ~others)
      for (let bits = ~others; bits !== 0; bits &= bits - 1) {
        store<u64>(ownerOf(at, bits), others)
        store<u32>(ownerOf(at, bits), index, 8)
      }
    }
  }
}

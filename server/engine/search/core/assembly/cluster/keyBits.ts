/** Finds the components in which two keys differ, from the bits in which they differ. */
import { allocate, field_components, field_layouts, field_nodes, field_words, get } from '../memory'
import { setComponent } from '../tables/layout'
import { descriptionBytes, reach } from './blocks'

/**
 * Address of 16 bytes for each bit of a key: the other bits of its 64-bit word that do not belong to its component, and
 * the index of that component.
 */
let owners: u32 = 0
/** Addresses of two bit masks for keys: one of all components, and one of the nodes and the surroundings. */
export let usedBits: u32 = 0
export let nodeBits: u32 = 0
/** Block that holds `owners`, `usedBits` and `nodeBits`, and the number of the layout that they describe, plus 1. */
let block: u32 = 0
let layout: u32 = 0

/** Address of the `owners` entry for the lowest set bit of a word. @param at the word's byte offset in the key */
@inline
export function ownerOf(at: u32, bits: u64): u32 {
  return owners + (((at << 3) + <u32>ctz<u64>(bits)) << 4)
}

/** Index of the component to which a bit belongs. @param owner from {@link ownerOf} */
@inline
export function indexOf(owner: u32): u32 {
  return load<u32>(owner, 8)
}

/** Clears the bits of the owner's component in a word. */
@inline
export function without(owner: u32, bits: u64): u64 {
  return bits & load<u64>(owner)
}

/** Finds the bits of each component, if the layout has changed. */
export function refreshBits(): void {
  if (layout === get(field_layouts) + 1) return
  layout = get(field_layouts) + 1
  if (block === 0) block = allocate(descriptionBytes)
  const bytes = ((get(field_words) + 2) & ~1) << 2
  const spare = reach(block, (3 + 8 * 16) * bytes)
  usedBits = spare + bytes
  nodeBits = usedBits + bytes
  owners = nodeBits + bytes
  memory.fill(usedBits, 0, 2 * bytes)
  for (let index: u32 = 0; index < get(field_components); index++) {
    memory.fill(spare, 0xff, bytes)
    setComponent(spare, index, 0)
    for (let at: u32 = 0; at < bytes; at += 8) {
      const others = load<u64>(spare + at)
      store<u64>(usedBits + at, load<u64>(usedBits + at) | ~others)
      if (index <= get(field_nodes)) store<u64>(nodeBits + at, load<u64>(nodeBits + at) | ~others)
      for (let bits = ~others; bits !== 0; bits &= bits - 1) {
        store<u64>(ownerOf(at, bits), others)
        store<u32>(ownerOf(at, bits), index, 8)
      }
    }
  }
}

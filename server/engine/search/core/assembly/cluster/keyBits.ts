/** Maps the bits of a packed state (a key) to its components, to find quickly where two keys differ. */
import { allocate, field_components, field_layouts, field_nodes, field_words, get } from '../memory'
import { setComponent } from '../tables/layout'
import { descriptionBytes, reach } from './blocks'

/** Table with 16 bytes per key bit: a mask that clears the bit's component from its word, and the component's index. */
let owners: u32 = 0
/** Addresses of two key masks: one for all components, and one for the nodes and the environment. */
export let usedBits: u32 = 0
export let nodeBits: u32 = 0
/** Buffer that holds `owners`, `usedBits` and `nodeBits`, and the layout version that they describe, plus 1. */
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

/** Rebuilds the masks if the layout has changed. */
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

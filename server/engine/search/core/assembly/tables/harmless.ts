/**
 * Cache that saves evaluating predicates. A state's *projection* is the values of the components that predicates have
 * read so far, packed into 64 bits. It is *harmless* if a state with it gave no property a verdict: then no other such
 * state can, and its configuration need not be interned. Predicates often read only one role, so projections are far
 * fewer than configurations. With macro steps, each value is further reduced to what predicates read of it.
 * The set has a fixed size, and is a block [component count, entry count, address of the slots, components...]. Only
 * the main thread adds entries, each atomically, so other threads can read concurrently.
 */
import { allocate, field_harmlessSet, field_projections, getField, header } from '../memory'
import { component } from './layout'
import { memoGet } from './memo'

const set_componentCount: u32 = 0
const set_entryCount: u32 = 4
const set_slots: u32 = 8
const set_components: u32 = 12

const slotBits: u32 = 17
const maxEntries: u32 = 3 << (slotBits - 2)

/**
 * Starts an empty set of harmless projections. The old set is not freed, because other threads may be reading it.
 *
 * @param components address of the indexes of the components that predicates read
 * @param width length of that list
 */
export function beginHarmless(components: u32, width: u32): void {
  const set = allocate(set_components + (width << 2))
  store<u32>(set, width, set_componentCount)
  store<u32>(set, allocate(8 << slotBits), set_slots)
  memory.copy(set + set_components, components, width << 2)
  atomic.store<u32>(header + field_harmlessSet, set)
}

/**
 * Packs the components of a state that predicates read, after a leading 1 bit; 0 if a value has too many bits. The
 * result does not depend on the key layout.
 */
function projectionOf(set: u32, key: u32): u64 {
  const width = load<u32>(set, set_componentCount)
  const bits = <u64>(63 / max(width, 1))
  const projections = getField(field_projections)
  let projection: u64 = 1
  for (let i: u32 = 0; i < width; i++) {
    const at = load<u32>(set + (i << 2), set_components)
    const value = <u64>(projections ? memoGet(projections, at, component(key, at), 0) : component(key, at))
    if (value >> bits !== 0 || (projections && value === 0)) return 0
    projection = (projection << bits) | value
  }
  return projection
}

/** Address of the slot that holds a projection, or of the empty slot where it belongs. */
function slotAddressOf(set: u32, projection: u64): u32 {
  const slots = load<u32>(set, set_slots)
  const hash = projection * 0x9e3779b97f4a7c15
  let slot = <u32>(((hash ^ (hash >> 32)) * 0xbf58476d1ce4e5b9) >> <u64>(64 - slotBits))
  while (true) {
    const stored = atomic.load<u64>(slots + (slot << 3))
    if (stored === 0 || stored === projection) return slots + (slot << 3)
    slot = (slot + 1) & ((1 << slotBits) - 1)
  }
}

/** Whether a state equals, in all components that predicates read, a state that gave no property a verdict. */
export function isHarmless(key: u32): bool {
  const set = atomic.load<u32>(header + field_harmlessSet)
  if (set === 0) return false
  const projection = projectionOf(set, key)
  return projection !== 0 && atomic.load<u64>(slotAddressOf(set, projection)) === projection
}

/** Caches that a state gives no property a verdict, unless the cache is full. Main thread only. */
export function addHarmless(key: u32): void {
  const set = getField(field_harmlessSet)
  const count = load<u32>(set, set_entryCount)
  const projection = count < maxEntries ? projectionOf(set, key) : 0
  if (projection === 0) return
  const address = slotAddressOf(set, projection)
  if (load<u64>(address) === 0) store<u32>(set, count + 1, set_entryCount)
  atomic.store<u64>(address, projection)
}

/**
 * A set of states that saves calls into the checker, which fills it; see `core/projectionSet.ts`. Predicates read
 * little of a state, so the values of a component fall into few *classes*. A state's *projection* is the classes of
 * its components, packed into 64 bits. It does not depend on the key layout.
 *
 * The set has a fixed size, and is a block [entry count, address of the slots, address of the memo, component count,
 * then each component's index and number of bits]. The memo gives the class of a value, above a tag. During a parallel
 * round, the main thread only adds entries, each atomically, so other threads can read concurrently.
 */
import { component } from './layout'
import { memoGet } from './memo'

const set_entryCount: u32 = 0
const set_slots: u32 = 4
const set_classes: u32 = 8
const set_componentCount: u32 = 12
const set_components: u32 = 16

/** These two must match `projectionSet.ts`. */
const slotBits: u32 = 17
const tagBits: u32 = 6

/**
 * Packs the classes after a leading 1 bit. A state has no projection if a class is unknown, or if two of its components
 * have the same tag other than 0.
 *
 * @param state address of a key, or of a vector of components
 * @returns 0 if it has none
 */
@inline
function projectionOf(set: u32, state: u32, isKey: bool): u64 {
  const classes = load<u32>(set, set_classes)
  const end = set + (load<u32>(set, set_componentCount) << 3)
  let projection: u64 = 1
  let tags: u64 = 0
  for (let at = set; at < end; at += 8) {
    const index = load<u32>(at, set_components)
    const entry = memoGet(classes, index, isKey ? component(state, index) : load<u32>(state + (index << 2)), 0)
    const tag = ((<u64>1) << <u64>(entry & ((1 << tagBits) - 1))) >> 1
    if (entry === 0 || (tags & tag) !== 0) return 0
    tags |= tag
    projection = (projection << <u64>load<u32>(at, set_components + 4)) | <u64>((entry >> tagBits) - 1)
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

/** Whether a set has the projection of a key. @param set 0 stands for an empty one */
export function hasProjection(set: u32, key: u32): bool {
  if (set === 0) return false
  const projection = projectionOf(set, key, true)
  return projection !== 0 && atomic.load<u64>(slotAddressOf(set, projection)) === projection
}

/** Adds the projection of a vector of components. There must be a free slot. Main thread only. */
export function addProjection(set: u32, vector: u32): void {
  const projection = projectionOf(set, vector, false)
  if (projection === 0) return
  const address = slotAddressOf(set, projection)
  if (load<u64>(address) === 0) store<u32>(set, load<u32>(set, set_entryCount) + 1, set_entryCount)
  atomic.store<u64>(address, projection)
}

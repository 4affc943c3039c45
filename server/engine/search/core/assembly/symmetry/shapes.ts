/**
 * The core's data for symmetry reduction. The checker describes how node ids occur in each value (its *shape*), and
 * renames values on request (`search/symmetry/shapes.ts`). The core caches both.
 * The symmetric nodes are numbered from 0, class by class. A *list* is a 64-bit word with 4 bits per node.
 */
import { describe, rename } from '../imports'
import { allocate, field_components, field_symmetry, getField } from '../memory'
import { clearMemo, memoGet } from '../tables/memo'
import { mayCallChecker } from '../thread'

/** Byte offsets in the symmetry block. It starts with a list of the first node in each node's class. */
const symmetry_classes: u32 = 0
const symmetry_count: u32 = 8
/**
 * Two hash tables. One maps a component's value to its description (shape). The other maps a family of renamed values
 * and a list of cells (see {@link shape_cells}) to the value, plus 1.
 */
const symmetry_shapes: u32 = 12
const symmetry_images: u32 = 16
/** For each symmetric node, the components of its local state and of its mailbox. */
const symmetry_components: u32 = 20

/**
 * Byte offsets in the description of a value. It starts with the cell of each node, from 1 on; 0 if the node does not
 * occur. Nodes share a cell if swapping them leaves the value unchanged.
 */
export const shape_cells: u32 = 0
/** Hash of the value's content, in 64 bits. */
export const shape_hash: u32 = 8
/** Id shared by all renamings of a value. Two of them are equal if their {@link shape_cells} are. */
const shape_family: u32 = 16
/** Symmetric node to which the value belongs, or {@link noOwner}; and 1 if the value is a mailbox. */
export const shape_owner: u32 = 20
const shape_isMailbox: u32 = 24
/**
 * For each set of interchangeable nodes (cell), a hash of the value with ids erased and one of those nodes marked. Cell
 * 0 has none.
 */
export const shape_weights: u32 = 24

const noOwner: u32 = 0xffffffff
/** Result of {@link imageOf} if the renamed value is not cached and this thread may not ask the checker. */
export const noImage: u32 = 0xffffffff

/** Addresses of this thread's vectors for the state being canonicalised: each component's value, and its shape. */
let values: u32 = 0
let shapes: u32 = 0

@inline
export function symmetricNodeCount(): u32 {
  return load<u32>(getField(field_symmetry), symmetry_count)
}

@inline
export function classes(): u64 {
  return load<u64>(getField(field_symmetry), symmetry_classes)
}

@inline
export function nibbleAt(list: u64, node: u32): u32 {
  return <u32>(list >> <u64>(node << 2)) & 15
}

/** Packed list (4 bits per node) with `item` for `node`, and 0 for all other nodes. */
@inline
export function singleNibble(node: u32, item: u32): u64 {
  return <u64>item << <u64>(node << 2)
}

/** The first node whose 4 bits in a packed list are not 0. */
@inline
export function firstNonzeroNibble(list: u64): u32 {
  return <u32>ctz<u64>(list) >> 2
}

/** Clears the first nonzero 4-bit item of a packed list. */
@inline
export function clearFirstNibble(list: u64): u64 {
  return list & ~singleNibble(firstNonzeroNibble(list), 15)
}

@inline
export function valueAt(component: u32): u32 {
  return load<u32>(values + (component << 2))
}

@inline
export function shapeAt(component: u32): u32 {
  return load<u32>(shapes + (component << 2))
}

/** Component of a symmetric node's local state or mailbox. */
@inline
export function componentOf(node: u32, isMailbox: u32): u32 {
  return load<u32>(getField(field_symmetry) + (node << 3) + (isMailbox << 2), symmetry_components)
}

/** Allocates `values` and `shapes`. Kept out of a thread's setup, whose addresses existing checkpoints rely on. */
export function prepareShapes(): void {
  values = allocate(getField(field_components) << 2)
  shapes = allocate(getField(field_components) << 2)
}

/** Clears the cached descriptions and renamings of values after a restore, because their family ids may change. */
export function forgetShapes(): void {
  clearMemo(load<u32>(getField(field_symmetry), symmetry_shapes))
  clearMemo(load<u32>(getField(field_symmetry), symmetry_images))
  memory.fill(shapes, 0, getField(field_components) << 2)
}

/** Sets a component of the state being canonicalised. @returns `false` if this thread cannot get its shape */
@inline
export function setValue(component: u32, value: u32): bool {
  if (valueAt(component) === value && shapeAt(component) !== 0) return true
  const shape = shapeOf(component, value)
  store<u32>(values + (component << 2), value)
  store<u32>(shapes + (component << 2), shape)
  return shape !== 0
}

/** Address of the description of how node ids occur in a value; 0 if this thread cannot get it. */
export function shapeOf(component: u32, value: u32): u32 {
  const shape = memoGet(load<u32>(getField(field_symmetry), symmetry_shapes), component, value, 0)
  return shape === 0 && mayCallChecker ? describe(component, value) : shape
}

/** Index of the component to which a renaming moves `component`. @param to list with the new name of each node */
@inline
export function renamedComponent(component: u32, to: u64): u32 {
  const shape = shapeAt(component)
  const owner = load<u32>(shape, shape_owner)
  return owner === noOwner ? component : componentOf(nibbleAt(to, owner), load<u32>(shape, shape_isMailbox))
}

/** Id of a component's renamed value, within its {@link renamedComponent}; or {@link noImage}. */
export function imageOf(component: u32, to: u64): u32 {
  const shape = shapeAt(component)
  const before = load<u64>(shape, shape_cells)
  let cells: u64 = 0
  for (let rest = before; rest !== 0; rest = clearFirstNibble(rest)) {
    cells |= singleNibble(nibbleAt(to, firstNonzeroNibble(rest)), nibbleAt(rest, firstNonzeroNibble(rest)))
  }
  if (cells === before) return valueAt(component)
  const family = load<u32>(shape, shape_family)
  const low = <u32>cells
  const high = <u32>(cells >> 32)
  const known = memoGet(load<u32>(getField(field_symmetry), symmetry_images), family, low, high)
  if (known !== 0) return known - 1
  return mayCallChecker ? rename(component, valueAt(component), <u32>to, <u32>(to >> 32), family, low, high) : noImage
}

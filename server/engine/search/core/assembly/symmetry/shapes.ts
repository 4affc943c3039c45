/**
 * The core's data for symmetry reduction. The checker describes how node ids occur in each value (its *shape*), and
 * renames values on request (`search/symmetry/shapes.ts`). The core caches both.
 * The symmetric nodes are numbered from 0, class by class. A *list* is a 64-bit word with 4 bits per node.
 */
import { describe, rename } from '../imports'
import { allocate, field_componentCount, field_symmetry, getField } from '../memory'
import { clearMemo, memoGet } from '../tables/memo'
import { mayCallChecker } from '../thread'

/** Byte offsets in the symmetry data. The data starts with a nibble per node: the first node of its symmetry class. */
const symmetry_classes: u32 = 0
const symmetry_nodeCount: u32 = 8
/**
 * Offsets of two hash tables. The first maps a component's value to its shape. The second maps a `shape_family` and a
 * {@link shape_cells} word to the id of the value with those cells, plus 1.
 */
const symmetry_shapes: u32 = 12
const symmetry_permutedValues: u32 = 16
/** Offset of an array with two component indexes per symmetric node: its local state and its mailbox. */
const symmetry_components: u32 = 20

/**
 * Byte offsets in a value's shape. A shape starts with a nibble per node: the node's *cell*, numbered from 1, or 0 if
 * the node's id does not occur in the value. Two nodes share a cell if swapping them leaves the value unchanged.
 */
export const shape_cells: u32 = 0
/** Hash of the value's content, in 64 bits. */
export const shape_hash: u32 = 8
/** Offset of an id shared by all node permutations of a value. Two such values are equal if their cells are equal. */
const shape_family: u32 = 16
/** Offsets of the symmetric node that owns the value (or {@link noOwner}), and of a flag that is 1 for a mailbox. */
export const shape_owner: u32 = 20
const shape_isMailbox: u32 = 24
/**
 * Offset of a hash per cell (set of interchangeable nodes): the value's hash with all node ids erased and one node of
 * the cell marked. Cells are numbered from 1, so entry 0 is unused.
 */
export const shape_weights: u32 = 24

const noOwner: u32 = 0xffffffff
/** Result of {@link permutedValueOf} if the renamed value is not cached and this thread may not ask the checker. */
export const unknownPermutedValue: u32 = 0xffffffff

/** Addresses of this thread's vectors for the state being canonicalised: each component's value, and its shape. */
let currentValues: u32 = 0
let currentShapes: u32 = 0

@inline
export function symmetricNodeCount(): u32 {
  return load<u32>(getField(field_symmetry), symmetry_nodeCount)
}

@inline
export function symmetryClasses(): u64 {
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
  return load<u32>(currentValues + (component << 2))
}

@inline
export function shapeAt(component: u32): u32 {
  return load<u32>(currentShapes + (component << 2))
}

/** Index of the state component that holds a symmetric node's local state or mailbox. */
@inline
export function componentOf(node: u32, isMailbox: u32): u32 {
  return load<u32>(getField(field_symmetry) + (node << 3) + (isMailbox << 2), symmetry_components)
}

/** Allocates this thread's two vectors. Not part of thread setup, because checkpoints rely on the addresses there. */
export function prepareShapes(): void {
  currentValues = allocate(getField(field_componentCount) << 2)
  currentShapes = allocate(getField(field_componentCount) << 2)
}

/** Clears the cached descriptions and renamings of values after a restore, because their family ids may change. */
export function forgetShapes(): void {
  clearMemo(load<u32>(getField(field_symmetry), symmetry_shapes))
  clearMemo(load<u32>(getField(field_symmetry), symmetry_permutedValues))
  memory.fill(currentShapes, 0, getField(field_componentCount) << 2)
}

/** Sets a component of the state being canonicalised. @returns `false` if the value's shape needs the checker */
@inline
export function setComponentValue(component: u32, value: u32): bool {
  if (valueAt(component) === value && shapeAt(component) !== 0) return true
  const shape = shapeOf(component, value)
  store<u32>(currentValues + (component << 2), value)
  store<u32>(currentShapes + (component << 2), shape)
  return shape !== 0
}

/** Address of a value's shape (how node ids occur in it); 0 if it is not cached and the checker is unavailable. */
export function shapeOf(component: u32, value: u32): u32 {
  const shape = memoGet(load<u32>(getField(field_symmetry), symmetry_shapes), component, value, 0)
  return shape === 0 && mayCallChecker ? describe(component, value) : shape
}

/** Index of the component to which a node permutation moves `component`. @param to each node's new index, as nibbles */
@inline
export function renamedComponent(component: u32, to: u64): u32 {
  const shape = shapeAt(component)
  const owner = load<u32>(shape, shape_owner)
  return owner === noOwner ? component : componentOf(nibbleAt(to, owner), load<u32>(shape, shape_isMailbox))
}

/** Id of a value after the node permutation `to`, in its {@link renamedComponent}; or {@link unknownPermutedValue}. */
export function permutedValueOf(component: u32, to: u64): u32 {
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
  const known = memoGet(load<u32>(getField(field_symmetry), symmetry_permutedValues), family, low, high)
  if (known !== 0) return known - 1
  return mayCallChecker ? rename(component, valueAt(component), <u32>to, <u32>(to >> 32), family, low, high) : unknownPermutedValue
}

/**
 * Computes an orbit's representative, by the method of `search/symmetry/canonical.ts`. Here nodes are ordered by
 * content hashes, so the result does not depend on value ids, and thus not on thread timing. A hash collision only
 * means that more orders are tried: hashes never decide whether two states are equal.
 * A node's *rank* is the number of nodes that sort before it. Nodes of equal rank are still tied.
 */
import { allocate, field_componentCount, getField } from '../memory'
import { component } from '../tables/layout'
import { checkerVector } from '../thread'
import { symmetryClasses, componentOf, symmetricNodeCount, firstNonzeroNibble, permutedValueOf, nibbleAt, singleNibble, unknownPermutedValue, renamedComponent, prepareShapes, clearFirstNibble, setComponentValue, shape_cells, shape_hash, shape_owner, shape_weights, shapeAt, shapeOf, valueAt } from './shapes'

/** Address of the components of the representative that was found last. */
export let representative: u32 = 0
/** Address of the components of the renamed state that is being compared with `representative`. */
let candidateState: u32 = 0
/** Addresses of two arrays: a sort key per node, and a hash per set of nodes that are interchangeable in a value. */
let sortKeys: u32 = 0
let cellHashes: u32 = 0
/** Number of node permutations tried so far, and the best result's hash, which is computed only from the second on. */
let triedOrderCount: u32 = 0
let bestHash: u64 = 0
/** Whether this thread needed a value's shape or permuted id that is not cached, and could not ask the checker. */
let isDataMissing: bool = false

const identityRenaming: u64 = 0xfedcba9876543210
const noRank: u32 = 16

/** Computes the representative of a state's symmetry orbit. @returns `false` if uncached data needs the checker */
export function computeRepresentative(key: u32): bool {
  allocateScratch()
  // Unpack the key first, because a call to the checker may change the layout of keys.
  for (let i: u32 = 0; i < getField(field_componentCount); i++) store<u32>(candidateState + (i << 2), component(key, i))
  return canonicaliseVector(candidateState)
}

/** Writes a state's orbit representative to `checkerVector`. @param vector address of the state's components */
export function showRepresentative(vector: u32): void {
  allocateScratch()
  canonicaliseVector(vector)
  memory.copy(checkerVector, representative, getField(field_componentCount) << 2)
}

@inline
function allocateScratch(): void {
  if (sortKeys !== 0) return
  prepareShapes()
  representative = allocate(getField(field_componentCount) << 2)
  candidateState = allocate(getField(field_componentCount) << 2)
  cellHashes = allocate(64)
  sortKeys = allocate(128)
}

function canonicaliseVector(vector: u32): bool {
  for (let i: u32 = 0; i < getField(field_componentCount); i++) if (!setComponentValue(i, load<u32>(vector + (i << 2)))) return false
  isDataMissing = false
  triedOrderCount = 0
  const ranks = initialRanks()
  if (firstTiedRank(ranks) === noRank) tryNodeOrder(ranks)
  else breakTies(refineRanks(ranks))
  return !isDataMissing
}

/** Ranks the symmetric nodes by where their ids occur in the state. These ranks usually need no refinement. */
function initialRanks(): u64 {
  resetSortKeys(symmetryClasses())
  for (let i: u32 = 0; i < getField(field_componentCount); i++) {
    const shape = shapeAt(i)
    for (let rest = load<u64>(shape, shape_cells); rest !== 0; rest = clearFirstNibble(rest)) {
      const node = firstNonzeroNibble(rest)
      addToSortKey(node, cellHashOf(shape, nibbleAt(rest, node)))
    }
  }
  return ranksFromSortKeys()
}

/** Colour refinement: splits tied ranks by the ranks of the nodes that occur in the same values, until stable. */
function refineRanks(ranks: u64): u64 {
  for (;;) {
    resetSortKeys(ranks)
    for (let i: u32 = 0; i < getField(field_componentCount); i++) addNeighbourHashes(shapeAt(i), ranks)
    const next = ranksFromSortKeys()
    if (next === ranks) break
    ranks = next
  }
  return ranks
}

@inline
function addNeighbourHashes(shape: u32, ranks: u64): void {
  const cells = load<u64>(shape, shape_cells)
  if (cells === 0 || clearFirstNibble(cells) === 0) return
  for (let rest = cells; rest !== 0; rest = clearFirstNibble(rest))
    store<u32>(cellHashes + (nibbleAt(rest, firstNonzeroNibble(rest)) << 2), 0)
  let all: u32 = 0
  for (let rest = cells; rest !== 0; rest = clearFirstNibble(rest)) {
    const cell = nibbleAt(rest, firstNonzeroNibble(rest))
    const hash = mixHash(cellHashOf(shape, cell) + nibbleAt(ranks, firstNonzeroNibble(rest)))
    store<u32>(cellHashes + (cell << 2), load<u32>(cellHashes + (cell << 2)) + hash)
    all += hash
  }
  for (let rest = cells; rest !== 0; rest = clearFirstNibble(rest)) {
    addToSortKey(firstNonzeroNibble(rest),
      mixHash(all ^ mixHash(load<u32>(cellHashes + (nibbleAt(rest, firstNonzeroNibble(rest)) << 2)))))
  }
}

/** Breaks the lowest tie in the node ranks by trying each tied node in first place, skipping interchangeable nodes. */
function breakTies(ranks: u64): void {
  const open = firstTiedRank(ranks)
  if (open === noRank) {
    tryNodeOrder(ranks)
    return
  }
  let tied: u64 = 0
  for (let node: u32 = 0; node < symmetricNodeCount(); node++)
    if (nibbleAt(ranks, node) === open) tied |= singleNibble(node, 1)
  for (let rest = tied; rest !== 0 && !isDataMissing; ) {
    const first = firstNonzeroNibble(rest)
    rest = clearFirstNibble(rest)
    for (let others = rest; others !== 0; others = clearFirstNibble(others)) {
      if (areInterchangeable(first, firstNonzeroNibble(others))) rest -= singleNibble(firstNonzeroNibble(others), 1)
    }
    breakTies(refineRanks(ranks + tied - singleNibble(first, 1)))
  }
}

/** Smallest rank shared by two nodes that cannot be swapped without changing the state; {@link noRank} if none. */
function firstTiedRank(ranks: u64): u32 {
  let open = noRank
  /** One nibble per rank: the index of the first node with that rank, plus 1. */
  let firsts: u64 = 0
  for (let node: u32 = 0; node < symmetricNodeCount(); node++) {
    const rank = nibbleAt(ranks, node)
    const first = nibbleAt(firsts, rank)
    if (first === 0) firsts |= singleNibble(rank, node + 1)
    else if (rank < open && !areInterchangeable(first - 1, node)) open = rank
  }
  return open
}

/** Whether swapping the ids of two nodes leaves the state unchanged. */
function areInterchangeable(a: u32, b: u32): bool {
  for (let i: u32 = 0; i < getField(field_componentCount); i++) {
    const cells = load<u64>(shapeAt(i), shape_cells)
    if (nibbleAt(cells, a) === nibbleAt(cells, b)) continue
    const owner = load<u32>(shapeAt(i), shape_owner)
    if (owner !== a && owner !== b) return false
  }
  // Checking the values of node `a` is enough, because a swap is its own inverse.
  const to = identityRenaming ^ singleNibble(a, a ^ b) ^ singleNibble(b, a ^ b)
  for (let isMailbox: u32 = 0; isMailbox < 2; isMailbox++) {
    const image = permutedValueOf(componentOf(a, isMailbox), to)
    if (image === unknownPermutedValue) isDataMissing = true
    if (image !== valueAt(componentOf(b, isMailbox))) return false
  }
  return true
}

/** Renumbers the nodes in rank order, and keeps the resulting state if it is the best so far. No tie may remain. */
function tryNodeOrder(ranks: u64): void {
  if (isDataMissing) return
  let to: u64 = 0
  let counts: u64 = 0
  for (let node: u32 = 0; node < symmetricNodeCount(); node++) {
    const rank = nibbleAt(ranks, node)
    to |= singleNibble(node, rank + nibbleAt(counts, rank))
    counts += singleNibble(rank, 1)
  }
  const into = triedOrderCount++ === 0 ? representative : candidateState
  for (let i: u32 = 0; i < getField(field_componentCount); i++) {
    const image = permutedValueOf(i, to)
    if (image === unknownPermutedValue) {
      isDataMissing = true
      return
    }
    store<u32>(into + (renamedComponent(i, to) << 2), image)
  }
  if (triedOrderCount > 1) keepSmallerState()
}

/** Makes the candidate state the representative if its hash is smaller. Equal hashes are ordered by value ids. */
function keepSmallerState(): void {
  const bytes = getField(field_componentCount) << 2
  if (triedOrderCount === 2) bestHash = hashOf(representative)
  const hash = hashOf(candidateState)
  if (hash > bestHash || (hash === bestHash && memory.compare(candidateState, representative, bytes) >= 0)) return
  bestHash = hash
  memory.copy(representative, candidateState, bytes)
}

function hashOf(vector: u32): u64 {
  let hash: u64 = 0
  for (let i: u32 = 0; i < getField(field_componentCount); i++) {
    const shape = shapeOf(i, load<u32>(vector + (i << 2)))
    if (shape === 0) isDataMissing = true
    else hash = (rotl<u64>(hash, 29) + load<u64>(shape, shape_hash)) * 0x9e3779b97f4a7c15
  }
  return hash
}

/** Resets each node's 64-bit sort key. The rank fills the upper half, so that hashes only order nodes of equal rank. */
@inline
function resetSortKeys(ranks: u64): void {
  for (let node: u32 = 0; node < symmetricNodeCount(); node++)
    store<u64>(sortKeys + (node << 3), <u64>nibbleAt(ranks, node) << 32)
}

@inline
function addToSortKey(node: u32, hash: u32): void {
  const mark = load<u64>(sortKeys + (node << 3))
  store<u64>(sortKeys + (node << 3), (mark & 0xffffffff00000000) | <u64>(<u32>mark + hash))
}

function ranksFromSortKeys(): u64 {
  const count = symmetricNodeCount()
  let ranks: u64 = 0
  for (let node: u32 = 0; node < count; node++) {
    const mark = load<u64>(sortKeys + (node << 3))
    let rank: u32 = 0
    for (let other: u32 = 0; other < count; other++) rank += <u32>(load<u64>(sortKeys + (other << 3)) < mark)
    ranks |= singleNibble(node, rank)
  }
  return ranks
}

@inline
function cellHashOf(shape: u32, cell: u32): u32 {
  return load<u32>(shape + (cell << 2), shape_weights)
}

@inline
function mixHash(hash: u32): u32 {
  const h = (hash ^ (hash >> 16)) * 0x85ebca6b
  return (h ^ (h >> 13)) * 0xc2b2ae35
}

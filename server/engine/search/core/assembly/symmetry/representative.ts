/**
 * Computes an orbit's representative, by the method of `search/symmetry/canonical.ts`. Here nodes are ordered by
 * content hashes, so the result does not depend on value ids, and thus not on thread timing. A hash collision only
 * means that more orders are tried: hashes never decide whether two states are equal.
 * A node's *rank* is the number of nodes that sort before it. Nodes of equal rank are still tied.
 */
import { allocate, field_components, get } from '../memory'
import { component } from '../tables/layout'
import { shown } from '../thread'
import { classes, componentOf, countOfNodes, firstIn, imageOf, itemOf, listOf, noImage, placeOf, prepareShapes, restOf, setValue, shape_cells, shape_hash, shape_owner, shape_weights, shapeAt, shapeOf, valueAt } from './shapes'

/** Address of the components of the representative that was found last. */
export let representative: u32 = 0
/** Address of the components of the renamed state that is being compared with `representative`. */
let candidate: u32 = 0
/** Addresses of a hash for each node, and of one for each cell (a set of nodes that are interchangeable in a value). */
let marks: u32 = 0
let ofCells: u32 = 0
/** Number of renamings tried so far, and the hash of the best one (computed only once there are two). */
let tried: u32 = 0
let bestHash: u64 = 0
/** Has this thread needed a value's description or renaming that it could not get from the checker? */
let lacks: bool = false

const unchanged: u64 = 0xfedcba9876543210
const noRank: u32 = 16

/** Computes the representative of a packed state. @returns `false` if this thread lacks the data */
export function representKey(key: u32): bool {
  prepare()
  // Unpack the key first, because a call to the checker may change the layout of keys.
  for (let i: u32 = 0; i < get(field_components); i++) store<u32>(candidate + (i << 2), component(key, i))
  return represent(candidate)
}

/** Shows the checker the representative of a state. @param vector address of the state's components */
export function showRepresentative(vector: u32): void {
  prepare()
  represent(vector)
  memory.copy(shown, representative, get(field_components) << 2)
}

@inline
function prepare(): void {
  if (marks !== 0) return
  prepareShapes()
  representative = allocate(get(field_components) << 2)
  candidate = allocate(get(field_components) << 2)
  ofCells = allocate(64)
  marks = allocate(128)
}

function represent(vector: u32): bool {
  for (let i: u32 = 0; i < get(field_components); i++) if (!setValue(i, load<u32>(vector + (i << 2)))) return false
  lacks = false
  tried = 0
  const ranks = byWeights()
  if (openRank(ranks) === noRank) tryOrder(ranks)
  else descend(refined(ranks))
  return !lacks
}

/** Initial ranks of the nodes, from where each one occurs in the state. They usually need no refinement. */
function byWeights(): u64 {
  beginMarks(classes())
  for (let i: u32 = 0; i < get(field_components); i++) {
    const shape = shapeAt(i)
    for (let rest = load<u64>(shape, shape_cells); rest !== 0; rest = restOf(rest)) {
      const node = firstIn(rest)
      addMark(node, weightOf(shape, itemOf(rest, node)))
    }
  }
  return ranksOfMarks()
}

/** Refines the ranks by those of the nodes that each node occurs with, until they are stable. */
function refined(ranks: u64): u64 {
  for (;;) {
    beginMarks(ranks)
    for (let i: u32 = 0; i < get(field_components); i++) markByOthers(shapeAt(i), ranks)
    const next = ranksOfMarks()
    if (next === ranks) break
    ranks = next
  }
  return ranks
}

@inline
function markByOthers(shape: u32, ranks: u64): void {
  const cells = load<u64>(shape, shape_cells)
  if (cells === 0 || restOf(cells) === 0) return
  for (let rest = cells; rest !== 0; rest = restOf(rest)) store<u32>(ofCells + (itemOf(rest, firstIn(rest)) << 2), 0)
  let all: u32 = 0
  for (let rest = cells; rest !== 0; rest = restOf(rest)) {
    const cell = itemOf(rest, firstIn(rest))
    const hash = mixed(weightOf(shape, cell) + itemOf(ranks, firstIn(rest)))
    store<u32>(ofCells + (cell << 2), load<u32>(ofCells + (cell << 2)) + hash)
    all += hash
  }
  for (let rest = cells; rest !== 0; rest = restOf(rest)) {
    addMark(firstIn(rest), mixed(all ^ mixed(load<u32>(ofCells + (itemOf(rest, firstIn(rest)) << 2)))))
  }
}

/** Breaks the tie at {@link openRank} by trying each tied node first, skipping nodes that {@link areAlike}. */
function descend(ranks: u64): void {
  const open = openRank(ranks)
  if (open === noRank) {
    tryOrder(ranks)
    return
  }
  let tied: u64 = 0
  for (let node: u32 = 0; node < countOfNodes(); node++) if (itemOf(ranks, node) === open) tied |= listOf(node, 1)
  for (let rest = tied; rest !== 0 && !lacks; ) {
    const first = firstIn(rest)
    rest = restOf(rest)
    for (let others = rest; others !== 0; others = restOf(others)) {
      if (areAlike(first, firstIn(others))) rest -= listOf(firstIn(others), 1)
    }
    descend(refined(ranks + tied - listOf(first, 1)))
  }
}

/** Smallest rank shared by two nodes that cannot be swapped without changing the state; {@link noRank} if none. */
function openRank(ranks: u64): u32 {
  let open = noRank
  /** For each rank, its first node plus 1. */
  let firsts: u64 = 0
  for (let node: u32 = 0; node < countOfNodes(); node++) {
    const rank = itemOf(ranks, node)
    const first = itemOf(firsts, rank)
    if (first === 0) firsts |= listOf(rank, node + 1)
    else if (rank < open && !areAlike(first - 1, node)) open = rank
  }
  return open
}

/** Does exchanging two nodes leave the state as it is? */
function areAlike(a: u32, b: u32): bool {
  for (let i: u32 = 0; i < get(field_components); i++) {
    const cells = load<u64>(shapeAt(i), shape_cells)
    if (itemOf(cells, a) === itemOf(cells, b)) continue
    const owner = load<u32>(shapeAt(i), shape_owner)
    if (owner !== a && owner !== b) return false
  }
  // It is enough to rename the values of `a`, because an exchange is its own inverse.
  const to = unchanged ^ listOf(a, a ^ b) ^ listOf(b, a ^ b)
  for (let isMailbox: u32 = 0; isMailbox < 2; isMailbox++) {
    const image = imageOf(componentOf(a, isMailbox), to)
    if (image === noImage) lacks = true
    if (image !== valueAt(componentOf(b, isMailbox))) return false
  }
  return true
}

/** Renames the nodes in rank order, and keeps the result if it is the best so far. Needs no {@link openRank} left. */
function tryOrder(ranks: u64): void {
  if (lacks) return
  let to: u64 = 0
  let counts: u64 = 0
  for (let node: u32 = 0; node < countOfNodes(); node++) {
    const rank = itemOf(ranks, node)
    to |= listOf(node, rank + itemOf(counts, rank))
    counts += listOf(rank, 1)
  }
  const into = tried++ === 0 ? representative : candidate
  for (let i: u32 = 0; i < get(field_components); i++) {
    const image = imageOf(i, to)
    if (image === noImage) {
      lacks = true
      return
    }
    store<u32>(into + (placeOf(i, to) << 2), image)
  }
  if (tried > 1) keepFirst()
}

/** Makes the candidate the representative if it has the smaller hash. Ties are broken by the components' numbers. */
function keepFirst(): void {
  const bytes = get(field_components) << 2
  if (tried === 2) bestHash = hashOf(representative)
  const hash = hashOf(candidate)
  if (hash > bestHash || (hash === bestHash && memory.compare(candidate, representative, bytes) >= 0)) return
  bestHash = hash
  memory.copy(representative, candidate, bytes)
}

function hashOf(vector: u32): u64 {
  let hash: u64 = 0
  for (let i: u32 = 0; i < get(field_components); i++) {
    const shape = shapeOf(i, load<u32>(vector + (i << 2)))
    if (shape === 0) lacks = true
    else hash = (rotl<u64>(hash, 29) + load<u64>(shape, shape_hash)) * 0x9e3779b97f4a7c15
  }
  return hash
}

/** Resets each node's sort key (mark). The rank is its upper half, so that hashes only order nodes of equal rank. */
@inline
function beginMarks(ranks: u64): void {
  for (let node: u32 = 0; node < countOfNodes(); node++) store<u64>(marks + (node << 3), <u64>itemOf(ranks, node) << 32)
}

@inline
function addMark(node: u32, hash: u32): void {
  const mark = load<u64>(marks + (node << 3))
  store<u64>(marks + (node << 3), (mark & 0xffffffff00000000) | <u64>(<u32>mark + hash))
}

function ranksOfMarks(): u64 {
  const count = countOfNodes()
  let ranks: u64 = 0
  for (let node: u32 = 0; node < count; node++) {
    const mark = load<u64>(marks + (node << 3))
    let rank: u32 = 0
    for (let other: u32 = 0; other < count; other++) rank += <u32>(load<u64>(marks + (other << 3)) < mark)
    ranks |= listOf(node, rank)
  }
  return ranks
}

@inline
function weightOf(shape: u32, cell: u32): u32 {
  return load<u32>(shape + (cell << 2), shape_weights)
}

@inline
function mixed(hash: u32): u32 {
  const h = (hash ^ (hash >> 16)) * 0x85ebca6b
  return (h ^ (h >> 13)) * 0xc2b2ae35
}

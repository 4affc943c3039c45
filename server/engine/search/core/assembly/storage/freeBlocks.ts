/**
 * The allocator's free blocks, as a treap ordered by address, with a hash of the address as the priority (Seidel,
 * Aragon 1996). A large table leaves thousands of small blocks, so a free list would be slow.
 * A free block is [size, left subtree, right subtree, size of the largest block in its tree], followed by zeros. A tree
 * is the address of its root, or 0 if it is empty.
 */
const block_bytes: u32 = 0
const block_left: u32 = 4
const block_right: u32 = 8
const block_largest: u32 = 12

/** Size of the largest free block in a tree, in bytes. */
@inline
function largestBlockBytesOf(tree: u32): u32 {
  return tree === 0 ? 0 : load<u32>(tree, block_largest)
}

/** Size of all blocks in a tree, in bytes. */
export function totalBytesOf(tree: u32): u32 {
  if (tree === 0) return 0
  return totalBytesOf(load<u32>(tree, block_left)) + load<u32>(tree, block_bytes) +
    totalBytesOf(load<u32>(tree, block_right))
}

/** First fit: the lowest-addressed block with at least `bytes` bytes; 0 if there is none. */
export function firstFit(tree: u32, bytes: u32): u32 {
  if (largestBlockBytesOf(tree) < bytes || tree === 0) return 0
  const before = firstFit(load<u32>(tree, block_left), bytes)
  if (before !== 0) return before
  return load<u32>(tree, block_bytes) >= bytes ? tree : firstFit(load<u32>(tree, block_right), bytes)
}

/**
 * Allocates the first `bytes` of a free block, leaving them zeroed. Blocks tend to be freed in allocation order, so the
 * remainder soon coalesces with the next block.
 *
 * @returns the new tree
 */
export function takeFromBlock(tree: u32, block: u32, bytes: u32): u32 {
  const rest = load<u32>(block, block_bytes) - bytes
  tree = remove(tree, block)
  return rest === 0 ? tree : insert(tree, block + bytes, rest)
}

/** Adds a zeroed block, and coalesces it with its neighbours. @returns the new tree */
export function addFreeBlock(tree: u32, block: u32, bytes: u32): u32 {
  let previous: u32 = 0
  let next: u32 = 0
  for (let at = tree; at !== 0; at = at < block ? load<u32>(at, block_right) : load<u32>(at, block_left)) {
    if (at < block) previous = at
    else next = at
  }
  if (block + bytes === next) {
    bytes += load<u32>(next, block_bytes)
    tree = remove(tree, next)
  }
  if (previous !== 0 && previous + load<u32>(previous, block_bytes) === block) {
    block = previous
    bytes += load<u32>(previous, block_bytes)
    tree = remove(tree, previous)
  }
  return insert(tree, block, bytes)
}

/** Inserts a block as a leaf, and rotates it above all ancestors of lower priority. @returns the new tree */
function insert(tree: u32, block: u32, bytes: u32): u32 {
  if (tree === 0) {
    store<u32>(block, bytes, block_bytes)
    return linkSubtrees(0, block, 0)
  }
  const before = load<u32>(tree, block_left)
  const after = load<u32>(tree, block_right)
  const child = insert(block < tree ? before : after, block, bytes)
  if (priorityOf(child) < priorityOf(tree)) return block < tree ? linkSubtrees(child, tree, after) : linkSubtrees(before, tree, child)
  const first = load<u32>(child, block_left)
  const last = load<u32>(child, block_right)
  return block < tree ? linkSubtrees(first, child, linkSubtrees(last, tree, after)) : linkSubtrees(linkSubtrees(before, tree, first), child, last)
}

/** Removes a block, and zeroes its header. @returns the new tree */
function remove(tree: u32, block: u32): u32 {
  const before = load<u32>(tree, block_left)
  const after = load<u32>(tree, block_right)
  if (block < tree) return linkSubtrees(remove(before, block), tree, after)
  if (block > tree) return linkSubtrees(before, tree, remove(after, block))
  store<u64>(block, 0)
  store<u64>(block, 0, 8)
  return mergeTrees(before, after)
}

/** Merges two trees. All blocks of `first` must have lower addresses than those of `second`. */
function mergeTrees(first: u32, second: u32): u32 {
  if (first === 0 || second === 0) return first | second
  return priorityOf(first) > priorityOf(second)
    ? linkSubtrees(load<u32>(first, block_left), first, mergeTrees(load<u32>(first, block_right), second))
    : linkSubtrees(mergeTrees(first, load<u32>(second, block_left)), second, load<u32>(second, block_right))
}

/** Makes a free block the root of two subtrees, and updates its `block_largest`. @returns the block */
function linkSubtrees(before: u32, block: u32, after: u32): u32 {
  store<u32>(block, before, block_left)
  store<u32>(block, after, block_right)
  store<u32>(block, max(load<u32>(block, block_bytes), max(largestBlockBytesOf(before), largestBlockBytesOf(after))), block_largest)
  return block
}

@inline
function priorityOf(block: u32): u32 {
  const hash = block * 0x9e3779b1
  return (hash ^ (hash >> 15)) * 0x85ebca77
}

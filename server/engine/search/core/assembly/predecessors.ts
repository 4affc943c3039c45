/**
 * Delta-encoded predecessors of a chunk of states, at about half a byte each. States are found almost in the order of
 * their predecessors, and each state is the predecessor of one state on average. So most deltas fit into 4 bits. Any
 * other delta is a *jump*, which takes a word in a second block.
 * Only the last predecessor is stored in full, and the others are decoded backwards from it. During a parallel round,
 * only one thread appends to a chunk; see `takeReservedStateNumber` in tables/keys.ts.
 * A chunk is [last predecessor, count, creating thread, address of the jumps, jump count, jump capacity, deltas...].
 */
import { allocate, free } from './memory'

/** Number of states in a chunk; must match tables/keys.ts. */
const statesPerChunk: u32 = 1 << 10
const chunk_last: u32 = 0
const chunk_count: u32 = 4
const chunk_thread: u32 = 8
const chunk_jumps: u32 = 12
const chunk_jumpCount: u32 = 16
const chunk_jumpCapacity: u32 = 20
const chunk_deltas: u32 = 24
export const predecessorChunkBytes: u32 = chunk_deltas + (statesPerChunk >> 1)
/** 4-bit value that means: the difference between two predecessors is too large, and is stored among the jumps. */
const jumpMarker: u32 = 15
const initialJumpCapacity: u32 = 4

/** Index of this thread; 0 for the main thread. */
export let thisThreadIndex: u32 = 0

export function setThreadIndex(number: u32): void {
  thisThreadIndex = number
}

/** Allocates an empty chunk of predecessors. */
export function createPredecessors(): u32 {
  const chunk = allocate(predecessorChunkBytes)
  store<u32>(chunk, thisThreadIndex, chunk_thread)
  return chunk
}

export function freePredecessors(chunk: u32): void {
  free(load<u32>(chunk, chunk_jumps), load<u32>(chunk, chunk_jumpCapacity) << 2)
  free(chunk, predecessorChunkBytes)
}

/** Moves a chunk to newly allocated memory. @returns its new address */
export function movePredecessors(chunk: u32): u32 {
  const room = load<u32>(chunk, chunk_jumpCapacity)
  if (room !== 0) moveJumps(chunk, room)
  const moved = allocate(predecessorChunkBytes)
  memory.copy(moved, chunk, predecessorChunkBytes)
  free(chunk, predecessorChunkBytes)
  return moved
}

/** Index of the thread that found most of the states in a chunk. */
@inline
export function creatingThreadOf(chunk: u32): u32 {
  return load<u32>(chunk, chunk_thread)
}

/** Adds the predecessor of a chunk's next state. */
@inline
export function pushPredecessor(chunk: u32, predecessor: u32): void {
  const index = load<u32>(chunk, chunk_count)
  const difference = predecessor - load<u32>(chunk, chunk_last)
  if (difference >= jumpMarker) pushJump(chunk, difference)
  xorDelta(chunk, index, min(difference, jumpMarker))
  store<u32>(chunk, predecessor, chunk_last)
  store<u32>(chunk, index + 1, chunk_count)
}

/** Removes the last predecessor of a chunk, and returns it. */
export function popPredecessor(chunk: u32): u32 {
  const index = load<u32>(chunk, chunk_count) - 1
  const last = load<u32>(chunk, chunk_last)
  let difference = deltaAt(chunk, index)
  xorDelta(chunk, index, difference)
  if (difference === jumpMarker) {
    const jumps = load<u32>(chunk, chunk_jumpCount) - 1
    store<u32>(chunk, jumps, chunk_jumpCount)
    difference = jumpAt(chunk, jumps)
  }
  store<u32>(chunk, last - difference, chunk_last)
  store<u32>(chunk, index, chunk_count)
  return last
}

/**
 * Decodes the predecessor of one state in a chunk.
 *
 * @param later if not 0, an array with a word per state that receives the predecessors of all later states
 */
export function readPredecessor(chunk: u32, index: u32, later: u32 = 0): u32 {
  let predecessor = load<u32>(chunk, chunk_last)
  let jumps = load<u32>(chunk, chunk_jumpCount)
  for (let end = load<u32>(chunk, chunk_count); end > index + 1; end--) {
    if (later !== 0) store<u32>(later + ((end - 1) << 2), predecessor)
    const step = deltaAt(chunk, end - 1)
    predecessor -= step === jumpMarker ? jumpAt(chunk, --jumps) : step
  }
  return predecessor
}

@inline
function deltaAt(chunk: u32, index: u32): u32 {
  return (<u32>load<u8>(chunk + (index >> 1), chunk_deltas) >> ((index & 1) << 2)) & 15
}

/** XORs a delta into its 4-bit slot, which fills an empty slot or clears one that holds this delta. */
@inline
function xorDelta(chunk: u32, index: u32, step: u32): void {
  const place = chunk + (index >> 1)
  store<u8>(place, <u32>load<u8>(place, chunk_deltas) ^ (step << ((index & 1) << 2)), chunk_deltas)
}

@inline
function jumpAt(chunk: u32, index: u32): u32 {
  return load<u32>(load<u32>(chunk, chunk_jumps) + (index << 2))
}

function pushJump(chunk: u32, difference: u32): void {
  const count = load<u32>(chunk, chunk_jumpCount)
  if (count === load<u32>(chunk, chunk_jumpCapacity)) moveJumps(chunk, max(count << 1, initialJumpCapacity))
  store<u32>(load<u32>(chunk, chunk_jumps) + (count << 2), difference)
  store<u32>(chunk, count + 1, chunk_jumpCount)
}

/** Moves a chunk's large predecessor differences (its jumps) to a new block. @param room capacity of that block */
function moveJumps(chunk: u32, room: u32): void {
  const old = load<u32>(chunk, chunk_jumps)
  const oldBytes = load<u32>(chunk, chunk_jumpCapacity) << 2
  const jumps = allocate(room << 2)
  memory.copy(jumps, old, oldBytes)
  store<u32>(chunk, jumps, chunk_jumps)
  store<u32>(chunk, room, chunk_jumpCapacity)
  free(old, oldBytes)
}

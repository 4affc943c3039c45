/** Growable buffers. Each has a two-word descriptor: its address, and its size in bytes. */
import { allocate, free } from '../memory'

const block_bytes: u32 = 4
export const descriptorBytes: u32 = 8

/** Grows a buffer to at least `bytes` bytes, filling with zeros. @returns its address */
@inline
export function ensureCapacity(block: u32, bytes: u32): u32 {
  if (bytes > load<u32>(block, block_bytes)) enlargeBuffer(block, bytes + (bytes >> 1))
  return load<u32>(block)
}

function enlargeBuffer(block: u32, bytes: u32): void {
  const larger = allocate(bytes)
  memory.copy(larger, load<u32>(block), load<u32>(block, block_bytes))
  freeBuffer(block)
  store<u32>(block, larger)
  store<u32>(block, bytes, block_bytes)
}

/** Frees a buffer's memory, and leaves it empty. */
export function freeBuffer(block: u32): void {
  if (load<u32>(block) !== 0) free(load<u32>(block), load<u32>(block, block_bytes))
  store<u64>(block, 0)
}

/** Reads the 64-bit entry at an index of a growable buffer. Returns 0 if the index is beyond the buffer's end. */
@inline
export function readPairAt(block: u32, index: u32): u64 {
  return index < load<u32>(block, block_bytes) >> 3 ? load<u64>(load<u32>(block) + (index << 3)) : 0
}

export function setPair(block: u32, index: u32, low: u32, high: u32): void {
  store<u64>(ensureCapacity(block, (index + 1) << 3) + (index << 3), (<u64>high << 32) | low)
}

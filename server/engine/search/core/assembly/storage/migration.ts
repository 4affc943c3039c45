/**
 * Converts the memory of a checkpoint of version 6, which differs in two things:
 * - The free blocks are a list. Each is [bytes, next].
 * - A chunk of predecessors is a block [base, address of a second block, number of a thread, offsets of 2 bytes from
 *   the base...]. If an offset is {@link inSecondBlock}, the predecessor is in the second block, which has a word for
 *   each state.
 */
import { field_freeBlockTree, field_stateTable, free, getField, header } from '../memory'
import { createPredecessors, pushPredecessor } from '../predecessors'
import { chunkBits, extraChunkPointer, size } from '../tables/keys'

const statesPerChunk: u32 = 1 << chunkBits
const oldChunk_secondBlock: u32 = 4
const oldChunk_offsets: u32 = 12
const inSecondBlock: u32 = 0xffff

export function migrateVersion6(): void {
  migrateFreeBlocks()
  const states = getField(field_stateTable)
  for (let first: u32 = 0; first < size(states); first += statesPerChunk) {
    const place = extraChunkPointer(states, first)
    store<u32>(place, migratePredecessors(load<u32>(place), min(statesPerChunk, size(states) - first)))
  }
}

function migrateFreeBlocks(): void {
  let block = getField(field_freeBlockTree)
  store<u32>(header + field_freeBlockTree, 0)
  while (block !== 0) {
    const next = load<u32>(block, 4)
    free(block, load<u32>(block))
    block = next
  }
}

/** Converts a version 6 chunk that holds the predecessors of `count` states. @returns the new chunk's address */
function migratePredecessors(old: u32, count: u32): u32 {
  const chunk = createPredecessors()
  const second = load<u32>(old, oldChunk_secondBlock)
  for (let index: u32 = 0; index < count; index++) {
    const offset = <u32>load<u16>(old + (index << 1), oldChunk_offsets)
    pushPredecessor(chunk, offset === inSecondBlock ? load<u32>(second + (index << 2)) : load<u32>(old) + offset)
  }
  if (second !== 0) free(second, statesPerChunk << 2)
  free(old, oldChunk_offsets + (statesPerChunk << 1))
  return chunk
}

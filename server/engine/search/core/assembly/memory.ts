/**
 * The core's shared memory. Threads share it, so all data lives at raw addresses rather than in objects: a fixed
 * `header`, tables and memos. A block is reallocated only when no other thread can be reading it.
 */
import { firstFit, addFreeBlock, totalBytesOf, takeFromBlock } from './storage/freeBlocks'

/** Address of the header. Its field offsets must match those in `coreMemory.ts`. */
export const header: u32 = 1024

/** Byte offsets of the header's 32-bit fields. */
export const field_heapEnd: u32 = 0
export const field_stopped: u32 = 4
export const field_stateTable: u32 = 8
export const field_configurationTable: u32 = 12
export const field_keyWords: u32 = 16
export const field_messageMoves: u32 = 20
export const field_mailboxAfterSend: u32 = 24
export const field_observerSteps: u32 = 28
export const field_environmentMoves: u32 = 32
export const field_stepCache: u32 = 36
export const field_nodeCount: u32 = 40
export const field_observerCount: u32 = 44
export const field_maxStates: u32 = 48
export const field_maxInFlight: u32 = 52
export const field_receivers: u32 = 56
export const field_checksDeadlock: u32 = 64
export const field_hasWithin: u32 = 68
export const field_cutByStates: u32 = 72
export const field_freeBlockTree: u32 = 76
export const field_allocatorLock: u32 = 80
export const field_tableGrowthMode: u32 = 84
export const field_roundEnd: u32 = 92
export const field_componentCount: u32 = 96
export const field_safeObserverStates: u32 = 100
export const field_predicatesReadNodes: u32 = 104
export const field_configurationWidth: u32 = 108
export const field_configurationWords: u32 = 112
export const field_stepsReadNetwork: u32 = 116
export const field_withinByMessageCount: u32 = 120
export const field_hasThreadFailed: u32 = 124
export const field_configurationMask: u32 = 512
export const field_spareSlots: u32 = 516
export const field_ownMoves: u32 = 520
export const field_mailboxMoves: u32 = 524
export const field_mailboxContents: u32 = 528
export const field_threadCount: u32 = 532
export const field_layoutVersion: u32 = 540
/** Upper estimate of the number of new states in the current parallel round. */
export const field_expectedNewStates: u32 = 544
export const field_layoutOverflow: u32 = 548
/** Size of a message in the contents of a mailbox, in bytes; see `moves.ts`. */
export const field_messageBytes: u32 = 552
export const field_keyBytes: u32 = 560
export const field_configurationBytes: u32 = 564
export const field_maxCombinations: u32 = 568
/**
 * The fingerprint set's address; the bits per fingerprint; and 1 if two states can have the same fingerprint (see
 * `tables/fingerprints.ts`). All three are 0 unless the state table is compacted.
 */
export const field_fingerprints: u32 = 572
export const field_fingerprintBits: u32 = 576
export const field_mayMissStates: u32 = 580
/** Address of a set of states that give no property a verdict, or 0; see `tables/projections.ts`. */
export const field_harmlessSet: u32 = 584
/** Address of the cached results of the inputs' `when` conditions; see `tables/conditions.ts`. */
export const field_conditions: u32 = 588
/** Address of the data about bounded message queues; 0 if no queue is bounded. See `tables/moveLists.ts`. */
export const field_queues: u32 = 592
/** Address of the memos of a search in macro steps; 0 in other searches. See `macroSteps.ts`. */
export const field_macroSteps: u32 = 596
/** Address of a set of states that satisfy `within`, or 0; see `tables/projections.ts`. */
export const field_insideSet: u32 = 600
/** Address of the catalogue for partial-order reduction, and 1 while the search may postpone actions; see `order/`. */
export const field_catalogue: u32 = 700
export const field_usesAmpleSets: u32 = 704
/** Address of the data for symmetry reduction; 0 if the search uses none. See `symmetry/shapes.ts`. */
export const field_symmetry: u32 = 708
/** Address of the first free page; see `tables/pages.ts`. */
export const field_freePages: u32 = 840
/** Number of workers that have finished the round, and the addresses of their reports; must match `threads.ts`. */
export const field_finishedWorkers: u32 = 136
export const field_workerReports: u32 = 160
/** First state of the parallel round, and the address of the array in which threads claim ranges of its states. */
export const field_roundStart: u32 = 88
export const field_portionClaims: u32 = 556
/**
 * Index of the next hash index segment to enlarge, and the number of segments finished. All threads write these two
 * words, so they are kept apart from the other fields to avoid false sharing.
 */
export const field_nextSegment: u32 = 832
export const field_enlargedSegments: u32 = 836
/** 64-bit mask of the state index's segments to enlarge early; see `chooseEarlySegments` in `tables/hashIndex.ts`. */
export const field_earlySegments: u32 = 848
/** Address of the 28-byte block that tracks the repacking of a table; see `repack.ts`. */
export const repackProgress: u32 = header + 960
/**
 * 1 while the core may abandon the current state and expand it later. The field changes twice per state, so it is kept
 * apart from the other fields to avoid false sharing.
 */
export const field_mayDefer: u32 = 896

@inline
export function getField(offset: u32): u32 {
  return load<u32>(header + offset)
}

/**
 * Allocates a zeroed block, from the free blocks or the end of the memory. Blocks never move, and reading up to 16
 * bytes past one is safe.
 *
 * @returns the address of the block
 * @throws (a trap) if memory is exhausted
 */
export function allocate(bytes: u32): u32 {
  const size = (bytes + 15) & ~15
  lock()
  let at = firstFit(getField(field_freeBlockTree), size)
  if (at !== 0) store<u32>(header + field_freeBlockTree, takeFromBlock(getField(field_freeBlockTree), at, size))
  else {
    at = getField(field_heapEnd)
    const end = <u64>at + <u64>size + 16
    if (end > (<u64>memory.size()) << 16) {
      const missing = <u32>((end - ((<u64>memory.size()) << 16) + 0xffff) >> 16)
      // Grow by a quarter, up to 128 MiB. If that fails, grow by just the missing pages.
      if (memory.grow(max(missing, min(memory.size() >> 2, 2048))) === -1 && memory.grow(missing) === -1)
        trapOutOfMemory()
    }
    store<u32>(header + field_heapEnd, <u32>end - 16)
  }
  unlock()
  return at
}

/** Takes the spin lock that guards the free blocks and pages. */
export function lock(): void {
  while (atomic.cmpxchg<u32>(header + field_allocatorLock, 0, 1) !== 0) if (getField(field_hasThreadFailed)) unreachable()
}

export function unlock(): void {
  atomic.store<u32>(header + field_allocatorLock, 0)
}

/** Traps because memory is exhausted, after setting a flag that stops other threads from waiting for this thread. */
function trapOutOfMemory(): void {
  atomic.store<u32>(header + field_hasThreadFailed, 1)
  unreachable()
}

/** Frees a block, and coalesces it with adjacent free blocks. No thread may read it afterwards. */
export function free(at: u32, bytes: u32): void {
  if (bytes === 0) return
  const size = (bytes + 15) & ~15
  memory.fill(at, 0, size)
  lock()
  store<u32>(header + field_freeBlockTree, addFreeBlock(getField(field_freeBlockTree), at, size))
  unlock()
}

/** Size of all free blocks, in bytes. Single-threaded. */
export function freeBytes(): u32 {
  return totalBytesOf(getField(field_freeBlockTree))
}

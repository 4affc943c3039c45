/**
 * This thread's cache of no-op messages: those that cannot be delivered yet, or whose delivery changes nothing. That
 * depends only on the node's local state, its mailbox and the environment's state, which most states share with their
 * neighbours in the BFS queue. So one look-up here replaces one look-up per no-op message.
 */
import { allocate } from '../memory'
import { pairOf } from './memo'

/** Byte offsets in an entry. It begins with the local state, the mailbox, the environment, and the node plus 1. */
const noOp_environment: u32 = 8
/** Offset of a 64-bit mask of the mailbox positions that hold no-op messages, or lie past the mailbox's end. */
export const noOp_positions: u32 = 16
/** Offset of the number of self-loops that the mailbox's no-op messages produce. */
export const noOp_loops: u32 = 24
/** Nonzero if one of the self-loops in `noOp_loops` is not a fault. */
export const noOp_progress: u32 = 28

const log2EntryCount: u32 = 11
const log2EntryBytes: u32 = 5
/** Mailboxes with more messages than this are not cached. */
export const maxCachedMessages: u32 = 63

/** Address of the cache; 0 until the first no-op message is seen, because many protocols have none. */
let cacheAddress: u32 = 0

@inline
export function hasNoOpCache(): bool {
  return cacheAddress !== 0
}

/** Allocates the cache, if this thread has none. */
export function ensureNoOpCache(): void {
  if (cacheAddress === 0) cacheAddress = allocate(1 << (log2EntryCount + log2EntryBytes))
}

/** Drops the pointer to the cache, because a restored checkpoint has overwritten the cache's memory. */
export function resetNoOpCache(): void {
  cacheAddress = 0
}

/** Address of the cache slot for a mailbox. It may hold another mailbox's entry; see {@link isEntryForMailbox}. */
@inline
export function noOpEntry(node: u32, local: u32, mailbox: u32, environment: u32): u32 {
  const hash = local * 0x9e3779b1 + mailbox * 0x85ebca77 + environment * 0xc2b2ae3d + node * 0x27d4eb2f
  return cacheAddress + ((hash >> (32 - log2EntryCount)) << log2EntryBytes)
}

@inline
export function isEntryForMailbox(entry: u32, node: u32, local: u32, mailbox: u32, environment: u32): bool {
  return ((load<u64>(entry) ^ pairOf(local, mailbox)) | (load<u64>(entry, noOp_environment) ^ pairOf(environment, node + 1))) === 0
}

/** Writes the key of a no-op cache entry. The caller must fill in the entry's other fields. */
@inline
export function writeEntryKey(entry: u32, node: u32, local: u32, mailbox: u32, environment: u32): void {
  store<u64>(entry, pairOf(local, mailbox))
  store<u64>(entry, pairOf(environment, node + 1), noOp_environment)
}

/**
 * First mailbox position from `position` on whose message may change the state.
 * @param noOpMask the positions of no-op messages; must be 0 if `position` is 64 or more
 */
@inline
export function nextEffectivePosition(noOpMask: u64, position: u32): u32 {
  return position + <u32>ctz<u64>(~(noOpMask >> <u64>position))
}

/**
 * This thread's cache of no-op messages: those that cannot be delivered yet, or whose delivery changes nothing. That
 * depends only on the node's local state, its mailbox and the environment's state, which most states share with their
 * neighbours in the queue. So one look-up here replaces one per no-op message.
 */
import { allocate } from '../memory'
import { pairOf } from './memo'

/** Byte offsets in an entry. It begins with the local state, the mailbox, the environment, and the node plus 1. */
const noOp_environment: u32 = 8
/**
 * A 64-bit mask of the mailbox positions whose messages cannot change the state. Positions past the end are set, too.
 */
export const noOp_positions: u32 = 16
/** Number of self-loops from the messages that cannot change the state. */
export const noOp_loops: u32 = 24
/** Nonzero if one of the self-loops in `noOp_loops` is not a fault. */
export const noOp_progress: u32 = 28

const entryBits: u32 = 11
const entryShift: u32 = 5
/** Largest number of messages in a mailbox that gets an entry. */
export const maxMessages: u32 = 63

/** Address of the cache; 0 until the first no-op message is seen, because many protocols have none. */
let entries: u32 = 0

@inline
export function hasNoOpCache(): bool {
  return entries !== 0
}

/** Allocates the cache, if this thread has none. */
export function ensureNoOpCache(): void {
  if (entries === 0) entries = allocate(1 << (entryBits + entryShift))
}

/** Forgets the memory of the cache, because a restored image has replaced it. */
export function resetNoOpCache(): void {
  entries = 0
}

/** Address of the cache slot for a mailbox. It may hold another mailbox's entry; see {@link isEntryOf}. */
@inline
export function noOpEntry(node: u32, local: u32, mailbox: u32, environment: u32): u32 {
  const hash = local * 0x9e3779b1 + mailbox * 0x85ebca77 + environment * 0xc2b2ae3d + node * 0x27d4eb2f
  return entries + ((hash >> (32 - entryBits)) << entryShift)
}

@inline
export function isEntryOf(entry: u32, node: u32, local: u32, mailbox: u32, environment: u32): bool {
  return ((load<u64>(entry) ^ pairOf(local, mailbox)) | (load<u64>(entry, noOp_environment) ^ pairOf(environment, node + 1))) === 0
}

/** Writes the key of a cache entry. The caller writes the rest. */
@inline
export function claimEntry(entry: u32, node: u32, local: u32, mailbox: u32, environment: u32): void {
  store<u64>(entry, pairOf(local, mailbox))
  store<u64>(entry, pairOf(environment, node + 1), noOp_environment)
}

/**
 * First mailbox position from `position` on whose message may change the state.
 * @param noOpMask 0, unless `position` is below 64
 */
@inline
export function nextEffectivePosition(noOpMask: u64, position: u32): u32 {
  return position + <u32>ctz<u64>(~(noOpMask >> <u64>position))
}

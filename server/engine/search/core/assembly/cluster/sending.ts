/**
 * Sends states to other hosts; see `cluster/partition.ts`. In this mode, successors are not looked up, but written into
 * shards for the partitions that own them.
 */
import { requestKind } from '../imports'
import { allocate, field_componentCount, field_layoutVersion, field_keyWords, free, getField } from '../memory'
import { successor_hash, successorBytes, successorBuffer, scratchKey } from '../successorBuffer'
import { pack, unpack } from '../tables/layout'
import { clearRecentStates } from '../tables/recent'
import { state } from '../thread'
import { writeToShard } from './shards'

export let isSending: bool = false

/**
 * Address and used size of the outbox, which holds successors that have a value without a dictionary id. A record is a
 * parent state's number and the successor's components. The checker assigns the ids, then calls {@link sendRecord}.
 */
export let outbox: u32 = 0
export let outboxBytes: u32 = 0
let outboxCapacity: u32 = 0
/** Flag of an outbox record without a successor: it only reports that the state needed a new node or observer step. */
const newMoveFlag: u32 = 0x80000000

/**
 * Cache of sent keys, and its size in bytes. Most states have several parents, and resending costs much more than a
 * look-up. The cache can be kept across levels, because any worker sends the same states for a task.
 */
let sentCache: u32 = 0
let sentCacheBytes: u32 = 0
const maxSentCacheBytes: u32 = 1 << 24
/** Number of keys that the sent-key cache holds, and the layout version of those keys. */
let sentCacheCapacity: u32 = 0
let sentCacheLayoutVersion: u32 = 0

/** Switches from storing successors to sending them. @param states number of states that will be expanded */
export function beginSending(states: u32): void {
  isSending = true
  // Receiving and sending share the cache of recent keys, but a received state has not necessarily been sent.
  clearRecentStates()
  const wanted = <u32>min<u64>(<u64>(states + 64) * (getField(field_keyWords) << 4), maxSentCacheBytes)
  if (wanted <= sentCacheBytes) return
  if (sentCache !== 0) free(sentCache, sentCacheBytes)
  sentCacheBytes = min(2 * wanted, maxSentCacheBytes)
  sentCache = allocate(sentCacheBytes)
  clearSentCache()
}

export function endSending(): void {
  isSending = false
  clearRecentStates()
}

/** Empties the cache by filling it with a word that no key starts with. */
function clearSentCache(): void {
  memory.fill(sentCache, 0xff, sentCacheBytes)
  sentCacheCapacity = sentCacheBytes / (getField(field_keyWords) << 2)
  sentCacheLayoutVersion = getField(field_layoutVersion)
}

/** Address of the cache's entry for a hash. */
@inline
function sentCacheSlot(hash: u32): u32 {
  return sentCache + <u32>((<u64>hash * sentCacheCapacity) >> 32) * (getField(field_keyWords) << 2)
}

/**
 * Prefetches the cache entries of the buffered successors; see `prefetchStates` in `flushing.ts`.
 * @returns the sum of the words read
 */
export function prefetchSentCache(count: u32): u32 {
  if (sentCacheLayoutVersion !== getField(field_layoutVersion)) clearSentCache()
  let sum: u32 = 0
  for (let i: u32 = 0; i < count; i++)
    sum += load<u32>(sentCacheSlot(load<u32>(successorBuffer + i * successorBytes, successor_hash)))
  return sum
}

/** Sends a successor, unless the cache shows that it was already sent. */
export function send(parent: u32, key: u32, hash: u32): void {
  if (sentCacheLayoutVersion !== getField(field_layoutVersion)) clearSentCache()
  const bytes = getField(field_keyWords) << 2
  const place = sentCacheSlot(hash)
  if (keysEqual(place, key, bytes)) return
  for (let at: u32 = 0; at < bytes; at += 4) store<u32>(place + at, load<u32>(key + at))
  if (!writeToShard(parent, key)) unpack(key, getField(field_componentCount), appendOutboxRecord(parent))
}

/** Sends the successor in a record of the outbox. @returns `false` if one of its values has no dictionary id yet */
export function sendRecord(at: u32): bool {
  memory.fill(scratchKey, 0, (getField(field_keyWords) + 1) << 2)
  pack(at + 4, getField(field_componentCount), scratchKey)
  return writeToShard(load<u32>(at), scratchKey)
}

@inline
function keysEqual(one: u32, other: u32, bytes: u32): bool {
  for (let at: u32 = 0; at < bytes; at += 4) if (load<u32>(one + at) !== load<u32>(other + at)) return false
  return true
}

/** Reports in the outbox that expanding the current state runs a machine. Requests about mailboxes are ignored. */
export function reportMachineRequest(request: u32): void {
  if (isSending && (request === requestKind.effects || request === requestKind.own)) appendOutboxRecord(state | newMoveFlag)
}

/** Adds a record to the outbox. @returns the address of its components */
function appendOutboxRecord(first: u32): u32 {
  const bytes = (getField(field_componentCount) + 1) << 2
  if (outboxBytes + bytes > outboxCapacity) {
    const larger = allocate(2 * outboxCapacity + bytes)
    memory.copy(larger, outbox, outboxBytes)
    if (outboxCapacity !== 0) free(outbox, outboxCapacity)
    outbox = larger
    outboxCapacity = 2 * outboxCapacity + bytes
  }
  const at = outbox + outboxBytes
  outboxBytes += bytes
  store<u32>(at, first)
  return at + 4
}

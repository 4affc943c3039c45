/**
 * Sends states to other hosts; see `cluster/partition.ts`. In this mode, successors are not looked up, but written into
 * shards for the partitions that own them.
 */
import { requestKind } from '../imports'
import { allocate, field_components, field_layoutVersion, field_keyWords, free, getField } from '../memory'
import { successor_hash, successorBytes, successorBuffer, scratchKey } from '../successorBuffer'
import { pack, unpack } from '../tables/layout'
import { forgetRecent } from '../tables/recent'
import { state } from '../thread'
import { writeToShard } from './shards'

export let isSending: bool = false

/**
 * Address and used size of the outbox. A record is a parent's number and the components of a successor with a value
 * that has no dictionary id yet. The checker assigns the ids, then calls {@link sendRecord}.
 */
export let outbox: u32 = 0
export let outboxBytes: u32 = 0
let outboxCapacity: u32 = 0
/** Flags an outbox record that has no successor, and only says that a node or observer has a new move in the state. */
const hasNewMove: u32 = 0x80000000

/**
 * Cache of sent keys, and its size in bytes. Most states have several parents, and resending costs much more than a
 * look-up. The cache can be kept across levels, because any worker sends the same states for a task.
 */
let sentCache: u32 = 0
let sentCacheBytes: u32 = 0
const maxSentCacheBytes: u32 = 1 << 24
/** Capacity of the cache in keys, and the layout version of those keys. */
let sentCacheKeys: u32 = 0
let sentLayout: u32 = 0

/** @param states number of states whose successors are sent */
export function beginSending(states: u32): void {
  isSending = true
  // Receiving and sending share the cache of recent keys, but a received state has not necessarily been sent.
  forgetRecent()
  const wanted = <u32>min<u64>(<u64>(states + 64) * (getField(field_keyWords) << 4), maxSentCacheBytes)
  if (wanted <= sentCacheBytes) return
  if (sentCache !== 0) free(sentCache, sentCacheBytes)
  sentCacheBytes = min(2 * wanted, maxSentCacheBytes)
  sentCache = allocate(sentCacheBytes)
  clearSentCache()
}

export function endSending(): void {
  isSending = false
  forgetRecent()
}

/** Empties the cache by filling it with a word that no key starts with. */
function clearSentCache(): void {
  memory.fill(sentCache, 0xff, sentCacheBytes)
  sentCacheKeys = sentCacheBytes / (getField(field_keyWords) << 2)
  sentLayout = getField(field_layoutVersion)
}

/** Address of the cache's entry for a hash. */
@inline
function sentCacheSlot(hash: u32): u32 {
  return sentCache + <u32>((<u64>hash * sentCacheKeys) >> 32) * (getField(field_keyWords) << 2)
}

/**
 * Prefetches the cache entries of the buffered successors; see `prefetchStates` in `flushing.ts`.
 * @returns the sum of the words read
 */
export function prefetchSentCache(count: u32): u32 {
  if (sentLayout !== getField(field_layoutVersion)) clearSentCache()
  let sum: u32 = 0
  for (let i: u32 = 0; i < count; i++)
    sum += load<u32>(sentCacheSlot(load<u32>(successorBuffer + i * successorBytes, successor_hash)))
  return sum
}

/** Sends a successor, unless the cache shows that it was already sent. */
export function send(parent: u32, key: u32, hash: u32): void {
  if (sentLayout !== getField(field_layoutVersion)) clearSentCache()
  const bytes = getField(field_keyWords) << 2
  const place = sentCacheSlot(hash)
  if (keysEqual(place, key, bytes)) return
  for (let at: u32 = 0; at < bytes; at += 4) store<u32>(place + at, load<u32>(key + at))
  if (!writeToShard(parent, key)) unpack(key, getField(field_components), appendRecord(parent))
}

/** Sends the successor in a record of the outbox. @returns `false` if one of its values has no dictionary id yet */
export function sendRecord(at: u32): bool {
  memory.fill(scratchKey, 0, (getField(field_keyWords) + 1) << 2)
  pack(at + 4, getField(field_components), scratchKey)
  return writeToShard(load<u32>(at), scratchKey)
}

@inline
function keysEqual(one: u32, other: u32, bytes: u32): bool {
  for (let at: u32 = 0; at < bytes; at += 4) if (load<u32>(one + at) !== load<u32>(other + at)) return false
  return true
}

/** Notes that the current state needs a machine to run. Requests that only concern mailboxes do not count. */
export function noteRequest(request: u32): void {
  if (isSending && (request === requestKind.effects || request === requestKind.own)) appendRecord(state | hasNewMove)
}

/** Adds a record to the outbox. @returns the address of its components */
function appendRecord(first: u32): u32 {
  const bytes = (getField(field_components) + 1) << 2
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

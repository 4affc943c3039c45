/**
 * Sends states to other hosts; see `cluster/partition.ts`. In this mode, successors are not looked up, but written into
 * shards for the partitions that own them.
 */
import { what } from '../imports'
import { allocate, field_components, field_layouts, field_words, free, get } from '../memory'
import { row_hash, rowBytes, rows, spareKey } from '../rows'
import { pack, unpack } from '../tables/layout'
import { forgetRecent } from '../tables/recent'
import { state } from '../thread'
import { write } from './shards'

export let isSending: bool = false

/**
 * Address and used size of the outbox. A record is a parent's number and the components of a successor with a value
 * that has no dictionary id yet. The checker assigns the ids, then calls {@link sendRecord}.
 */
export let outbox: u32 = 0
export let outboxBytes: u32 = 0
let room: u32 = 0
/** Flags an outbox record that has no successor, and only says that a node or observer has a new move in the state. */
const hasNewMove: u32 = 0x80000000

/**
 * Cache of sent keys, and its size in bytes. Most states have several parents, and resending costs much more than a
 * look-up. The cache can be kept across levels, because any worker sends the same states for a task.
 */
let sent: u32 = 0
let sentBytes: u32 = 0
const maxSentBytes: u32 = 1 << 24
/** Capacity of the cache in keys, and the layout version of those keys. */
let sentKeys: u32 = 0
let sentLayout: u32 = 0

/** @param states number of states whose successors are sent */
export function beginSending(states: u32): void {
  isSending = true
  // Receiving and sending share the cache of recent keys, but a received state has not necessarily been sent.
  forgetRecent()
  const wanted = <u32>min<u64>(<u64>(states + 64) * (get(field_words) << 4), maxSentBytes)
  if (wanted <= sentBytes) return
  if (sent !== 0) free(sent, sentBytes)
  sentBytes = min(2 * wanted, maxSentBytes)
  sent = allocate(sentBytes)
  forgetSent()
}

export function endSending(): void {
  isSending = false
  forgetRecent()
}

/** Empties the cache by filling it with a word that no key starts with. */
function forgetSent(): void {
  memory.fill(sent, 0xff, sentBytes)
  sentKeys = sentBytes / (get(field_words) << 2)
  sentLayout = get(field_layouts)
}

/** Address of the cache's entry for a hash. */
@inline
function placeOfSent(hash: u32): u32 {
  return sent + <u32>((<u64>hash * sentKeys) >> 32) * (get(field_words) << 2)
}

/**
 * Prefetches the cache entries of the buffered successors; see `askForStates` in `settling.ts`.
 * @returns the sum of the words read
 */
export function askForSent(count: u32): u32 {
  if (sentLayout !== get(field_layouts)) forgetSent()
  let sum: u32 = 0
  for (let i: u32 = 0; i < count; i++) sum += load<u32>(placeOfSent(load<u32>(rows + i * rowBytes, row_hash)))
  return sum
}

/** Sends a successor, unless the cache shows that it was already sent. */
export function send(parent: u32, key: u32, hash: u32): void {
  if (sentLayout !== get(field_layouts)) forgetSent()
  const bytes = get(field_words) << 2
  const place = placeOfSent(hash)
  if (isSame(place, key, bytes)) return
  for (let at: u32 = 0; at < bytes; at += 4) store<u32>(place + at, load<u32>(key + at))
  if (!write(parent, key)) unpack(key, get(field_components), record(parent))
}

/** Sends the successor in a record of the outbox. @returns `false` if one of its values has no dictionary id yet */
export function sendRecord(at: u32): bool {
  memory.fill(spareKey, 0, (get(field_words) + 1) << 2)
  pack(at + 4, get(field_components), spareKey)
  return write(load<u32>(at), spareKey)
}

@inline
function isSame(one: u32, other: u32, bytes: u32): bool {
  for (let at: u32 = 0; at < bytes; at += 4) if (load<u32>(one + at) !== load<u32>(other + at)) return false
  return true
}

/** Notes that the current state needs a machine to run. Requests that only concern mailboxes do not count. */
export function noteRequest(request: u32): void {
  if (isSending && (request === what.effects || request === what.own)) record(state | hasNewMove)
}

/** Adds a record to the outbox. @returns the address of its components */
function record(first: u32): u32 {
  const bytes = (get(field_components) + 1) << 2
  if (outboxBytes + bytes > room) {
    const larger = allocate(2 * room + bytes)
    memory.copy(larger, outbox, outboxBytes)
    if (room !== 0) free(outbox, room)
    outbox = larger
    room = 2 * room + bytes
  }
  const at = outbox + outboxBytes
  outboxBytes += bytes
  store<u32>(at, first)
  return at + 4
}

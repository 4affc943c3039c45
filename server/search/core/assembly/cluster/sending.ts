/**
 * Sends states to other machines; see `cluster/partitionSearch.ts`. While the core sends, it does not look
 * successors up. It writes them into the outbox, and the partitions to which they belong receive them.
 */
import { what } from '../imports'
import { allocate, field_components, field_layouts, field_words, free, get } from '../memory'
import { row_hash, rowBytes, rows } from '../rows'
import { unpack } from '../tables/layout'
import { forgetRecent } from '../tables/recent'
import { state } from '../thread'

export let isSending: bool = false

/**
 * Address of the outbox, and number of its used bytes. A record is the number of a state, and the components of one of
 * its successors.
 */
export let outbox: u32 = 0
export let outboxBytes: u32 = 0
let room: u32 = 0
/** Bit of a record without a successor: a node or an observer has a new move in the state. */
const hasNewMove: u32 = 0x80000000

/**
 * Cache of the keys that were sent in this level, and its size in bytes. Most states have several parents, and to send
 * one again costs much more than to find it here.
 */
let sent: u32 = 0
let sentBytes: u32 = 0
const mostSentBytes: u32 = 1 << 24
/** Number of keys that the cache has room for, and number of the layout to which they belong. */
let sentKeys: u32 = 0
let sentLayout: u32 = 0

/** @param states number of states whose successors are sent */
export function beginSending(states: u32): void {
  isSending = true
  // A state that was looked up was not sent for that reason, nor the other way round.
  forgetRecent()
  sentBytes = <u32>min<u64>(<u64>(states + 64) * (get(field_words) << 4), mostSentBytes)
  sent = allocate(sentBytes)
  forgetSent()
}

export function endSending(): void {
  isSending = false
  forgetRecent()
  free(sent, sentBytes)
}

/** Empties the cache, by filling it with a value with which no key begins. */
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

/** Reads the entries of the cache that the rows will need; see `askForStates` in `settling.ts`. @returns their sum */
export function askForSent(count: u32): u32 {
  if (sentLayout !== get(field_layouts)) forgetSent()
  let sum: u32 = 0
  for (let i: u32 = 0; i < count; i++) sum += load<u32>(placeOfSent(load<u32>(rows + i * rowBytes, row_hash)))
  return sum
}

/** Was a key sent in this level, as far as the cache knows? */
export function wasSent(key: u32, hash: u32): bool {
  if (sentLayout !== get(field_layouts)) forgetSent()
  return isSame(placeOfSent(hash), key, get(field_words) << 2)
}

/** Writes a successor into the outbox, unless it is its parent. {@link wasSent} has to be asked first. */
export function send(parent: u32, parentKey: u32, key: u32, hash: u32): void {
  const bytes = get(field_words) << 2
  if (isSame(parentKey, key, bytes)) return
  const place = placeOfSent(hash)
  for (let at: u32 = 0; at < bytes; at += 4) store<u32>(place + at, load<u32>(key + at))
  unpack(key, get(field_components), record(parent))
}

@inline
function isSame(one: u32, other: u32, bytes: u32): bool {
  for (let at: u32 = 0; at < bytes; at += 4) if (load<u32>(one + at) !== load<u32>(other + at)) return false
  return true
}

/** Notes that the current state needs a move that is not recorded. Moves of mailboxes alone run no machine. */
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

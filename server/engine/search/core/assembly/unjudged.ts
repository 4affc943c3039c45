/**
 * Single-producer, single-consumer ring buffer of new states that may decide a property. The main thread judges them,
 * mostly during the round. The layout is [items added; items taken; items...], with the counts apart to avoid false
 * sharing.
 */
import { allocate } from './memory'

const takenOf: u32 = 64
const itemsOf: u32 = 128
/** Capacity of a ring buffer, in items; must match `rounds.ts`. */
const room: u32 = 1 << 14
/**
 * The producer stops above this many items. That leaves room for what one more state can add: a full successor buffer
 * plus one batch (see `rows.ts`).
 */
const enough: u32 = 10000

/** Allocates an empty ring buffer. @returns its address */
export function ring(): u32 {
  return allocate(itemsOf + (room << 2))
}

/** Adds a state. It is written before the count grows, so that the main thread never reads an unwritten item. */
export function add(ring: u32, number: u32): void {
  const count = load<u32>(ring)
  store<u32>(itemAt(ring, count), number)
  atomic.store<u32>(ring, count + 1)
}

/** Takes a state out of the buffer. @returns -1 if there is none */
export function take(ring: u32): i32 {
  const at = load<u32>(ring, takenOf)
  if (at === atomic.load<u32>(ring)) return -1
  const number = load<u32>(itemAt(ring, at))
  atomic.store<u32>(ring, at + 1, takenOf)
  return number
}

/** Is the buffer so full that the thread must stop expanding states? */
@inline
export function hasEnough(ring: u32): bool {
  return load<u32>(ring) - load<u32>(ring, takenOf) > enough
}

@inline
function itemAt(ring: u32, index: u32): u32 {
  return ring + itemsOf + ((index & (room - 1)) << 2)
}

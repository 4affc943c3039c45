/**
 * Single-producer, single-consumer ring buffer of new states whose properties are still to be evaluated. The main
 * thread evaluates them, mostly during the round. The layout is [items added; items taken; items...], with the two
 * counts apart to avoid false sharing.
 */
import { allocate } from './memory'

const ring_takenCount: u32 = 64
const ring_items: u32 = 128
/** Capacity of a ring buffer, in items; must match `rounds.ts`. */
const ringCapacity: u32 = 1 << 14
/**
 * The producing thread stops expanding above this many items. That leaves room for what one more state can add: a full
 * successor buffer plus one batch (see `successorBuffer.ts`).
 */
const highWaterMark: u32 = 10000

/** Allocates an empty ring buffer. @returns its address */
export function createRing(): u32 {
  return allocate(ring_items + (ringCapacity << 2))
}

/** Adds a state. The item is written before the count, so that the main thread never reads an unwritten item. */
export function pushToRing(ring: u32, number: u32): void {
  const count = load<u32>(ring)
  store<u32>(itemAt(ring, count), number)
  atomic.store<u32>(ring, count + 1)
}

/** Takes a state out of the buffer. @returns -1 if there is none */
export function popFromRing(ring: u32): i32 {
  const at = load<u32>(ring, ring_takenCount)
  if (at === atomic.load<u32>(ring)) return -1
  const number = load<u32>(itemAt(ring, at))
  atomic.store<u32>(ring, at + 1, ring_takenCount)
  return number
}

/** Whether the ring buffer is so full that its producer must stop expanding states. */
@inline
export function isRingNearlyFull(ring: u32): bool {
  return load<u32>(ring) - load<u32>(ring, ring_takenCount) > highWaterMark
}

@inline
function itemAt(ring: u32, index: u32): u32 {
  return ring + ring_items + ((index & (ringCapacity - 1)) << 2)
}

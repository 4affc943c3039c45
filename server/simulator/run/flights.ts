/** Messages in flight and inputs that wait at a node, in slots that are reused. */

import { doubled } from '../../wire/collections.js'

/** Value of `otherCopy` for a slot without a second copy. */
export const noCopy = -1

export class Flights {
  /** For each slot: the message's envelope id, or the bitwise complement of an input's id. */
  envelope = new Int32Array(64)
  to = new Int32Array(64)
  /** Time at which the message was sent, or at which the input came to the node's queue. */
  since = new Float64Array(64)
  /** Slot of the other copy of a duplicated message, while both copies are in flight; else {@link noCopy}. */
  otherCopy = new Int32Array(64)
  /** Version of the slot. It changes when events in the queue that refer to the slot become outdated. */
  version = new Int32Array(64)
  #used = 0
  #free: number[] = []
  #taken = new Uint8Array(64)

  /** Envelopes of the messages in flight. A duplicate is one message until one of its copies arrives. */
  get messages(): number[] {
    const all: number[] = []
    for (const slot of this.slots()) {
      if (this.envelope[slot] >= 0 && this.otherCopy[slot] < slot) all.push(this.envelope[slot])
    }
    return all
  }

  /** Total age of all messages currently in flight, in microseconds. */
  messageTime(now: number): number {
    let sum = 0
    for (const slot of this.slots()) if (this.envelope[slot] >= 0) sum += now - this.since[slot]
    return sum
  }

  /** @returns the slot */
  add(envelope: number, to: number, since: number): number {
    const slot = this.#free.pop() ?? this.#fresh()
    this.envelope[slot] = envelope
    this.to[slot] = to
    this.since[slot] = since
    this.otherCopy[slot] = noCopy
    this.#taken[slot] = 1
    return slot
  }

  /** Frees a slot. Its content can be read until the slot is used again. */
  remove(slot: number): void {
    this.#taken[slot] = 0
    this.version[slot]++
    this.#free.push(slot)
  }

  /** The slots in use. */
  *slots(): Generator<number> {
    for (let slot = 0; slot < this.#used; slot++) if (this.#taken[slot]) yield slot
  }

  #fresh(): number {
    if (this.#used === this.to.length) {
      this.envelope = doubled(this.envelope)
      this.to = doubled(this.to)
      this.otherCopy = doubled(this.otherCopy)
      this.version = doubled(this.version)
      this.since = doubled(this.since)
      this.#taken = doubled(this.#taken)
    }
    return this.#used++
  }
}

/** Messages in flight and inputs that wait at a node, in slots that are reused. */

/** Value of `otherCopy` for a slot without a second copy. */
export const noCopy = -1

export class Flights {
  /** For each slot: the message's envelope id, or the bitwise complement of an input's id. */
  readonly envelope: number[] = []
  readonly to: number[] = []
  /** Time at which the message was sent, or at which the input came to the node's queue. */
  readonly since: number[] = []
  /** Time at which the message reaches its receiver, or has reached it. */
  readonly due: number[] = []
  /** Slot of the other copy of a duplicated message, while both copies are in flight; else {@link noCopy}. */
  readonly otherCopy: number[] = []
  /** Version of the slot. It changes when events in the queue that refer to the slot become outdated. */
  readonly version: number[] = []
  readonly #free: number[] = []
  readonly #taken: boolean[] = []
  /** Number of messages in flight, and the sum of the times at which they were sent. */
  #count = 0
  #sentAt = 0

  get isEmpty(): boolean {
    return !this.#taken.includes(true)
  }

  /** Envelopes of the messages in flight. A duplicate is one message until one of its copies arrives. */
  get messages(): number[] {
    const all: number[] = []
    for (const slot of this.slots()) {
      if (this.envelope[slot] >= 0 && this.otherCopy[slot] < slot) all.push(this.envelope[slot])
    }
    return all
  }

  /** The longest time that one of the present messages takes to its receiver, in microseconds. */
  get longestDelay(): number {
    return [...this.slots()].reduce((longest, slot) => Math.max(longest, this.due[slot] - this.since[slot]), 0)
  }

  /** Total age of all messages currently in flight, in microseconds. */
  messageTime(now: number): number {
    return this.#count * now - this.#sentAt
  }

  /** @returns the slot */
  add(envelope: number, to: number, since: number): number {
    const slot = this.#free.pop() ?? this.version.push(0) - 1
    this.envelope[slot] = envelope
    this.to[slot] = to
    this.since[slot] = since
    this.due[slot] = since
    this.otherCopy[slot] = noCopy
    this.#taken[slot] = true
    this.#tally(slot, 1)
    return slot
  }

  /** Frees a slot. Its content can be read until the slot is used again. */
  remove(slot: number): void {
    this.#tally(slot, -1)
    this.#taken[slot] = false
    this.version[slot]++
    this.#free.push(slot)
  }

  #tally(slot: number, sign: 1 | -1): void {
    if (this.envelope[slot] < 0) return
    this.#count += sign
    this.#sentAt += sign * this.since[slot]
  }

  /** The slots in use. */
  *slots(): Generator<number> {
    for (let slot = 0; slot < this.#taken.length; slot++) if (this.#taken[slot]) yield slot
  }
}

// The order of messages in a fifo network: only the first message of a link can be delivered, as in a check.

export class Lanes {
  /** For each link: slots of its messages, in the order of sending. */
  readonly #byLink: (number[] | undefined)[] = []
  readonly #bySlot: (number[] | undefined)[] = []

  /** @param link unique id of the pair of sender and receiver */
  add(slot: number, link: number): void {
    const lane = (this.#byLink[link] ??= [])
    lane.push(slot)
    this.#bySlot[slot] = lane
  }

  /** Slots of the messages of a link, oldest first. */
  of(link: number): readonly number[] {
    return this.#byLink[link] ?? []
  }

  /** Is an earlier message of the same link still in flight? */
  isBlocked(slot: number): boolean {
    const lane = this.#bySlot[slot]
    return lane !== undefined && lane[0] !== slot
  }

  /**
   * @param mayOvertake whether a message can be delivered from the middle of the link
   * @returns slot of the message whose turn may have come; `undefined` if there is none
   */
  remove(slot: number, mayOvertake = false): number | undefined {
    const lane = this.#bySlot[slot]
    if (!lane) return undefined
    this.#bySlot[slot] = undefined
    if (lane[0] === slot) {
      lane.shift()
      return lane[0]
    }
    const index = lane.lastIndexOf(slot)
    lane.splice(index, 1)
    return mayOvertake ? lane[index] : undefined
  }
}

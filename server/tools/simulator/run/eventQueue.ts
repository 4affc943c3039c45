interface Entry {
  readonly time: number
  /** Sequence number, which breaks ties. */
  readonly order: number
  readonly happen: () => void
}

const isBefore = (a: Entry, b: Entry): boolean => a.time < b.time || (a.time === b.time && a.order < b.order)

/**
 * Queue of future events in the order of their times. Events with equal times keep the order in which they were added.
 * The queue is a binary heap.
 */
export class EventQueue {
  readonly #heap: Entry[] = []
  #count = 0
  /** True if the root has been taken out. Most events cause another one soon after, which then has a short way. */
  #hasGap = false

  /** Time of the next event; Infinity if the queue is empty. */
  get next(): number {
    if (this.#hasGap) this.#closeGap()
    return this.#heap.length > 0 ? this.#heap[0].time : Number.POSITIVE_INFINITY
  }

  get size(): number {
    return this.#heap.length - Number(this.#hasGap)
  }

  push(time: number, happen: () => void): void {
    const entry = { time, order: this.#count++, happen }
    if (this.#hasGap) this.#sink(entry)
    else this.#lift(entry)
  }

  /** Takes the next event out. The queue must not be empty. */
  pop(): Entry {
    if (this.#hasGap) this.#closeGap()
    this.#hasGap = true
    return this.#heap[0]
  }

  #closeGap(): void {
    const last = this.#heap.pop()!
    this.#hasGap = false
    if (this.#heap.length > 0) this.#sink(last)
  }

  /** Puts an entry in the place of the root. */
  #sink(entry: Entry): void {
    const heap = this.#heap
    let at = 0
    for (let child = 1; child < heap.length; child = 2 * at + 1) {
      if (child + 1 < heap.length && isBefore(heap[child + 1], heap[child])) child++
      if (isBefore(entry, heap[child])) break
      heap[at] = heap[child]
      at = child
    }
    heap[at] = entry
    this.#hasGap = false
  }

  /** Adds the latest entry. A parent with an equal time was added earlier, so it stays above. */
  #lift(entry: Entry): void {
    const heap = this.#heap
    let at = heap.length
    while (at > 0) {
      const above = (at - 1) >> 1
      if (heap[above].time <= entry.time) break
      heap[at] = heap[above]
      at = above
    }
    heap[at] = entry
  }
}

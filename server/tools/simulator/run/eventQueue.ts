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

  /** Time of the next event; Infinity if the queue is empty. */
  get next(): number {
    return this.#heap.length > 0 ? this.#heap[0].time : Number.POSITIVE_INFINITY
  }

  get size(): number {
    return this.#heap.length
  }

  push(time: number, happen: () => void): void {
    const heap = this.#heap
    let at = heap.length
    // Sift up. A parent with an equal time was added earlier, so it stays above the new event.
    while (at > 0) {
      const above = (at - 1) >> 1
      if (heap[above].time <= time) break
      heap[at] = heap[above]
      at = above
    }
    heap[at] = { time, order: this.#count++, happen }
  }

  /** Takes the next event out. The queue must not be empty. */
  pop(): Entry {
    const heap = this.#heap
    const first = heap[0]
    const last = heap.pop()!
    let at = 0
    for (let child = 1; child < heap.length; child = 2 * at + 1) {
      if (child + 1 < heap.length && isBefore(heap[child + 1], heap[child])) child++
      if (isBefore(last, heap[child])) break
      heap[at] = heap[child]
      at = child
    }
    if (last !== first) heap[at] = last
    return first
  }
}

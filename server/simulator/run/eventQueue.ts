import { doubled } from '../../wire/collections.js'

/**
 * Queue of future events in the order of their times. Events with equal times keep the order in which they were added.
 * The queue is a heap with four children per node, in flat arrays, so that the inner loop allocates nothing.
 */
export class EventQueue {
  /** Time, kind and operands of the event that was taken out last. */
  time = 0
  kind = 0
  a = 0
  b = 0
  #size = 0
  #count = 0
  /** Heap keys: the time and then the insertion sequence number of each event. */
  #keys = new Float64Array(2 * 1024)
  /** Kind, `a` and `b` of each event, one after the other. */
  #events = new Int32Array(3 * 1024)

  get size(): number {
    return this.#size
  }

  /** Time of the next event; Infinity if the queue is empty. */
  get next(): number {
    return this.#size > 0 ? this.#keys[0] : Number.POSITIVE_INFINITY
  }

  push(time: number, kind: number, a: number, b: number): void {
    if (3 * this.#size === this.#events.length) this.#grow()
    const keys = this.#keys
    const events = this.#events
    const order = this.#count++
    let at = this.#size++
    // Sift up. A parent with an equal time was added earlier, so it stays above the new event.
    while (at > 0) {
      const above = (at - 1) >> 2
      if (keys[2 * above] <= time) break
      this.#move(above, at)
      at = above
    }
    keys[2 * at] = time
    keys[2 * at + 1] = order
    events[3 * at] = kind
    events[3 * at + 1] = a
    events[3 * at + 2] = b
  }

  /** Takes the next event out and stores it in the fields. The queue must not be empty. */
  pop(): void {
    const keys = this.#keys
    const events = this.#events
    this.time = keys[0]
    this.kind = events[0]
    this.a = events[1]
    this.b = events[2]
    const size = --this.#size
    if (size === 0) return
    const time = keys[2 * size]
    const order = keys[2 * size + 1]
    let at = 0
    for (;;) {
      const first = 4 * at + 1
      if (first >= size) break
      let least = first
      const end = Math.min(first + 4, size)
      for (let child = first + 1; child < end; child++) {
        if (
          keys[2 * child] < keys[2 * least] ||
          (keys[2 * child] === keys[2 * least] && keys[2 * child + 1] < keys[2 * least + 1])
        ) {
          least = child
        }
      }
      if (time < keys[2 * least] || (time === keys[2 * least] && order < keys[2 * least + 1])) break
      this.#move(least, at)
      at = least
    }
    this.#move(size, at)
  }

  #move(from: number, to: number): void {
    this.#keys[2 * to] = this.#keys[2 * from]
    this.#keys[2 * to + 1] = this.#keys[2 * from + 1]
    this.#events[3 * to] = this.#events[3 * from]
    this.#events[3 * to + 1] = this.#events[3 * from + 1]
    this.#events[3 * to + 2] = this.#events[3 * from + 2]
  }

  #grow(): void {
    this.#keys = doubled(this.#keys)
    this.#events = doubled(this.#events)
  }
}

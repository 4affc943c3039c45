import type { CoreMemory } from './coreMemory.js'

/** Grows a capacity by half. */
const nextCapacity = (capacity: number): number => capacity + (capacity >>> 1)

/** A growable array of 32-bit integers in the core's memory. */
export class CoreIntArray {
  #capacity = 16
  #length = 0

  /** @param pointerAddress address of the pointer to the array, which is updated whenever the array is reallocated */
  constructor(
    readonly memory: CoreMemory,
    readonly pointerAddress: number,
  ) {
    memory.put(pointerAddress, memory.allocate(4 * this.#capacity))
  }

  get lengthAndCapacity(): readonly number[] {
    return [this.#length, this.#capacity]
  }

  set lengthAndCapacity(room: readonly number[]) {
    ;[this.#length, this.#capacity] = room
  }

  /** The integer at an index; 0 if none was set. */
  get(index: number): number {
    return index < this.#length ? this.memory.at(this.memory.at(this.pointerAddress) + 4 * index) : 0
  }

  /**
   * Sets the integer at an index. The array cannot grow during a parallel round, so if it is full then, the call sets
   * nothing and interrupts the round; see `CoreMemory.mustEndRound`.
   */
  set(index: number, value: number): void {
    if (index >= this.#capacity) {
      if (this.memory.isInParallelRound) {
        this.memory.endRound()
        return
      }
      this.#enlarge(Math.max(index + 1, nextCapacity(this.#capacity)))
    }
    this.memory.put(this.memory.at(this.pointerAddress) + 4 * index, value)
    if (index >= this.#length) this.#length = index + 1
  }

  /** Extends the array to `length`, computing each new element with `value`. */
  extend(length: number, value: (index: number) => number): void {
    for (let index = this.#length; index < length; index++) this.set(index, value(index))
  }

  /** Enlarges the array if it is nearly full, before the threads expand a batch of states. */
  makeRoom(): void {
    if (4 * this.#length > 3 * this.#capacity) this.#enlarge(nextCapacity(this.#capacity))
  }

  #enlarge(capacity: number): void {
    const from = this.memory.at(this.pointerAddress)
    const to = this.memory.allocate(4 * capacity)
    const { words } = this.memory
    words.copyWithin(to >>> 2, from >>> 2, (from >>> 2) + this.#capacity)
    this.memory.put(this.pointerAddress, to)
    this.memory.core.free(from, 4 * this.#capacity)
    this.#capacity = capacity
  }
}

/** Hash set of integers from 0 to 2^53 - 2 whose low bits are well mixed, such as hashes. Uses 8 bytes per slot. */
export class NumberSet {
  size = 0
  /** Each number plus 1; 0 in a free slot. */
  #slots = new Float64Array(1 << 8)

  has(number: number): boolean {
    return this.#slots[this.#slotOf(number)] !== 0
  }

  /** @returns whether the number is new */
  add(number: number): boolean {
    const slot = this.#slotOf(number)
    if (this.#slots[slot] !== 0) return false
    this.#slots[slot] = number + 1
    this.size++
    if (this.size * 2 > this.#slots.length) this.#grow()
    return true
  }

  /** Slot that has the number, or in which it belongs. */
  #slotOf(number: number): number {
    const slots = this.#slots
    const mask = slots.length - 1
    let slot = number & mask
    while (slots[slot] !== 0 && slots[slot] !== number + 1) slot = (slot + 1) & mask
    return slot
  }

  #grow(): void {
    const old = this.#slots
    this.#slots = new Float64Array(old.length * 2)
    for (let i = 0; i < old.length; i++) if (old[i] !== 0) this.#slots[this.#slotOf(old[i] - 1)] = old[i]
  }
}

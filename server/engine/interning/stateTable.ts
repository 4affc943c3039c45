import { grown, mixPair } from './hash.js'

/**
 * Exact table of the visited states: a log of (configuration, network, predecessor) in the order of discovery, and a
 * hash index with open addressing. The log takes 12 to 15 bytes for each state, the index 5 to 10.
 */
export class StateTable {
  #log = new Int32Array(3 * 1024)
  /** Hash index: id of the state plus 1; 0 if the slot is free. The bits above the mask are those of the hash, and save reading the log. */
  #slots = new Int32Array(2048)
  #mask = 2047
  #size = 0

  get size(): number {
    return this.#size
  }

  get bytes(): number {
    return this.#log.byteLength + this.#slots.byteLength
  }

  configuration(state: number): number {
    return this.#log[3 * state]
  }

  network(state: number): number {
    return this.#log[3 * state + 1]
  }

  /** The state from which this one was found first; -1 for the initial state. */
  predecessor(state: number): number {
    return this.#log[3 * state + 2]
  }

  /** @returns the id of the state, or -1 */
  find(configuration: number, network: number): number {
    return (this.#slots[this.#slotOf(configuration, network)] & this.#mask) - 1
  }

  /** Adds a state. @returns `true` if the state is new; its number is then `size - 1` */
  add(configuration: number, network: number, predecessor: number): boolean {
    const slot = this.#slotOf(configuration, network)
    if (this.#slots[slot] !== 0) return false
    this.append(configuration, network, predecessor)
    this.#slots[slot] = this.#size | (mixPair(configuration, network) & ~this.#mask)
    if (this.#size * 5 > this.#mask * 4) this.#growSlots()
    return true
  }

  /** Adds a state to the log only, for an owner that has another index. */
  append(configuration: number, network: number, predecessor: number): void {
    const at = 3 * this.#size++
    if (at + 3 > this.#log.length) this.#log = grown(this.#log, at, at + 3)
    const log = this.#log
    log[at] = configuration
    log[at + 1] = network
    log[at + 2] = predecessor
  }

  /** Slot that holds the pair, or the free slot for it. */
  #slotOf(configuration: number, network: number): number {
    const slots = this.#slots
    const mask = this.#mask
    const log = this.#log
    const hash = mixPair(configuration, network)
    let slot = hash & mask
    for (;;) {
      const stored = slots[slot]
      if (stored === 0) return slot
      const at = 3 * (stored & mask) - 3
      if (((stored ^ hash) & ~mask) === 0 && log[at] === configuration && log[at + 1] === network) return slot
      slot = (slot + 1) & mask
    }
  }

  #growSlots(): void {
    const mask = this.#mask * 2 + 1
    const slots = new Int32Array(mask + 1)
    const log = this.#log
    for (let state = 0; state < this.#size; state++) {
      const hash = mixPair(log[3 * state], log[3 * state + 1])
      let slot = hash & mask
      while (slots[slot] !== 0) slot = (slot + 1) & mask
      slots[slot] = (state + 1) | (hash & ~mask)
    }
    this.#slots = slots
    this.#mask = mask
  }
}

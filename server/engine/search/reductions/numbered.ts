import { getOrMake } from '../../../common/util/collections.js'
import { PairMemo } from '../../interning/index.js'

/**
 * Assigns consecutive ids, from 0, to distinct pairs of integers. To intern a longer sequence, pair the id of its
 * prefix with the next integer.
 */
export class NumberedPairs {
  readonly #idsByPair = new PairMemo()
  #nextId = 0

  get bytes(): number {
    return this.#idsByPair.bytes
  }

  of(a: number, b: number): number {
    let number = this.#idsByPair.get(a, b)
    if (number < 0) {
      number = this.#nextId++
      this.#idsByPair.add(a, b, number)
    }
    return number
  }
}

/** Assigns consecutive ids, from 1, to distinct strings. */
export class NumberedTexts {
  readonly #idsByText = new Map<string, number>()
  readonly #texts = ['']

  of(text: string): number {
    return getOrMake(this.#idsByText, text, () => this.#texts.push(text) - 1)
  }

  /** The string with this id; empty for 0. */
  at(number: number): string {
    return this.#texts[number]
  }
}

import { getOrMake } from '../../../common/util/collections.js'
import { PairMemo } from '../../interning/index.js'

/**
 * Assigns consecutive ids, from 0, to distinct pairs of integers. To intern a longer sequence, pair the id of its
 * prefix with the next integer.
 */
export class NumberedPairs {
  readonly #memo = new PairMemo()
  #size = 0

  get bytes(): number {
    return this.#memo.bytes
  }

  of(a: number, b: number): number {
    let number = this.#memo.get(a, b)
    if (number < 0) {
      number = this.#size++
      this.#memo.add(a, b, number)
    }
    return number
  }
}

/** Assigns consecutive ids, from 1, to distinct strings. */
export class NumberedTexts {
  readonly #numbers = new Map<string, number>()
  readonly #texts = ['']

  of(text: string): number {
    return getOrMake(this.#numbers, text, () => this.#texts.push(text) - 1)
  }

  /** The string with this id; empty for 0. */
  at(number: number): string {
    return this.#texts[number]
  }
}

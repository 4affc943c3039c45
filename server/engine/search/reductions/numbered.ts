import { getOrMake } from '../../../common/util/collections.js'
import { PairMemo } from '../../interning/index.js'

/**
 * Gives each distinct pair of integers a number, from 0 on. To number a longer sequence, pair the number of its
 * beginning with the next integer.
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

/** Gives each distinct text a number, from 1 on. */
export class NumberedTexts {
  readonly #numbers = new Map<string, number>()
  readonly #texts = ['']

  of(text: string): number {
    return getOrMake(this.#numbers, text, () => this.#texts.push(text) - 1)
  }

  /** The text with a number; empty for 0. */
  at(number: number): string {
    return this.#texts[number]
  }
}

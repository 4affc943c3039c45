/**
 * A seeded, portable random number generator (xoshiro128**, David Blackman and Sebastiano Vigna, 2018, public domain).
 */
import { sumOf } from '../../common/util/collections.js'
import { imul, mix } from '../interning/index.js'

export class Random {
  readonly #generatorState = new Uint32Array(4)

  /**
   * @param seed a whole number
   * @param label name of the sequence; sequences of different labels are independent
   */
  constructor(seed: number, label = '') {
    // SplitMix32 gives very different states to neighbouring seeds.
    let x = seed >>> 0
    for (let i = 0; i < 4; i++) {
      x = (x + 0x9e3779b9) >>> 0
      let z = x
      z = imul(z ^ (z >>> 16), 0x85ebca6b)
      z = imul(z ^ (z >>> 13), 0xc2b2ae35)
      this.#generatorState[i] = z ^ (z >>> 16)
    }
    // Mix in the upper half of a large seed, and the label.
    const rest = Math.floor(seed / 2 ** 32) | 0
    if (rest === 0 && label === '') return
    let hash = mix(rest ^ 0x5bd1e995)
    for (let i = 0; i < label.length; i++) hash = mix(imul(hash, 31) + label.charCodeAt(i))
    // Hash each word once more, because generator states that differ in a fixed pattern would give correlated
    // sequences.
    for (let i = 0; i < 4; i++)
      this.#generatorState[i] = mix(this.#generatorState[i] ^ mix(hash + imul(i + 1, 0x9e3779b9)))
  }

  /** Returns a whole number from 0 to `bound` - 1. @param bound 1 to 2^32 */
  below(bound: number): number {
    // Reject values from the largest multiple of `bound` upwards, which would bias the result towards small numbers.
    for (;;) {
      const value = this.#nextUint32()
      if (value < 2 ** 32 - bound || value < 2 ** 32 - (2 ** 32 % bound)) return value % bound
    }
  }

  /** Returns a multiple of 2^-53 that is at least 0 and less than 1. */
  unit(): number {
    const high = this.#nextUint32() >>> 5
    return (high * 67108864 + (this.#nextUint32() >>> 6)) / 9007199254740992
  }

  /** Returns `true` with the given probability. */
  draw(probability: number): boolean {
    return probability > 0 && this.#nextUint32() < probability * 2 ** 32
  }

  oneOf<T>(values: readonly T[]): T {
    return values[this.below(values.length)]
  }

  /** Returns a random index, with probability proportional to its weight. */
  weighted(weights: readonly number[]): number {
    let left = (this.#nextUint32() / 2 ** 32) * sumOf(weights, Number)
    for (let at = 0; at < weights.length; at++) if ((left -= weights[at]) < 0) return at
    return 0
  }

  /** Returns the numbers from 0 to `count` - 1 in random order. */
  shuffled(count: number): number[] {
    const all = Array.from({ length: count }, (_, index) => index)
    for (let i = count - 1; i > 0; i--) {
      const j = this.below(i + 1)
      ;[all[i], all[j]] = [all[j], all[i]]
    }
    return all
  }

  #nextUint32(): number {
    const s = this.#generatorState
    const product = imul(s[1], 5)
    const result = imul((product << 7) | (product >>> 25), 9) >>> 0
    const shifted = s[1] << 9
    s[2] ^= s[0]
    s[3] ^= s[1]
    s[1] ^= s[2]
    s[0] ^= s[3]
    s[2] ^= shifted
    s[3] = (s[3] << 11) | (s[3] >>> 21)
    return result
  }
}

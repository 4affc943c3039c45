/** The configurations of a search for a linearization: what has taken effect, what can come next, what was visited. */
import { TupleTable } from '../semantics/index.js'

/** When an answered operation can take effect. */
interface Interval {
  readonly invoked: number
  readonly responded: number
}

/** Point of a search. Answered operations are numbered in the order of their responses. */
export interface Configuration {
  /**
   * Answered operations that can take effect next, ascending. The first is the one whose response is due. This list
   * determines which answered operations have taken effect, and is empty if all have.
   */
  readonly open: readonly number[]
  /** Unanswered operations that have taken effect, ascending. */
  readonly used: readonly number[]
  readonly state: number
}

export class Configurations {
  /** For each response, the operations that were invoked since the response before it, ascending. */
  readonly #arrivals: (number[] | undefined)[]
  /** A bit for each operation. Operations that overlap have different bits, so `open` fits into a few words. */
  readonly #bits: Int32Array
  readonly #words: Int32Array
  readonly #tuple = new Int32Array(4)
  readonly #keys = new TupleTable(4)
  /** By key: the minimal sets of unanswered operations with which it was reached. */
  readonly #used: (readonly (readonly number[])[])[] = []

  /** @param answered in the order of their responses; none is invoked after its response */
  constructor(answered: readonly Interval[]) {
    this.#arrivals = answered.map(() => undefined)
    answered.forEach(({ invoked }, operation) => {
      let response = operation
      while (response > 0 && answered[response - 1].responded >= invoked) response--
      this.#arrivals[response] ??= []
      this.#arrivals[response]?.push(operation)
    })
    this.#bits = new Int32Array(answered.length)
    const free: number[] = []
    let width = 0
    this.#arrivals.forEach((arrivals, response) => {
      for (const operation of arrivals ?? none) this.#bits[operation] = free.pop() ?? width++
      free.push(this.#bits[response])
    })
    this.#words = new Int32Array(2 * Math.ceil(width / 64))
  }

  /** Operations that can take effect first. */
  get first(): readonly number[] {
    return this.#arrivals[0] ?? none
  }

  /** Operations that can take effect after `open[at]`. */
  after(open: readonly number[], at: number): readonly number[] {
    const next = open.toSpliced(at, 1)
    if (at > 0) return next
    for (let response = open[0] + 1; response < this.#arrivals.length; response++) {
      for (const operation of this.#arrivals[response] ?? none) {
        let place = next.length
        for (; place > 0 && next[place - 1] > operation; place--) next[place] = next[place - 1]
        next[place] = operation
      }
      if (next[0] === response) break
    }
    return next
  }

  /**
   * Marks a configuration as visited. An unanswered operation can take effect at any later time, or never. So a
   * configuration adds nothing to one that is equal, except that it has used fewer of them.
   *
   * @param work is charged for the comparisons
   * @returns false if it adds nothing to the visited ones
   */
  visit({ open, used, state }: Configuration, work: { left: number }): boolean {
    const key = this.#keyOf(open, state)
    const known = this.#used[key] ?? none
    work.left -= open.length + known.length * (1 + used.length)
    for (const fewer of known) if (isSubset(fewer, used)) return false
    this.#used[key] = used.length === 0 ? onlyNone : [used, ...known.filter((more) => !isSubset(used, more))]
    return true
  }

  /** Equal keys mean equal configurations: hashes only find the candidates, so no collision can change a verdict. */
  #keyOf(open: readonly number[], state: number): number {
    const words = this.#words
    const tuple = this.#tuple
    for (let at = 0; at < words.length; at++) words[at] = 0
    for (const operation of open) words[this.#bits[operation] >> 5] |= 1 << this.#bits[operation]
    let key = 0
    for (let at = 0; at < words.length; at += 2) {
      tuple[0] = at === 0 ? (open[0] ?? this.#bits.length) : ~key
      tuple[1] = state
      tuple[2] = words[at]
      tuple[3] = words[at + 1]
      key = this.#keys.intern(tuple, 0)
    }
    return key
  }
}

const none: readonly never[] = []
const onlyNone = [none]

/** Both lists are ascending. */
function isSubset(some: readonly number[], all: readonly number[]): boolean {
  let at = 0
  for (const item of some) {
    while (at < all.length && all[at] < item) at++
    if (all[at] !== item) return false
  }
  return true
}

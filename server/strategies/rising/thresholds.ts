/**
 * Finds where a function of time changes its behaviour. Code that only adds and subtracts times gives a result whose
 * numbers are linear in each time. A comparison ends such a linear piece.
 */

import { opaqueName } from '../../common/util/instances.js'
import { fieldsOf, keysIn } from '../../engine/confinement/index.js'
import { entriesIn, itemsIn } from '../../engine/semantics/index.js'

/** A plain value, split into its numbers and the rest. */
interface Sample {
  shape: string
  readonly numbers: number[]
  /** For each number, the key of the nearest enclosing object property; empty if there is none. */
  readonly keys: string[]
}

/** Tolerance for floating-point error, in milliseconds. Times are so large that their fractions are inexact. */
const tolerance = 1e-3

/** The linear piece of a function of time that begins at an offset of 1 ms. */
export class Piece {
  readonly #first: Sample
  readonly #second: Sample

  /** @param at result of the function when one time is moved `later` whole milliseconds forward */
  constructor(readonly at: (later: number) => unknown) {
    this.#first = sampleOf(at(1))
    this.#second = sampleOf(at(2))
  }

  /**
   * The last offset at which the function is still linear; `undefined` if it is linear at all of `offsets`.
   * @param offsets the offsets to try, ascending from 3
   */
  endAmong(moments: readonly number[]): number | undefined {
    if (this.#second.shape !== this.#first.shape) return 1
    const index = moments.findIndex((moment) => !this.has(moment))
    if (index < 0) return undefined
    let [inside, outside] = [moments[index - 1] ?? 2, moments[index]]
    while (outside - inside > 1) {
      const middle = Math.floor((inside + outside) / 2)
      if (this.has(middle)) inside = middle
      else outside = middle
    }
    return inside
  }

  /** Numbers that change along the piece: their keys, their values at its beginning, and their change in 1 ms. */
  *changing(): Iterable<{ readonly key: string; readonly value: number; readonly slope: number }> {
    const { numbers, keys } = this.#first
    for (const [index, value] of numbers.entries()) {
      const slope = this.#second.numbers[index] - value
      if (Math.abs(slope) > tolerance) yield { key: keys[index], value, slope }
    }
  }

  /** Whether the function's result at this offset is still on the line. */
  has(moment: number): boolean {
    const { shape, numbers } = sampleOf(this.at(moment))
    const isOnLine = (first: number, index: number) =>
      Math.abs(first + (moment - 1) * (this.#second.numbers[index] - first) - numbers[index]) <=
      (1 + moment) * tolerance
    return shape === this.#first.shape && this.#first.numbers.every(isOnLine)
  }
}

function sampleOf(value: unknown): Sample {
  const sample: Sample = { shape: '', numbers: [], keys: [] }
  add(sample, value, '')
  return sample
}

function add(sample: Sample, value: unknown, key: string): void {
  if (Number.isFinite(value)) {
    sample.numbers.push(value as number)
    sample.keys.push(key)
    sample.shape += '#'
  } else if (opaqueName(value) !== undefined) sample.shape += `${opaqueName(value)},`
  else if (typeof value !== 'object' || value === null) sample.shape += `${String(value)},`
  else if (fieldsOf(value)) add(sample, fieldsOf(value), key)
  else {
    const items = value instanceof Map ? entriesIn(value) : value instanceof Set ? itemsIn(value) : value
    sample.shape += '('
    if (Symbol.iterator in items) for (const item of items as Iterable<unknown>) add(sample, item, key)
    else {
      for (const own of keysIn(value)) {
        sample.shape += `${own}:`
        add(sample, value[own as never], own)
      }
    }
    sample.shape += ')'
  }
}

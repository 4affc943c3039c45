/**
 * Finds where a function of time changes its behaviour. Code that only adds and subtracts times gives a result whose
 * numbers are linear in each time. A comparison ends such a linear piece.
 */

import { opaqueName } from '../../common/util/instances.js'
import { fieldsOf, keysIn } from '../../engine/confinement/index.js'
import { entriesIn, itemsIn } from '../../engine/semantics/index.js'

/** A plain value, split into its numbers and a string (`shape`) that encodes everything else. */
interface SplitValue {
  shape: string
  readonly numbers: number[]
  /** For each number, the key of the nearest enclosing object property; empty if there is none. */
  readonly keys: string[]
}

/** Tolerance for floating-point error, in milliseconds. Times are so large that their fractions are inexact. */
const toleranceMs = 1e-3

/** The linear piece of a function of time that begins at an offset of 1 ms. */
export class LinearPiece {
  readonly #resultAt1Ms: SplitValue
  readonly #resultAt2Ms: SplitValue

  /** @param at result of the function when one time is moved `later` whole milliseconds forward */
  constructor(readonly at: (later: number) => unknown) {
    this.#resultAt1Ms = splitValue(at(1))
    this.#resultAt2Ms = splitValue(at(2))
  }

  /**
   * The last offset at which the function is still linear; `undefined` if it is linear at all of `offsets`.
   * @param offsets the offsets to try, ascending from 3
   */
  lastLinearOffset(offsets: readonly number[]): number | undefined {
    if (this.#resultAt2Ms.shape !== this.#resultAt1Ms.shape) return 1
    const index = offsets.findIndex((offset) => !this.isLinearAt(offset))
    if (index < 0) return undefined
    let [inside, outside] = [offsets[index - 1] ?? 2, offsets[index]]
    while (outside - inside > 1) {
      const middle = Math.floor((inside + outside) / 2)
      if (this.isLinearAt(middle)) inside = middle
      else outside = middle
    }
    return inside
  }

  /** The numbers in the result that vary with the offset: their keys, their values at 1 ms, and their slopes per ms. */
  *varyingNumbers(): Iterable<{ readonly key: string; readonly value: number; readonly slope: number }> {
    const { numbers, keys } = this.#resultAt1Ms
    for (const [index, value] of numbers.entries()) {
      const slope = this.#resultAt2Ms.numbers[index] - value
      if (Math.abs(slope) > toleranceMs) yield { key: keys[index], value, slope }
    }
  }

  /** Whether the function's result at this offset equals the linear extrapolation from offsets 1 and 2. */
  isLinearAt(offset: number): boolean {
    const { shape, numbers } = splitValue(this.at(offset))
    const isOnLine = (first: number, index: number) =>
      Math.abs(first + (offset - 1) * (this.#resultAt2Ms.numbers[index] - first) - numbers[index]) <=
      (1 + offset) * toleranceMs
    return shape === this.#resultAt1Ms.shape && this.#resultAt1Ms.numbers.every(isOnLine)
  }
}

function splitValue(value: unknown): SplitValue {
  const sample: SplitValue = { shape: '', numbers: [], keys: [] }
  add(sample, value, '')
  return sample
}

function add(sample: SplitValue, value: unknown, key: string): void {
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

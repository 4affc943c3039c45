/**
 * Finds and shifts the numbers in a value of which only differences matter: clock times, or `growing` numbers such as
 * terms.
 */
import { getOrMake } from '../../../common/util/collections.js'
import type { Fields } from '../../../common/util/instances.js'
import { haveSameIndices } from '../../code/items.js'
import { isPlainObject } from '../../code/objects.js'
import { hasItems, isObject, partsOf, withParts } from '../../confinement/values/identity/parts.js'
import { fieldsOf, withFields } from '../../confinement/values/instances/classes.js'
import { keysIn } from '../../confinement/values/orders.js'

/** The amount by which a number is shifted. */
export type Displacement = (number: number) => number

const none: readonly number[] = []

export class MovableNumbers {
  readonly #known = new WeakMap<object, readonly number[]>()
  readonly #knownInside = new WeakMap<object, readonly number[]>()

  /**
   * @param isOne tests whether a number is shiftable
   * @param zero origin from which shiftable numbers are measured
   * @param keys if given, only numbers nested under these keys, at any depth, are shiftable
   */
  constructor(
    readonly isOne: (value: number) => boolean,
    readonly zero: number,
    readonly keys?: ReadonlySet<string>,
  ) {}

  /** The shiftable numbers in a value, relative to `zero`. */
  in(value: unknown): readonly number[] {
    return this.#in(value, this.keys === undefined)
  }

  /** @param isInside is the value nested under one of `keys`? */
  #in(value: unknown, isInside: boolean): readonly number[] {
    if (typeof value === 'number') return isInside && this.isOne(value) ? [value - this.zero] : none
    if (!isObject(value)) return none
    const known = isInside ? this.#knownInside : this.#known
    return getOrMake(known, value, () => {
      const all = new Set<number>()
      const add = (part: unknown, inside: boolean) => {
        for (const number of this.#in(part, inside)) all.add(number)
      }
      const fields = hasItems(value) ? value : (fieldsOf(value) ?? value)
      if (hasItems(value)) for (const part of partsOf(value)) add(part, isInside)
      else for (const key of keysIn(fields)) add(fields[key as never], isInside || this.#names(key))
      return all.size > 0 ? [...all] : none
    })
  }

  #names(key: string): boolean {
    return this.keys?.has(key) ?? false
  }

  /** A copy of the value with its shiftable numbers shifted. */
  moved<T>(value: T, by: Displacement): T {
    return this.#moved(value, by, this.keys === undefined) as T
  }

  protected shifted(number: number, distance: number): unknown {
    return number + distance
  }

  #moved(value: unknown, by: Displacement, isInside: boolean): unknown {
    if (typeof value === 'number')
      return isInside && this.isOne(value) ? this.shifted(value, by(value - this.zero)) : value
    if (typeof value !== 'object' || value === null || this.#in(value, isInside).length === 0) return value
    if (hasItems(value)) {
      const parts = partsOf(value).map((part) => this.#moved(part, by, isInside))
      return withParts(value, parts)
    }
    const fields = fieldsOf(value)
    if (fields) return withFields(value, this.#moved(fields, by, isInside) as Fields)
    const moved: Record<string, unknown> = {}
    for (const key of keysIn(value)) {
      const part = this.#moved(value[key as never], by, isInside || this.#names(key))
      // Assigning to `__proto__` would set the prototype instead of creating a property.
      if (key === '__proto__') Object.defineProperty(moved, key, { value: part, enumerable: true })
      else moved[key] = part
    }
    return moved
  }

  /** Does one value equal the other after the shift, including the order of keys and items? */
  isMoved(one: unknown, other: unknown, by: Displacement): boolean {
    return this.#isMoved(one, other, by, this.keys === undefined)
  }

  #isMoved(one: unknown, other: unknown, by: Displacement, isInside: boolean): boolean {
    if (typeof one === 'number') {
      return Object.is(isInside && this.isOne(one) ? one + by(one - this.zero) : one, other)
    }
    if (!isObject(one)) return Object.is(one, other)
    if (!isObject(other)) return false
    if (one === other && this.#in(one, isInside).length === 0) return true
    if (Array.isArray(one)) return Array.isArray(other) && this.#areMoved(one, other, by, isInside)
    if (one instanceof Map) return other instanceof Map && this.#areMoved(partsOf(one), partsOf(other), by, isInside)
    if (one instanceof Set) return other instanceof Set && this.#areMoved(partsOf(one), partsOf(other), by, isInside)
    if (hasItems(other)) return false
    if (!isPlainObject(one) || !isPlainObject(other)) {
      const isAlike = Object.getPrototypeOf(one) === Object.getPrototypeOf(other)
      return isAlike && this.#isMoved(fieldsOf(one) ?? one, fieldsOf(other), by, isInside)
    }
    const keys = keysIn(one)
    const others = keysIn(other)
    for (let i = 0; i < keys.length; i++) {
      const key = keys[i]
      const inside = isInside || this.#names(key)
      if (key !== others[i] || !this.#isMoved(one[key as never], other[key as never], by, inside)) return false
    }
    return keys.length === others.length
  }

  #areMoved(one: readonly unknown[], other: readonly unknown[], by: Displacement, isInside: boolean): boolean {
    if (!haveSameIndices(one, other)) return false
    for (let i = 0; i < one.length; i++) if (!this.#isMoved(one[i], other[i], by, isInside)) return false
    return true
  }
}

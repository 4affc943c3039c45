/** The values of a dry run. It knows the data that the model gives to an action, and what it computes from that. */

import { types } from 'node:util'
import { isOpaque } from '../../../../common/util/instances.js'
import { isCollection, isObject, isPlainObject, isTrapped, propertyOf } from '../../../code/objects.js'
import { isWatchedForOrder, keysIn } from '../../values/orders.js'

/** A value from outside the model. The application may have another one, so it never causes an error itself. */
export class Unknown {
  /**
   * @param here its value in this process, which serves to find helpers, and for `ModuleData`
   * @param global its name, if it is a global or a member of one: `JSON.parse`
   */
  constructor(
    readonly here?: unknown,
    readonly global?: string,
  ) {}
}

export const unknown = new Unknown()

// `instanceof` would run a trap of a proxy.
export const isUnknown = (value: unknown): value is Unknown => !types.isProxy(value) && value instanceof Unknown

/** Thrown to end a dry run without a finding. */
export const undecided = Symbol('undecided')

export function giveUp(): never {
  throw undecided
}

/** Carries an error that the real action would throw. */
export class Thrown {
  /** @param isDeliberate true for the error of a `throw` */
  constructor(
    readonly error: unknown,
    readonly isDeliberate = false,
  ) {}
}

export const known = (value: unknown): unknown => (isUnknown(value) ? giveUp() : value)

export const isPrimitive = (value: unknown): boolean => !isObject(value)

export class Values {
  /** Objects and functions that this run has created. It changes and calls no others. */
  readonly #own = new Set<unknown>()
  readonly #released = new Set<unknown>()

  /** @param roots the context, the event and the parameters, which are data even if they hold functions */
  constructor(readonly roots: readonly unknown[]) {}

  own<T>(value: T): T {
    if (isObject(value)) this.#own.add(value)
    return value
  }

  /** Takes over a new tree of data, such as the result of `JSON.parse`. */
  ownDeeply(value: unknown): unknown {
    if (isObject(value)) for (const part of Object.values(value)) this.ownDeeply(part)
    return this.own(value)
  }

  /** Code that the run has left out may have changed the objects that it has made, so their contents are unknown. */
  release(): void {
    for (const value of this.#own) this.#released.add(value)
    this.#own.clear()
  }

  isOwn(value: unknown): boolean {
    return this.#own.has(value)
  }

  /** False for a client, whose fields other skipped actions may set. */
  isData(value: unknown): boolean {
    if (!isObject(value) || this.isOwn(value)) return true
    if (this.#released.has(value)) return false
    if (typeof value === 'function' || isUnknown(value) || isOpaque(value)) return false
    if (types.isProxy(value) && !isWatchedForOrder(value) && !isTrapped(value)) return false
    if (isCollection(value) || value instanceof Error) return true
    if (!isPlainObject(value)) return false
    return this.roots.includes(value) || keysIn(value).every((key) => typeof fieldOf(value, key) !== 'function')
  }

  /** True for `{}`, which models write in place of a client. */
  isStub(value: unknown): boolean {
    if (!isObject(value) || this.isOwn(value) || this.roots.includes(value)) return false
    return this.isData(value) && isPlainObject(value) && keysIn(value).length === 0
  }

  /** Reads a member of a value that is not nullish. */
  member(owner: unknown, key: unknown): unknown {
    if (isObject(key)) return unknown
    if (!this.isData(owner)) return unknown
    if (key === 'size' && types.isSet(owner)) return Reflect.get(Set.prototype, key, owner)
    if (key === 'size' && types.isMap(owner)) return Reflect.get(Map.prototype, key, owner)
    return fieldOf(Object(owner), String(key))
  }

  /** A copy of an array; `undefined` for any other value. Listing a set would make the step depend on its order. */
  items(list: unknown): unknown[] | undefined {
    if (!Array.isArray(list) || !this.isData(list)) return undefined
    const items = Array.from({ length: list.length }, (_, at) => (at in list ? fieldOf(list, String(at)) : giveUp()))
    return this.own(items)
  }

  /** What spreading the value into an object copies; `undefined` if that is unknown. */
  entries(value: unknown): [string, unknown][] | undefined {
    if (!this.isData(value) || this.isStub(value)) return undefined
    return keysIn(Object(value)).map((key) => [key, fieldOf(Object(value), key)])
  }
}

export function fieldOf(owner: object, key: string): unknown {
  const property = propertyOf(owner, key)
  return property?.get ? unknown : property?.value
}

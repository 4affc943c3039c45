/** Places in a context, such as `nodes[2].term`, and what a step can learn by reading one. */
import { getOrMake } from '../../../../common/util/collections.js'
import { isOpaque } from '../../../../common/util/instances.js'
import { mapItems } from '../../../code/items.js'
import { isActor } from '../instances/opaque.js'
import { itemsOf } from '../longLists.js'
import { isWatchedForOrder } from '../orders.js'

/** The value of a key that an object does not have, or of a hole. */
export const absent = Symbol('absent')

export const valueAt = (container: object, key: string): unknown =>
  Object.hasOwn(container, key) ? container[key as never] : absent

/** Is the value an array or a plain object whose keys can be read one by one? Any other value is read as a whole. */
export const isContainer = (value: unknown): value is object =>
  Array.isArray(value) ||
  (typeof value === 'object' &&
    value !== null &&
    Object.getPrototypeOf(value) === Object.prototype &&
    !(isOpaque(value) || isWatchedForOrder(value) || isActor(value)))

/** A copy of one level of a canonical container. */
export const shallowCopyOf = (container: object): Record<string, unknown> =>
  Array.isArray(container) ? (mapItems(itemsOf(container), (item) => item) as never) : { ...container }

const [anArray, anObject, negativeZero] = [Symbol('an array'), Symbol('an object'), Symbol('-0')]

export interface Read {
  /**
   * Is the same for two canonical contexts only if the read finds the same in both. It may be a key of a Map.
   * The contexts must agree in the reads of the places around this one.
   */
  resultIn(context: object): unknown
}

/** Reading a place shows a primitive value, but of a container only its kind. */
export class Place implements Read {
  /** The read of all that the place holds. */
  readonly whole: Read = { resultIn: (context) => this.valueIn(context) }
  #inner: Map<string, Place> | undefined
  /** All steps from one local state read the same context, one after the other. */
  #context: object | undefined
  #value: unknown
  #result: unknown

  /** @param around `undefined` for the context itself */
  constructor(
    readonly around?: Place,
    readonly key = '',
  ) {}

  at(key: string): Place {
    return this.#inner?.get(key) ?? getOrMake((this.#inner ??= new Map()), key, () => new Place(this, key))
  }

  valueIn(context: object): unknown {
    if (context !== this.#context) this.#load(context)
    return this.#value
  }

  resultIn(context: object): unknown {
    if (context !== this.#context) this.#load(context)
    return this.#result
  }

  #load(context: object): void {
    const value = this.around ? valueAt(this.around.valueIn(context) as object, this.key) : context
    this.#context = context
    if (Object.is(value, this.#value)) return
    this.#value = value
    if (isContainer(value)) this.#result = Array.isArray(value) ? anArray : anObject
    else this.#result = Object.is(value, -0) ? negativeZero : value
  }
}

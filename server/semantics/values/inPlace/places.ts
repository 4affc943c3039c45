/** Lists the objects inside a context, each with its path and an id that equal objects share. */
import { isPlainObject } from '../../../code/objects.js'
import { groupBy, numberIn } from '../../../wire/collections.js'
import { hasItems, isObject, partsOf } from '../identity/parts.js'
import { fieldsOf } from '../instances/classes.js'
import { isActor, isCollection } from '../instances/opaque.js'
import { keysIn } from '../orders.js'

export interface Placed {
  readonly object: object
  /** Path to the object, with all items of a collection collapsed into `[]`: `.jobs[].tags`. */
  readonly place: string
  /** An id shared by objects that are equal up to the order of their keys and items. */
  readonly likeness: number
}

/** Is this an object whose contents belong to the state? Constants and actors are not. */
export const isData = (value: unknown): value is object =>
  isObject(value) && !isActor(value) && (isCollection(value) || isPlainObject(value) || fieldsOf(value) !== undefined)

/** The parts of an object, each paired with its path segment. */
function entriesOf(object: object): (readonly [string, unknown])[] {
  if (hasItems(object)) return partsOf(object).map((item) => ['[]', item])
  const fields = fieldsOf(object) ?? object
  return keysIn(fields).map((key) => [`.${key}`, fields[key as never]])
}

export class Places {
  readonly #byText = new Map<string, number>()
  readonly #leaves = new Map<unknown, number>()

  /** All objects nested in a value. An object that occurs at several paths is listed once for each. */
  of(value: object): Placed[] {
    const all: Placed[] = []
    this.#visit(value, '', all, [])
    all.pop()
    return all
  }

  likenessOf(value: object): number {
    return this.#visit(value, '', [], [])
  }

  #visit(value: unknown, place: string, all: Placed[], above: unknown[]): number {
    // Cyclic values are rejected later, when they are interned.
    if (!isData(value) || above.includes(value)) return -1 - numberIn(this.#leaves, value)
    above.push(value)
    const parts = entriesOf(value).map(([step, part]) => `${step} ${this.#visit(part, place + step, all, above)}`)
    above.pop()
    const inOrder = value instanceof Map ? parts.flatMap((part, i) => (i % 2 ? [] : part + parts[i + 1])) : parts
    const text = JSON.stringify([value.constructor?.name, Array.isArray(value) ? inOrder : inOrder.sort()])
    const likeness = numberIn(this.#byText, text)
    all.push({ object: value, place, likeness })
    return likeness
  }
}

/** Groups of the objects that have the same key. */
export function groupsOf(all: readonly Placed[], key: 'object' | 'likeness'): Placed[][] {
  return [...groupBy(all, (each) => each[key]).values()]
}

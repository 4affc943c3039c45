/** Compares objects by their contents, without adding them to a table of values. */
import { appendTo } from '../../../../common/util/collections.js'
import { mixPair } from '../../../interning/hash.js'
import { hole } from '../canonical.js'
import { hasItems, partsOf } from '../identity/parts.js'
import { fieldsOf } from '../instances/classes.js'
import { keysIn } from '../orders.js'
import { readable } from './copies.js'

/** Equal objects share one. */
class Likeness {
  /** @param keys one for each part; `undefined` for an array, whose order counts */
  constructor(
    readonly kind: unknown,
    readonly keys: readonly unknown[] | undefined,
    readonly parts: readonly unknown[],
    readonly hash: number,
  ) {}
}

/** Determines which objects are equal, up to the order of their keys and of the items of Sets and Maps. */
export class Likenesses {
  /** The likenesses that were seen more than once. */
  readonly repeated = new Set<unknown>()
  readonly #byHash = new Map<number, Likeness[]>()

  /** @returns the likeness of an object, or any other value itself */
  of(value: unknown, above: unknown[] = []): unknown {
    const bare = readable(value)
    // Cyclic values are rejected later, when they are interned.
    if (!bare || above.includes(value)) return value
    above.push(value)
    const fields = hasItems(bare) ? undefined : (fieldsOf(bare) ?? bare)
    const keys = fields && keysIn(fields)
    const parts = keys ? keys.map((key) => fields[key as never]) : partsOf(bare)
    const inner = Array.from(parts, (part, at) => (at in parts ? this.of(part, above) : hole))
    above.pop()
    return this.#intern(bare, keys, inner)
  }

  /**
   * @param fields the keys of an object that is no collection
   * @param all its parts, with a likeness in the place of each object
   */
  #intern(object: object, fields: readonly string[] | undefined, all: readonly unknown[]): Likeness {
    const isMap = object instanceof Map
    const parts = isMap ? all.filter((_, at) => at % 2 === 1) : all
    const keys = isMap ? all.filter((_, at) => at % 2 === 0) : object instanceof Set ? all : fields
    let hash = parts.length
    for (let at = 0; at < parts.length; at++)
      hash = (hash + mixPair(keys ? hashOf(keys[at]) : at, hashOf(parts[at]))) & 0x3fffffff
    const made = new Likeness(object.constructor?.name, keys, parts, hash)
    const known = this.#byHash.get(hash)?.find((each) => areAlike(each, made))
    if (known) this.repeated.add(known)
    else appendTo(this.#byHash, hash, made)
    return known ?? made
  }
}

function hashOf(value: unknown): number {
  if (typeof value === 'number') return value | 0
  if (typeof value !== 'string') return value instanceof Likeness ? value.hash : Number(value === true)
  let hash = value.length
  // Ids mostly differ at their ends.
  for (let at = Math.max(0, value.length - 8); at < value.length; at++) hash = (hash * 31 + value.charCodeAt(at)) | 0
  return hash
}

/** As a Set compares its items. */
const isSame = (one: unknown, other: unknown): boolean => one === other || Object.is(one, other)

function areAlike(one: Likeness, other: Likeness): boolean {
  if (one.kind !== other.kind || one.parts.length !== other.parts.length || !one.keys !== !other.keys) return false
  const matches = (at: number, otherAt: number) =>
    isSame(one.parts[at], other.parts[otherAt]) && isSame(one.keys?.[at], other.keys?.[otherAt])
  if (one.parts.every((_, at) => matches(at, at))) return true
  if (!one.keys) return false
  const left = [...other.parts.keys()]
  return one.parts.every((_, at) => {
    const found = left.findIndex((otherAt) => matches(at, otherAt))
    return found >= 0 && left.splice(found, 1).length > 0
  })
}

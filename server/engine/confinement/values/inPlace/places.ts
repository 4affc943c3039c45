/** Lists the objects inside a context, each with its path and its likeness. */
import { groupBy } from '../../../../common/wire/collections.js'
import { isBytes, isPlainObject } from '../../../code/objects.js'
import { untrapped } from '../../../code/readOnly.js'
import { changeableWith, hasItems, isObject, partsOf } from '../identity/parts.js'
import { changeable, fieldsOf } from '../instances/classes.js'
import { isActor, isCollection } from '../instances/opaque.js'
import { copyOfKeys, keysIn, watchedLike } from '../orders.js'
import { type Likeness, Likenesses } from './likenesses.js'
import { lend } from './traps.js'

export interface Placed {
  readonly object: object
  /** Path to the object, with all items of a collection collapsed into `[]`: `.jobs[].tags`. */
  readonly place: string
  readonly likeness: Likeness
}

/** Is this an object whose contents belong to the state? Constants and actors are not. */
const isData = (value: unknown): value is object =>
  isObject(value) && !isActor(value) && (isCollection(value) || isPlainObject(value) || fieldsOf(value) !== undefined)

/** What to read in place of such an object; `undefined` for other values. Traps are slow, but mark an instance. */
function readable(value: unknown): object | undefined {
  if (!isObject(value)) return undefined
  const bare = untrapped(value)
  if (Object.getPrototypeOf(bare) === Object.prototype || Array.isArray(bare)) return isActor(bare) ? undefined : bare
  return isData(value) ? value : undefined
}

export class Places {
  readonly #likenesses = new Likenesses()

  /** Have two of the objects so far been equal? */
  get hasEqual(): boolean {
    return this.#likenesses.isAnyShared
  }

  /** All objects nested in a value. An object that occurs at several paths is listed once for each. */
  of(value: object): Placed[] {
    const all: Placed[] = []
    this.#visit(value, '', all, [])
    all.pop()
    return all
  }

  likenessOf(value: object): unknown {
    return this.#visit(value, '', [], [])
  }

  /** @returns the likeness of an object, or any other value itself */
  #visit(value: unknown, place: string, all: Placed[], above: unknown[]): unknown {
    const bare = readable(value)
    // Cyclic values are rejected later, when they are interned.
    if (!bare || above.includes(value)) return value
    above.push(value)
    const fields = hasItems(bare) ? undefined : (fieldsOf(bare) ?? bare)
    const keys = fields && keysIn(fields)
    const parts: unknown[] = keys ? keys.map((key) => fields[key as never]) : [...partsOf(bare)]
    for (let at = 0; at < parts.length; at++)
      if (typeof parts[at] === 'object')
        parts[at] = this.#visit(parts[at], keys ? `${place}.${keys[at]}` : `${place}[]`, all, above)
    above.pop()
    const likeness = this.#likenesses.of(bare, keys, parts)
    all.push({ object: value as object, place, likeness })
    return likeness
  }
}

/** Groups of the objects that have the same key. */
export function groupsOf(all: readonly Placed[], key: 'object' | 'likeness'): Placed[][] {
  return [...groupBy(all, (each) => each[key]).values()]
}

// Copies that a machine may change.

/** Decides which object replaces `part` in a copy. `make` creates a fresh copy of the part. */
type Policy = (part: object, place: string, make: () => object) => object

/** Copying does not see the order of a collection or of keys. The copy notices when its own order is seen. */
export const copyOf = (object: object, policy: Policy): object => copyAt('', object, readable(object) ?? object, policy)

/** @param bare see {@link readable} */
function copyAt(place: string, object: object, bare: object, policy: Policy): object {
  const copy = (part: unknown, step: string): unknown => {
    const inner = readable(lend(part))
    if (!inner || isBytes(inner)) return part
    const at = place + step
    return policy(part as object, at, () => copyAt(at, part as object, inner, policy))
  }
  if (hasItems(bare)) {
    const copies = Array.from(partsOf(bare), (item) => copy(item, '[]'))
    return watchedLike(object, changeableWith(bare, copies))
  }
  const isPlain = isPlainObject(bare)
  const source = isPlain ? bare : (fieldsOf(bare) as object)
  const fill = (keys: readonly string[]): Record<string, unknown> => {
    const fields: Record<string, unknown> = {}
    for (const key of keys) {
      const part: unknown = source[key as never]
      const value = typeof part === 'object' ? copy(part, `.${key}`) : part
      if (key !== '__proto__') fields[key] = value
      else Object.defineProperty(fields, key, { value, configurable: true, enumerable: true, writable: true })
    }
    return fields
  }
  return isPlain ? copyOfKeys(object, fill) : changeable(bare, fill(keysIn(source)))
}

/** A deep copy that preserves aliasing. @param isKept which objects are not copied? */
export function faithfulCopyOf(object: object, isKept: (part: object) => boolean = () => false): object {
  const copies = new Map<object, object>()
  return copyOf(object, (part, _, make) => {
    if (!copies.has(part)) {
      copies.set(part, part)
      if (!isKept(part)) copies.set(part, make())
    }
    return copies.get(part) as object
  })
}

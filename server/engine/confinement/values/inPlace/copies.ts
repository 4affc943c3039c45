/** Copies that a machine may change. */
import { isOpaque } from '../../../../common/util/instances.js'
import { mapItems } from '../../../code/items.js'
import { isBytes, isPlainObject, untrapped } from '../../../code/objects.js'
import { changeableWith, hasItems, isObject, partsOf } from '../identity/parts.js'
import { changeable, fieldsOf } from '../instances/classes.js'
import { isActor, isCollection } from '../instances/opaque.js'
import { unchangedMembers } from '../memberLists.js'
import { copyOfKeys, hasSymbolKeys, keysIn, watchedLike } from '../orders.js'
import { lend } from './traps.js'

/**
 * What to read in place of an object whose contents belong to the state; `undefined` for other values, such as opaque
 * constants and actors. Traps are slow, but mark an instance.
 */
export function readable(value: unknown): object | undefined {
  if (!isObject(value)) return undefined
  const bare = untrapped(value)
  if (Array.isArray(bare)) return bare
  if (isActor(bare)) return undefined
  if (Object.getPrototypeOf(bare) === Object.prototype) return bare
  return isCollection(value) || isPlainObject(value) || fieldsOf(value) ? value : undefined
}

/**
 * Where a part is in its container: the name of a field or an index, the value of a Map's key, or an item that only its
 * contents identify. The items of a Set and the keys of a Map have no index, because a search may reorder them.
 */
export type Slot = string | number | readonly [kind: 'value' | 'item', of: unknown]

function slotAt(collection: object, parts: readonly unknown[], at: number): Slot {
  if (Array.isArray(collection)) return at
  return collection instanceof Map && at % 2 === 1 ? ['value', parts[at - 1]] : ['item', parts[at]]
}

export function isCopiable(part: unknown): part is object {
  const bare = readable(part)
  // The test for binary data is slow.
  return bare !== undefined && (Array.isArray(bare) || isPlainObject(bare) || !isBytes(bare))
}

/** Visits the parts of an object that {@link copyOf} would offer to its policy. */
export function forEachObjectIn(object: object, visit: (part: object, slot: Slot) => void): void {
  const bare = readable(object) ?? object
  if (hasItems(bare)) {
    partsOf(bare).forEach((part, at, parts) => {
      if (isCopiable(part)) visit(part, slotAt(bare, parts, at))
    })
    return
  }
  const fields = fieldsOf(bare) ?? bare
  for (const key of keysIn(fields)) {
    const part: unknown = fields[key as never]
    if (isCopiable(part)) visit(part, key)
  }
}

/** Adds an object, and all objects inside it, to a set. */
export function addDeeply(found: Set<object>, object: object): Set<object> {
  if (!found.has(object)) {
    found.add(object)
    forEachObjectIn(object, (part) => addDeeply(found, part))
  }
  return found
}

/** Decides which object replaces a part in a copy. */
type Policy = (part: object, slot: Slot) => object

/** Copies one level. That does not see the order of a collection or of keys, and the copy notices when its own is seen. */
export function copyOf(object: object, policy: Policy): object {
  const bare = readable(object) ?? object
  if (hasItems(bare)) {
    const parts = partsOf(bare)
    const copies = mapItems(parts, (part, at) =>
      isCopiable(lend(part)) ? policy(part as object, slotAt(bare, parts, at)) : part,
    )
    return watchedLike(object, changeableWith(bare, copies))
  }
  const isPlain = isPlainObject(bare)
  const source = isPlain ? bare : (fieldsOf(bare) as object)
  const fill = (keys: readonly string[]): Record<string, unknown> => {
    const fields: Record<string, unknown> = {}
    for (const key of keys) {
      const part: unknown = lend(source[key as never])
      const value = isCopiable(part) ? policy(part, key) : part
      if (key !== '__proto__') fields[key] = value
      else Object.defineProperty(fields, key, { value, configurable: true, enumerable: true, writable: true })
    }
    return fields
  }
  return isPlain ? copyOfKeys(object, fill) : changeable(bare, fill(keysIn(source)))
}

/** A quick deep copy without aliases; `undefined` unless the value consists of plain objects and short arrays. */
export function plainCopyOf<T extends object>(value: T): T | undefined {
  const bare = untrapped(value)
  if (Array.isArray(bare)) {
    if (bare.length > maxQuickItems) return undefined
    const items = bare.slice()
    for (let at = 0; at < items.length; at++) if (!copyPart(items, at)) return undefined
    return items as T
  }
  if (Object.getPrototypeOf(bare) !== Object.prototype || isOpaque(value)) return undefined
  const fields = { ...bare }
  for (const key in fields) if (key === '__proto__' || !copyPart(fields, key)) return undefined
  return fields
}

/** Longer lists have methods of their own: see longLists.ts. */
const maxQuickItems = 32

/** Replaces an object by its copy. @returns `false` if that is not plain */
function copyPart(owner: object, key: string | number): boolean {
  const parts = owner as Record<string | number, unknown>
  const part = parts[key]
  return typeof part !== 'object' || part === null || (parts[key] = plainCopyOf(part)) !== undefined
}

/**
 * Like {@link plainCopyOf}, for a value that has not been interned yet.
 * @returns `undefined` for all that interning might refuse, or treat specially
 */
export function strictCopyOf<T extends object>(value: T, depth = 0): T | undefined {
  if (depth > maxStrictDepth || isOpaque(value)) return undefined
  const isList = Array.isArray(value)
  if (isList ? unchangedMembers(value) : Object.getPrototypeOf(value) !== Object.prototype || hasSymbolKeys(value))
    return undefined
  if (isList) {
    const items: unknown[] = []
    for (let at = 0; at < value.length; at++) {
      const item = strictPartOf(value[at], depth)
      if (item === notStrict || (item === undefined && !(at in value))) return undefined
      items.push(item)
    }
    return items as T
  }
  const fields: Record<string, unknown> = {}
  for (const key in value) {
    const part = strictPartOf(value[key], depth)
    if (part === notStrict || key === '__proto__') return undefined
    fields[key] = part
  }
  return fields as T
}

/** This limit also ends the copy of a value that contains itself. */
const maxStrictDepth = 8
const notStrict = Symbol('not strict')

function strictPartOf(part: unknown, depth: number): unknown {
  if (typeof part === 'object') return part === null ? null : (strictCopyOf(part, depth + 1) ?? notStrict)
  return typeof part === 'function' || typeof part === 'symbol' ? notStrict : part
}

/** A deep copy that preserves aliasing. @param isKept which objects are not copied? */
export function faithfulCopyOf(object: object, isKept: (part: object) => boolean = () => false): object {
  const copies = new Map<object, object>()
  const copy = (part: object): object => {
    if (!copies.has(part)) {
      copies.set(part, part)
      if (!isKept(part)) copies.set(part, copyOf(part, copy))
    }
    return copies.get(part) as object
  }
  return copyOf(object, copy)
}

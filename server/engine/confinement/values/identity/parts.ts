/**
 * Treats arrays, objects, Sets, Maps and instances uniformly as lists of parts. This does not count as observing their
 * order.
 */
import { sumOf } from '../../../../common/util/collections.js'
import { type Fields, isOpaque } from '../../../../common/util/instances.js'
import { entriesIn, itemsIn } from '../../../code/items.js'
import { isTrapped } from '../../../code/objects.js'
import { compared, isCompared, trapped } from '../inPlace/traps.js'
import { fieldsOf, withFields } from '../instances/classes.js'
import { itemsOf } from '../longLists.js'
import { copyOfMembers, unchangedMembers } from '../memberLists.js'
import { keysIn } from '../orders.js'

/** Does the value have parts? An opaque constant has none. */
export const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !isOpaque(value)

/** Are the parts of the object items, and not fields? */
export const hasItems = (value: object): boolean => Array.isArray(value) || value instanceof Set || value instanceof Map

const none: readonly unknown[] = []

/** Parts of a value; none of a primitive one. Keys and values of a Map alternate. See also memberLists.ts. */
export function partsOf(value: unknown): readonly unknown[] {
  if (!isObject(value)) return none
  if (Array.isArray(value)) return unchangedMembers(value)?.summary ?? itemsOf(value)
  if (value instanceof Set) return [...itemsIn(value)]
  if (value instanceof Map) {
    // `flat` is several times slower.
    const parts: unknown[] = []
    for (const [key, item] of entriesIn(value)) parts.push(key, item)
    return parts
  }
  const fields = fieldsOf(value)
  if (fields) return Object.values(fields)
  const parts: unknown[] = keysIn(value)
  for (let i = 0; i < parts.length; i++) parts[i] = value[parts[i] as never]
  return parts
}

/**
 * A new value like the given one, with other {@link partsOf parts}. It traps writes if the given one does.
 * @param ordered has the keys of `like`, in the order of the parts
 */
export function withParts(like: object, parts: unknown[], ordered = like): object {
  const fields = hasItems(like) ? undefined : fieldsOf(like)
  if (fields) return withFields(like, withParts(fields, parts) as Fields)
  const made = changeableWith(ordered, parts)
  if (isTrapped(like)) return trapped(made)
  if (Array.isArray(made)) return made
  if (!hasItems(made)) return Object.freeze(made)
  return isCompared(like) ? compared(made) : made
}

/** Like {@link withParts} for a collection or plain object, but the result may be changed. */
export function changeableWith(like: object, parts: unknown[]): object {
  if (Array.isArray(like)) return copyOfMembers(like) ?? parts
  if (like instanceof Set) return new Set(parts)
  if (like instanceof Map) {
    const map = new Map()
    for (let i = 0; i < parts.length; i += 2) map.set(parts[i], parts[i + 1])
    return map
  }
  const keys = keysIn(like)
  if (keys.includes('__proto__')) return Object.fromEntries(keys.map((key, i) => [key, parts[i]]))
  const made: Record<string, unknown> = {}
  for (let i = 0; i < keys.length; i++) made[keys[i]] = parts[i]
  return made
}

/**
 * Puts the original parts back into a context that was computed from a copy, wherever the step left them unchanged.
 * They then compare in constant time.
 */
export function restored(context: object, copy: object, original: object): object {
  if (context === copy) return original
  const made: Record<string, unknown> = { ...context }
  for (const key in made) {
    const part = made[key]
    if (!isObject(part)) continue
    const copied = copy[key as never] as unknown
    const own = original[key as never] as unknown
    if (part === copied) made[key] = own
    else if (Array.isArray(part) && Array.isArray(copied)) {
      const items = partsOf(own)
      made[key] = part.map((item, i) => (isObject(item) && item === copied[i] ? items[i] : item))
    }
  }
  return made
}

/**
 * Copies a value, mapping each part that is an object through `otherFor`.
 *
 * @param isNew true if it must be a new object even if no part changes
 */
export function replaced(value: object, otherFor: (part: object) => object, isNew = false): object {
  const parts = partsOf(value)
  const others = parts.map((part) => (isObject(part) ? otherFor(part) : part))
  return isNew || others.some((other, i) => !Object.is(other, parts[i])) ? withParts(value, others) : value
}

/** How often an object occurs in a value. */
export function occurrences(object: object, value: object): number {
  if (value === object) return 1
  return sumOf(partsOf(value), (part) => (isObject(part) ? occurrences(object, part) : 0))
}

/** Arrays, objects, Sets and Maps alike, as lists of parts. Reading them does not count as seeing their order. */
import { itemsOf } from '../longLists.js'
import { entriesIn, itemsIn, keysIn } from '../orders.js'

export const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

const none: readonly unknown[] = []

/** Parts of a value; none of a primitive one. Keys and values of a Map alternate. */
export function partsOf(value: unknown): readonly unknown[] {
  if (!isObject(value)) return none
  if (Array.isArray(value)) return itemsOf(value)
  if (value instanceof Set) return [...itemsIn(value)]
  if (value instanceof Map) return [...entriesIn(value)].flat()
  const parts: unknown[] = keysIn(value)
  for (let i = 0; i < parts.length; i++) parts[i] = value[parts[i] as never]
  return parts
}

/** A new value like the given one, with other {@link partsOf parts}. */
function withParts(like: object, parts: unknown[]): object {
  if (Array.isArray(like)) return parts
  if (like instanceof Set) return new Set(parts)
  if (like instanceof Map) {
    const map = new Map()
    for (let i = 0; i < parts.length; i += 2) map.set(parts[i], parts[i + 1])
    return map
  }
  const keys = keysIn(like)
  if (keys.includes('__proto__')) return Object.freeze(Object.fromEntries(keys.map((key, i) => [key, parts[i]])))
  const made: Record<string, unknown> = {}
  for (let i = 0; i < keys.length; i++) made[keys[i]] = parts[i]
  return Object.freeze(made)
}

/**
 * Copy of a value in which no object occurs twice.
 *
 * @param earlier another value, and `copy` its copy. What is unchanged since then is not copied again.
 */
export function unshared<T>(value: T, earlier?: unknown, copy?: unknown): T {
  if (!isObject(value)) return value
  if (value === earlier) return copy as T
  const [parts, olds, copies] = [partsOf(value), partsOf(earlier), partsOf(copy)]
  const made: unknown[] = []
  for (let i = 0; i < parts.length; i++) made.push(unshared(parts[i], olds[i], copies[i]))
  return withParts(value, made) as T
}

/**
 * A context that was made from a copy, with the original parts wherever it has kept those of the copy. These compare at
 * once, however large they are.
 */
export function restored(context: object, copy: object, original: object): object {
  if (context === copy) return original
  const made: Record<string, unknown> = { ...context }
  for (const key in made) {
    const [part, copied, own] = [made[key], copy[key as never] as unknown, original[key as never] as unknown]
    if (!isObject(part)) continue
    if (part === copied) made[key] = own
    else if (Array.isArray(part) && Array.isArray(copied)) {
      const items = partsOf(own)
      made[key] = part.map((item, i) => (isObject(item) && item === copied[i] ? items[i] : item))
    }
  }
  return made
}

/**
 * A value with other objects in the place of its parts.
 *
 * @param isNew true if it must be a new object even if no part changes
 */
export function replaced(value: object, otherFor: (part: object) => object, isNew = false): object {
  const parts = partsOf(value)
  const others = parts.map((part) => (isObject(part) ? otherFor(part) : part))
  return isNew || others.some((other, i) => !Object.is(other, parts[i])) ? withParts(value, others) : value
}

/** How often an object occurs in a value. */
export const occurrences = (object: object, value: unknown): number =>
  value === object ? 1 : partsOf(value).reduce<number>((sum, part) => sum + occurrences(object, part), 0)

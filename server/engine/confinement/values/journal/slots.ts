/** Reads and writes the fields of an object, the items of an array or a Set, and the entries of a Map, all by key. */
import { entriesIn, itemsIn } from '../../../code/items.js'

/** The value of a key that a container does not have. */
export const absent = Symbol('absent')

export const isKeyed = (container: object): container is Map<unknown, unknown> | Set<unknown> =>
  container instanceof Map || container instanceof Set

/** An item of a Set is its own key. */
export function valueAt(container: object, key: unknown): unknown {
  if (!isKeyed(container)) return Object.hasOwn(container, key as string) ? container[key as never] : absent
  if (!container.has(key)) return absent
  return container instanceof Map ? container.get(key) : key
}

export function keysOf(container: object): unknown[] {
  if (container instanceof Map) return Array.from(entriesIn(container), ([key]) => key)
  return container instanceof Set ? [...itemsIn(container)] : Object.keys(container)
}

/** @param value {@link absent} deletes the key */
export function put(container: object, key: unknown, value: unknown): void {
  if (isKeyed(container)) {
    if (value === absent) container.delete(key)
    else if (container instanceof Map) container.set(key, value)
    else container.add(key)
  } else if (value === absent) Reflect.deleteProperty(container, key as string)
  else if (Object.hasOwn(container, key as string)) Reflect.set(container, key as string, value)
  // An assignment to `__proto__` would add no key.
  else Reflect.defineProperty(container, key as string, { value, configurable: true, enumerable: true, writable: true })
}

/** Gives a container the contents of another one. @param keys those of `source`, in the order that they are to have */
export function overwrite(container: object, source: object, keys = keysOf(source)): void {
  const values = keys.map((key) => valueAt(source, key))
  for (const key of keysOf(container)) put(container, key, absent)
  for (const [at, key] of keys.entries()) put(container, key, values[at])
}

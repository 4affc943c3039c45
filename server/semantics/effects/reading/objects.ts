/** Inspects live objects without running their code. */
import { types } from 'node:util'
import { isPlainObject } from '../../values/identity/parts.js'

export const isObject = (value: unknown): value is object => Object(value) === value

/** Is it an array, a Set or a Map? */
export const isCollection = (value: unknown): value is Iterable<unknown> =>
  Array.isArray(value) || types.isSet(value) || types.isMap(value)

/** Is the value a primitive, or of a built-in type such as Array, Date or Error? */
export const hasBuiltinMethods = (value: unknown): boolean =>
  !isObject(value) ||
  isCollection(value) ||
  ArrayBuffer.isView(value) ||
  types.isDate(value) ||
  value instanceof RegExp ||
  value instanceof Error

/** Is the value plain data, as opposed to a function or a class instance such as a client? */
export const isData = (value: unknown): boolean => hasBuiltinMethods(value) || isPlainObject(value as object)

/** A property of an object or of its prototypes. */
export function propertyOf(object: object, key: string): PropertyDescriptor | undefined {
  for (let at: object | null = object; at; at = Object.getPrototypeOf(at)) {
    const found = Object.getOwnPropertyDescriptor(at, key)
    if (found) return found
  }
  return undefined
}

/** Does the object have or inherit a setter, other than `__proto__`? */
export function hasSetter(object: object): boolean {
  for (let at: object | null = object; at; at = Object.getPrototypeOf(at)) {
    // Lists may be very long.
    if (Array.isArray(at) || ArrayBuffer.isView(at)) continue
    const properties = Object.entries(Object.getOwnPropertyDescriptors(at))
    if (properties.some(([key, { set }]) => set && key !== '__proto__')) return true
  }
  return false
}

/** Items of a collection, keys and values of a Map, or the values of an object's own fields. */
export function itemsOf(object: object): unknown[] {
  if (isCollection(object)) return types.isMap(object) ? [...object].flat() : [...object]
  return Object.keys(object).map((key) => Object.getOwnPropertyDescriptor(object, key)?.value)
}

/**
 * Is the value the node's actor system, or one of its actors? An application's actor in a context has another system.
 */
export function isActorOf(system: unknown, value: unknown): boolean {
  if (value === system) return true
  if (!isObject(value) || !('sessionId' in value) || !('getSnapshot' in value)) return false
  return !('system' in value) || value.system === system
}

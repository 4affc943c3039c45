/**
 * Objects in states that are not plain. An *instance*, such as an error or a date, is a value: a class and fields. An
 * *opaque* object, such as a client or a function, is equal only to itself, and nobody looks inside. The semantics
 * decides which is which, and notes it here for all who walk through values.
 */

export type Fields = Readonly<Record<string, unknown>>

/** Name of the class of an instance, and its fields. They include what is no enumerable property, such as a message. */
interface Instance {
  readonly name: string
  readonly fields: Fields
}

/** Most protocols have neither kind, and are spared the look-ups. */
let instances: WeakMap<object, Instance> | undefined
let opaque: WeakMap<object, string> | undefined

export const instanceOf = (object: object): Instance | undefined => instances?.get(object)

export function noteInstance(object: object, instance: Instance): void {
  instances ??= new WeakMap()
  instances.set(object, instance)
}

export const isOpaque = (object: object): boolean => opaque?.has(object) === true

export function noteOpaque(object: object, name: string): void {
  opaque ??= new WeakMap()
  opaque.set(object, name)
}

/** Short name of a function, a symbol or an opaque object: `function save`, `ApiClient`. Other values have none. */
export function opaqueName(value: unknown): string | undefined {
  if (typeof value === 'function') return `function ${typeof value.name === 'string' ? value.name : ''}`.trimEnd()
  if (typeof value === 'symbol') return String(value)
  return typeof value === 'object' && value !== null ? opaque?.get(value) : undefined
}

/** Name of the class of an object. */
export function classNameOf(object: object): string {
  const made: unknown = object.constructor
  if (typeof made === 'function') return made.name || 'Object'
  // Some libraries put an object in the place of the class. Their texts begin with its name: `Right(1)`.
  const hasText = typeof object.toString === 'function' && object.toString !== Object.prototype.toString
  return (hasText && /^[A-Z]\w*/.exec(String(object))?.[0]) || 'Object'
}

/** As {@link instanceOf}, but without methods, and also of an error that is no part of a state. */
export function shownInstance(object: object): Instance | undefined {
  const known = instanceOf(object)
  if (!known)
    return object instanceof Error ? { name: classNameOf(object), fields: { message: object.message } } : undefined
  const data = Object.entries(known.fields).filter(([, field]) => typeof field !== 'function')
  return { name: known.name, fields: Object.fromEntries(data) }
}

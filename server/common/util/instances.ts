/**
 * Registry of the non-plain objects in states. An *instance*, such as an error or a date, is compared by value: its
 * class and fields. An *opaque* object, such as a client or a function, is compared by identity and never inspected.
 * `server/engine/semantics` classifies each object and records the result here, for all code that traverses values.
 */

export type Fields = Readonly<Record<string, unknown>>

/** Class name and fields of an instance. The fields include non-enumerable data, such as an error's message. */
interface Instance {
  readonly name: string
  readonly fields: Fields
}

/** Created lazily: most protocols have no instances or opaque objects, and so skip the lookups. */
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
  if (typeof value === 'function') {
    // Reading `name` would run a trap of a proxy.
    const name = Object.getOwnPropertyDescriptor(value, 'name')?.value
    return `function ${typeof name === 'string' ? name : ''}`.trimEnd()
  }
  if (typeof value === 'symbol') return String(value)
  return typeof value === 'object' && value !== null ? opaque?.get(value) : undefined
}

/** Name of the class of an object. */
export function classNameOf(object: object): string {
  const made: unknown = object.constructor
  if (typeof made === 'function') return made.name || 'Object'
  // In some libraries `constructor` is not a function. Take the class name from `toString()` instead: `Right(1)`.
  const hasText = typeof object.toString === 'function' && object.toString !== Object.prototype.toString
  return (hasText && /^[A-Z]\w*/.exec(String(object))?.[0]) || 'Object'
}

/** Like {@link instanceOf}, but omits methods, and also accepts an error that is not part of a state. */
export function shownInstance(object: object): Instance | undefined {
  const known = instanceOf(object)
  if (!known)
    return object instanceof Error ? { name: classNameOf(object), fields: { message: object.message } } : undefined
  const data = Object.entries(known.fields).filter(([, field]) => typeof field !== 'function')
  return { name: known.name, fields: Object.fromEntries(data) }
}

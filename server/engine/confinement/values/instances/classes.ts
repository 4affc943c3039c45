/** Classes whose instances are only data: how to take an instance apart, and how to make an equal one. */

import { getEventListeners } from 'node:events'
import { types } from 'node:util'
import { isTemporalValue, temporalKindOf } from '../../../../../protocols/model/temporal.js'
import { classNameOf, type Fields, instanceOf, noteInstance } from '../../../../common/util/instances.js'
import { isNative } from '../../../code/functions.js'
import { constructorsOf, hidesState } from '../../../code/graph/contents.js'
import { isBytes, isTrapped } from '../../../code/objects.js'
import { compared, isCompared, refuseWrite, trapped } from '../inPlace/traps.js'

interface DataClass<T extends object = object> {
  /** Returns `undefined` if the instance has hidden state. */
  fieldsOf(instance: T): Fields | undefined
  make(like: T, fields: Fields): T
  /** Prevents the changes that `Object.freeze` does not. */
  lock?(instance: T): void
}

function refuseChange(this: object): never {
  return refuseWrite(`a ${classNameOf(this)}`, '; use assign with a copy')
}

const locks = new WeakMap<object, PropertyDescriptorMap>()

/** Overrides an instance's setters and mutating methods so that they throw. */
function lock(instance: object, methods: RegExp): void {
  const prototype = Object.getPrototypeOf(instance)
  if (!locks.has(prototype)) {
    const members = Object.entries(Object.getOwnPropertyDescriptors(prototype)).flatMap(
      ([name, { get, set }]): [string, PropertyDescriptor][] =>
        set ? [[name, { get, set: refuseChange }]] : methods.test(name) ? [[name, { value: refuseChange }]] : [],
    )
    locks.set(prototype, Object.fromEntries(members))
  }
  Object.defineProperties(instance, locks.get(prototype) as PropertyDescriptorMap)
}

const lockQuery = (query: URLSearchParams): void => lock(query, /^(append|delete|set|sort)$/)

const date: DataClass<Date> = {
  fieldsOf: (instance) => ({ value: instance.getTime() }),
  make: (_, { value }) => new Date(value as number),
  lock: (instance) => lock(instance, /^set/),
}

const temporalFrom = (like: object, given: unknown): object => {
  isTemporalMade = true
  return Reflect.get(like.constructor, 'from').call(like.constructor, given)
}

const temporal: DataClass = {
  fieldsOf: (instance) => ({ value: instance.toString() }),
  make: (like, { value }) => temporalFrom(like, value),
}

const units = 'years months weeks days hours minutes seconds milliseconds microseconds nanoseconds'.split(' ')

/** A duration is stored by its units, because its text would not distinguish 1,000 milliseconds from a second. */
const duration: DataClass = {
  fieldsOf: (instance) =>
    Object.fromEntries(units.map((unit) => [unit, Reflect.get(instance, unit)]).filter(([, count]) => count !== 0)),
  make: (like, fields) => temporalFrom(like, { seconds: 0, ...fields }),
}

const pattern: DataClass<RegExp> = {
  fieldsOf: (instance) => ({
    value: String(instance),
    ...(instance.lastIndex > 0 && { lastIndex: instance.lastIndex }),
  }),
  make: (like, { lastIndex = 0 }) => Object.assign(new RegExp(like), { lastIndex }),
}

const url: DataClass<URL> = {
  fieldsOf: ({ href }) => ({ value: href }),
  make: (_, { value }) => new URL(value as string),
  lock(instance) {
    lockQuery(instance.searchParams)
    lock(instance, /^$/)
  },
}

const query: DataClass<URLSearchParams> = {
  fieldsOf: (instance) => ({ value: String(instance) }),
  make: (_, { value }) => new URLSearchParams(value as string),
  lock: lockQuery,
}

/** The fields of an abort signal; `undefined` if it has listeners, which would have to run when it is aborted. */
const abortion = (signal: AbortSignal): Fields | undefined =>
  getEventListeners(signal, 'abort').length > 0 ? undefined : signal.aborted ? { reason: signal.reason } : {}

const controller: DataClass<AbortController> = {
  fieldsOf: ({ signal }) => abortion(signal),
  make(_, fields) {
    const made = new AbortController()
    if ('reason' in fields) made.abort(fields.reason)
    return made
  },
  lock(instance) {
    lock(instance, /^abort$/)
    Object.defineProperty(instance.signal, 'addEventListener', { value: refuseChange })
  },
}

const exception: DataClass<DOMException> = {
  fieldsOf: ({ message, name }) => ({ message, name }),
  make: (like, { message, name }) =>
    Object.defineProperty(new DOMException(message as string, name as string), 'stack', { value: like.stack }),
}

type Bytes = Uint8Array | ArrayBuffer

const bytes: DataClass<Bytes> = {
  fieldsOf: (instance) => ({ value: Array.from(types.isArrayBuffer(instance) ? new Uint8Array(instance) : instance) }),
  make(like, { value }) {
    if (types.isArrayBuffer(like)) return Uint8Array.from(value as number[]).buffer
    return (like.constructor as Uint8ArrayConstructor).from(value as number[])
  },
}

/**
 * Handles errors, and instances whose whole state is in own properties. An error's stack is copied, but not compared.
 */
const record: DataClass = {
  fieldsOf(instance) {
    const isError = instance instanceof Error
    const fields: Record<string, unknown> = isError ? { message: instance.message } : {}
    for (const key of Reflect.ownKeys(instance)) {
      if (isError && key === 'stack') continue
      const property = Object.getOwnPropertyDescriptor(instance, key) as PropertyDescriptor
      if (!('value' in property) || key === '__proto__') return undefined
      if (typeof key === 'string') fields[key] = property.value
      // A symbol key is allowed only as a marker with the value `true`, such as `immerable`.
      else if (property.value !== true) return undefined
    }
    return fields
  },
  make(like, fields) {
    const isError = like instanceof Error
    const made = Object.setPrototypeOf(isError ? errorWithoutFrames() : {}, Object.getPrototypeOf(like))
    const define = (key: string | symbol, value: unknown, enumerable: boolean) =>
      Object.defineProperty(made, key, { value, enumerable, writable: true, configurable: true })
    if (isError) define('stack', like.stack, false)
    const isListed = (key: string | symbol) => Object.prototype.propertyIsEnumerable.call(like, key)
    for (const key of Object.keys(fields)) define(key, fields[key], isListed(key) || !(key in like))
    for (const key of Object.getOwnPropertySymbols(like)) define(key, true, isListed(key))
    return made
  },
}

const ofHost = new Map<unknown, DataClass<never>>([
  [Date.prototype, date],
  [RegExp.prototype, pattern],
] as [unknown, DataClass<never>][])

/** Web API classes, keyed by name rather than by prototype, because Node loads them lazily. */
const ofWeb = { URL: url, URLSearchParams: query, AbortController: controller, DOMException: exception }

const known = new WeakMap<object, DataClass | undefined>()

function classOf(instance: object): DataClass | undefined {
  const prototype: object | null = Object.getPrototypeOf(instance)
  if (prototype === null) return undefined
  if (!known.has(prototype)) known.set(prototype, findClass(instance, prototype) as DataClass | undefined)
  return known.get(prototype)
}

function findClass(instance: object, prototype: object): unknown {
  if (ofHost.has(prototype)) return ofHost.get(prototype)
  if (isBytes(instance)) return bytes
  if (isTemporalValue(instance)) {
    // A subclass may hold more.
    if (!Object.hasOwn(prototype, Symbol.toStringTag)) return undefined
    return temporalKindOf(instance) === 'Duration' ? duration : temporal
  }
  for (const [name, found] of Object.entries(ofWeb))
    if (classNameOf(instance) === name && Reflect.get(globalThis, name).prototype === prototype) return found
  if (instance instanceof Error) return instance instanceof DOMException || hidesState(prototype) ? undefined : record
  // Host objects have a `toStringTag`, and internal state that no property exposes.
  const isOfHost = Object.prototype.toString.call(instance) !== '[object Object]' && isOfHostClass(prototype)
  return isOfHost || hidesState(prototype) || Object.getPrototypeOf(prototype) === null ? undefined : record
}

/** Is this the prototype of a class of the host, or of an iterator? */
function isOfHostClass(prototype: object): boolean {
  const classes = constructorsOf(prototype)
  return (
    (classes.length === 0 && 'next' in prototype) ||
    classes.some((each) => Reflect.get(globalThis, each.name) === each || isNative(each))
  )
}

/** Fields of a data-only instance; `undefined` for other instances, plain objects and collections. */
export const fieldsOf = (instance: object): Fields | undefined =>
  Object.getPrototypeOf(instance) === Object.prototype
    ? undefined
    : (instanceOf(instance)?.fields ?? classOf(instance)?.fieldsOf(instance))

/**
 * Is the instance always compared by value, like a Date or an Error? Other instances may be clients that look like
 * data.
 */
export const isAlwaysValue = (instance: object): boolean =>
  (instance instanceof Error || classOf(instance) !== record) && fieldsOf(instance) !== undefined

/** A mutable instance of the same class with the given fields. */
export const changeable = (like: object, fields: Fields): object => (classOf(like) as DataClass).make(like, fields)

let areBytesMade = false
let isTemporalMade = false

/** May any state contain a value of Temporal, whose contents `isDeepStrictEqual` does not see? */
export const mayHoldTemporal = (): boolean => isTemporalMade

/** May any state contain {@link isBytes binary data}, which cannot be frozen? */
export const mayHoldBytes = (): boolean => areBytesMade

/**
 * An immutable instance of the same class with the given fields. Only {@link isBytes binary data} stays mutable.
 *
 * @param trapsWrites true if freezing is not enough: see inPlace/traps.ts
 */
export function withFields(like: object, fields: Fields, trapsWrites = isTrapped(like) || isCompared(like)): object {
  const bare = changeable(like, fields)
  const made = trapsWrites && classOf(like) === record ? trapped(bare) : bare
  if (isBytes(made) || (trapsWrites && types.isDate(made))) compared(made)
  classOf(like)?.lock?.(made)
  areBytesMade ||= isBytes(made)
  noteInstance(made, { name: classNameOf(like), fields })
  if (made !== bare) return made
  // URL objects must not be frozen, because Node keeps caches in their properties.
  return isBytes(made) || made instanceof URL || made instanceof URLSearchParams ? made : Object.freeze(made)
}

/** An error for use as a value. Capturing and formatting a stack would cost more than a whole step. */
export function errorWithoutFrames(message?: string): Error {
  const { stackTraceLimit } = Error
  Error.stackTraceLimit = 0
  const error = new Error(message)
  Error.stackTraceLimit = stackTraceLimit
  return error
}

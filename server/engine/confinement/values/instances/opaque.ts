/**
 * Opaque constants: functions, symbols, clients and other objects that are equal only to themselves. A state may hold
 * those that exist before a step: the user gives them in options, or they come out of two runs of one step. Anything
 * that a step creates must be plain data, or every state would be distinct.
 */

import { defer, unwind } from '../../../../../protocols/model/cleanups.js'
import { classNameOf, instanceOf, isOpaque, noteOpaque } from '../../../../common/util/instances.js'
import { isPlainObject } from '../../../code/objects.js'
import { engineName } from '../../../code/standIns.js'
import { partsOf } from '../identity/parts.js'
import { fieldsOf, isAlwaysValue } from './classes.js'

type Unique = object | symbol

const symbols = new Set<symbol>()

export const isConstant = (value: Unique): boolean =>
  typeof value === 'symbol' ? symbols.has(value) || Symbol.keyFor(value) !== undefined : isOpaque(value)

function makeConstant(value: Unique): void {
  if (isConstant(value)) return
  if (typeof value === 'symbol') symbols.add(value)
  else noteOpaque(value, Object.hasOwn(value, engineName) ? Reflect.get(value, engineName) : nameOf(value))
}

const namedByText = new WeakSet<object>()

/** A name may show the constant's data, which the user may have changed since an earlier check. */
export function renewName(constant: object): void {
  if (namedByText.has(constant)) noteOpaque(constant, nameOf(constant))
}

/**
 * Display name of a constant: its class, with its `toString()` if it is data and that is short, as in `Decimal 1.5`.
 */
function nameOf(object: object): string {
  const name = classNameOf(object)
  const hasText = typeof object.toString === 'function' && object.toString !== Object.prototype.toString
  const text = typeof object === 'object' && hasText && isOnlyData(object) ? String(object) : ''
  if (text !== '') namedByText.add(object)
  return text === '' || text.length > 60 ? name : text.startsWith(name) ? text : `${name} ${text}`
}

export const isCollection = (object: object): boolean =>
  Array.isArray(object) || /^\[object (Map|Set)]$/.test(Object.prototype.toString.call(object))

/** Is this an object without a class that is more than data, such as a store or a module? */
function isService(object: object): boolean {
  const properties = Object.values(Object.getOwnPropertyDescriptors(object))
  const hasMethods = properties.some(({ value }) => typeof value === 'function')
  if (!hasMethods) return false
  return Object.getOwnPropertySymbols(object).length > 0 || properties.some(({ get }) => get) || leadsTo(object, object)
}

function leadsTo(from: object, to: object, seen = new Set<unknown>()): boolean {
  if (seen.has(from) || !(isCollection(from) || isPlainObject(from))) return false
  seen.add(from)
  return partsOf(from).some((part) => part === to || (typeof part === 'object' && part && leadsTo(part, to, seen)))
}

/** The outermost parts of a value that are constants, or may be. */
export function uniquesIn(value: unknown, found = new Set<Unique>(), seen = new Set<unknown>()): Set<Unique> {
  if (typeof value === 'function' || typeof value === 'symbol') return found.add(value)
  if (typeof value !== 'object' || value === null || seen.has(value)) return found
  if (isOpaque(value)) return found.add(value)
  seen.add(value)
  const isPlain = isCollection(value) || (isPlainObject(value) && !isService(value))
  if (!isPlain && !instanceOf(value) && !isAlwaysValue(value)) return found.add(value)
  for (const part of isPlain ? partsOf(value) : Object.values(fieldsOf(value) ?? {})) uniquesIn(part, found, seen)
  return found
}

/** Is an instance plain data at every depth? Then it is compared by value, unless it turns out to be a constant. */
export function isOnlyData(unique: Unique, above: readonly unknown[] = []): boolean {
  const fields = typeof unique === 'object' && !above.includes(unique) ? fieldsOf(unique) : undefined
  if (!fields) return false
  // Some libraries store the constructor, or aliases of methods, in instance fields. Those still count as data.
  const members = Object.values(Object.getOwnPropertyDescriptors(Object.getPrototypeOf(unique)))
  const isOfClass = (part: Unique) => part === fields.constructor || members.some(({ value }) => value === part)
  return [...uniquesIn(fields)].every((each) => isOfClass(each) || isOnlyData(each, [...above, unique]))
}

export const isActor = (value: unknown): value is { readonly system: unknown } =>
  typeof value === 'object' && value !== null && 'getSnapshot' in value && 'sessionId' in value

/** Registers the functions and instances in a user-supplied value as constants. @returns the value */
export function given<T>(value: T): T {
  uniquesIn(value).forEach(makeConstant)
  return value
}

/** Possible constants that the current run has put into states; `undefined` while they are not being collected. */
let met: Set<Unique> | undefined
let isAsked = false

/** Records that a state holds a function or instance that is not a known constant. */
export function meet(stranger: Unique): void {
  if (!isAsked || isConstant(stranger)) return
  met ??= new Set()
  met.add(stranger)
}

function attempt<T>(run: () => T): { result: () => T; strangers: Set<Unique> | undefined } {
  met = undefined
  try {
    const value = run()
    return { result: () => value, strangers: met }
  } catch (error) {
    const result = () => {
      throw error
    }
    return { result, strangers: met }
  }
}

/**
 * Runs a step and makes its result canonical. If the result has functions or instances, the step runs again: those that
 * come out of both runs were made by neither, and are constants from then on.
 */
export function findingConstants<T>(run: () => T): T {
  if (isAsked) return run()
  isAsked = true
  const level = defer(() => {
    isAsked = false
    met = undefined
  })
  try {
    for (;;) {
      const first = attempt(run)
      if (!first.strangers) return first.result()
      const { result, strangers } = attempt(run)
      const lasting = [...first.strangers].filter((stranger) => strangers?.has(stranger))
      if (lasting.length === 0) return result()
      lasting.forEach(makeConstant)
    }
  } finally {
    unwind(level)
  }
}

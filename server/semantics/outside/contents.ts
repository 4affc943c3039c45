/** What an object holds, read without running its code. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { Stream } from 'node:stream'
import { inspect, types } from 'node:util'
import { type AnyFunction, isFunction } from '../../code/functions.js'
import { ownKeysOf } from '../../code/objects.js'
import { engineName, originalOf } from '../../code/standIns.js'
import { isBytes } from '../values/instances/classes.js'
import { itemsHeldBy, refill } from '../values/items.js'
import { makerOf } from './uses.js'

const maxComparedBytes = 20_000

/** Is this a machine, or one of its states? XState fills their caches as they are used. */
const isOfMachine = (value: object): boolean =>
  (Object.hasOwn(value, 'implementations') && Object.hasOwn(value, 'root')) ||
  (Object.hasOwn(value, 'machine') && Object.hasOwn(value, 'transitions') && Object.hasOwn(value, 'config'))

/** `process.stdout` or `process.stderr`. Reading these would make them. */
const isStandardOutput = (value: object): boolean =>
  value instanceof Stream && [1, 2].includes(Object.getOwnPropertyDescriptor(value, 'fd')?.value)

/** Skips objects that the engine or the host changes by itself, and that lead to everything. */
export const isWalked = (value: object): boolean =>
  !Object.hasOwn(value, engineName) &&
  !isOfMachine(value) &&
  !types.isModuleNamespaceObject(value) &&
  !(value instanceof AsyncLocalStorage) &&
  !isStandardOutput(value) &&
  // A timer is linked to all others, and a CommonJS module to all modules.
  !Object.hasOwn(value, '_idleNext') &&
  !(Object.hasOwn(value, 'exports') && Object.hasOwn(value, 'children')) &&
  ![globalThis, process, console].includes(value as never)

const keysOf = (object: object): PropertyKey[] =>
  isFunction(object)
    ? ownKeysOf(object).filter((key) => Object.prototype.propertyIsEnumerable.call(object, key))
    : Reflect.ownKeys(object)

/** A shallow snapshot of an object's keys, values and items. Getters are not called. */
export function contentsOf(object: object): unknown[] {
  if (isBytes(object)) return [object.byteLength > maxComparedBytes ? '' : String(new Uint8Array(object))]
  const parts: unknown[] = []
  for (const key of keysOf(object)) parts.push(key, Object.getOwnPropertyDescriptor(object, key)?.value)
  if (types.isMap(object) || types.isSet(object)) return parts.concat(itemsHeldBy(object))
  if (types.isWeakMap(object) || types.isWeakSet(object)) parts.push(inspect(object, { showHidden: true, depth: 1 }))
  if (types.isDate(object)) parts.push(object.getTime())
  return parts
}

/** Patches come and go with other checks, and are no change. */
export const areSame = (one: readonly unknown[], other: readonly unknown[]): boolean =>
  one.length === other.length &&
  one.every((part, i) => Object.is(part, other[i]) || Object.is(originalOf(part), originalOf(other[i])))

export function accessorsOf(object: object): unknown[] {
  const accessors: unknown[] = []
  for (const key of Array.isArray(object) || isBytes(object) ? [] : ownKeysOf(object)) {
    const { get, set } = Object.getOwnPropertyDescriptor(object, key)!
    if (get) accessors.push(get)
    if (set) accessors.push(set)
  }
  return accessors
}

/** The class that a prototype belongs to. */
export function classWith(prototype: object): AnyFunction | undefined {
  const made: unknown = Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value
  return isFunction(made) ? made : undefined
}

/** The prototypes that hold an object's methods, or those of a class's instances. The host's own are left out. */
export function prototypesOf(object: object): object[] {
  if (types.isGeneratorFunction(object)) return []
  return [Object.getPrototypeOf(object), isFunction(object) && object.prototype].filter((prototype) => {
    if (Object(prototype) !== prototype) return false
    const made = classWith(prototype)
    return !made || makerOf(made).kind !== 'host'
  })
}

/**
 * Makes a function that gives an object its present contents back.
 * @param contents result of {@link contentsOf}
 * @returns `undefined` if they are not all in its properties and items
 */
export function restorerOf(object: object, contents: readonly unknown[]): (() => void) | undefined {
  if (isBytes(object) || types.isProxy(object) || types.isDate(object)) return undefined
  if (types.isWeakMap(object) || types.isWeakSet(object)) return undefined
  const firstItem = Array.isArray(object) ? contents.length : 2 * keysOf(object).length
  return () => {
    const properties = new Map<unknown, unknown>()
    for (let at = 0; at < firstItem; at += 2) properties.set(contents[at], contents[at + 1])
    for (const key of keysOf(object)) if (!properties.has(key)) Reflect.deleteProperty(object, key)
    for (const [key, value] of properties as Map<PropertyKey, unknown>) {
      const now = Object.getOwnPropertyDescriptor(object, key)
      if (!now || !Object.is(now.value, value)) Reflect.set(object, key, value)
    }
    refill(object, contents.slice(firstItem))
  }
}

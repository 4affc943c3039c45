/** Inspects live objects without running their code. */
import { types } from 'node:util'
import type { AnyStateMachine } from 'xstate'
import { unchangedIds } from '../../../protocols/model/roles/sharedIds.js'
import { unlessThrown } from '../../common/util/errors.js'
import { inspect, isStandIn } from './standIns.js'

export const isObject = (value: unknown): value is object => Object(value) === value

/** Is this an object without a class? Objects of other realms, which have another `Object.prototype`, count too. */
export function isPlainObject(value: object): boolean {
  const prototype = Object.getPrototypeOf(value)
  return prototype === null || Object.getPrototypeOf(prototype) === null
}

/** Is a value an array, a Set or a Map? */
export const isCollection = (value: unknown): value is Iterable<unknown> =>
  Array.isArray(value) || types.isSet(value) || types.isMap(value)

/** Is this an object that JavaScript cannot freeze? */
export const isBytes = (object: object): object is Uint8Array | ArrayBuffer =>
  types.isTypedArray(object) || types.isArrayBuffer(object)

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

/** The own keys of an object. Two of a function that is not strict are left out: reading them searches the stack. */
export const ownKeysOf = (object: object): PropertyKey[] =>
  typeof object === 'function'
    ? Reflect.ownKeys(object).filter((key) => key !== 'arguments' && key !== 'caller')
    : Reflect.ownKeys(object)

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
  // One id stands for all.
  if (Array.isArray(object) && unchangedIds(object)) return [object[0]]
  if (isCollection(object)) return types.isMap(object) ? [...object].flat() : [...object]
  return Object.keys(object).map((key) => Object.getOwnPropertyDescriptor(object, key)?.value)
}

/** The objects in the fields of an object, each with the name of its field. No getter is called. */
export const partsOf = (object: object): [object, string][] =>
  Object.entries(Object.getOwnPropertyDescriptors(object)).flatMap(([key, { value }]) =>
    isObject(value) ? [[value, key]] : [],
  )

/**
 * Is the value the node's actor system, or one of its actors? An application's actor in a context has another system.
 */
export function isActorOf(system: unknown, value: unknown): boolean {
  if (value === system) return true
  if (!isObject(value) || !('sessionId' in value) || !('getSnapshot' in value)) return false
  return !('system' in value) || value.system === system
}

/** Reads a module's export; `undefined` if the module failed to load before initialising it. */
export function exportOf(module: Readonly<Record<string, unknown>>, name: string): unknown {
  return unlessThrown(() => inspect(() => module[name]))
}

/** Is the value a module? Of a module, only the members that the function names are visited. */
export const isModule = (name: string, value: unknown): value is Readonly<Record<string, unknown>> =>
  !isStandIn(value) &&
  // A package that is one function, such as `node:assert`, is a module that can be called.
  (typeof value === 'function'
    ? Object.hasOwn(value, '__esModule')
    : typeof value === 'object' &&
      value !== null &&
      (name === 'exports' || '__esModule' in value || Object.prototype.toString.call(value) === '[object Module]'))

export const isMachine = (value: unknown): value is AnyStateMachine =>
  typeof value === 'object' && value !== null && 'root' in value && 'implementations' in value

/** Is a value the logic of an actor other than a machine? */
export const isActorLogic = (value: unknown): value is { readonly config: unknown; readonly start?: unknown } =>
  typeof value === 'object' && value !== null && 'getInitialSnapshot' in value && !isMachine(value)

/** Is a value the logic of a promise, a callback or an observable? A stub takes its place in every model. */
export const neverRuns = (value: object): boolean =>
  !types.isProxy(value) && isActorLogic(value) && Boolean(value.start)

/** Is a value an action or a guard that XState has made, such as `assign(...)`? */
export const isBuiltIn = (value: object): boolean =>
  typeof value === 'function' && ('resolve' in value || 'check' in value)

/** A stricter test. XState never calls such a function, and only reads its members. */
export const isOfXState = (value: object): boolean =>
  isBuiltIn(value) && ('type' in value || 'guards' in value || 'stateValue' in value)

/** The members of such an action or guard that hold XState's own code. */
export const xstateMembers: ReadonlySet<unknown> = new Set(['resolve', 'retryResolve', 'execute', 'check'])

/** The other members of a built-in action or guard, which hold what the author has passed. */
export const argumentsOfBuiltIn = (value: object): [string, unknown][] =>
  Object.entries(value).filter(([key]) => !xstateMembers.has(key))

const targets = new WeakMap<object, object>()
let areUsed = false

/** Records a Proxy that passes reads on to its target, and refuses writes. @returns the Proxy */
export function noteTrapped<T extends object>(proxy: T, target: T): T {
  areUsed = true
  targets.set(proxy, target)
  return proxy
}

/** Has any such Proxy been made? */
export const areTrapsUsed = (): boolean => areUsed

export const isTrapped = (object: object): boolean => areUsed && targets.has(object)

/** The object behind the traps, for fast reading; any other value itself. */
export const untrapped = <T>(value: T): T => (areUsed && (targets.get(value as object) as T)) || value

/** Lets the analyses recognise the values that states share. These are frozen, or behind a Proxy that traps writes. */
export const isReadOnly = (value: unknown): boolean => Object.isFrozen(value) || isTrapped(value as object)

/** Freezing protects neither private fields, nor items, nor a date. Those of states have their own, refusing methods. */
export function refusesWrite(value: unknown, key?: unknown): boolean {
  if (typeof key === 'string' && key.startsWith('#')) return false
  const method = types.isDate(value) ? 'setTime' : (types.isMap(value) || types.isSet(value)) && 'clear'
  return isReadOnly(value) && (!method || Object.hasOwn(value as object, method))
}

/** What code can read besides variables, enumerable fields and the items of collections. */
import { types } from 'node:util'
import { runInNewContext } from 'node:vm'
import { type AnyFunction, isFunction, isNative, referencesOf } from './functions.js'
import { isMachine, isObject, neverRuns, xstateMembers } from './objects.js'

/** Tags of the objects whose whole state can be read. Others are a `WeakMap`, an iterator or a promise, for example. */
const readableTag = /^\[object (?:Object|Module|\w*Array|\w*Function|Generator|Map|Set|Date|RegExp)\]$/

/**
 * All own properties of a value, its prototype, and the exact time of a date.
 * @throws Error if the value has a state that cannot be read
 */
export function hiddenPartsOf(value: object): unknown[] {
  if (
    types.isProxy(value) ||
    types.isGeneratorObject(value) ||
    !readableTag.test(Object.prototype.toString.call(value))
  )
    throw new Error('The state of an object cannot be read.')
  if (isMachine(value) || neverRuns(value) || (isFunction(value) && isNative(value))) return []
  const properties = propertiesOf(value).flatMap(([key, { value: part, get, set }]) =>
    isFunction(value) && isFunction(part) && xstateMembers.has(key) ? [key, String(part)] : [key, part, get, set],
  )
  const prototype = Object.getPrototypeOf(value)
  const maker = prototype && Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value
  const isBuiltIn = isFunction(maker) && isNative(maker)
  return [...properties, isBuiltIn ? maker.name : prototype, types.isDate(value) && value.getTime()]
}

let pristine: Record<string, { readonly prototype?: object }>

/** What has been put into JavaScript's own objects, as by `Math.quorum = 3` or `Array.prototype.last = ...`. */
export function patchesOfBuiltIns(): [name: string, value: unknown][] {
  pristine ??= runInNewContext('globalThis')
  const patchesOf = (name: string, owner: unknown, original: object) =>
    (isObject(owner) ? propertiesOf(owner) : []).flatMap(([key, { value, get }]): [string, unknown][] => {
      const part = get ?? value
      const isPatch = !Object.hasOwn(original, key) || (isFunction(part) && !isNative(part))
      // Some versions of Node.js add `Symbol.dispose`, and a worker may run another version.
      return isPatch && typeof part !== 'symbol' ? [[`${name}.${String(key)}`, part]] : []
    })
  // Node.js itself adds to `Error` and `WebAssembly`.
  const names = Object.getOwnPropertyNames(pristine).filter((name) => /^(?!Error|WebAssembly)[A-Z]/.test(name))
  return names.flatMap((name) => {
    const owner = Reflect.get(globalThis, name)
    return [
      ...patchesOf(name, owner, pristine[name]),
      ...patchesOf(`${name}.prototype`, owner?.prototype, pristine[name].prototype ?? {}),
    ]
  })
}

const builtInGlobals = new Set(Object.getOwnPropertyNames(globalThis))

/** The global variables that a program has added and that a function may read, with their names. */
export function addedGlobalsOf(value: AnyFunction): unknown[] {
  const isRead = (key: string): boolean =>
    referencesOf(value).some(({ name, member }) =>
      /^(?:globalThis|global|window|self)$/.test(name) ? !member || member === key : name === key,
    )
  return Object.getOwnPropertyNames(globalThis)
    .filter((key) => !builtInGlobals.has(key) && isRead(key))
    .flatMap((key) => [key, Reflect.get(globalThis, key)])
}

const propertiesOf = (owner: object): [PropertyKey, PropertyDescriptor][] =>
  Reflect.ownKeys(owner).map((key) => [key, Object.getOwnPropertyDescriptor(owner, key)!])

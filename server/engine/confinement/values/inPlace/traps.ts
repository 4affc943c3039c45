/**
 * Notices writes that freezing would hide: see server/engine/code/silentWrites.ts. An object or an array is not frozen then,
 * but behind a Proxy that refuses each write. A Set, a Map, a Date or binary data does not work behind a Proxy, so it
 * is compared with its original contents after the code that has got it. Each write is remembered, in case that code
 * catches the error.
 */
import { types } from 'node:util'
import { classNameOf } from '../../../../common/util/instances.js'
import { itemsHeldBy, itemsIn, refill } from '../../../code/items.js'
import { isTrapped, noteTrapped } from '../../../code/objects.js'

let write: TypeError | undefined

/** The errors for refused writes. They have no class of their own, so that the user's code sees what V8 would throw. */
export const refusals = new WeakSet<TypeError>()

function refusal(what: string, advice = ''): TypeError {
  const error = new TypeError(`${what} is changed in place, which other states share${advice}`)
  refusals.add(error)
  return error
}

/** @param what the value: `a Date` */
export function refuseWrite(what: string, advice = ''): never {
  const error = refusal(what, advice)
  write ??= error
  throw error
}

const refuseKey = (key: string | symbol): never => refuseWrite(`the property "${String(key)}" of an object`)

const writeTraps: ProxyHandler<object> = {
  // An object that only inherits from the value gets a property of its own.
  set: (target, key, value, receiver) =>
    isTrapped(receiver) ? refuseKey(key) : Reflect.set(target, key, value, receiver),
  deleteProperty: (_, key) => refuseKey(key),
  setPrototypeOf: () => refuseKey('__proto__'),
  defineProperty(target, key, property) {
    // Freezing changes no value, and Immer freezes all that it returns.
    const isLocking = Object.keys(property).every((each) => each === 'writable' || each === 'configurable')
    return isLocking && Object.hasOwn(target, key) ? Reflect.defineProperty(target, key, property) : refuseKey(key)
  },
}

const allTraps: ProxyHandler<object> = {
  ...writeTraps,
  get(target, key, receiver) {
    // Libraries recognise an error by this tag, which a Proxy does not pass on.
    if (key === Symbol.toStringTag && types.isNativeError(target)) return Reflect.get(target, key) ?? 'Error'
    return lend(Reflect.get(target, key, receiver))
  },
}

/** A read-only view of an object or an array. No other code may hold a reference to the object. */
export function trapped<T extends object>(object: T): T {
  const trapsReads = types.isNativeError(object) || Object.values(object).some((part) => originals.has(part))
  return noteTrapped(new Proxy<T>(object, trapsReads ? allTraps : writeTraps), object)
}

/** The contents of the values that are compared. */
const originals = new WeakMap<object, readonly unknown[]>()
/** Those that code has got since the last comparison. */
const lent = new Set<object>()

/** Records the contents of a Set, a Map, a Date or binary data. */
export function compared<T extends object>(object: T): T {
  originals.set(object, contentsOf(object))
  return object
}

export const isCompared = (object: object): boolean => originals.has(object)

/** Says that the user's code gets a value. @returns the value */
export function lend<T>(value: T): T {
  if (typeof value === 'object' && originals.has(value as object)) lent.add(value as object)
  return value
}

/** The first write since the last call, if there was one. All values have their original contents again. */
export function takeWrite(): TypeError | undefined {
  if (lent.size > 0) compareLent()
  const taken = write
  if (taken) write = undefined
  return taken
}

/** @throws TypeError if there was a write since the last call of this or of {@link takeWrite} */
export function checkWrites(): void {
  const taken = takeWrite()
  if (taken) throw taken
}

function compareLent(): void {
  for (const object of itemsIn(lent) as Iterable<object>) {
    const original = originals.get(object)!
    for (const part of original) lend(part)
    const now = contentsOf(object)
    if (now.length === original.length && now.every((part, at) => Object.is(part, original[at]))) continue
    restore(object, original)
    write ??= refusal(`a ${classNameOf(object)}`)
  }
  lent.clear()
}

const viewOf = (bytes: object): Uint8Array => (types.isArrayBuffer(bytes) ? new Uint8Array(bytes) : (bytes as never))

function contentsOf(object: object): unknown[] {
  if (types.isSet(object) || types.isMap(object)) return itemsHeldBy(object)
  return types.isDate(object) ? [object.getTime()] : Array.from(viewOf(object))
}

/** The object's own methods refuse, so this takes those of its class. */
function restore(object: object, contents: readonly unknown[]): void {
  if (types.isSet(object) || types.isMap(object)) refill(object, contents)
  else if (types.isDate(object)) Date.prototype.setTime.call(object, contents[0] as number)
  else viewOf(object).set(contents as number[])
}

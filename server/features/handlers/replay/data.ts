/** Values that pass between the model, where they are frozen and shared, and code that may change them. */
import { isDeepStrictEqual } from 'node:util'
import { isTemporalValue } from '../../../../protocols/model/temporal.js'
import { isOpaque } from '../../../common/util/instances.js'
import { entriesIn, haveSameIndices, mapItems } from '../../../engine/code/items.js'
import { isBytes, untrapped } from '../../../engine/code/objects.js'
import { changeableWith, hasItems, isObject, partsOf } from '../../../engine/confinement/values/identity/parts.js'
import { copyOf } from '../../../engine/confinement/values/inPlace/copies.js'
import { changeable, fieldsOf, mayHoldTemporal } from '../../../engine/confinement/values/instances/classes.js'
import { isActor, isOnlyData } from '../../../engine/confinement/values/instances/opaque.js'
import { lossOf } from '../../../engine/confinement/values/losses.js'
import { copyOfKeys, ignoringOrders, isWatchedForOrder, keysIn } from '../../../engine/confinement/values/orders.js'
import { ImpureError } from '../../../engine/confinement/values/purity.js'
import { sourcesOfNode } from '../../../engine/confinement/values/running.js'
import { isRefusal } from '../../../engine/semantics/machine/machineError.js'

/** A deep copy in which no object occurs twice, as if the value had crossed a network. */
export const copy = <T>(value: T): T => copyBelow(value, { path: [] }) as T

/** A deep copy that keeps aliases, as the memory of a process does. */
export const copyState = <T>(value: T): T => copyBelow(value, { path: [], copies: new Map() }) as T

interface Walk {
  /** The objects that contain the value. */
  readonly path: object[]
  /** Set if an object is copied only once. */
  readonly copies?: Map<object, object>
}

/** An ordinary array or object. Replays spend much of their time on these, so they are copied and compared directly. */
export const isOrdinary = (object: object): boolean =>
  Object.getPrototypeOf(object) === (Array.isArray(object) ? Array.prototype : Object.prototype) &&
  !isWatchedForOrder(object) &&
  !isActor(object)

function copyBelow(value: unknown, walk: Walk): unknown {
  if (!isObject(value)) return value
  if (isOrdinary(value)) {
    const bare = untrapped(value)
    const copyPart = (part: unknown) => copyBelow(part, walk)
    if (Array.isArray(bare)) return inside(value, walk, () => mapItems(partsOf(bare), copyPart))
    const keys = keysIn(bare)
    if (!keys.includes('__proto__'))
      return inside(value, walk, () => {
        const made: Record<string, unknown> = {}
        for (const key of keys) made[key] = copyPart(bare[key as never])
        return made
      })
  }
  const copyObject = (part: object): object => withOwnBytes(inside(part, walk, () => copyOf(part, copyObject)))
  return (withOwnBytes(copyOf([value], copyObject)) as unknown[])[0]
}

/** Makes the copy of an object, with that object at the end of the path. */
function inside(object: object, { path, copies }: Walk, make: () => object): object {
  const known = copies?.get(object)
  if (known) return known
  if (path.includes(object)) throw new ImpureError('a value contains itself. Refer to the outer object by an id.')
  if (hasItems(object) && lossOf(object)) sourcesOfNode()?.substitutions.note({ kind: 'plainCollections' })
  path.push(object)
  const made = make()
  path.pop()
  // The model shares a frozen object among all that equal it.
  if (copies && !ignoringOrders(() => Object.isFrozen(object))) copies.set(object, made)
  return made
}

/** `copyOf` shares binary data. */
function withOwnBytes(made: object): object {
  const entries = made instanceof Map ? entriesIn(made) : keysIn(made).map((key) => [key, made[key as never]])
  for (const [key, part] of entries) {
    if (!isObject(part) || !isBytes(part)) continue
    const own = changeable(part, fieldsOf(part) ?? {})
    if (made instanceof Map) made.set(key, own)
    else Reflect.set(made, key as string, own)
  }
  return made
}

/** The stored value is copied first, because the model gives its collections methods of their own. */
export const equalsStored = (value: unknown, stored: unknown): boolean =>
  ignoringOrders(() => {
    const copied = copy(stored)
    return (
      isDeepStrictEqual(value, copied) && (!mayHoldTemporal() || isDeepStrictEqual(spelt([value]), spelt([copied])))
    )
  })

/** Like {@link equalsStored}, for a result of {@link copy}, which has no getters or symbols as keys. */
export function copyEqualsStored(copied: unknown, stored: unknown): boolean {
  if (Object.is(copied, stored)) return true
  if (!isObject(copied) || !isObject(stored) || !isOrdinary(copied) || !isOrdinary(stored))
    return equalsStored(copied, stored)
  if (Array.isArray(copied) || Array.isArray(stored))
    return (
      Array.isArray(copied) &&
      Array.isArray(stored) &&
      haveSameIndices(copied, stored) &&
      copied.every((item, at) => copyEqualsStored(item, stored[at]))
    )
  const keys = keysIn(copied)
  const isSameAt = (key: string) =>
    Object.hasOwn(stored, key) && copyEqualsStored(copied[key as never], stored[key as never])
  return keys.length === keysIn(stored).length && keys.every(isSameAt)
}

/** A copy with the fields of each value of Temporal in its place. */
const spelt = (object: object): object => (isTemporalValue(object) ? { ...fieldsOf(object) } : copyOf(object, spelt))

/** Does a value hold an instance that is data, but existed before the check? `copy` leaves it as it is. */
const holdsConstant = (value: unknown): value is object =>
  typeof value === 'object' &&
  value !== null &&
  (isOpaque(value) ? isOnlyData(value) : partsOf(value).some(holdsConstant))

/** Copies such instances too, as a network would. */
export function withoutConstants(value: unknown): unknown {
  if (!holdsConstant(value)) return value
  if (hasItems(value)) return changeableWith(value, partsOf(value).map(withoutConstants))
  const fields: Readonly<Record<string, unknown>> = Object(fieldsOf(value) ?? value)
  const fill = (keys: readonly string[]) =>
    Object.fromEntries(keys.map((key) => [key, withoutConstants(copy(fields[key]))]))
  return fields === value ? copyOfKeys(value, fill) : changeable(value, fill(keysIn(fields)))
}

export const holdsFunction = (value: unknown): boolean =>
  typeof value === 'function' || partsOf(value).some(holdsFunction)

/** Is it a fault of the code or of the model, rather than an error that a caller expects? It must not pass as a result. */
export const isMistake = (error: unknown): boolean =>
  isRefusal(error) || (error instanceof Error && ['TypeError', 'RangeError', 'AssertionError'].includes(error.name))

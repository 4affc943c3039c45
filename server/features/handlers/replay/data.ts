/** Values that pass between the model, where they are frozen and shared, and code that may change them. */
import { isDeepStrictEqual } from 'node:util'
import { isTemporalValue } from '../../../../protocols/model/temporal.js'
import { classNameOf, isOpaque } from '../../../common/wire/text/instances.js'
import { entriesIn, haveSameIndices, mapItems } from '../../../engine/code/items.js'
import { isBytes, untrapped } from '../../../engine/code/objects.js'
import { hasItems, isObject, partsOf } from '../../../engine/confinement/values/identity/parts.js'
import { copyOf } from '../../../engine/confinement/values/inPlace/copies.js'
import { changeable, fieldsOf, mayHoldTemporal } from '../../../engine/confinement/values/instances/classes.js'
import { isActor, isOnlyData } from '../../../engine/confinement/values/instances/opaque.js'
import { lossOf } from '../../../engine/confinement/values/losses.js'
import { ignoringOrders, isWatchedForOrder, keysIn } from '../../../engine/confinement/values/orders.js'
import { ImpureError } from '../../../engine/confinement/values/purity.js'
import { sourcesOfNode } from '../../../engine/confinement/values/running.js'
import { isRefusal } from '../../../engine/semantics/machine/machineError.js'

/** A deep copy in which no object occurs twice, as if the value had crossed a network. */
export const copy = <T>(value: T): T => copyBelow(value, []) as T

/** An ordinary array or object. Replays spend much of their time on these, so they are copied and compared directly. */
export const isOrdinary = (object: object): boolean =>
  Object.getPrototypeOf(object) === (Array.isArray(object) ? Array.prototype : Object.prototype) &&
  !isWatchedForOrder(object) &&
  !isActor(object)

/** @param path the objects that contain the value */
function copyBelow(value: unknown, path: object[]): unknown {
  if (!isObject(value)) return value
  if (isOrdinary(value)) {
    const bare = untrapped(value)
    const copyPart = (part: unknown) => copyBelow(part, path)
    if (Array.isArray(bare)) return inside(value, path, () => mapItems(partsOf(bare), copyPart))
    const keys = keysIn(bare)
    if (!keys.includes('__proto__'))
      return inside(value, path, () => {
        const made: Record<string, unknown> = {}
        for (const key of keys) made[key] = copyPart(bare[key as never])
        return made
      })
  }
  const copyObject = (part: object): object => withOwnBytes(inside(part, path, () => copyOf(part, copyObject)))
  return (withOwnBytes(copyOf([value], copyObject)) as unknown[])[0]
}

/** Makes the copy of an object, with that object at the end of the path. */
function inside(object: object, path: object[], make: () => object): object {
  if (path.includes(object)) throw new ImpureError('a value contains itself. Refer to the outer object by an id.')
  if (hasItems(object) && lossOf(object)) sourcesOfNode()?.substitutions.note({ kind: 'plainCollections' })
  path.push(object)
  const made = make()
  path.pop()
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

/** The classes of those instances in a value that are data, but existed before the check. `copy` leaves them as they are. */
export function constantsIn(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return []
  if (isOpaque(value)) return isOnlyData(value) ? [classNameOf(value)] : []
  return [...new Set(partsOf(value).flatMap(constantsIn))]
}

export const holdsFunction = (value: unknown): boolean =>
  typeof value === 'function' || partsOf(value).some(holdsFunction)

/** Is it a fault of the code or of the model, rather than an error that a caller expects? It must not pass as a result. */
export const isMistake = (error: unknown): boolean =>
  isRefusal(error) || (error instanceof Error && ['TypeError', 'RangeError', 'AssertionError'].includes(error.name))

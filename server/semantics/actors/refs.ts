/** Finds and exchanges the refs of actors inside of values. */
import { ProtocolError } from '../../../protocols/model/index.js'
import { isOpaque } from '../../wire/text/instances.js'
import { isPlainObject, partsOf, withParts } from '../values/identity/parts.js'
import { fieldsOf } from '../values/instances/classes.js'
import { isActor } from '../values/instances/opaque.js'
import { isStoredRef } from './tree.js'

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

const isContainer = (value: object): boolean =>
  !isOpaque(value) &&
  (Array.isArray(value) ||
    value instanceof Set ||
    value instanceof Map ||
    isPlainObject(value) ||
    (!isActor(value) && fieldsOf(value) !== undefined))

/**
 * Visits a value and everything inside of it, each object once.
 *
 * @param visit returns true if the inside of an object is of no interest
 */
export function walk(value: unknown, visit: (part: unknown) => boolean, seen = new Set<object>()): void {
  if (isObject(value) && seen.has(value)) return
  if (visit(value) || !isObject(value) || !isContainer(value)) return
  seen.add(value)
  for (const part of partsOf(value)) walk(part, visit, seen)
}

/**
 * The value with other objects in the place of some. Parts without any stay as they are.
 *
 * @param otherFor returns `undefined` for an object that stays
 */
export function exchanged<T>(value: T, otherFor: (part: object) => object | undefined): T {
  const done = new Map<object, unknown>()
  const exchange = (part: unknown): unknown => {
    if (!isObject(part)) return part
    if (done.has(part)) return done.get(part)
    const other = otherFor(part)
    done.set(part, other ?? part)
    if (other || !isContainer(part)) return other ?? part
    const parts = partsOf(part)
    const others = parts.map(exchange)
    if (others.every((each, i) => Object.is(each, parts[i]))) return part
    // Nobody watches the order of the copy, so the order of the original has to count as seen.
    if (part instanceof Set || part instanceof Map) Array.from(part as Iterable<unknown>)
    else if (!Array.isArray(part)) Object.keys(part)
    done.set(part, withParts(part, others))
    return done.get(part)
  }
  return exchange(value) as T
}

/** @throws ProtocolError if durable keys hold the ref of a child, which a crash ends */
export function refuseRefsIn(durable: unknown, node: string): void {
  walk(durable, (part) => {
    if (!isObject(part) || !isStoredRef(part)) return false
    throw new ProtocolError(
      `${node}: a durable key holds the actor "${part.$actor || node}", which does not survive a crash. Keep its id there.`,
    )
  })
}

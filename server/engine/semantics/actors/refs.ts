/** Finds and replaces actor refs inside values. */

import { ProtocolError } from '../../../../protocols/model/index.js'
import { type Fields, isOpaque } from '../../../common/util/instances.js'
import { isPlainObject, isReadOnly } from '../../code/objects.js'
import { changeableWith, hasItems, partsOf, withParts } from '../../confinement/values/identity/parts.js'
import { changeable, fieldsOf } from '../../confinement/values/instances/classes.js'
import { isActor } from '../../confinement/values/instances/opaque.js'
import { holdsNoActor } from '../../confinement/values/journal/watched.js'
import { isStoredRef } from './tree.js'

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

export const isContainer = (value: object): boolean =>
  !isOpaque(value) && (hasItems(value) || isPlainObject(value) || (!isActor(value) && fieldsOf(value) !== undefined))

/**
 * Visits a value and everything inside it, each object once.
 *
 * @param visit returns true to skip the contents of an object
 */
export function walk(value: unknown, visit: (part: unknown) => boolean, seen = new Set<object>()): void {
  if (isObject(value) && seen.has(value)) return
  if (visit(value) || !isObject(value) || !isContainer(value)) return
  seen.add(value)
  for (const part of partsOf(value)) walk(part, visit, seen)
}

/**
 * Copies a value, replacing some of the actors or refs in it. Unaffected parts are shared with the original.
 *
 * @param otherFor returns `undefined` for an object that stays
 * @param done results so far. Calls that share it preserve the aliases between their values.
 */
export function exchanged<T>(
  value: T,
  otherFor: (part: object) => object | undefined,
  done = new Map<object, unknown>(),
): T {
  const exchange = (part: unknown): unknown => {
    if (!isObject(part) || holdsNoActor(part)) return part
    if (done.has(part)) return done.get(part)
    const other = otherFor(part)
    done.set(part, other ?? part)
    if (other || !isContainer(part)) return other ?? part
    done.set(part, replacedParts(part, exchange))
    return done.get(part)
  }
  return exchange(value) as T
}

/** Maps the parts of a container. Returns the original container if no part changes. */
function replacedParts(container: object, otherFor: (part: unknown) => unknown): object {
  const parts = partsOf(container)
  const others = parts.map(otherFor)
  if (others.every((each, i) => Object.is(each, parts[i]))) return container
  const fields = hasItems(container) ? undefined : fieldsOf(container)
  if (fields)
    return isReadOnly(container)
      ? withParts(container, others)
      : changeable(container, changeableWith(fields, others) as Fields)
  const ordered = inSeenOrder(container)
  const inOrder = ordered === container ? others : partsOf(ordered).map(otherFor)
  // A step may change its own copy.
  return isReadOnly(container) ? withParts(container, inOrder, ordered) : changeableWith(ordered, inOrder)
}

/**
 * Iteration over a copy is not tracked. So the order of the original counts as observed, and the copy gets the one that
 * a rerun of the step is trying.
 */
function inSeenOrder(container: object): object {
  if (Array.isArray(container)) return container
  const entries: [unknown, unknown][] = []
  if (container instanceof Set || container instanceof Map) {
    container.forEach((value: unknown, key: unknown) => void entries.push([key, value]))
    return container instanceof Set ? new Set(entries.map(([item]) => item)) : new Map(entries)
  }
  for (const key of Object.keys(container)) entries.push([key, container[key as never]])
  return Object.fromEntries(entries)
}

/**
 * Replaces each function in an event for a callback actor with "[function]". Only the callback's body would call the
 * functions, and they are often fresh closures, which cannot be compared.
 */
export function withoutFunctions<T>(event: T, isActor: (part: object) => boolean): T {
  const above = new Set<object>()
  const shown = (part: unknown): unknown => {
    if (typeof part === 'function') return '[function]'
    if (!isObject(part) || isActor(part) || above.has(part) || isOpaque(part)) return part
    if (!Array.isArray(part) && !isPlainObject(part)) return part
    above.add(part)
    const other = replacedParts(part, shown)
    above.delete(part)
    return other
  }
  return shown(event) as T
}

/** @throws ProtocolError if durable keys hold a ref to a child, because children do not survive a crash */
export function refuseRefsIn(durable: unknown, node: string): void {
  walk(durable, (part) => {
    if (!isObject(part) || !isStoredRef(part)) return false
    throw new ProtocolError(
      `${node}: a durable key holds the actor "${part.$actor || node}", which does not survive a crash. Keep its id there.`,
    )
  })
}

/** What the ready-made stores share. */

import { choose, ProtocolError } from '../../model/index.js'
import { refusal } from '../../model/refusal.js'
import { asyncTraitsOf, type StoreTraits } from '../../model/roles/asyncRoles.js'
import { isTemporalValue } from '../../model/temporal.js'
import type { Fail } from '../../model/validation/shape.js'
import type { Service, ServiceMethods } from '../async/service.js'

/** The machine of a ready-made store. Properties read its `Contents`, and handlers get its `Client`. */
export type Store<Contents, Client> = Service<Contents, ServiceMethods<Contents>, Client>

/** An argument, or a part of a result, that only the store and its client care about. Traces leave it out. */
export interface Internal<Value> {
  readonly $internal: Value
}

/** Refuses the arguments with which a store is made. */
export const failIn =
  (name: string): Fail =>
  (message) => {
    throw new ProtocolError(`${name}(): ${message}`)
  }

/** Refuses the arguments of a call. */
export const refuse: Fail = (message) => {
  throw refusal(new Error(message))
}

/** Like `choose`, but a trace shows no choice if there is only one option. */
export const chooseAmong = <T>(options: readonly T[]): T => (options.length === 1 ? options[0] : choose(options))

/** The lowest positive number that is not taken. */
export function firstFree(taken: readonly unknown[]): number {
  let free = 1
  while (taken.includes(free)) free++
  return free
}

/** Compares data by content. */
export function isEqual(a: unknown, b: unknown): boolean {
  if (!a || !b || typeof a !== 'object' || typeof b !== 'object') return a === b
  if (a instanceof Date) return Number(a) === Number(b)
  if (isTemporalValue(a)) return String(a) === String(b)
  if (a instanceof Set || a instanceof Map)
    return a.size === Object(b).size && [...a].every((item) => has(b as Set<unknown>, item))
  const keys = Object.keys(a)
  return keys.length === Object.keys(b).length && keys.every((key) => isEqual(Object(a)[key], Object(b)[key]))
}

export const has = <T>(items: Iterable<T>, item: T): boolean => [...items].some((each) => isEqual(each, item))

export const distinct = <T>(items: readonly T[]): T[] => items.filter((item, at) => !has(items.slice(0, at), item))

/** Marks a service as ready-made. @param internalKeys keys of its state that traces leave out */
export function markAsStore<Machine, State>(
  machine: Machine,
  internalKeys: string[],
  store: StoreTraits<State> = {},
): Machine {
  Object.assign(asyncTraitsOf(machine as never)!, { internalKeys, store })
  return machine
}

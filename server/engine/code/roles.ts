/** What machines do with the results of their functions. A function's own name says that only if it is written inline. */
import type { AnyStateMachine } from 'xstate'
import { withDescendants } from '../../../protocols/model/validation/machineNames.js'
import { appendTo } from '../../common/util/collections.js'
import { type AnyFunction, isFunction } from './functions.js'
import { isBuiltIn, isPlainObject } from './objects.js'

export interface Roles {
  /** The functions whose result decides by itself: guards and delays. */
  readonly deciders: ReadonlySet<AnyFunction>
  /** The fields that get the result of a function, such as the keys of an `assign`. */
  readonly fields: ReadonlyMap<AnyFunction, readonly string[]>
}

export function rolesIn(machines: readonly AnyStateMachine[]): Roles {
  const deciders = new Set<AnyFunction>()
  const fields = new Map<AnyFunction, string[]>()
  const seen = new Set<object>()
  /** @param keys lead to the value, the innermost first */
  const visit = (value: unknown, keys: readonly string[]): void => {
    if (isFunction(value) && !isBuiltIn(value)) {
      const [key, table] = keys
      appendTo(fields, value, key)
      if (table !== 'assignment' && (/^(guard|delay)$/.test(key) || /^(guard|delay)s$/.test(table))) deciders.add(value)
      return
    }
    const hasParts =
      isFunction(value) || Array.isArray(value) || (Object(value) === value && isPlainObject(value as object))
    if (!hasParts || seen.has(value as object)) return
    seen.add(value as object)
    for (const [key, { value: part }] of Object.entries(Object.getOwnPropertyDescriptors(value)))
      visit(part, [key, ...keys.slice(0, 1)])
  }
  for (const { config, implementations } of machines.flatMap(withDescendants)) visit([config, implementations], [])
  return { deciders, fields }
}

/**
 * Notices a member that the client of a service lacks. The real client may well have it. Calling it is refused, because
 * the handler might catch the `TypeError`. Code that only looks for it gets `undefined`, and the report says so.
 */
import { types } from 'node:util'
import { hiddenField } from '../../../../protocols/model/hiddenField.js'
import { isRefused, stalling } from '../../../../protocols/model/refusal.js'
import { type AnyFunction, isFunction } from '../../../engine/code/functions.js'
import { isObject, isPlainObject, itemsOf } from '../../../engine/code/objects.js'
import { ImpureError } from '../../../engine/confinement/values/purity.js'
import { sourcesOfNode } from '../../../engine/confinement/values/running.js'
import { isProbeOfOrm, needsMember } from './callSites.js'

/** Members that `await`, `JSON.stringify`, lodash and test runners look for in any object. */
const probes = /^(?:then|toJSON|length|nodeType|asymmetricMatch|\$\$typeof)$/

/** @see AsyncRuntime.missingMember */
export function missingMember(path: string, key: string, trap: AnyFunction, refuse: () => never): unknown {
  if (probes.test(key)) return undefined
  if (isRefused()) return stalling()
  if (needsMember(key, trap)) refuse()
  if (!isProbeOfOrm(trap)) sourcesOfNode()?.substitutions.note({ kind: 'missingGlobals', names: [`${path}.${key}`] })
  return undefined
}

const originals = hiddenField<object>()

/** The object behind a result of {@link withKnownMembers}. */
export const originalOf = <T>(value: T): T =>
  (Object(value) === value && (originals.get(value as object) as T)) || value

/** Data has no methods, since it has come from a service. */
const hasMethods = (value: unknown, depth = 2): boolean =>
  isObject(value) &&
  Object.prototype.toString.call(value) === '[object Object]' &&
  (!isPlainObject(value) ||
    itemsOf(value).some(
      (part) => isFunction(part) || (depth > 0 && !types.isProxy(part) && hasMethods(part, depth - 1)),
    ))

/**
 * A view of a client, and of the parts that it has or returns, such as `db.users` and `db.collection('users')`.
 * @param path how the handler has reached it
 */
export function withKnownMembers<T>(client: T, path: string): T {
  // A Proxy, as that of a ready-made store, decides for itself what it has.
  if (!isObject(client) || types.isProxy(client) || !(isFunction(client) || hasMethods(client))) return client
  return viewOf(client, path)
}

export function viewOf<T extends object>(original: T, path: string): T {
  const parts = new Map<unknown, unknown>()
  const view = new Proxy(original, {
    get: function trap(_, key): unknown {
      const part: unknown = Reflect.get(original, key)
      if (typeof key === 'symbol' || key === 'constructor' || key === 'prototype') return part
      if (part === undefined && !(key in original) && !isFunction(original))
        return missingMember(path, key, trap, () => {
          throw new ImpureError(
            `the service has no "${path}.${key}". Add it to the methods of the service, or to its option \`client\`.`,
          )
        })
      // A Proxy must return a frozen member as it is.
      if (!isObject(part) || Object.getOwnPropertyDescriptor(original, key)?.writable === false) return part
      if (!parts.has(part)) parts.set(part, withKnownMembers(part, `${path}.${key}`))
      return parts.get(part)
    },
    apply(_, self, args) {
      // A method needs the original for its private fields.
      return withKnownMembers(Reflect.apply(original as never, originalOf(self), args), `${path}()`)
    },
  })
  originals.set(view, original)
  return view
}

import { refusal } from './refusal.js'
import { finished } from './results.js'
import { isTemporalValue } from './temporal.js'

/**
 * True if all values are structurally equal.
 *
 * @throws TypeError if `values` is not a list, or holds a promise, a function or an object with private fields
 */
export function agree(values: readonly unknown[]): boolean {
  if (!Array.isArray(finished(values)))
    throw new TypeError('The function must return a list of values, one for each replica.')
  if (values.some((value) => typeof value === 'function'))
    throw refusal(new TypeError('a value is a function. Call it, and return what it gives.'))
  return values.every((value) => isSame(values[0], finished(value)))
}

/** A private method holds nothing. */
const usesPrivateField = /\bthis\.#(?![\w$]+\s*\()/

const privacy = new WeakMap<object, boolean>()

function hasPrivateFields(prototype: object | null): boolean {
  if (prototype === null || prototype === Object.prototype || prototype === Array.prototype) return false
  if (!privacy.has(prototype))
    privacy.set(
      prototype,
      usesPrivateField.test(String(prototype.constructor)) || hasPrivateFields(Object.getPrototypeOf(prototype)),
    )
  return privacy.get(prototype) as boolean
}

function isSame(one: unknown, other: unknown): boolean {
  if (Object.is(one, other)) return true
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false
  if (one instanceof Set && other instanceof Set)
    return (
      one.size === other.size &&
      [...one].every((item) => other.has(item) || [...other].some((own) => isSame(item, own)))
    )
  if (one instanceof Map && other instanceof Map) return isSame(new Set(one), new Set(other))
  if (one instanceof Date && other instanceof Date) return Object.is(one.getTime(), other.getTime())
  // The keys of these do not show what they hold.
  const hasText = one instanceof Error || one instanceof RegExp || one instanceof URL || one instanceof URLSearchParams
  if ((hasText || isTemporalValue(one)) && String(one) !== String(other)) return false
  if (one instanceof ArrayBuffer && other instanceof ArrayBuffer)
    return isSame(new Uint8Array(one), new Uint8Array(other))
  if (!hasText && !isTemporalValue(one) && hasPrivateFields(Object.getPrototypeOf(one)))
    throw refusal(
      new TypeError(`a ${one.constructor.name} has private fields, which cannot be compared. Return its data.`),
    )
  const [keys, others] = [Object.keys(one), Object.keys(other)]
  return (
    Object.getPrototypeOf(one) === Object.getPrototypeOf(other) &&
    keys.length === others.length &&
    keys.every((key) => Object.hasOwn(other, key) && isSame(one[key as never], other[key as never]))
  )
}

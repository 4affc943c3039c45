import { instanceOf, isOpaque } from '../../../common/wire/text/instances.js'

/**
 * Compares plain values by their contents. Items of Maps and Sets are compared in order, because their order is
 * canonical here.
 */
export function same(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (isOpaque(a) || isOpaque(b)) return false
  const instance = instanceOf(a)
  if (instance) return a.constructor === b.constructor && same(instance.fields, instanceOf(b)?.fields)
  if (a instanceof Map || a instanceof Set) {
    return a.constructor === b.constructor && same([...a], [...(b as Iterable<unknown>)])
  }
  const [left, right] = [a as Record<string, unknown>, b as Record<string, unknown>]
  const keys = Object.keys(left)
  return keys.length === Object.keys(right).length && keys.every((key) => key in right && same(left[key], right[key]))
}

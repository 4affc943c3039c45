/** Reads the JSON of logs without rounding: 64-bit ids and times in nanoseconds have more digits than a `number`. */
import { getOrMake } from '../../util/collections.js'

/** The numbers that reading has rounded, as they are written, by their object and key. */
const numerals = new WeakMap<object, Map<string, string>>()

type Reviver = (this: object, key: string, value: unknown, context?: { readonly source?: string }) => unknown

/**
 * Like `JSON.parse`.
 * @param largeInteger makes the value of an integer beyond 2^53. Default: a `bigint` as JSON.
 */
export function parseLogJson(text: string, largeInteger = ($bigint: string): unknown => ({ $bigint })): unknown {
  // A reviver makes parsing several times slower.
  if (!/(?:^|[\s:,[-])[\d.]{16}/.test(text)) return JSON.parse(text)
  const revive: Reviver = function (key, value, { source = '' } = {}) {
    if (typeof value !== 'number' || (Number.isSafeInteger(value) && source === String(value))) return value
    if (/^-?\d{16,}$/.test(source)) return largeInteger(source)
    if (/^\d+\.\d+$/.test(source)) getOrMake(numerals, this, () => new Map<string, string>()).set(key, source)
    return value
  }
  return JSON.parse(text, revive)
}

/** All digits of the number in a field that {@link parseLogJson} has read; `undefined` for other values. */
export function numeralAt(fields: Readonly<Record<string, unknown>>, name: string): string | undefined {
  const value = fields[name]
  if (typeof value === 'number') return numerals.get(fields)?.get(name) ?? String(value)
  const { $bigint } = Object(value)
  return typeof $bigint === 'string' ? $bigint : undefined
}

/** A string or a number as text; `undefined` for other values. */
export const textAt = (fields: Readonly<Record<string, unknown>>, name: string): string | undefined =>
  typeof fields[name] === 'string' ? fields[name] : numeralAt(fields, name)

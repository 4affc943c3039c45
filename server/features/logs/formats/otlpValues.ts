/** Values in the JSON of OTLP: numbers of 64 bits as exporters write them, and attributes. */

import { isObject } from '../../../common/wire/text/values.js'
import type { JsonValue } from '../../../common/wire/trace/trace.js'

export type Fields = Readonly<Record<string, unknown>>

/**
 * A whole number of 64 bits, written as text, as a JSON number (whose last digits are lost beyond 2^53), or in two
 * halves of 32 bits. `undefined` if the value is none of these.
 */
export function numberOf(value: unknown): bigint | undefined {
  if (typeof value === 'string') return /^-?\d+$/.test(value) ? BigInt(value) : undefined
  if (typeof value === 'number') return Number.isInteger(value) ? BigInt(value) : undefined
  if (!isObject(value) || !Number.isInteger(value.low) || !Number.isInteger(value.high)) return undefined
  return (BigInt(value.high as number) << 32n) | BigInt.asUintN(32, BigInt(value.low as number))
}

/** Attributes by name. */
export function attributesOf(value: unknown): { readonly [name: string]: JsonValue } {
  if (!Array.isArray(value)) return {}
  const pairs = value.flatMap((each) =>
    isObject(each) && typeof each.key === 'string' && isObject(each.value)
      ? [[each.key, anyValue(each.value)] as const]
      : [],
  )
  return Object.fromEntries(pairs)
}

/** Converts an `AnyValue` of OTLP to a plain value. */
export function anyValue(value: Fields): JsonValue {
  if ('intValue' in value) {
    const whole = numberOf(value.intValue)
    if (whole === undefined) return value.intValue as JsonValue
    const number = Number(whole)
    return Number.isSafeInteger(number) ? number : { $bigint: String(whole) }
  }
  if (isObject(value.arrayValue)) {
    const { values } = value.arrayValue
    return Array.isArray(values) ? values.filter(isObject).map(anyValue) : []
  }
  if (isObject(value.kvlistValue)) return attributesOf(value.kvlistValue.values)
  return (value.stringValue ?? value.boolValue ?? value.doubleValue ?? value.bytesValue ?? null) as JsonValue
}

/** Text of a value in one line; `''` if there is no value. */
export const textOf = (value: unknown): string =>
  value === undefined || value === null ? '' : typeof value === 'string' ? value : JSON.stringify(value)

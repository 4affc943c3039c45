/**
 * JSON that keeps the digits of long integers, such as 64-bit ids and times in nanoseconds. An integer that a `number`
 * would change is a `bigint`.
 */
import { randomUUID } from 'node:crypto'

/** Prefix of a string that stands for a long integer while `JSON` works. No message contains it. */
const mark = randomUUID()
const marked = new RegExp(`"${mark}(-?\\d+)"`, 'g')
const stringsAndNumbers = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g

/** Is this an integer whose digits a `number` would change? */
export const isLongInteger = (digits: string): boolean =>
  /^-?[1-9]\d{15,}$/.test(digits) && String(Number(digits)) !== digits

/** Like `JSON.parse`. */
export function parseJson(text: string): unknown {
  if (!/\d{16}/.test(text)) return JSON.parse(text)
  return JSON.parse(
    text.replace(stringsAndNumbers, (token) => (isLongInteger(token) ? `"${mark}${token}"` : token)),
    (_, value) => (typeof value === 'string' && value.startsWith(mark) ? BigInt(value.slice(mark.length)) : value),
  )
}

/** Like `JSON.stringify`. */
export const jsonText = (value: unknown, replace = (_key: string, part: unknown): unknown => part): string =>
  JSON.stringify(value, (key, given) => {
    const part = replace(key, given)
    return typeof part === 'bigint' ? `${mark}${part}` : part
  }).replace(marked, '$1')

/** Times as logs write them: dates, and numbers of seconds, milliseconds, microseconds or nanoseconds. */
import type { LoggedTime } from '../../report/log.js'
import { numeralAt } from './logJson.js'

/** A time since 1970. A number of milliseconds that large has no room for nanoseconds. */
export function dateOf(sinceEpochNs: bigint): LoggedTime {
  const nanoseconds = Number(sinceEpochNs % 1000n)
  return { time: Number(sinceEpochNs / 1000n) / 1000, ...(nanoseconds !== 0 && { nanoseconds }) }
}

/** Sorts by time. Both must have one. */
export const compareTimes = (one: LoggedTime, other: LoggedTime): number =>
  one.time! - other.time! || (one.nanoseconds ?? 0) - (other.nanoseconds ?? 0)

/** A decimal number times a power of ten, without the digits that remain behind the point. */
const scaled = (whole: string, fraction: string, exponent: number): bigint =>
  BigInt(whole + fraction.padEnd(exponent, '0').slice(0, exponent))

/**
 * The timestamp in a field; `undefined` for other values. A number's unit is inferred from its magnitude, and small
 * numbers are milliseconds.
 */
export function timeAt(fields: Readonly<Record<string, unknown>>, name: string): LoggedTime | undefined {
  const value = fields[name]
  if (typeof value === 'string' && /^\d{4}-\d\d-\d\d/.test(value)) {
    // `Date.parse` drops all digits after the milliseconds.
    const [written = '', fraction = ''] = /(?<=:\d\d:\d\d)[.,](\d+)/.exec(value) ?? []
    const milliseconds = Date.parse(value.replace(written, ''))
    return Number.isNaN(milliseconds) ? undefined : dateOf(BigInt(milliseconds) * 10n ** 6n + scaled('', fraction, 9))
  }
  const numeral = typeof value === 'string' ? value : numeralAt(fields, name)
  const [, whole, fraction = ''] = /^(\d+)(?:\.(\d+))?$/.exec(numeral ?? '') ?? []
  const number = whole === undefined ? value : Number(numeral)
  if (typeof number !== 'number' || !Number.isFinite(number) || number < 0) return undefined
  if (number < 1e9) return { time: number }
  const exponent = number > 1e17 ? 0 : number > 1e14 ? 3 : number > 1e11 ? 6 : 9
  return dateOf(scaled(whole ?? String(BigInt(number)), fraction, exponent))
}

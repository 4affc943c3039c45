/** Numbers and nouns in sentences, the same in reports, in the terminal and in drawings. */

/**
 * Formats a number: `1,234,567`, `0.4875`. Whole numbers are shown in full, others with four significant digits.
 * Rounding errors of a difference that is 0 are shown as 0.
 */
export function number(value: number): string {
  if (isRemainder(value)) return '0'
  const size = Math.abs(value)
  return size >= 1000 && size < most ? grouped(Math.round(value)) : rounded(value, 4)
}

/** Formats a number with the given number of significant digits, even a very small one such as a probability. */
export function rounded(value: number, digits: number): string {
  const short = Number(value.toPrecision(digits))
  return Math.abs(value) < most ? grouped(short) : short.toExponential()
}

/** Formats a number with a fixed number of decimal places, keeping trailing zeros: `7.10`. */
export function fixed(value: number, decimals: number): string {
  const text = value.toFixed(decimals)
  return grouped(Number(text) === 0 ? text.replace('-', '') : text)
}

/**
 * Formats a mean with its error: `6.98 ± 0.13`. The error has two digits, and the mean as many decimal places, but at
 * most `most`.
 */
export function withError(mean: number, error: number, most = 6): string {
  const decimals = Math.min(most, decimalsOf(error))
  return `${fixed(mean, decimals)} ± ${fixed(error, decimals)}`
}

/** Number of decimal places needed to show a margin of error with two significant digits. */
export const decimalsOf = (error: number): number => Math.max(0, Math.min(6, 1 - Math.floor(Math.log10(error))))

/** Numbers of this size or larger are written in exponential notation. */
const most = 1e15

/** Is the value a rounding error, such as 0.1 + 0.2 - 0.3? Such errors are small multiples of 2^-64. */
const isRemainder = (value: number): boolean => Math.abs(value) < 1e-12 && Number.isInteger(value * 2 ** 64)

/**
 * Inserts commas between groups of three digits. `toLocaleString` would be slow at its first call, because it loads its
 * tables.
 */
function grouped(value: number | string): string {
  const [whole, ...decimals] = String(value).split('.')
  return [whole.replace(/\B(?=(\d{3})+$)/g, ','), ...decimals].join('.')
}

/** Formats a count in a few characters, for text that changes all the time: `950`, `1.2 k`, `30 k`, `1.9 M`. */
export function compact(count: number): string {
  const units = ['', ' k', ' M', ' G']
  let value = count
  let unit = 0
  // A value that would be rounded to 1000 gets the next unit.
  while (Math.round(value) >= 1000 && unit < units.length - 1) {
    value /= 1000
    unit++
  }
  const digits = unit > 0 && value < 9.95 ? 1 : 0
  return `${fixed(value, digits)}${units[unit]}`
}

/** Formats a share: `45%`, `0.125%`. */
export const percent = (share: number, digits = 3): string => `${rounded(100 * share, digits)}%`

/** Formats a size in memory or on disk: `31 B`, `4.2 MB`. Units are powers of 1024, as in the option `--memory`. */
export function bytes(size: number): string {
  const units = ['B', 'KB', 'MB', 'GB', 'TB']
  const step = size < 1024 ? 0 : Math.min(units.length - 1, Math.floor(Math.log2(size) / 10))
  return `${rounded(size / 1024 ** step, 3)} ${units[step]}`
}

/** Formats a duration of real time: `420 ms`, `1.23 s`, `12 min 5 s`. */
export function duration(seconds: number): string {
  if (seconds < 0.001) return 'under 1 ms'
  if (seconds < 0.9995) return `${rounded(1000 * seconds, 3)} ms`
  if (seconds < 119.5) return `${rounded(seconds, 3)} s`
  const whole = Math.round(seconds)
  return `${number(Math.floor(whole / 60))} min ${whole % 60} s`
}

/**
 * Formats a moment of virtual time: `12.3 ms`, `1.234 s`.
 *
 * @param decimals maximum number of decimal places of the seconds
 */
export const moment = (milliseconds: number, decimals = 3): string =>
  milliseconds < 1000 ? `${rounded(milliseconds, decimals + 1)} ms` : `${inSeconds(milliseconds, decimals)} s`

/** Formats a time in a trace. All are in milliseconds, like the delays in the user's code: `8,000 ms`. */
export const inMs = (milliseconds: number): string => `${number(milliseconds)} ms`

/** Formats a moment of virtual time for a running clock. Trailing zeros are kept, so that its width does not change. */
export const clockTime = (milliseconds: number): string =>
  milliseconds < 1000 ? `${fixed(milliseconds, 2)} ms` : `${fixed(milliseconds / 1000, 5)} s`

const minutesPerDay = 1440

/** Formats a length of virtual time: `45 s`, `10 min`, `24 h`, `365 days`. */
export function timeSpan(milliseconds: number): string {
  const minutes = milliseconds / 60_000
  if (minutes < 2 || !Number.isInteger(minutes)) return `${inSeconds(milliseconds)} s`
  if (minutes >= 3 * minutesPerDay && minutes % minutesPerDay === 0) return `${number(minutes / minutesPerDay)} days`
  return minutes >= 120 && minutes % 60 === 0 ? `${number(minutes / 60)} h` : `${number(minutes)} min`
}

/** Returns milliseconds as a number of seconds, without the unit. */
export const inSeconds = (milliseconds: number, decimals = 3): string =>
  grouped(Number((milliseconds / 1000).toFixed(decimals)))

/**
 * Returns a number with its noun: `1 step`, `2 processes`. @param many plural; needed only if `one` does not end with
 * its noun, as in `state was`
 */
export const plural = (value: number, one: string, many?: string): string =>
  `${number(value)} ${value === 1 ? one : (many ?? pluralOf(one))}`

/** Formats a count out of a total: `3 of 10 runs`. */
export const outOf = (part: number, all: number, one: string): string => `${number(part)} of ${plural(all, one)}`

/** Returns the plural of a regular noun: `crashes`, `entries`. For the names that authors choose, see `names.ts`. */
export const pluralOf = (noun: string): string =>
  `${noun.replace(/(?<=[^aeiou])y$/, 'ie').replace(/(s|x|[cs]h)$/, '$1e')}s`

/** Returns a noun with its article: `a server`, `an instance`, `a user`, `an honest node`. */
export const withArticle = (noun: string): string => `${startsWithVowelSound(noun) ? 'an' : 'a'} ${noun}`

const startsWithVowelSound = (noun: string): boolean =>
  /^[A-Z]{2,}/.test(noun)
    ? /^[AEFHILMNORSX]/.test(noun)
    : /^(?:[aeiou]|hour|honest|honou?r|heir)/i.test(noun) && !/^(?:one|once|eu|uni(?!n)|us[aeu]|ut[ei])/i.test(noun)

/** Returns the text with a capital first letter. */
export const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

/** Returns the text with at most this number of characters: `candidate with a long na…`. */
export const shortened = (text: string, most: number): string =>
  text.length > most ? `${text.slice(0, most - 1).trimEnd()}…` : text

/** Joins names: `a`, `a and b`, `a, b and c`. */
export const listed = (names: readonly string[], last = 'and'): string =>
  names.length > 1 ? `${names.slice(0, -1).join(', ')} ${last} ${names[names.length - 1]}` : (names[0] ?? '')

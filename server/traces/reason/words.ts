/** Formats names and values for a reason. */

import { groupBy } from '../../wire/collections.js'
import { listed, number, plural, shortened } from '../../wire/text/amounts.js'
import { valueText } from '../../wire/text/values.js'

const maxValueChars = 48
export const mostNames = 4

/** Collapses a text to one line, and replaces backticks, which would end a code span. */
const inline = (text: string): string => text.replaceAll('`', "'").replace(/\s+/g, ' ')

export const code = (name: string): string => `\`${shortened(inline(name), maxValueChars)}\``

/** True if the value is too long to show without truncation. */
export const isLong = (value: unknown): boolean =>
  (Array.isArray(value) && value.length > maxValueChars) || valueText(value).length > maxValueChars

/** A value in a few words. @param ids names of the nodes, which need no quotes */
export function shortValue(value: unknown, ids: readonly string[]): string {
  const text = shortened(inline(typeof value === 'string' ? value : valueText(value)), maxValueChars)
  return typeof value === 'string' && !ids.includes(value) ? `"${text}"` : text
}

/**
 * A key with its value: "`term` 1". A long collection is shown by its size, which is more useful than its first items.
 */
export function keyWithValue(key: string, value: unknown, ids: readonly string[]): string {
  const size = Array.isArray(value)
    ? value.length
    : value instanceof Set || value instanceof Map
      ? value.size
      : undefined
  if (size === 0 || valueText(value) === '{}') return `nothing in ${code(key)}`
  const isCounted = size !== undefined && size > mostNames && isLong(value)
  return isCounted ? `${plural(size, 'item')} in ${code(key)}` : `${code(key)} ${shortValue(value, ids)}`
}

/** Joins names, abbreviating a long list: `a, b and 5 more`. */
export const few = (names: readonly string[], last = 'and'): string =>
  listed(names.length > mostNames ? [...names.slice(0, 2), `${number(names.length - 2)} more`] : names, last)

/** Groups items by the key that `textOf` returns, in order of first occurrence. */
export function groupsOf<T>(items: readonly T[], textOf: (item: T) => string): T[][] {
  return [...groupBy(items, textOf).values()]
}

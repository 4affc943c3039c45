/** Formats names and values for a reason. */

import { listed, number, plural, shortened } from '../../../common/util/amounts.js'
import { codedErrorText, stateText, valueText } from '../../../common/wording/values.js'
import type { InnerNodeView } from '../../semantics/index.js'

const maxValueChars = 48
const maxErrorChars = 120
export const maxNames = 4

/** Collapses a text to one line, and replaces backticks, which would end a code span. */
const inline = (text: string): string => text.replaceAll('`', "'").replace(/\s+/g, ' ')

export const code = (name: string): string => `\`${shortened(inline(name), maxValueChars)}\``

/** True if the value is too long to show without truncation. */
export const isLong = (value: unknown): boolean =>
  (Array.isArray(value) && value.length > maxValueChars) || valueText(value).length > maxValueChars

/** A value in a few words. @param ids names of the nodes, which need no quotes */
export function shortValue(value: unknown, ids: readonly string[]): string {
  const error = codedErrorText(value)
  if (error) return `"${shortened(inline(error), maxErrorChars)}"`
  const text = shortened(inline(typeof value === 'string' ? value : valueText(value)), maxValueChars)
  return typeof value === 'string' && !ids.includes(value) ? `"${text}"` : text
}

export const keyWithValue = (key: string, value: unknown, ids: readonly string[]): string =>
  sizeText(key, value) ?? `${code(key)} = ${shortValue(value, ids)}`

/** The size of an empty or a long collection, which is more useful than its first items. */
export function sizeText(key: string, value: unknown): string | undefined {
  const size = Array.isArray(value)
    ? value.length
    : value instanceof Set || value instanceof Map
      ? value.size
      : undefined
  if (size === 0 || valueText(value) === '{}') return `nothing in ${code(key)}`
  const isCounted = size !== undefined && size > maxNames && isLong(value)
  return isCounted ? `${plural(size, 'item')} in ${code(key)}` : undefined
}

/** Joins names, abbreviating a long list: `a, b and 5 more`. */
export const few = (names: readonly string[], last = 'and'): string =>
  listed(names.length > maxNames ? [...names.slice(0, 2), `${number(names.length - 2)} more`] : names, last)

/** Groups items by the key that `textOf` returns, in order of first occurrence. */
export function groupsOf<T>(items: readonly T[], textOf: (item: T) => string): T[][] {
  return [...Map.groupBy(items, textOf).values()]
}

// Short names for the state of a node. For parallel states, only the relevant regions are named.

/** Splits the text of a state into one path per parallel region, such as `role.leader`. */
const pathsOf = (text: string): string[] => text.split(' | ')

/** The state of a crashed node. It is not in backticks, because no machine has it. */
export const down = 'down'

/** The names of states, keys and events that a text shows. */
export const namesIn = (text: string) => text.match(new RegExp(`\`.*?\`|\\b${down}\\b`, 'g'))

/** Comparison key of a node's state. Unlike {@link placeText}, it is never truncated. */
export const placeKey = ({ up, present, value }: InnerNodeView): string =>
  up ? `up ${stateText(value)}` : present ? down : 'absent'

/**
 * Names a node's state: "`leader`", "down".
 *
 * @param isOfInterest selects the parallel regions to name. If it selects none, all are named.
 */
export function placeText(node: InnerNodeView, isOfInterest: (path: string) => boolean = () => true): string {
  if (!node.up) return placeKey(node)
  const text = stateText(node.value)
  return text ? code(pathsOf(text).filter(isOfInterest).join(' | ') || text) : 'up'
}

/** A filter for the state paths in which the given nodes differ. */
export const differingIn =
  (nodes: readonly InnerNodeView[]) =>
  (path: string): boolean =>
    nodes.some(({ up, value }) => up && !pathsOf(stateText(value)).includes(path))

/** A filter for the paths in the same region as the given states: `role.follower` for `role.leader`. */
export const besides =
  (names: readonly string[]) =>
  (path: string): boolean =>
    names.flatMap(pathsOf).some((name) => path.startsWith(name.slice(0, name.lastIndexOf('.') + 1)))

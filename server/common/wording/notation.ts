/** Data in JavaScript's notation, as Node.js prints it: `{ a: [ 1, 'two' ] }`. */

import { type Compound, type Datum, type Entry, isCompound } from '../report/display.js'
import { number } from '../util/amounts.js'

/** Data that is no wider than this stays in one line. */
export const lineColumns = 100

/** Limits for a value's text: its characters, and its levels of nesting. */
export const maxTextLength = 20_000
export const maxTextDepth = 6

/** The opening bracket with its label, and the closing bracket. */
function bracketsOf({ kind, label }: Compound): [string, string] {
  const [open, close] = kind === 'array' ? '[]' : '{}'
  return [label ? `${label} ${open}` : open, close]
}

/** What stands before the value of an entry. */
export const keyText = ({ kind }: Compound, { key }: Entry): string =>
  key ? `${key.text}${kind === 'map' ? ' => ' : ': '}` : ''

const moreOf = ({ omitted }: Compound): string[] => (omitted > 0 ? [`… ${number(omitted)} more`] : [])

/** Data in one line. @param depth number of levels that are written out. Deeper ones are `{…}` */
export function lineOf(datum: Datum, depth = Number.POSITIVE_INFINITY): string {
  if (!isCompound(datum)) return datum.text
  const [open, close] = bracketsOf(datum)
  if (datum.entries.length + datum.omitted === 0) return open + close
  if (depth === 0) return `${open}…${close}`
  const entries = datum.entries.map((entry) => keyText(datum, entry) + lineOf(entry.value, depth - 1))
  return `${open} ${[...entries, ...moreOf(datum)].join(', ')} ${close}`
}

/** Data in as many lines as it needs, within the limits. */
export const notationOf = (datum: Datum): string => limited(linesOf(datum, maxTextDepth))

/** Cuts a text at the limit, and says so. */
export function limited(text: string): string {
  const left = text.length - maxTextLength
  return left > 0 ? `${text.slice(0, maxTextLength)}\n… ${left} characters left out …` : text
}

/** @param taken columns of the first line that are already in use */
function linesOf(datum: Datum, depth: number, margin = '', taken = 0): string {
  const line = lineOf(datum, depth)
  if (!isCompound(datum) || depth === 0 || taken + line.length <= lineColumns) return line
  const inner = `${margin}  `
  const entries = datum.entries.map((entry) => {
    const key = keyText(datum, entry)
    return key + linesOf(entry.value, depth - 1, inner, inner.length + key.length)
  })
  const isFlat = datum.entries.every(({ key, value }) => !key && !isCompound(value))
  const lines = [...(isFlat ? filled(entries, lineColumns - inner.length) : entries), ...moreOf(datum)]
  const [open, close] = bracketsOf(datum)
  return `${open}\n${lines.map((each) => inner + each).join(',\n')}\n${margin}${close}`
}

/** Puts as many items on each line as fit. */
function filled(items: readonly string[], columns: number): string[] {
  const lines: string[] = []
  for (const item of items) {
    const joined = `${lines.at(-1)}, ${item}`
    if (lines.length > 0 && joined.length < columns) lines[lines.length - 1] = joined
    else lines.push(item)
  }
  return lines
}

/** Text of a table's cell: a string without quotes, a list of atoms without brackets. `undefined` for deeper data. */
export function cellText(datum: Datum): string | undefined {
  if (!isCompound(datum)) return datum.plain ?? datum.text
  if (datum.kind !== 'array' || datum.omitted > 0) return undefined
  if (datum.entries.length === 0) return '—'
  const items = datum.entries.map(({ value }) => (isCompound(value) ? '' : (value.plain ?? value.text)))
  // Without quotes, one could not count items that are empty or contain the separator.
  return items.every((item) => item !== '' && !item.includes(', ')) ? items.join(', ') : undefined
}

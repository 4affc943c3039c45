/** Text in the columns of a terminal. Hangul, Han, Kana and most emoji take two columns, combining marks none. */
import { once } from 'es-toolkit'
import stringWidth from 'string-width'
import { withSigns } from '../util/printable.js'

/** Splits a text into the characters that a reader sees. */
const characters = once(() => new Intl.Segmenter('en', { granularity: 'grapheme' }))

/** Fast path: most text has only single-width characters, and needs no Unicode width tables. */
const isPlain = (text: string): boolean =>
  /^[\x20-\x7e\xa1-\xac\xae-\u02ff\u2010-\u2027\u2190-\u22ff\u2500-\u25fc\u2713\u2717]*$/.test(text)

/** Display width of a text once its control characters are made visible. */
export const columnsOf = (text: string): number => (isPlain(text) ? text.length : stringWidth(withSigns(text)))

/** Splits a text into one string per terminal column. A wide character is followed by an empty string. */
export function cellsOf(text: string): string[] {
  if (isPlain(text)) return [...text]
  const cells: string[] = []
  for (const { segment } of characters().segment(withSigns(text))) {
    const columns = columnsOf(segment)
    if (columns === 0) cells[Math.max(0, cells.length - 1)] = (cells.at(-1) ?? '') + segment
    else cells.push(segment, ...Array.from({ length: columns - 1 }, () => ''))
  }
  return cells
}

const space = (text: string, width: number): string => ' '.repeat(Math.max(0, width - columnsOf(text)))

/** Left-aligns a text by padding it with spaces. */
export const toLeft = (text: string, width: number): string => withSigns(text) + space(text, width)

/** Right-aligns a text by padding it with spaces. */
export const toRight = (text: string, width: number): string => space(text, width) + withSigns(text)

/** Shortens a text at its end. @param width in columns */
export function cut(text: string, width: number): string {
  if (columnsOf(text) <= width) return text
  const cells = cellsOf(text).slice(0, Math.max(0, width - 1))
  // Do not split a wide character.
  if (cells.length > 0 && columnsOf(cells.join('')) > cells.length) cells.pop()
  return `${cells.join('')}…`
}

/** Shortens a text in its middle, because its beginning and its end distinguish it from other texts. */
export function cutInside(text: string, width: number): string {
  const cells = cellsOf(text)
  if (cells.length <= width) return text
  const end = Math.floor((width - 1) / 2)
  return `${cells.slice(0, width - 1 - end).join('')}…${cells.slice(cells.length - end).join('')}`
}

/**
 * Tables of numbers as text.
 * Lines of a table. The first column is aligned to the left, the others to the right.
 */
export function tableLines(rows: readonly (readonly string[])[]): string[] {
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => columnsOf(row[column]))))
  return rows.map((row) => {
    const cells = row.map((cell, column) => (column === 0 ? toLeft(cell, widths[0]) : toRight(cell, widths[column])))
    return `  ${cells.join('  ')}`.trimEnd()
  })
}

/** Layout of text: colours and width. */

import type { Trace } from '../report/trace/trace.js'
import { printable, withSigns } from '../util/printable.js'
import { columnsOf } from './columns.js'

/** Colours of a terminal, or none. Each function takes text without colours, and returns it as one line. */
export interface Style {
  bold(text: string): string
  dim(text: string): string
  good(text: string): string
  bad(text: string): string
  open(text: string): string
}

const between = (on: number, off: number) => (text: string) => `\x1b[${on}m${withSigns(text)}\x1b[${off}m`

/** Text without any escape sequences. */
export const plain: Style = { bold: withSigns, dim: withSigns, good: withSigns, bad: withSigns, open: withSigns }

/** ANSI escape sequences, as every terminal knows them. */
export const coloured: Style = {
  bold: between(1, 22),
  dim: between(2, 22),
  good: between(32, 39),
  bad: between(31, 39),
  open: between(33, 39),
}

/** The sign before a verdict. A violation has a cross, even if it was expected. */
export const marks = { good: '✓', bad: '✗', open: '?' } as const

/** The sequences of {@link coloured}. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are what it looks for
const colours = /(\x1b\[(?:1|2|22|3[1239])m)/

/** Transforms the text between a style's colour escapes, and leaves the escapes intact. */
export const betweenColours = (text: string, style: Style, changed: (part: string) => string): string =>
  style === plain
    ? changed(text)
    : text
        .split(colours)
        .map((part, index) => (index % 2 === 0 ? changed(part) : part))
        .join('')

/**
 * Joins lines and escapes control characters. All report text passes through here, so user data cannot inject terminal
 * commands.
 */
export const linesText = (lines: readonly string[], style: Style): string =>
  lines.map((line) => betweenColours(line, style, printable)).join('\n')

/** As {@link linesText}, with an empty line between blocks of lines. */
export const blocksText = (blocks: readonly (readonly string[])[], style: Style): string =>
  blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => linesText(lines, style))
    .join('\n\n')

export interface Layout {
  readonly style: Style
  /** Maximum width, in columns. Longer lines are broken between words, and wider pictures are left out. */
  readonly width: number
  /**
   * True to show everything in a report, false for what the editor shows at first. `undefined` where the user cannot ask
   * for more: then only some numbers and sub-expressions are left out.
   */
  readonly verbose?: boolean
  /** Was this counterexample printed while its check was running? Then a report only refers to it. */
  readonly isPrinted?: (trace: Trace) => boolean
  /** The file that the heading of the report names. Places in it need only their lines. */
  readonly file?: string
  /** The place of an earlier check that has drawn the same run, apart from the numbers of its nodes. */
  readonly drawnAt?: (trace: Trace) => string | undefined
}

/** Default width: wide enough for most pictures, and still readable. */
export const widest = 110

/** Layout for viewers whose abilities are unknown. */
export const plainLayout: Layout = { style: plain, width: widest }

/** Spaces at which a line may end: all but those between a number and its unit. */
const gaps = / (?!(?:(?<=\d )(?:ms|s|min|h|KB|MB|GB)\b))/

/**
 * Breaks a text between words.
 * @param first text at the start of the first line
 * @param rest text at the start of the other lines
 */
export function wrap(text: string, width: number, first = '', rest = first): string[] {
  const lines: string[] = []
  let line = withSigns(first)
  let empty = true
  for (const word of withSigns(text).split(gaps)) {
    if (!empty && columnsOf(line) + 1 + columnsOf(word) > width) {
      lines.push(line)
      line = rest
      empty = true
    }
    line += empty ? word : ` ${word}`
    empty = false
  }
  return [...lines, line]
}

/** Minimum width of a text beside a name. */
const minTextColumns = 40

/** Hanging indent for text that follows `margin`: the margin's width, or 6 columns if that leaves too little room. */
export const indentAfter = (margin: string, width: number): string =>
  ' '.repeat(width - columnsOf(margin) < minTextColumns ? 6 : columnsOf(margin))

/** Makes `String(report)` its text. The method is not enumerable, so the report stays plain data. */
export const withText = <Report extends object>(report: Report, textOf: (report: Report) => string): Report =>
  Object.defineProperty(report, 'toString', { value: () => textOf(report), configurable: true, writable: true })

/** Breaks the paragraphs of a schedule into lines, in pixels or in the columns of a terminal. No statement is cut. */
import { sumOf } from '../../../util/collections.js'
import { l10n } from '../../../util/l10n.js'
import type { Entry, Grid, Paragraph, Tone } from './entries.js'

/** `head` and `cell` are parts of a table, and `title` stands above it. */
export type Look = Tone | 'title' | 'head' | 'cell'

export interface Piece {
  readonly look: Look
  readonly text: string
  readonly x: number
  /** For a part of a table: the width of its column, which begins {@link Metrics.padding} before `x`. */
  readonly width?: number
}

export type Line = readonly Piece[]

export interface Metrics {
  readonly measure: (text: string, look: Look) => number
  /** Between the text of a cell and each of its borders. */
  readonly padding: number
}

export const isCode = (look: Look): boolean => /^(statement|resumed|result|head|cell)$/.test(look)

const maxRows = 6
/** Only a statement may be longer: a value can fill pages. */
const maxLines = 6
const maxCellCharacters = 38

/** Spaces at which a line may end: not beside an arrow, after the sign of a row, or inside `line 7`. */
const gaps = /(?<!→|[+−]|\bline|\bstep) (?!→)/

/** The space before a clause of SQL. */
const clauses =
  / (?=(?:from|where|set|values|select|returning|union|limit|having|(?:order|group) by|on conflict|for (?:no key |key )?(?:update|share)|(?:(?:left|right|inner|cross) )?join)\b)(?<!\b(?:left|right|inner|cross|delete|distinct) )/i

export function linesOf(paragraphs: readonly Paragraph[], width: number, metrics: Metrics): Line[] {
  return paragraphs.flatMap((paragraph): Line[] => {
    if ('grids' in paragraph) return gridLines(paragraph.grids, width, metrics)
    const { tone: look, text } = paragraph
    const measure = (part: string) => metrics.measure(part, look)
    if (look === 'resumed') return [[{ look, text: cutTo(`… ${text}`, width, measure), x: 0 }]]
    const indent = isCode(look) ? measure('  ') : 0
    const parts = look === 'statement' ? text.split(clauses) : [text]
    const lines = filled(parts, (line, at) => measure(line) + (at > 0 ? indent : 0) <= width)
    if (look !== 'statement' && lines.length > maxLines)
      lines.push(cutTo(lines.splice(maxLines - 1).join(' '), width - indent, measure))
    return lines.map((line, at) => [{ look, text: line, x: at > 0 ? indent : 0 }])
  })
}

/** Breaks between the parts if possible, then between words, and then inside a word. */
function filled(parts: readonly string[], fits: (line: string, index: number) => boolean): string[] {
  const lines: string[] = []
  const append = (text: string, gap: string): boolean => {
    const longer = `${lines.at(-1)}${gap}${text}`
    const isFitting = lines.length > 0 && fits(longer, lines.length - 1)
    if (isFitting) lines[lines.length - 1] = longer
    return isFitting
  }
  const begin = (text: string): boolean => fits(text, lines.length) && lines.push(text) > 0
  for (const part of parts) {
    if (append(part, ' ') || begin(part)) continue
    for (const [at, word] of part.split(gaps).entries()) {
      if ((at > 0 && append(word, ' ')) || begin(word)) continue
      for (const [index, character] of [...word].entries())
        if (index === 0 || !append(character, '')) lines.push(character)
    }
  }
  return lines
}

function cutTo(text: string, width: number, measure: (text: string) => number): string {
  if (measure(text) <= width) return text
  let start = ''
  for (const character of text) {
    if (measure(`${start}${character}…`) > width) break
    start += character
  }
  return `${start.trimEnd()}…`
}

/** Tables stand side by side as long as they fit. */
function gridLines(grids: readonly Grid[], width: number, metrics: Metrics): Line[] {
  const lines: Piece[][] = []
  let [top, left] = [0, 0]
  for (const grid of grids) {
    // A result follows an arrow, also if it is a table.
    if (grid.title === undefined) {
      lines[top] = [{ look: 'result', text: '→', x: left }]
      left += metrics.measure('→ ', 'result')
    }
    const own = tableLines(grid, grid.title === undefined ? width - left : width, metrics)
    const right = ({ x, text, look, width }: Piece) => x + (width ?? metrics.measure(text, look))
    const needed = Math.max(...own.flat().map(right))
    if (left + needed > width && grid.title !== undefined) [top, left] = [lines.length, 0]
    for (const [at, line] of own.entries())
      lines[top + at] = [...(lines[top + at] ?? []), ...line.map((piece) => ({ ...piece, x: piece.x + left }))]
    left += needed + 3 * metrics.padding
  }
  return lines
}

function tableLines({ title, columns, rows, ranking }: Grid, width: number, { measure, padding }: Metrics): Line[] {
  const note = (look: Look, text: string): Line => [{ look, text, x: 0 }]
  const heading = title === undefined ? [] : [note('title', title)]
  if (rows.length === 0) return [...heading, note('quiet', l10n.t('no rows'))]
  const ofCell = (text: string) => measure(text, 'cell')
  const rest = ofCell('…') + 2 * padding
  const widest = Math.min(ofCell('x'.repeat(maxCellCharacters)), width - rest - 3 * padding)
  const cells = [columns, ...rows.slice(0, maxRows)].map((row) => row.map((text) => cutTo(text, widest, ofCell)))
  const widths = columns.map((_, at) => Math.max(...cells.map((row) => ofCell(row[at]))) + 2 * padding)
  const kept = [...ranking]
  const total = () => sumOf(kept, (at) => widths[at]) + (kept.length < columns.length ? rest : 0) + padding / 2
  while (kept.length > 1 && total() > width) kept.pop()
  kept.sort((a, b) => a - b)
  const body = cells.map((row, index) => {
    const shown = kept.map((at) => ({ text: row[at], width: widths[at] }))
    if (kept.length < columns.length) shown.push({ text: '…', width: rest })
    return shown.map(
      (cell, at): Piece => ({
        ...cell,
        look: index === 0 ? 'head' : 'cell',
        x: padding + sumOf(shown.slice(0, at), (each) => each.width),
      }),
    )
  })
  const more = rows.length > maxRows ? [note('quiet', l10n.t('{0} of {1} rows', maxRows, rows.length))] : []
  return [...heading, ...body, ...more]
}

/** An entry on one line, for the panel and for screen readers. */
export const entryText = ({ paragraphs }: Entry): string =>
  paragraphs
    .map((each) => ('text' in each ? each.text : each.grids.map(gridText).join(' ')))
    .join(' · ')
    .replaceAll(' · →', ' →')

const gridText = ({ title = '→', columns, rows }: Grid): string =>
  `${title} ${rows.map((row) => `(${row.map((cell, at) => `${columns[at]} ${cell}`).join(', ')})`).join(', ')}`

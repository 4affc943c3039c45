/** The display of a value as text. */

import type { Datum, DisplayedTable, Form, ValueOutput } from '../report/display.js'
import { number, plural } from '../util/amounts.js'
import { printableLines } from '../util/printable.js'
import { cellText, lineOf, notationOf } from '../wording/notation.js'
import { machineLines } from './card.js'
import { columnsOf, toLeft, toRight } from './columns.js'
import { type Layout, linesText, plainLayout, wrap } from './style.js'

/** A column is not made narrower than this to fit a table into the width. */
const minColumnWidth = 16
const gap = '  '

/** A machine as its outline, a table in aligned columns. The text does not end with a line break. */
export function formText(form: Form, layout: Layout = plainLayout): string {
  const { style } = layout
  switch (form.form) {
    case 'text':
      return form.text
    case 'machine':
      return linesText([style.bold(form.name), ...machineLines(form.outline, '  ')], style)
    case 'table':
      return linesText(recordLines(form, layout), style)
    case 'tree':
      return notationOf(form.root)
  }
}

/** A value for a terminal, with its control characters made visible. */
export const displayText = ({ text, display }: ValueOutput, layout?: Layout): string =>
  display?.form === 'machine' || display?.form === 'table'
    ? formText(display, layout)
    : printableLines(display?.text ?? text)

function recordLines({ columns, rows, omitted }: DisplayedTable, { style, width }: Layout): string[] {
  const titles = columns.map(({ title }) => title)
  const texts = rows.map((row) => row.map(textOf))
  const needed = titles.map((_, at) => Math.max(...[titles, ...texts].map((row) => columnsOf(row[at]))))
  const room = fitted(needed, width - gap.length * (columns.length - 1))
  const wrapped = [titles, ...texts].map((row) => row.map((text, at) => wrap(text, room[at])))
  // A word that is longer than its room widens the column.
  const widths = titles.map((_, at) => Math.max(...wrapped.flatMap((row) => row[at].map(columnsOf))))
  const [head, ...body] = wrapped.map((row) =>
    Array.from({ length: Math.max(...row.map((lines) => lines.length)) }, (_, line) =>
      row
        .map((lines, at) => (columns[at].isNumeric ? toRight : toLeft)(lines[line] ?? '', widths[at]))
        .join(gap)
        .trimEnd(),
    ),
  )
  return [
    ...head.map(style.bold),
    style.dim(widths.map((each) => '─'.repeat(each)).join(gap)),
    ...body.flat(),
    ...(omitted > 0 ? [style.dim(`The first ${number(rows.length)} of ${plural(rows.length + omitted, 'row')}.`)] : []),
  ]
}

const textOf = (cell: Datum | null): string => (cell ? (cellText(cell) ?? lineOf(cell, 2)) : '')

/** Narrows the widest columns until all fit. */
function fitted(widths: readonly number[], room: number): number[] {
  let most = Math.min(room, Math.max(...widths))
  const limited = () => widths.map((width) => Math.min(width, Math.max(most, minColumnWidth)))
  while (most > minColumnWidth && limited().reduce((sum, width) => sum + width) > room) most--
  return limited()
}

/** A check of several protocols as text: the table, its footnotes, and the reports that are not as expected. */

import { type CheckTable, checksOf } from '../report/checkTable.js'
import { type ShortVerdict, type WordedRow, type WordedTable, wordedTable } from '../wording/blocks/checkTable.js'
import { draw } from './blocks.js'
import { briefReportText } from './briefReport.js'
import { columnsOf, toLeft } from './columns.js'
import { reportText } from './report.js'
import { blocksText, type Layout, marks, plainLayout, type Style, wrap } from './style.js'

/** If the table is too wide, a longer name of a property is wrapped. */
const maxHeadColumns = 24
const gap = '   '

interface Entry {
  readonly text: string
  readonly colour?: keyof Style
}

/** The text does not end with a line break. A verbose layout has the reports of all rows. */
export function checkTableText(table: CheckTable, layout: Layout = plainLayout): string {
  const reports = checksOf(table).flatMap((report) => {
    if (layout.verbose) return reportText(report, layout)
    return report.asExpected ? [] : briefReportText(report, layout)
  })
  return [tableAloneText(table, layout), ...reports].join('\n\n')
}

export function tableAloneText(table: CheckTable, layout: Layout): string {
  const { style, width } = layout
  const worded = wordedTable(table)
  const footnotes = worded.footnotes.flatMap((text, index) => wrap(text, width, `  [${index + 1}] `, '      '))
  const unwrapped = gridsOf(worded, layout, width)
  const [first, ...others] = unwrapped.length === 1 ? unwrapped : gridsOf(worded, layout, maxHeadColumns)
  return blocksText([[...draw([worded.heading], layout), ...first], ...others, footnotes.map(style.dim)], style)
}

/** The lines of the table. Columns that do not fit into the width continue in a further grid. */
function gridsOf({ columns, rows }: WordedTable, { style, width }: Layout, headColumns: number): string[][] {
  const heads = (columns.length > 0 ? columns : ['']).map((name) => (name ? wrap(name, headColumns) : []))
  const names = rows.map(({ row, footnotes }) => ({ text: row.protocol + cited(footnotes) }))
  const grids: Column[][] = [[]]
  const side = columnOf([], names)
  for (const [index, head] of heads.entries()) {
    const entries = rows.map((row) => entryOf(row, index))
    const column = columnOf(head, entries)
    const used = [side, ...grids.at(-1)!, column].reduce((sum, each) => sum + gap.length + each.width, 0)
    if (used > width && index > 0) grids.push([])
    grids.at(-1)!.push(column)
  }
  return grids.map((grid) => linesOf([side, ...grid], style))
}

interface Column {
  readonly head: readonly string[]
  readonly entries: readonly Entry[]
  readonly width: number
}

const columnOf = (head: readonly string[], entries: readonly Entry[]): Column => ({
  head,
  entries,
  width: Math.max(...[...head, ...entries.map(({ text }) => text)].map(columnsOf)),
})

function linesOf(columns: readonly Column[], style: Style): string[] {
  const height = Math.max(...columns.map(({ head }) => head.length))
  const texts = columns.map(({ head, entries, width }, at) => {
    const above = Array.from(
      { length: height },
      (_, line): Entry => ({ text: head[line - height + head.length] ?? '' }),
    )
    return [...above, ...entries].map(({ text, colour }) => {
      const padded = toLeft(text, at < columns.length - 1 ? width : 0)
      return colour ? style[colour](padded) : padded
    })
  })
  return texts[0].map((_, line) => `  ${texts.map((column) => column[line]).join(gap)}`.trimEnd())
}

export function entryOf({ cells, whole }: WordedRow, column: number): Entry {
  const cell = whole ? (column === 0 ? whole : undefined) : cells[column]
  if (typeof cell === 'object') return verdictEntry(cell)
  return { text: cell ? '…' : '–', colour: 'dim' }
}

/** An expected violation keeps its sign, but has no alarming colour. */
const verdictEntry = ({ tone, text, surprise, footnotes }: ShortVerdict): Entry => ({
  text: `${tone ? `${marks[tone]} ` : ''}${text}${cited(footnotes)}${surprise && ` ← ${surprise}`}`,
  colour: tone === 'bad' && !surprise ? undefined : tone,
})

export const cited = (footnotes: readonly number[]): string =>
  footnotes.length > 0 ? ` [${footnotes.join(', ')}]` : ''

/** A schedule in characters: a column for each run, and a row for each statement. */

import type { Trace } from '../report/trace/trace.js'
import { withSigns } from '../util/printable.js'
import { placeOf } from '../wording/trace/schedule/callTexts.js'
import { contentsAt } from '../wording/trace/schedule/contents.js'
import { type Paragraph, say } from '../wording/trace/schedule/entries.js'
import { hasSchedule } from '../wording/trace/schedule/hasSchedule.js'
import { type Line, type Look, linesOf } from '../wording/trace/schedule/lines.js'
import { scheduleOf } from '../wording/trace/schedule/schedule.js'
import { startOf, stateAfter } from '../wording/trace/stepNumbers.js'
import { loopTexts } from '../wording/trace/traceTexts.js'
import { columnsOf, toLeft } from './columns.js'
import { type Layout, plain, type Style } from './style.js'
import { rowNumbers, rulesBefore, type TraceRow } from './traceRows.js'

const runColumns = { least: 20, most: 64 }
const border = ' │ '
/** The list of steps shows the end of a longer trace. */
const maxRows = 100

const metrics = { measure: columnsOf, padding: 1.5 }

const styles: { readonly [look in Look]?: keyof Style } = {
  resumed: 'dim',
  quiet: 'dim',
  head: 'dim',
  title: 'bold',
  end: 'bold',
  change: 'good',
  wait: 'open',
  fault: 'bad',
}

/** @returns `undefined` if the trace has no schedule, or if that would not be legible */
export function scheduleLines(trace: Trace, all: readonly TraceRow[], layout: Layout): string[] | undefined {
  if (!hasSchedule(trace)) return undefined
  const { style } = layout
  const { columns, entries } = scheduleOf(trace)
  const rows = all.filter(({ folded, last }) => folded || entries.has(last))
  const margin = Math.max(1, ...rows.map((row) => rowNumbers(trace, row).length))
  const places = Math.max(0, ...[...entries.keys()].map((step) => columnsOf(placeOf(entries.get(step)))))
  const room = Math.floor((layout.width - margin - border.length - places) / columns.length) - border.length
  if (room < runColumns.least || rows.length > maxRows) return undefined

  const cellsIn = (step: number, column: number, width: number) =>
    (entries.get(step) ?? []).flatMap((each) =>
      each.column === column ? linesOf(each.paragraphs, width, metrics) : [],
    )
  const widths = columns.map(({ name }, column) => {
    const lines = [...entries.keys()].flatMap((step) => cellsIn(step, column, Math.min(room, runColumns.most)))
    return Math.max(columnsOf(name), ...lines.map((line) => columnsOf(lineText(line, plain))))
  })
  const rowText = (number: string, cells: readonly (Line | undefined)[], place = '') => {
    const texts = cells.map(
      (line = [], at) => lineText(line, style) + ' '.repeat(Math.max(0, widths[at] - columnsOf(lineText(line, plain)))),
    )
    return [style.dim(number.padStart(margin)), ...texts, place && style.dim(place)].join(border).trimEnd()
  }
  const block = (paragraphs: readonly Paragraph[], number = '') =>
    linesOf(paragraphs, layout.width - margin - border.length, metrics).map(
      (line, at) => `${style.dim((at === 0 ? number : '').padStart(margin))}   ${lineText(line, style)}`,
    )
  const rule = (text: string) => block([say('quiet', `── ${text} ──`)])
  const rowLines = (row: Pick<TraceRow, 'first' | 'last'> & Partial<TraceRow>): string[] => {
    const { folded, first, last, step } = row
    const number = rowNumbers(trace, row)
    if (step && (folded || first < last)) return block([say('quiet', folded ?? step.text)], number)
    // The initial contents stand above the table.
    const across = last > 0 && entries.get(last)?.find(({ column }) => column === undefined)
    const cells = columns.map((_, column) => cellsIn(last, column, Math.min(room, runColumns.most)))
    const lines = Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, at) => {
      const line = cells.map((cell) => cell[at])
      return at === 0 ? rowText(across ? '' : number, line, placeOf(entries.get(last))) : rowText('', line)
    })
    return [...(across ? block(across.paragraphs, number) : []), ...lines]
  }
  const contents = (title: string, step: number) => {
    const lines = block(contentsAt(trace, step))
    return lines.length > 0 ? [...block([say('quiet', title)]), ...lines] : []
  }
  const loop = loopTexts(trace)
  const table = [
    rowText(
      '',
      columns.map(({ name }) => [{ look: 'title', text: name, x: 0 }]),
    ),
    `${['─'.repeat(margin), ...widths.map((width) => '─'.repeat(width))].join('─┼─')}─┤`,
    ...rowLines({ first: 0, last: 0 }),
    ...all.flatMap((row) => [...rulesBefore(trace, row).flatMap(rule), ...(rows.includes(row) ? rowLines(row) : [])]),
    ...(loop ? rule(loop.ends) : []),
  ]
  const blocks = [
    contents(startOf(trace), 0),
    table,
    contents(stateAfter(trace, trace.steps.length), trace.steps.length),
  ]
  return blocks.flatMap((lines) => (lines.length > 0 ? ['', ...lines] : [])).slice(1)
}

/** The cells of a table stand between bars. */
function lineText(line: Line, style: Style): string {
  let [text, used] = ['', 0]
  for (const [at, { look, text: own, x, width }] of line.entries()) {
    const start = width === undefined ? x : x - metrics.padding
    const shown = width === undefined ? own : toLeft(own, width - 2 * metrics.padding)
    const painted = styles[look] ? style[styles[look]](shown) : withSigns(shown)
    const isLast = line[at + 1]?.x !== x + (width ?? 0)
    const [before, after] = width === undefined ? ['', ''] : ['| ', isLast ? ' |' : ' ']
    const gap = Math.max(0, Math.round(start) - used)
    text += `${' '.repeat(gap)}${before}${painted}${after}`
    used += gap + columnsOf(before + shown + after)
  }
  return text
}

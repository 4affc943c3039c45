/** Geometry of a schedule: a column for each run, and rows as high as their texts. Does not use the DOM. */

import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { placeOf } from '../../../../server/common/wording/trace/schedule/callTexts.js'
import { type Entry, type Schedule, say } from '../../../../server/common/wording/trace/schedule/entries.js'
import { isCode, type Line, linesOf, type Metrics } from '../../../../server/common/wording/trace/schedule/lines.js'
import { type Measure, measureCodeAt } from '../../textWidth.js'
import { gutter } from '../geometry/lanes.js'
import type { Frame } from '../geometry/layout.js'
import { loopOf } from '../geometry/loop.js'
import { type Slot, slotOfSteps } from '../reading/slots.js'
import { linesOf as wordsOf } from '../reading/stepTexts.js'
import type { View } from '../reading/view.js'

/** In CSS pixels, as are all sizes below. */
export const linePx = 17
/** Above and below the texts of a row. */
export const rowPaddingPx = 5
/** Left of the texts of a column, where its bars are. */
export const insetPx = 16
export const cellPaddingPx = 6
export const columnPx = { least: 200, ample: 330 }

export interface Block {
  readonly x: number
  /** Number of the lines of its row that come before it. */
  readonly offset: number
  readonly lines: readonly Line[]
  readonly isAcross: boolean
}

export interface ScheduleLayout extends Frame {
  /** By row. */
  readonly blocks: readonly (readonly Block[])[]
  /** By row: the line of the user's code. */
  readonly places: readonly string[]
  /** By the index of a run in the schedule, the left edge of its column; `undefined` if that is hidden. */
  readonly lefts: readonly (number | undefined)[]
  /** Where the columns end. */
  readonly right: number
}

/** @param measure at 11 pixels, whereas the texts have 12 */
export const metricsOf = (measure: Measure): Metrics => ({
  padding: cellPaddingPx,
  measure: (text, look) =>
    isCode(look) ? measureCodeAt(12)(text) : measure(text) * (look === 'end' || look === 'title' ? 1.2 : 12 / 11),
})

export function scheduleLayout(
  trace: Trace,
  schedule: Schedule,
  { slots, nodes }: View,
  available: number,
  measure: Measure,
): ScheduleLayout {
  const entriesIn = (slot: Slot): readonly Entry[] =>
    (slot.kind === 'step' && schedule.entries.get(slot.said?.step ?? slot.last)) || [
      { step: slot.last, column: undefined, paragraphs: [say('quiet', wordsOf(slot, trace)[0])] },
    ]
  const entries = slots.map(entriesIn)
  const places = entries.map(placeOf)
  const margin = places.reduce((most, place) => Math.max(most, measure(place) + 14), 0)
  const columns = schedule.columns.filter(({ node }) => nodes.some(({ id }) => id === node))
  const each = Math.max(columnPx.least, Math.floor((available - gutter - margin) / Math.max(1, columns.length)))
  const right = gutter + each * columns.length
  const width = Math.max(available, Math.floor(right + margin))
  const lefts = schedule.columns.map((run) =>
    columns.includes(run) ? gutter + each * columns.indexOf(run) : undefined,
  )
  const metrics = metricsOf(measure)
  const blocks = entries.map((row) => {
    const used = new Map<number | undefined, number>()
    return row.flatMap(({ column, paragraphs }): Block[] => {
      const left = column === undefined ? gutter : lefts[column]
      if (left === undefined) return []
      const lines = linesOf(paragraphs, (column === undefined ? width - gutter : each) - insetPx - 6, metrics)
      const offset = used.get(column) ?? used.get(undefined) ?? 0
      used.set(column, offset + lines.length)
      return [{ x: left + insetPx, offset, lines, isAcross: column === undefined }]
    })
  })
  let bottom = 0
  const rowOf = (height: number) => {
    const top = bottom
    bottom += height
    return { top, height, y: top + rowPaddingPx + linePx / 2 }
  }
  const counts = blocks.map((row) => Math.max(1, ...row.map(({ offset, lines }) => offset + lines.length)))
  const hasLoop = (trace.loop ?? trace.stall?.round) !== undefined
  const rows = [...counts.map((count) => count * linePx + 2 * rowPaddingPx), hasLoop ? 24 : 2].map(rowOf)
  const slotOf = slotOfSteps(slots)
  const lanes = columns.map(({ node, name }, at) => ({
    id: node,
    role: '',
    name,
    x: gutter + each * (at + 0.5),
    left: each,
    right: each,
    width: each,
  }))
  const loop = loopOf(trace, bottom, width, measure)
  return {
    width,
    height: bottom,
    lanes,
    slots,
    rows,
    slotOf,
    blocks,
    places,
    lefts,
    right,
    yOf: (step) => rows[slotOf[step]]?.y ?? rows[slots.length].top,
    stretches: [],
    partitions: [],
    marks: [],
    arrows: [],
    ...(loop && { loop }),
  }
}

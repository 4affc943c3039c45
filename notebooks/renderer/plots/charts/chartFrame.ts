/** Divides the room of a plot between the drawing and the texts around it. */
import type { Axis } from '../../../../server/common/report/simulation/plot.js'
import type { FaultBand } from '../../../../server/common/report/simulation/spans.js'
import type { Measure } from '../../textWidth.js'
import { bandRows, rowHeight } from './bandRows.js'
import type { Frame } from './frame.js'
import { type Scale, scaleOf } from './scales.js'

export interface Size {
  readonly width: number
  readonly height: number
}

/** Data for the axes. */
export interface Sides {
  readonly x: {
    readonly axis: Axis
    readonly domain: readonly [number, number]
    readonly preferred?: readonly number[]
  }
  readonly y: { readonly axis: Axis; readonly domain: readonly [number, number]; readonly nice: boolean }
  readonly bands: readonly FaultBand[]
}

/**
 * Space for the title of the y axis above, for the ticks and title of the x axis below, and
 * at the right. In CSS pixels.
 */
const [above, below, beside] = [22, 40, 14]
/** Least space between two numbers on an axis. */
const gapPx = 14
/** Height of a line of text, and the longest slanted name, in CSS pixels. */
const [line, longest] = [14, 130]
/** Width and height of a slanted name, as fractions of its length: cosine and sine of 35 degrees. */
const [across, down] = [0.82, 0.57]

export function frameOf(
  { width, height }: Size,
  { x, y, bands }: Sides,
  measure: Measure,
): { readonly frame: Frame; readonly x: Scale; readonly y: Scale } {
  const top = above + bandRows(bands) * rowHeight
  const names = x.axis.names?.map(measure) ?? []
  const widest = Math.min(longest, Math.max(0, ...names))
  // Names that would overlap are slanted.
  const tilted = (widest + gapPx) * names.length > 0.85 * width
  const bottom = tilted ? below + down * widest : below
  const upwards = scaleOf(y.axis, {
    domain: y.domain,
    nice: y.nice,
    range: [height - bottom, top],
    ticks: Math.max(2, Math.round((height - bottom - top) / 38)),
    room: () => 16,
  })
  const numbers = 12 + Math.max(24, ...upwards.ticks.map(({ text }) => measure(text)))
  const left = Math.min(0.4 * width, tilted ? Math.max(numbers, across * widest) : numbers)
  const scaleTo = (end: number) =>
    scaleOf(x.axis, {
      domain: x.domain,
      range: [left, end],
      ticks: Math.max(2, Math.round((end - left) / 80)),
      room: tilted ? () => line : (text) => measure(text) + gapPx,
      ...(x.preferred && { preferred: x.preferred }),
    })
  const along = scaleTo(width - beside)
  // The last tick label may be centred on the end of the axis, and overflow the drawing by half its width.
  const isOver = !tilted && along.ticks.some(({ at, text }) => at + measure(text) / 2 > width)
  const right = isOver ? Math.max(...along.ticks.map(({ text }) => Math.ceil(measure(text) / 2))) : beside
  const frame = { width, height, left, right, top, bottom, tilted }
  return { frame, x: isOver ? scaleTo(width - right) : along, y: upwards }
}

/** Rectangles and lines of the drawing, in CSS pixels. The y axis points downwards. */
import type { Box } from '../../../../server/common/report/chart/chart.js'

export type { Box }
export interface Point {
  readonly x: number
  readonly y: number
}
export interface Line {
  readonly x1: number
  readonly y1: number
  readonly x2: number
  readonly y2: number
}

/** A row of the diagram. */
export interface DiagramRow {
  readonly top: number
  readonly height: number
  /** The centre, where the row's marks are. */
  readonly y: number
}

/** A vertical range of y coordinates. */
export interface Extent {
  readonly top: number
  readonly bottom: number
}

/** The unbounded vertical range. */
export const everywhere: Extent = { top: Number.NEGATIVE_INFINITY, bottom: Number.POSITIVE_INFINITY }

/** True if the range from `top` to `bottom` overlaps `extent`. */
export const meets = (extent: Extent, top: number, bottom: number): boolean =>
  bottom > extent.top && top < extent.bottom

/** Clips a downward line to a vertical range. `cut` is the length removed from its start. */
export function partOf({ x1, y1, x2, y2 }: Line, { top, bottom }: Extent): { line: Line; cut: number } {
  const slope = y2 === y1 ? 0 : (x2 - x1) / (y2 - y1)
  const [from, to] = [Math.max(y1, Math.min(y2, top)), Math.min(y2, Math.max(y1, bottom))]
  const line = { x1: x1 + (from - y1) * slope, y1: from, x2: x1 + (to - y1) * slope, y2: to }
  return y1 === y2 ? { line: { x1, y1, x2, y2 }, cut: 0 } : { line, cut: Math.hypot(line.x1 - x1, from - y1) }
}

/** A box of the given size around a point. */
export const around = (x: number, y: number, width: number, height: number): Box => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
})

export const grown = ({ x, y, width, height }: Box, by: number): Box =>
  around(x + width / 2, y + height / 2, width + 2 * by, height + 2 * by)

export const overlap = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

/** Heights of plots, in CSS pixels. A placeholder knows them before the code that draws plots is loaded. */
import type { Plot } from '../../../../server/common/report/simulation/plot.js'
import { bandRows, rowHeight } from './bandRows.js'

/** Height of a curve that has a row of its own. */
export const curveRowHeight = 28

/** Height of a plot's drawing. Lanes and named rows need a fixed height each. */
export function heightOf(plot: Plot, width: number): number {
  const bands = bandRows(plot.bands) * rowHeight
  if (plot.kind === 'lanes') return 64 + bands + plot.lanes.length * 24
  if (plot.kind === 'curves' && plot.rows) return 64 + bands + plot.curves.length * curveRowHeight
  if (plot.kind === 'heat' && plot.y.names) return 64 + Math.max(150, plot.y.names.length * 26)
  return bands + usualHeight(width)
}

const usualHeight = (width: number): number => Math.round(Math.max(210, Math.min(300, 0.5 * width)))

/** The grid of several plots. */
export const grid = { minColumnPx: 440, rowGapPx: 18, columnGapPx: 24 }
/** A plot's title and one line of its legend. */
const framePx = 48

/** Expected height of a grid. `undefined` stands for a plot of the usual kind. */
export function gridHeight(plots: readonly (Plot | undefined)[], width: number): number {
  const { minColumnPx, rowGapPx, columnGapPx } = grid
  const fitting = Math.floor((width + columnGapPx) / (minColumnPx + columnGapPx))
  const columns = Math.max(1, Math.min(plots.length, fitting))
  const column = (width + columnGapPx) / columns - columnGapPx
  const heights = plots.map((plot) => (plot ? heightOf(plot, column) : usualHeight(column)))
  let sum = 0
  for (let first = 0; first < heights.length; first += columns)
    sum += Math.max(...heights.slice(first, first + columns)) + framePx + rowGapPx
  return sum
}

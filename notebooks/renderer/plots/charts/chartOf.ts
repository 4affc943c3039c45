/** Positions and scales of any kind of plot. */

import type { Plot } from '../../../../server/common/report/simulation/plot.js'
import type { Measure } from '../../textWidth.js'
import type { Size } from './chartFrame.js'
import { curveChart } from './curveChart.js'
import { type Chart, nearest, type PlotView } from './frame.js'
import { heatChart } from './heatChart.js'
import { heightOf } from './heights.js'
import { laneChart } from './laneChart.js'

/** @param width available width, in CSS pixels */
export function chartOf(
  plot: Plot,
  width: number,
  view: PlotView,
  hidden: ReadonlySet<string>,
  measure: Measure,
): Chart {
  const size: Size = { width, height: heightOf(plot, width) }
  switch (plot.kind) {
    case 'curves':
      return curveChart(plot, size, view, hidden, measure)
    case 'heat':
      return heatChart(plot, size, view, measure)
    case 'lanes':
      return laneChart(plot, size, view, hidden, measure)
  }
}

/** Position of the cursor, moved to the nearest place that has values. */
export function cursorOf(chart: Chart, { cursor }: PlotView): number | undefined {
  if (cursor === undefined) return undefined
  const { places, x } = chart
  if (cursor < x.domain[0] || cursor > x.domain[1]) return undefined
  return chart.snaps ? places[nearest(places, cursor)] : cursor
}

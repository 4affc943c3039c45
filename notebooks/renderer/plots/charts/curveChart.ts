/** Axes of plots with lines and points, and the values at the cursor. */

import { max, min } from 'd3-array'
import { amountText, rangeText } from '../../../../server/common/plots/amounts.js'
import type { Curve, CurvePlot } from '../../../../server/common/report/simulation/plot.js'
import type { Measure } from '../../textWidth.js'
import { frameOf, type Size } from './chartFrame.js'
import { type Chart, nearest, type PlotView } from './frame.js'
import { marksOf } from './markStyles.js'
import { rowsSide } from './rows.js'

/** Up to this many distinct x values, as in a sweep, each value gets its own tick. */
const maxPreferred = 12

/** @param hidden names of the curves that the user has hidden */
export function curveChart(
  plot: CurvePlot,
  size: Size,
  view: PlotView,
  hidden: ReadonlySet<string>,
  measure: Measure,
): Chart {
  const shown = plot.curves.filter(({ name }) => !hidden.has(name))
  const { x, y } = plot
  const onPoints = isScatter(plot)
  const xs = plot.curves.flatMap((curve) => curve.x).filter((place) => x.scale !== 'log' || place > 0)
  const across = view.x ?? extent(xs, x.from, x.to, onPoints && !x.names ? 0.05 : 0)
  const values = shown
    .flatMap((curve) => visibleValues(curve, across, onPoints))
    .filter((value): value is number => value !== null && (y.scale !== 'log' || value > 0))
  // The y axis begins at its declared start, unless the user has zoomed in.
  const up = view.y ?? extent(values, y.scale === 'log' ? undefined : y.from, y.to, 0)
  const marks = marksOf(plot.curves)
  const places = [...new Set(shown.flatMap((curve) => curve.x))]
    .filter((place) => !Number.isNaN(place))
    .sort((a, b) => a - b)
  const distinct = new Set(plot.curves.flatMap((curve) => (curve.reference ? [] : curve.x)))
  const { frame, ...axes } = frameOf(
    size,
    {
      x: {
        axis: x,
        domain: across,
        ...(distinct.size <= maxPreferred && !onPoints && { preferred: [...distinct].sort((a, b) => a - b) }),
      },
      y: plot.rows ? rowsSide(plot) : { axis: y, domain: up, nice: view.y === undefined },
      bands: plot.bands,
    },
    measure,
  )
  return {
    ...axes,
    frame,
    places,
    bands: plot.bands,
    snaps: true,
    read: (place) =>
      plot.curves.flatMap((curve, index) => {
        if (hidden.has(curve.name)) return []
        const at = indexAt(curve, place)
        const value = at < 0 ? undefined : curve.y[at]
        if (value == null) return []
        if (onPoints && curve.x[at] !== place) return []
        const [low, high] = [curve.low?.[at], curve.high?.[at]]
        const interval = low != null && high != null && low !== high ? ` (${rangeText(low, high, y)})` : ''
        const name = curve.labels?.[at] ? `${curve.name}: ${curve.labels[at]}` : curve.name
        return [{ name, text: `${amountText(value, y)}${interval}`, mark: marks[index] }]
      }),
  }
}

export const isScatter = ({ curves, x }: CurvePlot): boolean =>
  !x.names && curves.every(({ drawn, reference }) => drawn === 'points' || reference)

/** Index of the curve's point to show at the x value `place`. For a step curve, the last point before it. */
export function indexAt({ x, drawn }: Curve, place: number): number {
  if (x.length === 0) return -1
  if (drawn === 'bars') return x.indexOf(place)
  if (drawn === 'points') {
    let best = 0
    x.forEach((each, index) => {
      if (Math.abs(each - place) < Math.abs(x[best] - place)) best = index
    })
    return best
  }
  const slack = 1e-9 * (1 + Math.abs(place))
  if (place < x[0] - slack || place > x[x.length - 1] + slack) return -1
  if (drawn !== 'steps') return nearest(x, place)
  const next = x.findIndex((each) => each > place + slack)
  return next < 0 ? x.length - 1 : next - 1
}

/** The values in the visible part of a curve, with the ends of their intervals. */
function visibleValues(curve: Curve, [from, to]: readonly [number, number], onPoints: boolean): Curve['y'] {
  const { x, y, low = [], high = [] } = curve
  const isInside = x.map((place) => place >= from && place <= to)
  const [first, last] = [isInside.indexOf(true), isInside.lastIndexOf(true)]
  const isVisible = (at: number) => (onPoints ? isInside[at] : first <= at && at <= last)
  return [y, low, high].flatMap((values) => values.filter((_, at) => isVisible(at)))
}

/** Range of the values, with a margin. Never empty. */
function extent(
  values: readonly number[],
  from: number | undefined,
  to: number | undefined,
  margin: number,
): [number, number] {
  const low = from ?? min(values) ?? Number.POSITIVE_INFINITY
  const high = to ?? max(values) ?? Number.NEGATIVE_INFINITY
  if (!(low <= high)) return [Number.isFinite(low) ? low : 0, Number.isFinite(low) ? low + 1 : 1]
  if (low === high) return low === 0 ? [0, 1] : [from ?? Math.min(0, 2 * low), to ?? Math.max(0, 2 * high)]
  const room = (high - low) * margin
  return [from ?? low - room, to ?? high + room]
}

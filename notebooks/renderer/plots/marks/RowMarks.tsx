/** Draws curves in rows, each as an area over its own base line. */
import { area, curveLinear, curveStepAfter, line } from 'd3-shape'
import type { CurvePlot } from '../../../../server/common/wire/simulation/plot.js'
import type { Chart } from '../charts/frame.js'
import { rowHeight, rowRange } from '../charts/rows.js'

export function RowMarks({ plot, chart: { frame, x, y } }: { readonly plot: CurvePlot; readonly chart: Chart }) {
  const [low, high] = rowRange(plot)
  const room = (frame.height - frame.top - frame.bottom) / plot.curves.length
  const height = Math.min(rowHeight, room) - 5
  return plot.curves.map((curve, index) => {
    const base = y.at(plot.curves.length - 1 - index) + height / 2
    const up = (at: number) => base - (height * ((curve.y[at] as number) - low)) / (high - low || 1)
    const has = (at: number) => curve.y[at] !== null
    const points = [...curve.x.keys()]
    const shape = curve.drawn === 'steps' ? curveStepAfter : curveLinear
    const along = (at: number) => x.at(curve.x[at])
    return (
      <g>
        <path d={`M${frame.left} ${base}H${frame.width - frame.right}`} class="pn-rule" />
        <path d={area<number>(along, base, up).defined(has).curve(shape)(points) ?? ''} class="pn-rowarea" />
        <path d={line<number>(along, up).defined(has).curve(shape)(points) ?? ''} class="pn-rowline" />
      </g>
    )
  })
}

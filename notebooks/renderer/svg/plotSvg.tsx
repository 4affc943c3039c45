/** Picture of a plot with its title and legend, as an SVG file. */
import type { VNode } from 'preact'
import type { Plot } from '../../../server/common/report/simulation/plot.js'
import { chartOf } from '../plots/charts/chartOf.js'
import { wholeView } from '../plots/charts/frame.js'
import { legendOf } from '../plots/Legend.js'
import { heatKeyOf } from '../plots/marks/HeatMarks.js'
import { PlotShapes } from '../plots/PlotDrawing.js'
import { plotStyle } from '../plots/plotStyle.js'
import { fitting } from '../textWidth.js'
import { drawingStyle } from '../trace/diagram/drawingStyle.js'
import { Paper, svgFile } from './paper.js'
import { measureAt } from './widths.js'

/** In CSS pixels. */
const [width, marginPx, titlePx, legendLinePx] = [720, 12, 24, 18]

const style = `${drawingStyle}${plotStyle}
.pn-canvas text { font-size: 11px; }
.pn-canvas .pn-title { font-size: 13px; font-weight: 600; fill: var(--pn-fg); }`

const id = 'plot'
const measure = measureAt(11)

export function plotSvg(plot: Plot): string {
  const hidden = new Set<string>()
  const chart = chartOf(plot, width, wholeView, hidden, measure)
  const legend = legendBelow(plot, titlePx + chart.frame.height)
  return svgFile(
    <Paper width={width + 2 * marginPx} height={legend.bottom + 2 * marginPx} title={plot.title}>
      <g class="pn-plot pn-canvas" transform={`translate(${marginPx} ${marginPx})`}>
        <text class="pn-title" y={13}>
          {fitting(plot.title, width, measureAt(13, true))}
        </text>
        <g transform={`translate(0 ${titlePx})`}>
          <PlotShapes {...{ plot, chart, hidden, measure, id }} pointed={undefined} cursor={undefined} />
        </g>
        {legend.entries}
      </g>
    </Paper>,
    style,
    'light',
  )
}

function legendBelow(plot: Plot, top: number): { entries: VNode[]; bottom: number } {
  const { entries, faults } = legendOf(plot, id)
  const all = [...entries, ...(plot.kind === 'heat' ? [heatKeyOf(plot)] : []), ...faults]
  let [x, y] = [0, top]
  const placed = all.map(({ name, swatch }) => {
    const left = Number(swatch.props.width) + 5
    const room = left + measure(name) + 14
    if (x > 0 && x + room > width) [x, y] = [0, y + legendLinePx]
    x += room
    return (
      <g transform={`translate(${x - room} ${y + 4})`}>
        {swatch}
        <text x={left} y={10}>
          {name}
        </text>
      </g>
    )
  })
  return { entries: placed, bottom: y + (all.length > 0 ? legendLinePx : 0) }
}

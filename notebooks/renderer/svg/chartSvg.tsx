/** Picture of a statechart, as an SVG file. */
import type { Chart } from '../../../server/common/report/chart/chart.js'
import { chartStyle } from '../chart/chartStyle.js'
import { ChartShapes } from '../chart/StateChart.js'
import { drawingStyle } from '../trace/diagram/drawingStyle.js'
import { Paper, svgFile } from './paper.js'

// A chart's states are not nested elements, so a descendant is a child. A file's style sheet knows no `:not`.
const style = `${drawingStyle}${chartStyle.replaceAll(' > ', ' ').replace(':not(.pns-machine)', '')}`

export const chartSvg = (name: string, chart: Chart): string =>
  svgFile(
    <Paper width={chart.width} height={chart.height} title={name}>
      <g class="pn-chart">
        <ChartShapes name={name} chart={chart} />
      </g>
    </Paper>,
    style,
    'light',
  )

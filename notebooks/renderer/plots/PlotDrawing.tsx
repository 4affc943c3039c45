/** Drawing of a plot, with the values at the cursor. */

import { area, curveLinear, curveStepAfter, line } from 'd3-shape'
import type { VNode } from 'preact'
import type { CurvePlot, Plot } from '../../../server/common/report/simulation/plot.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { cursorOf } from './charts/chartOf.js'
import type { Chart, Frame, PlotView } from './charts/frame.js'
import { curveRowHeight } from './charts/heights.js'
import { rowRange } from './charts/rows.js'
import { entriesOf } from './Legend.js'
import { Axes } from './marks/Axes.js'
import { BandPatterns, Bands } from './marks/Bands.js'
import { CurveMarks, type MarksProps } from './marks/CurveMarks.js'
import { HeatMarks } from './marks/HeatMarks.js'
import { LaneMarks } from './marks/LaneMarks.js'
import { Readout, valuesText } from './Readout.js'
import type { ChartInput } from './useChart.js'

interface Props extends Omit<MarksProps<Plot>, 'cursor'> {
  readonly view: PlotView
  readonly input: ChartInput
  /** Prefix for the ids of patterns and clip paths. It must be unique in the page. */
  readonly id: string
}

export function PlotDrawing({ plot, chart, view, hidden, pointed, input, measure, id }: Props) {
  const { frame, x } = chart
  const { width, height } = frame
  const cursor = cursorOf(chart, view)
  return (
    <div class="pn-canvas">
      <svg
        width={width}
        height={height}
        viewBox={`0 0 ${width} ${height}`}
        role="application"
        aria-roledescription={l10n.t('plot')}
        aria-label={summaryOf(plot)}
        tabindex={0}
        {...input.handlers}
      >
        <PlotShapes {...{ plot, chart, hidden, pointed, cursor, measure, id }} />
        {cursor !== undefined && (
          <path data-cursor class="pn-cursor" d={`M${x.at(cursor)} ${frame.top}V${height - frame.bottom}`} />
        )}
        <Selected input={input} frame={frame} />
      </svg>
      {cursor !== undefined && <Readout chart={chart} cursor={cursor} />}
      <p class="pn-hidden" aria-live="polite">
        {cursor !== undefined && valuesText(chart, cursor)}
      </p>
    </div>
  )
}

/** Faults, axes and marks. They have no state, so that they can also be written to a file. */
export function PlotShapes({ id, ...props }: MarksProps<Plot> & Pick<Props, 'id'>) {
  const { plot, chart, measure } = props
  const { frame, x, y } = chart
  return (
    <>
      <BandPatterns id={id} />
      <Inside id={`${id}-inside`} frame={frame} />
      <Bands id={id} bands={plot.bands} frame={frame} x={x} measure={measure} />
      <Axes frame={frame} x={x} y={y} rows={hasRows(plot)} />
      <g clip-path={`url(#${id}-inside)`}>
        <Marks {...props} />
      </g>
    </>
  )
}

function Marks({ plot, ...props }: MarksProps<Plot>): VNode {
  switch (plot.kind) {
    case 'curves':
      return plot.rows ? <RowMarks plot={plot} {...props} /> : <CurveMarks plot={plot} {...props} />
    case 'heat':
      return <HeatMarks plot={plot} {...props} />
    case 'lanes':
      return <LaneMarks plot={plot} {...props} />
  }
}

const hasRows = (plot: Plot): boolean => plot.kind === 'lanes' || (plot.kind === 'curves' && plot.rows === true)

/** Clip path that cuts marks outside of the axes. */
function Inside({ id, frame }: { id: string; frame: Frame }) {
  const { width, height, left, right, top, bottom } = frame
  return (
    <clipPath id={id}>
      <rect
        x={left - 5}
        y={top - 5}
        width={Math.max(0, width - left - right + 10)}
        height={Math.max(0, height - top - bottom + 7)}
      />
    </clipPath>
  )
}

/** The rectangle that the user is dragging out to zoom in. */
function Selected({ input: { drag, both }, frame }: { input: ChartInput; frame: Frame }) {
  if (!drag) return null
  const { from, to } = drag
  return (
    <rect
      data-cursor
      class="pn-drag"
      x={Math.min(from.x, to.x)}
      width={Math.abs(to.x - from.x)}
      y={both ? Math.min(from.y, to.y) : frame.top}
      height={both ? Math.abs(to.y - from.y) : frame.height - frame.top - frame.bottom}
    />
  )
}

/** Description of a plot for screen readers, with its keyboard shortcuts. */
function summaryOf(plot: Plot): string {
  const names = entriesOf(plot).map(({ name }) => name)
  return `${plot.title}. ${names.length > 0 ? `${names.join(', ')}. ` : ''}${l10n.t('Arrow keys: values; plus and minus: zoom in and out; 0: show all.')}`
}

/** Draws curves in rows, each as an area over its own base line. */
function RowMarks({ plot, chart: { frame, x, y } }: { readonly plot: CurvePlot; readonly chart: Chart }) {
  const [low, high] = rowRange(plot)
  const room = (frame.height - frame.top - frame.bottom) / plot.curves.length
  const height = Math.min(curveRowHeight, room) - 5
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

/** Drawing of a plot, with the values at the cursor. */

import type { VNode } from 'preact'
import type { Plot } from '../../../server/common/wire/simulation/plot.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import type { Measure } from '../textWidth.js'
import { cursorOf } from './charts/chartOf.js'
import type { Chart, Frame, PlotView } from './charts/frame.js'
import { entriesOf } from './Legend.js'
import { Axes } from './marks/Axes.js'
import { BandPatterns, Bands } from './marks/Bands.js'
import { CurveMarks } from './marks/CurveMarks.js'
import { HeatMarks } from './marks/HeatMarks.js'
import { LaneMarks } from './marks/LaneMarks.js'
import { RowMarks } from './marks/RowMarks.js'
import { Readout, valuesText } from './Readout.js'
import type { ChartInput } from './useChart.js'

interface Props {
  readonly plot: Plot
  readonly chart: Chart
  readonly view: PlotView
  readonly hidden: ReadonlySet<string>
  /** Name of the legend's entry under the pointer. */
  readonly pointed: string | undefined
  readonly input: ChartInput
  readonly measure: Measure
  /** Prefix for the ids of patterns and clip paths. It must be unique in the page. */
  readonly id: string
}

export function PlotDrawing({ plot, chart, view, hidden, pointed, input, measure, id }: Props) {
  const { frame, x, y } = chart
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
        <BandPatterns id={id} />
        <Inside id={`${id}-inside`} frame={frame} />
        <Bands id={id} bands={plot.bands} frame={frame} x={x} measure={measure} />
        <Axes frame={frame} x={x} y={y} rows={hasRows(plot)} />
        <g clip-path={`url(#${id}-inside)`}>
          <Marks {...{ plot, chart, hidden, pointed, cursor, measure }} />
        </g>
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

interface MarksProps extends Pick<Props, 'plot' | 'chart' | 'hidden' | 'pointed' | 'measure'> {
  readonly cursor: number | undefined
}

function Marks({ plot, chart, hidden, pointed, cursor, measure }: MarksProps): VNode {
  switch (plot.kind) {
    case 'curves':
      if (plot.rows) return <RowMarks plot={plot} chart={chart} />
      return <CurveMarks plot={plot} chart={chart} hidden={hidden} above={pointed} cursor={cursor} measure={measure} />
    case 'heat':
      return <HeatMarks plot={plot} chart={chart} measure={measure} />
    case 'lanes':
      return <LaneMarks plot={plot} chart={chart} hidden={hidden} above={pointed} measure={measure} />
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

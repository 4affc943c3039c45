/** Draws the curves of a plot. */
import { area, curveLinear, curveStepAfter, line } from 'd3-shape'
import type { Curve, CurvePlot } from '../../../../server/common/report/simulation/plot.js'
import type { Measure } from '../../textWidth.js'
import { indexAt, isScatter } from '../charts/curveChart.js'
import type { Chart } from '../charts/frame.js'
import { type Mark, marksOf } from '../charts/markStyles.js'
import { BarMarks } from './BarMarks.js'

export interface MarksProps<Plot> {
  readonly plot: Plot
  readonly chart: Chart
  readonly hidden: ReadonlySet<string>
  /** Name of the curve whose legend entry is under the pointer. */
  readonly pointed: string | undefined
  readonly measure: Measure
  readonly cursor: number | undefined
}

/** A curve with up to this many points gets a marker on each. Longer curves get only a few markers. */
const maxMarkers = 24
const sparseMarkers = 5

export function CurveMarks({ plot, chart, hidden, pointed, cursor, measure }: MarksProps<CurvePlot>) {
  const onPoints = isScatter(plot)
  const marks = marksOf(plot.curves)
  const alone = plot.curves.length === 1
  const bars = plot.curves.filter(({ name, drawn }) => drawn === 'bars' && !hidden.has(name))
  return (
    <>
      {plot.curves.map((curve, index) => {
        if (hidden.has(curve.name)) return null
        const dimmed = pointed !== undefined && pointed !== curve.name
        return (
          <g class={`pn-curve${dimmed ? ' pn-dimmed' : ''}`}>
            {curve.drawn === 'bars' ? (
              <BarMarks curve={curve} among={bars} mark={marks[index]} chart={chart} measure={measure} />
            ) : (
              <OneCurve curve={curve} index={index} mark={marks[index]} alone={alone} chart={chart} />
            )}
            {curve.labels && <Labels curve={curve} chart={chart} measure={measure} />}
          </g>
        )
      })}
      {cursor !== undefined &&
        !onPoints &&
        plot.curves.map((curve, index) => {
          if (hidden.has(curve.name) || curve.reference || curve.drawn === 'bars') return null
          const at = indexAt(curve, cursor)
          const value = at < 0 ? null : curve.y[at]
          if (value === null || value === undefined) return null
          const { colour } = marks[index]
          const place = curve.drawn === 'steps' ? cursor : curve.x[at]
          return <circle cx={chart.x.at(place)} cy={chart.y.at(value)} r="4" class="pn-at" style={{ stroke: colour }} />
        })}
    </>
  )
}

interface OneProps {
  readonly curve: Curve
  readonly index: number
  readonly mark: Mark
  /** Is this the only curve? It then needs no markers. */
  readonly alone: boolean
  readonly chart: Chart
}

function OneCurve({ curve, index, mark: { colour, dash, marker }, alone, chart: { x, y } }: OneProps) {
  const points = [...curve.x.keys()]
  const has = (at: number) => curve.y[at] !== null && !Number.isNaN(curve.x[at])
  const shape = curve.drawn === 'steps' ? curveStepAfter : curveLinear
  const { low, high } = curve
  const along = (at: number) => x.at(curve.x[at])
  const up = (values: Curve['y']) => (at: number) => y.at(values[at] as number)
  const isJoined = curve.drawn !== 'points'
  const hasInterval = (at: number) => low?.[at] !== null && high?.[at] !== null
  const path = isJoined && line(along, up(curve.y)).defined(has).curve(shape)(points)
  const between = isJoined && low && high && area(along, up(low), up(high)).defined(hasInterval).curve(shape)(points)
  const few = points.length <= maxMarkers
  const marked = curve.drawn === 'points' || few ? points : alone ? [] : spread(points.length, index)
  return (
    <>
      {between && <path d={between} style={{ fill: colour }} class="pn-interval" />}
      {path && <path d={path} style={{ stroke: colour }} stroke-dasharray={dash || undefined} class="pn-line" />}
      {low &&
        high &&
        (few || curve.drawn === 'points') &&
        points
          .filter((at) => has(at) && hasInterval(at) && low[at] !== high[at])
          .map((at) => {
            const [place, from, to] = [x.at(curve.x[at]), y.at(low[at] as number), y.at(high[at] as number)]
            return (
              <path
                d={`M${place} ${from}V${to}M${place - 4} ${from}h8M${place - 4} ${to}h8`}
                style={{ stroke: colour }}
                class="pn-whisker"
              />
            )
          })}
      {marker &&
        marked
          .filter(has)
          .map((at) => (
            <path
              d={marker}
              transform={`translate(${x.at(curve.x[at])} ${y.at(curve.y[at] as number)})`}
              style={{ fill: colour }}
              class="pn-marker"
            />
          ))}
    </>
  )
}

/** Names of the points. A name that would overlap another one is left out. */
function Labels({
  curve: { x: along, y: up, labels },
  chart: { x, y, frame },
  measure,
}: {
  curve: Curve
  chart: Chart
  measure: Measure
}) {
  const taken: { left: number; right: number; top: number }[] = []
  return labels?.map((label, index) => {
    const value = up[index]
    if (value === null || Number.isNaN(along[index])) return null
    const [place, base] = [x.at(along[index]), y.at(value)]
    const width = measure(label)
    const left = place + 8 + width > frame.width - 4 ? place - 8 - width : place + 8
    const box = { left, right: left + width, top: base - 6 }
    if (taken.some((other) => other.left < box.right && box.left < other.right && Math.abs(other.top - box.top) < 13))
      return null
    taken.push(box)
    return (
      <text x={left} y={base - 6} class="pn-pointname">
        {label}
      </text>
    )
  })
}

/** Indices of a few points of a long curve. They differ from curve to curve, so that markers do not overlap. */
function spread(count: number, index: number): readonly number[] {
  const step = count / sparseMarkers
  const first = step * (0.25 + 0.17 * (index % 4))
  return Array.from({ length: sparseMarkers }, (_, number) => Math.floor(first + number * step)).filter(
    (at) => at < count,
  )
}

/** Draws the bars of one curve. Bars of several curves appear side by side at each name. */
import { displayOf } from '../../../../server/common/plots/amounts.js'
import type { Curve } from '../../../../server/common/report/simulation/plot.js'
import { number } from '../../../../server/common/util/amounts.js'
import type { Measure } from '../../textWidth.js'
import type { Chart } from '../charts/frame.js'
import type { Mark } from '../charts/markStyles.js'

interface Props {
  readonly curve: Curve
  /** All visible curves with bars. */
  readonly among: readonly Curve[]
  readonly mark: Mark
  readonly chart: Chart
  readonly measure: Measure
}

/** Width of the widest bar, and least width and height of a bar with a marker, in CSS pixels. */
const [widest, leastWidth, leastHeight] = [46, 9, 16]

export function BarMarks({ curve, among, mark, chart: { frame, x, y }, measure }: Props) {
  const of = among.length
  const step = (x.range[1] - x.range[0]) / (x.axis.names?.length ?? 1)
  const width = Math.min(widest, (0.8 * step) / of)
  const base = y.at(Math.max(0, y.domain[0]))
  const { divisor } = displayOf(y.axis, y.domain[1])
  const textOf = (value: number) => number(value / divisor)
  const room = of > 1 ? width : step
  const hasNumbers = among.every((each) => each.y.every((value) => value === null || measure(textOf(value)) < room))
  return curve.x.map((place, at) => {
    const value = curve.y[at]
    if (value === null) return null
    // Curves without a value at this position leave no gap in the group of bars.
    const present = among.filter((each) => each.y[at] !== null)
    const left = x.at(place) + (present.indexOf(curve) - present.length / 2) * width
    const middle = left + width / 2
    const end = y.at(value)
    const [low, high] = [curve.low?.[at] ?? value, curve.high?.[at] ?? value]
    const above = Math.min(end, y.at(high)) - 4
    return (
      <g>
        <rect
          x={left + 1}
          y={Math.min(base, end)}
          width={Math.max(1, width - 2)}
          height={Math.abs(base - end)}
          style={{ fill: mark.colour, stroke: mark.colour }}
          stroke-dasharray={of > 1 ? mark.dash || undefined : undefined}
          class="pn-column"
        />
        {low !== high && (
          <path
            d={`M${middle} ${y.at(low)}V${y.at(high)}M${middle - 4} ${y.at(low)}h8M${middle - 4} ${y.at(high)}h8`}
            class="pn-whisker pn-oncolumn"
          />
        )}
        {of > 1 && width >= leastWidth && Math.abs(base - end) >= leastHeight && (
          <path
            d={mark.marker}
            transform={`translate(${middle} ${base - 8})`}
            style={{ fill: mark.colour }}
            class="pn-marker"
          />
        )}
        {hasNumbers && (
          <text x={middle} y={above < frame.top + 8 ? end + 13 : above} text-anchor="middle" class="pn-pointname">
            {textOf(value)}
          </text>
        )}
      </g>
    )
  })
}

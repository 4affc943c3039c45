/** Axes of a plot: ticks, grid lines and titles. */
import { axisTitle } from '../../../../server/common/plots/amounts.js'
import type { Frame } from '../charts/frame.js'
import type { Scale } from '../charts/scales.js'

interface Props {
  readonly frame: Frame
  readonly x: Scale
  readonly y: Scale
  /** True for a plot of rows, which gets no horizontal grid lines. */
  readonly rows?: boolean
}

/** Longer slanted names are truncated. */
const maxNameChars = 22

export function Axes({ frame: { width, height, left, right, bottom, tilted }, x, y, rows = false }: Props) {
  const [base, end] = [height - bottom, width - right]
  return (
    <g>
      {!rows && y.ticks.map(({ at }) => <path d={`M${left} ${at}H${end}`} class="pn-rule" />)}
      <path d={`M${left} ${base}H${end}`} class="pn-base" />
      {y.ticks.map(({ at, text }) => (
        <text x={left - 6} y={at} dy="0.32em" class="pn-tick" text-anchor="end">
          {text}
        </text>
      ))}
      {x.ticks.map(({ at, text }) => (
        <>
          <path d={`M${at} ${base}v4`} class="pn-base" />
          {tilted ? (
            <text transform={`translate(${at + 4} ${base + 13}) rotate(-35)`} class="pn-tick" text-anchor="end">
              {text.length > maxNameChars ? `${text.slice(0, maxNameChars - 1)}…` : text}
            </text>
          ) : (
            <text x={at} y={base + 16} class="pn-tick" text-anchor="middle">
              {text}
            </text>
          )}
        </>
      ))}
      <text x={2} y={12} class="pn-axistitle">
        {axisTitle(y.axis, y.unit)}
      </text>
      <text x={(left + end) / 2} y={height - 6} class="pn-axistitle" text-anchor="middle">
        {axisTitle(x.axis, x.unit)}
      </text>
    </g>
  )
}

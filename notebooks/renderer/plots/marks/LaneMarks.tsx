/** Draws the lanes of states. */
import type { LanePlot } from '../../../../server/common/report/simulation/plot.js'
import type { StateSpan } from '../../../../server/common/report/simulation/spans.js'
import { laneMarksOf } from '../charts/laneChart.js'
import type { MarksProps } from './CurveMarks.js'

const maxThicknessPx = 22

export function LaneMarks({ plot, chart: { frame, x, y }, hidden, pointed, measure }: MarksProps<LanePlot>) {
  const markOf = laneMarksOf(plot)
  const room = (frame.height - frame.top - frame.bottom) / plot.lanes.length
  const height = Math.min(maxThicknessPx, room - 3)
  const [from, to] = x.domain
  return plot.lanes.map((lane, index) => {
    const middle = y.at(plot.lanes.length - 1 - index)
    const own = plot.spans.filter((span) => span.node === lane && span.to >= from && span.from <= to)
    return drawn(own, (time) => x.at(time)).map(({ state, start, end }) => {
      if (hidden.has(state)) return null
      const { look, share } = markOf(state)
      const left = Math.max(start, frame.left)
      const width = Math.max(1, Math.min(end, frame.width - frame.right) - left)
      return (
        <g class={pointed !== undefined && pointed !== state ? 'pn-dimmed' : ''}>
          <rect
            x={left}
            y={middle - (height * share) / 2}
            width={width}
            height={height * share}
            class={`pn-span ${look}`}
          />
          {share === 1 && width > measure(state) + 8 && (
            <text x={left + 4} y={middle} dy="0.32em" class="pn-spantext">
              {state}
            </text>
          )}
        </g>
      )
    })
  })
}

/** Spans in pixels. Spans that are too short to be visible are merged with their neighbours. */
function drawn(spans: readonly StateSpan[], at: (time: number) => number) {
  const result: { state: string; start: number; end: number }[] = []
  for (const { state, from, to } of spans) {
    const last = result.at(-1)
    const [start, end] = [at(from), at(to)]
    if (last && last.state === state && start - last.end < 0.5) last.end = end
    else if (last && end - last.start < 0.7) continue
    else result.push({ state, start, end })
  }
  return result
}

/** Axes of plots with a lane of states for each node, and the values at the cursor. */
import { paletteOf } from '../../../../server/common/report/chart/stateColours.js'
import type { LanePlot } from '../../../../server/common/report/simulation/plot.js'
import { isUp } from '../../../../server/common/report/simulation/spans.js'
import type { Measure } from '../../textWidth.js'
import { frameOf, type Size } from './chartFrame.js'
import type { Chart, PlotView } from './frame.js'

/** @param hidden states that the user has hidden */
export function laneChart(
  plot: LanePlot,
  size: Size,
  view: PlotView,
  hidden: ReadonlySet<string>,
  measure: Measure,
): Chart {
  const { x, lanes, spans, bands } = plot
  const domain = view.x ?? [x.from ?? 0, x.to ?? Math.max(...spans.map(({ to }) => to))]
  const names = { label: '', unit: '', scale: 'names', names: [...lanes].reverse() } as const
  const { frame, ...axes } = frameOf(
    size,
    { x: { axis: x, domain }, y: { axis: names, domain: [0, lanes.length - 1], nice: false }, bands },
    measure,
  )
  return {
    ...axes,
    frame,
    bands,
    snaps: false,
    places: [...new Set(spans.map(({ from }) => from))].sort((a, b) => a - b),
    read: (place) =>
      lanes.flatMap((lane) => {
        const span = spans.find(({ node, from, to }) => node === lane && from <= place && place < to)
        return span && !hidden.has(span.state) ? [{ name: lane, text: span.state }] : []
      }),
  }
}

/** The states of all lanes. Those with the most time come first. */
export function statesOf({ spans }: LanePlot): readonly string[] {
  const spent = new Map<string, number>()
  for (const { state, from, to } of spans) spent.set(state, (spent.get(state) ?? 0) + to - from)
  return [...spent].sort(([, a], [, b]) => b - a).map(([state]) => state)
}

/**
 * Returns the look of each state: the class that gives its colour, and its share of the lane's height. The most frequent
 * state is thin, so that all others stand out. So is `running`, which stands for a machine without states.
 */
export function laneMarksOf(plot: LanePlot): (state: string) => { look: string; share: number } {
  const states = statesOf(plot)
  const palette = paletteOf(states.filter(isUp), plot.stateOrder)
  return (state) => ({
    look: `pn-c${palette.get(state) ?? 'none'}`,
    share: state === 'absent' ? 0.08 : [states[0], 'running', 'down'].includes(state) ? 0.3 : 1,
  })
}

/** Fits a default plot over time to its run: the span in which something happens, and bins that suit the counts. */

import { sum } from 'd3-array'
import { amountText } from '../../../server/common/plots/amounts.js'
import { isOverTime } from '../../../server/common/plots/axes.js'
import type { CurvePlot, Plot } from '../../../server/common/report/simulation/plot.js'
import type { RunRecord } from '../../../server/common/report/simulation/simulation.js'
import { l10n } from '../../../server/common/util/l10n.js'

/** The axis is this much longer than the activity, so that the last states can be seen. */
const spanFactor = 1.3
const minSamples = 10
const minBins = 20
/** With fewer events in a bin, chance decides the shape of a curve. */
const minEventsPerBin = 25
/** A curve is smooth enough if neighbouring values differ on average by this share of their mean. */
const maxRoughness = 0.15

export function focused(plot: Plot, run: RunRecord): Plot {
  if (!isOverTime(plot)) return plot
  // Only states have exact times. The other plots need some samples.
  const span = Math.max(spanFactor * idleFrom(run), plot.kind === 'lanes' ? 0 : (run.times[minSamples - 1] ?? run.time))
  const isCut = isShort(span, run)
  const cut = isCut
    ? { ...plot, title: l10n.t('{0}, until the system is idle', plot.title), x: { ...plot.x, to: span } }
    : plot
  if (cut.kind === 'curves') return cut.y.unit.endsWith('/s') ? binned(cut, isCut ? span : run.time) : cut
  if (cut.kind === 'heat' || !isCut) return cut
  return { ...cut, spans: cut.spans.map((each) => ({ ...each, to: Math.min(each.to, span) })) }
}

/** A run whose playback ends with its plot of states. */
export function withoutIdleEnd(run: RunRecord): RunRecord {
  const span = spanFactor * idleFrom(run)
  const scenes = run.scenes.filter(({ from }) => from < span).map((each) => ({ ...each, to: Math.min(each.to, span) }))
  return isShort(span, run) ? { ...run, scenes } : run
}

const isShort = (spanMs: number, { time }: RunRecord): boolean => spanMs > 0 && spanMs < time / 2

/** Time of the last thing that happens or is measured, in ms. A gauge may change without any event. */
function idleFrom({ time, lastEventAt = time, times, series, faults, violations }: RunRecord): number {
  const hasChanged = (at: number) =>
    series.some(({ kind, values }) => (kind === 'rate' ? values[at] : at > 1 && values[at] !== values[at - 1]))
  return [
    // The first sample may be taken long after the events that it counts.
    ...times.filter((_, at) => at > 0 && hasChanged(at)),
    ...faults.map(({ from, to }) => (to < time ? to : from)),
    ...violations.map(({ at }) => at),
  ].reduce((last, at) => Math.max(last, at), lastEventAt)
}

/** Joins the samples of rates into the narrowest bins that are smooth or have enough events. */
function binned(plot: CurvePlot, spanMs: number): CurvePlot {
  const samples = plot.curves[0].x.filter((at) => at <= spanMs).length
  // A line through a few samples would suggest activity between them.
  let best = samples < minBins ? inBins(plot, 1) : plot
  for (const size of [2, 4, 5, 10, 20]) {
    if (samples / size < minBins || !isNoisy(best, spanMs)) break
    best = inBins(plot, size)
  }
  return best
}

function isNoisy({ curves }: CurvePlot, spanMs: number): boolean {
  const [busiest] = curves
    .map(({ x, y }) => y.filter((_, at) => x[at] <= spanMs).map(Number))
    .sort((a, b) => sum(b) - sum(a))
  const events = ((sum(busiest) / busiest.length) * spanMs) / 1000
  const jumps = busiest.slice(1).map((value, at) => Math.abs(value - busiest[at]))
  return events / busiest.length < minEventsPerBin && sum(jumps) > maxRoughness * sum(busiest)
}

/** Each bin is drawn as a level from its start to its end, so that the area below a curve stays the number of events. */
function inBins(plot: CurvePlot, size: number): CurvePlot {
  const curves = plot.curves.map(({ name, x, y }) => {
    const edges = [0, ...x.filter((_, at) => (at + 1) % size === 0 || at === x.length - 1)]
    const areas = y.map((rate, at) => Number(rate) * (x[at] - (x[at - 1] ?? 0)))
    const rates = edges.slice(1).map((end, bin) => sum(areas.slice(bin * size, (bin + 1) * size)) / (end - edges[bin]))
    return { name, drawn: 'steps', x: edges, y: [...rates, rates[rates.length - 1]] } as const
  })
  return { ...plot, curves, title: l10n.t('{0}, in bins of {1}', plot.title, amountText(curves[0].x[1], plot.x)) }
}

/** Default plots of a report, chosen by what was measured. The first one is the most informative. */

import { formsOf, type Metric, type MetricWith, metricOf, type Plain } from '../report/simulation/metrics.js'
import type { CurvePlot, Plot } from '../report/simulation/plot.js'
import type { Histogram, SimulationReport, SweepReport } from '../report/simulation/simulation.js'
import { isUp, type StateSpan } from '../report/simulation/spans.js'
import { isOverTime } from './axes.js'
import { bars } from './bars.js'
import { scatter, sweepCurves } from './comparisons.js'
import { cdf, heat, percentiles, traffic } from './distributions.js'
import { hasEnough } from './points.js'
import { series, states } from './series.js'

/** Maximum number of lanes in a readable plot. */
const maxLanes = 16
/** With more curves than this, each gets its own row. */
const maxCurves = 4
/**
 * A run shorter than this fraction of the duration gets no time series: it has too few samples. Runs of real programs
 * often end early.
 */
const leastDurationShare = 0.05
/** A state timeline is readable up to this many spans per lane, on average. */
const maxSpans = 40
/** With fewer events, a rate or a heat map is only a row of spikes. */
const leastEvents = 50
const throughput: Plain = 'operations per second'
const median: Plain = 'latency p50'
const tail: Plain = 'latency p99'
/** The most important metrics in a sweep. */
const mainMetrics: readonly Plain[] = [throughput, median, tail, 'longest unavailable', 'unavailable']

export function plotsOf(report: SimulationReport | SweepReport): readonly Plot[] {
  if (report.type === 'sweep') return ofSweep(report)
  // A deadline may be missed after the duration, where the plots end.
  const plotted = report.run.violations.filter(({ at }) => at <= report.duration)
  const marks = plotted.map(({ property, at }) => ({
    fault: 'violation',
    text: `“${property}” is violated`,
    nodes: [],
    from: at,
    to: at,
  }))
  return ofSimulation(report).map((each) => (isOverTime(each) ? { ...each, bands: [...each.bands, ...marks] } : each))
}

/** Key for detecting duplicate plots: the data, without labels or scales. */
export const contentOf = (of: Plot): string =>
  JSON.stringify(of.kind === 'curves' ? of.curves.map(({ x, y }) => [x, y]) : of.kind === 'heat' ? of.cells : of.spans)

/**
 * Default plots, in order: the user's own metrics; then node states and answered operations if there was a fault or
 * violation, or else latencies.
 */
function ofSimulation(report: SimulationReport): readonly Plot[] {
  const { run, histograms } = report
  const isLong = run.time >= leastDurationShare * report.duration
  const isBusy = run.events >= leastEvents
  const moved = run.series.filter(({ values }) => isLong && values.some(Boolean))
  const together = (...wanted: readonly string[]): CurvePlot[] => {
    const measured = wanted.filter((name) => moved.some((each) => each.name === name))
    return measured.length > 0 ? [inRows(series(report, measured))] : []
  }
  const known = (...wanted: readonly Plain<MetricWith<'rate' | 'gauge'>>[]) => together(...wanted)
  const ofNodes = (metric: MetricWith<'gauge'>) =>
    together(...moved.map(({ name }) => name).filter((name) => metricOf(name).metric === metric))
  const nodes = new Set(run.states.map(({ node }) => node)).size
  const changes = run.states.length > nodes || run.faults.some(({ fault }) => fault === 'leave')
  // Skip histograms with only one or two values, or only equal ones.
  const isMeasured = (name: Plain<MetricWith<'histogram'>>) =>
    histograms.some((histogram) => histogram.name === name && isSpread(histogram))
  // The per-node series of one gauge share a plot.
  const named = (isWanted: (metric: Metric) => boolean) => {
    const wanted = moved.filter(({ name }) => isWanted(metricOf(name).metric))
    const names = new Set(wanted.map(({ name, node }) => (node ? name.replace(` of ${node}`, '') : name)))
    return [...names].map((name) => inRows(series(report, name)))
  }
  const own = [
    ...named(isOwn),
    ...histograms
      .filter((histogram) => isOwn(metricOf(histogram.name).metric) && isSpread(histogram))
      .map(({ name }) => cdf(report, name)),
  ]
  const types = Object.keys(report.metrics).filter((name) => metricOf(name).metric === '<message> sent').length
  const isOfOperations = run.heat?.name === ('latency' satisfies Metric)
  const lanes = changes && nodes > 0 && nodes <= maxLanes ? [states(report)] : []
  // A state timeline is noise if nodes change state on every request, and redundant with the fault bands if they only
  // crash.
  const isReadable = run.states.length <= maxSpans * nodes && hasOwnChanges(run.states)
  const overTime = [...(isReadable ? lanes : []), ...known('operations answered')]
  const latencies = isMeasured('latency') ? [percentiles(report)] : []
  const isEventful = run.faults.length > 0 || run.violations.length > 0
  return [
    ...own.filter(varies),
    ...(isEventful ? [...overTime, ...latencies] : [...latencies, ...overTime]),
    ...(isOfOperations && isLong && isBusy && isMeasured('latency') ? [heat(report)] : []),
    ...(isBusy ? known('messages sent', 'messages delivered', 'messages lost', 'turned away') : []),
    ...(isReadable ? [] : lanes),
    ...(isMeasured('latency') ? [cdf(report)] : []),
    ...own.filter((each) => !varies(each)),
    ...named((metric) => metric === 'observed <event>'),
    // A sample is a mean. Less than one message says more about the length of a sample than about the network.
    ...known('messages in flight').filter(({ curves }) => curves[0].y.some((mean) => Number(mean) >= 1)),
    ...ofNodes('queue of <node>'),
    ...ofNodes('utilisation of <node>'),
    ...(run.heat && !isOfOperations && isBusy && isMeasured('time under way') ? [heat(report)] : []),
    ...(types > 1 ? [bars(report, 'sent')] : []),
    ...(run.links && run.links.names.length > 2 ? [traffic(report)] : []),
    ...known('latency of operations (mean)'),
    ...(isMeasured('latency') || !isMeasured('time under way') ? [] : [cdf(report, 'time under way')]),
  ].filter((each) => !isOnePoint(each))
}

const isSpread = ({ count, min, max }: Histogram): boolean => count > 2 && min < max

/** Does all that a plot over time shows fall into one column, or into the first sample? */
function isOnePoint(plot: Plot): boolean {
  if (plot.kind === 'lanes' || !isOverTime(plot)) return false
  if (plot.kind === 'heat') return new Set(plot.cells.map(([column]) => column)).size < 2
  return plot.curves.every(({ y }) => !y.slice(1).some(Boolean) || y.filter((value) => value !== null).length < 2)
}

/** Many curves get a row each. */
const inRows = (many: CurvePlot): CurvePlot => (many.curves.length > maxCurves ? { ...many, rows: true } : many)

/** Is the metric one that the author's machines `measure`? */
const isOwn = (metric: Metric): boolean => formsOf(metric).own === true

const varies = ({ curves }: CurvePlot): boolean =>
  new Set(curves.flatMap(({ y }) => y.filter((value) => value !== null))).size > 1

/** Is some node in more than one state of its machine? */
function hasOwnChanges(spans: readonly StateSpan[]): boolean {
  const up = spans.filter(({ state }) => isUp(state))
  return new Set(up.map(({ node, state }) => `${node} ${state}`)).size > new Set(up.map(({ node }) => node)).size
}

/** Violations come first, then outages, the author's metrics, latencies and throughput. Flat plots come last. */
function ofSweep(report: SweepReport): readonly Plot[] {
  const { points } = report
  const differs = (name: string) =>
    points.length === 1 || points.some(({ metrics }) => metrics[name]?.mean !== points[0].metrics[name]?.mean)
  const violated = Object.keys(points[0].violated).filter((name) => points.some((point) => point.violated[name] > 0))
  const chosen = mainMetrics.filter(
    (name) => points.every((point) => name in point.metrics && hasEnough(name, point)) && differs(name),
  )
  // If each run has only one operation, all its percentiles are equal.
  const isMedian = (name: string) =>
    name !== median && points.every(({ metrics }) => metrics[name].mean === metrics[median]?.mean)
  const isLatency = (name: Metric) => formsOf(name).of === 'latency'
  const latencies = chosen.filter((name) => isLatency(name) && !isMedian(name))
  const outages = chosen.filter((name) => !isLatency(name) && name !== throughput)
  const names = [...new Set(points.flatMap(({ metrics }) => Object.keys(metrics)))].filter(differs)
  const each = (isWanted: (metric: Metric) => boolean) =>
    names.filter((name) => isWanted(metricOf(name).metric)).map((name) => sweepCurves(report, name))
  const isOfNode = (metric: Metric) => metric.includes('<node>')
  const hasBoth = chosen.includes(throughput) && chosen.includes(tail)
  const hasLatencies = points.every(({ histograms }) =>
    histograms.some(({ name }) => name === ('latency' satisfies Metric)),
  )
  const measured = [
    ...outages.map((name) => sweepCurves(report, name)),
    ...each((metric) => isOwn(metric) && !isOfNode(metric)),
    ...(latencies.length > 0 ? [sweepCurves(report, latencies)] : []),
    ...(chosen.includes(throughput) ? [sweepCurves(report, throughput)] : []),
    ...each((metric) => metric === 'time to <property>'),
    ...(hasBoth ? [scatter(report, { x: throughput, y: tail })] : []),
    ...(hasLatencies ? [cdf(report)] : []),
    ...each((metric) => (isOwn(metric) && isOfNode(metric)) || metric === 'messages per second'),
  ].sort((a, b) => Number(isFlat(a)) - Number(isFlat(b)))
  return violated.length > 0 ? [sweepCurves(report, violated), ...measured] : measured
}

/** Does each curve stay within a tenth of its largest value? */
function isFlat({ curves }: CurvePlot): boolean {
  const values = curves.map(({ y }) => y.filter((value) => value !== null))
  return values.every((y) => Math.min(...y) >= 0.9 * Math.max(...y))
}

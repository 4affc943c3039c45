/** Plots of distributions of measured values. */

import { type Metric, shownUnit, unitOfNumber } from '../report/simulation/metrics.js'
import type { Curve, CurvePlot, HeatPlot } from '../report/simulation/plot.js'
import type { Histogram, SimulationReport, SweepReport } from '../report/simulation/simulation.js'
import { capital, outOf } from '../util/amounts.js'
import { axis, type PlotOptions, timeAxis } from './axes.js'
import { quantileOf } from './points.js'
import { missing, type Named, namedReports, oneUnit, PlotError, sourceText, valueInRun } from './sources.js'

type Plottable = SimulationReport | SweepReport | Named<SimulationReport>

type Ranked = readonly [value: number, share: number]

/** Values in ascending order, each with the share of all values that are not greater. */
interface Distribution {
  readonly name: string
  readonly unit: string
  /** Number of values. Runs without a value are included, as if their values were greater than all others. */
  readonly count: number
  readonly min: number
  readonly upTo: readonly Ranked[]
  /** The report's percentiles, which are finer than the buckets of a wide histogram. */
  readonly reported?: readonly Ranked[]
}

const latency: Metric = 'latency'

/** Maximum number of different values that are drawn as steps. More values are drawn as a line. */
const maxValuesAsSteps = 40
/**
 * Ratio of the greatest to the smallest value above which an axis is logarithmic, because a linear axis would squeeze
 * most values into its first part.
 */
const logScaleRatio = 50

/**
 * Plots the cumulative distribution over all runs: for each value, the share of all values that are not greater. For
 * `time to ...`, it is the share of all runs. If some runs never reached the state, the curve ends below 100%.
 *
 * @param given result of `simulate`; several such results by name; or result of `sweep`, with a curve for each of its
 * points
 * @param what name of a histogram, such as `'latency'`. For a simulation also the name of a metric, such as `'longest
 * unavailable'`, to plot its values over the runs. A list is possible if there is only one simulation
 * @throws PlotError if `what` was not measured; the message lists what was measured
 */
export function cdf(
  given: Plottable,
  what: string | readonly string[] = latency,
  options: PlotOptions = {},
): CurvePlot {
  const { title, x, y } = options
  const { all, unit, label, source, scale } = distributionsOf('cdf', given, what)
  return {
    type: 'plot',
    version: 1,
    kind: 'curves',
    source,
    title: title ?? `Distribution of ${label}`,
    x: axis(label, unit, x, scale),
    y: axis('share of values', '%', { from: 0, to: 100, ...y }),
    curves: all.map(
      ({ name, min, upTo }): Curve => ({
        name,
        drawn: upTo.length > maxValuesAsSteps ? 'line' : 'steps',
        x: [min, ...upTo.map(([value]) => value)],
        y: [0, ...upTo.map(([, share]) => 100 * share)],
      }),
    ),
    bands: [],
  }
}

/**
 * Plots the values at percentiles over all runs. They show the tail that a mean hides. On the axis, p90, p99 and p99.9
 * have equal distances.
 *
 * @param given as for {@link cdf} @param what as for {@link cdf}
 * @throws PlotError if `what` was not measured; the message lists what was measured
 */
export function percentiles(
  given: Plottable,
  what: string | readonly string[] = latency,
  options: PlotOptions = {},
): CurvePlot {
  const { title, x, y } = options
  const { all, unit, label, source, scale } = distributionsOf('percentiles', given, what)
  return {
    type: 'plot',
    version: 1,
    kind: 'curves',
    source,
    title: title ?? `${capital(label)} at percentiles`,
    x: axis('percentile', '', { from: 0, to: Math.max(...all.map(({ count }) => lastShare(count))), ...x }, 'share'),
    y: axis(label, unit, scale === 'log' || all.some(({ min }) => min < 0) ? y : { from: 0, ...y }, scale),
    curves: all.map(percentileCurve),
    bands: [],
  }
}

/** The maximum is p100, which lies at infinity on the axis. It is drawn half a rank earlier. */
const lastShare = (count: number): number => 1 - 0.5 / count

function percentileCurve({ name, count, min, upTo, reported = [] }: Distribution): Curve {
  const drawn = upTo.length > maxValuesAsSteps ? 'line' : 'steps'
  const points: Ranked[] =
    drawn === 'steps'
      ? upTo.flatMap((end, index): Ranked[] => [[end[0], upTo[index - 1]?.[1] ?? 0], end])
      : [[min, 0], ...[...reported, ...upTo].sort(([, one], [, other]) => one - other)]
  return {
    name,
    drawn,
    samples: count,
    x: points.map(([, share]) => Math.min(share, lastShare(count))),
    y: points.map(([value]) => value),
  }
}

function distributionsOf(word: 'cdf' | 'percentiles', given: Plottable, what: string | readonly string[]) {
  const reports = namedReports<SimulationReport | SweepReport>(word, given, 'simulation', 'sweep')
  const wanted = typeof what === 'string' ? [what] : what
  const [[, first]] = reports
  if (wanted.length > 1 && (reports.length > 1 || first.type === 'sweep')) {
    throw new PlotError(
      `plot.${word}() can compare several reports by one quantity only. Choose one of ${wanted.join(', ')}.`,
    )
  }
  const all = reports.flatMap(([name, report]): Distribution[] => {
    if (report.type === 'sweep') {
      return report.points.map(({ label, histograms }) => {
        const names = histograms.map((each) => each.name)
        const histogram = histograms[names.indexOf(wanted[0])]
        if (!histogram) throw missing('histogram', wanted[0], names)
        return { ...ofHistogram(histogram), name: `${report.parameter} ${label}${arrivals(histogram)}` }
      })
    }
    return wanted.map((one) => {
      const histogram = report.histograms.find((each) => each.name === one)
      return { ...inSimulation(report, one), name: `${name || one}${histogram ? arrivals(histogram) : ''}` }
    })
  })
  const unit = oneUnit(new Map(all.map((each) => [each.name, each.unit])))
  const label = wanted.length === 1 ? wanted[0] : 'value'
  const least = Math.min(...all.map(({ min }) => min))
  const greatest = Math.max(...all.map(({ upTo }) => upTo.at(-1)?.[0] ?? 0))
  const scale = least > 0 && greatest / least > logScaleRatio ? 'log' : 'linear'
  const isByRun =
    first.type === 'simulation' && wanted.some((one) => !first.histograms.some(({ name }) => name === one))
  return { all, unit, label, source: sourceText(reports, isByRun), scale } as const
}

function inSimulation(report: SimulationReport, name: string): Distribution {
  const { histograms, runs } = report
  const histogram = histograms.find((each) => each.name === name)
  if (histogram) return ofHistogram(histogram)
  const values = runs.flatMap((run) => valueInRun(report, run, name) ?? []).sort((a, b) => a - b)
  if (values.length === 0) {
    throw missing('histogram or metric', name, [
      ...histograms.map((each) => each.name),
      ...runs.flatMap(({ metrics }) => Object.keys(metrics)),
    ])
  }
  return {
    name,
    unit: unitOfNumber(name),
    count: values.length,
    min: values[0],
    upTo: values.map((value, index) => [value, (index + 1) / values.length]),
  }
}

/** Text for a histogram in which some runs have no value: ` (3 of 10 runs)`. */
const arrivals = ({ count, never }: Histogram): string => (never ? ` (${outOf(count, count + never, 'run')})` : '')

function ofHistogram({ name, unit, count: measured, never = 0, min, buckets, percentiles }: Histogram): Distribution {
  const count = measured + never
  let cumulative = 0
  const upTo = buckets.map(([value, inside]) => {
    cumulative += inside
    return [value, cumulative / count] as const
  })
  const reported = Object.entries(percentiles).map(([key, value]): Ranked => [value, quantileOf(key)])
  return { name, unit: shownUnit(unit), count, min, upTo, reported }
}

// Plots of grids whose cells show amounts.

/**
 * Plots the distribution of latencies over time, with the faults. It shows the run that the report has in full: the
 * latencies of operations, or the times that messages are in flight if the protocol has no operations.
 *
 * @throws PlotError if nothing was measured
 */
export function heat(given: SimulationReport, options: PlotOptions = {}): HeatPlot {
  const { title, x, y } = options
  const [[, report]] = namedReports('heat', given, 'simulation')
  const { run, runs } = report
  if (!run.heat) throw new PlotError('There is no latency to plot: no message arrived, or nothing was measured.')
  const { name, unit, times, edges, cells } = run.heat
  return {
    type: 'plot',
    version: 1,
    kind: 'heat',
    cells,
    xEdges: times,
    yEdges: edges,
    title: title ?? `${capital(name)} over time`,
    source: `${sourceText([['', report]])}${runs.length > 1 ? `, seed ${run.seed}` : ''}`,
    x: timeAxis([report], x),
    // Buckets grow geometrically, so rows have equal heights on a log axis.
    y: { ...axis(name, shownUnit(unit), y, 'log') },
    unit: name === ('latency' satisfies Metric) ? 'operations' : 'messages',
    bands: run.faults,
  }
}

/**
 * Plots the number of messages from each node to each other node in the run that the report has in full. Rows are
 * senders, columns are receivers. If there are many nodes, rows and columns are roles.
 *
 * @throws PlotError if nothing was measured
 */
export function traffic(given: SimulationReport, options: PlotOptions = {}): HeatPlot {
  const { title } = options
  const [[, report]] = namedReports('traffic', given, 'simulation')
  const { run, runs } = report
  if (!run.links) throw new PlotError('There are no messages to plot: nothing was measured.')
  const { names, sent } = run.links
  return {
    type: 'plot',
    version: 1,
    kind: 'heat',
    unit: 'messages',
    bands: [],
    title: title ?? 'Messages by sender and receiver',
    source: `${sourceText([['', report]])}${runs.length > 1 ? `, seed ${run.seed}` : ''}`,
    x: { ...axis('to', '', {}, 'names'), names },
    y: { ...axis('from', '', {}, 'names'), names },
    cells: sent.flatMap((row, from) => row.flatMap((amount, to) => (amount > 0 ? [[to, from, amount] as const] : []))),
  }
}

/** Plots that compare: sweeps, scaling, trade-offs. */

import type { Metric } from '../report/simulation/metrics.js'
import type { Axis, Curve, CurvePlot } from '../report/simulation/plot.js'
import type { SimulationReport, SweepPoint, SweepReport } from '../report/simulation/simulation.js'
import { capital } from '../util/amounts.js'
import { axis, commonName, type PlotOptions } from './axes.js'
import type { TradeOff } from './options.js'
import { drawnIntervals, intervalOf, labelsOfParts, pointsOf, shownName, unitAt, violationsTitle } from './points.js'
import { type Named, namedReports, oneUnit, PlotError, sourceText } from './sources.js'

/**
 * Plots how metrics depend on the parameter of a sweep, with their 95% confidence intervals over the seeds.
 *
 * @param given result of `sweep`; or several results by name, to compare them
 * @param what name of a metric, such as `'latency p99'` or `'operations per second'`; any percentile of a histogram,
 * such as `'time at a worker p95'`; or a property or deadline, to plot the share of runs that violated it; or a list of
 * names, which must have the same unit
 * @throws PlotError if `what` was not measured; the message lists what was measured. Also if there are too few values
 * for a percentile
 */
export function sweepCurves(
  given: SweepReport | Named<SweepReport>,
  what: string | readonly string[],
  options: PlotOptions = {},
): CurvePlot {
  const { title, x, y } = options
  const reports = namedReports('sweep', given, 'sweep')
  const wanted = typeof what === 'string' ? [what] : what
  const all = reports.flatMap(([, { points }]) => points)
  const units = new Map(wanted.map((name) => [name, unitAt(all, name)]))
  const unit = oneUnit(units)
  const label = commonName(wanted) || 'value'
  const across = parameterAxis(reports, x)
  const curves = reports.flatMap(([report, { points }]) =>
    wanted.map((name): Curve => {
      const shown = shownName(all, name)
      const of = !report ? shown : wanted.length > 1 ? `${report}: ${shown}` : report
      const intervals = points.map((point) => intervalOf(point, name, points))
      return {
        name: of,
        drawn: across.scale === 'names' ? 'points' : 'line',
        x: points.map((point, index) => placeOf(point, index, across)),
        ...drawnIntervals(intervals),
        ...labelsOfParts(intervals, points),
      }
    }),
  )
  const isShare = unit === 'share'
  const violations = violationsTitle(all, wanted)
  const named = wanted.length === 1 || label === 'value' ? wanted.join(', ') : label
  return {
    type: 'plot',
    version: 1,
    kind: 'curves',
    source: sourceText(reports),
    curves,
    bands: [],
    title: title ?? `${capital(violations ?? named)} by ${reports[0][1].parameter}`,
    x: across,
    y: axis(violations ?? label, unit, {
      ...(curves.every((curve) => curve.y.every((value) => Number(value) >= 0)) && { from: 0 }),
      ...(isShare && { to: 1 }),
      ...y,
    }),
  }
}

/**
 * Plots how much faster a system gets with more of something (workers, nodes), beside the line of ideal speed-up.
 *
 * @param given result of a `sweep` over numbers; or several results by name, to compare them
 * @param what name of a metric. A time in milliseconds is better if it is smaller, any other metric if it is greater
 * @throws PlotError if the values of the sweep are not numbers
 */
export function scaling(
  given: SweepReport | Named<SweepReport>,
  what: string = 'operations per second' satisfies Metric,
  options: PlotOptions = {},
): CurvePlot {
  const { title, x, y } = options
  const reports = namedReports('scaling', given, 'sweep')
  const across = parameterAxis(reports, { from: 0, ...x })
  if (across.scale === 'names') {
    throw new PlotError(`plot.scaling() needs a sweep over numbers, such as values: [1, 2, 4, 8].`)
  }
  const isTime = unitAt(reports[0][1].points, what) === 'ms'
  const curves = reports.map(([name, { points }]): Curve => {
    const first = intervalOf(points[0], what, points)?.mean
    const intervals = points.map((point) => {
      const interval = intervalOf(point, what, points)
      if (!interval || !first) return undefined
      const { mean, low, high, count } = interval
      return isTime
        ? { mean: first / mean, low: first / high, high: low > 0 ? first / low : first / mean, count }
        : { mean: mean / first, low: low / first, high: high / first, count }
    })
    return {
      name: name || 'measured',
      drawn: 'line',
      x: points.map(({ value }) => value as number),
      ...drawnIntervals(intervals),
    }
  })
  const places = curves.flatMap((curve) => curve.x)
  const ends = [Math.min(...places), Math.max(...places)]
  const ideal: Curve = {
    name: 'ideal',
    drawn: 'line',
    reference: true,
    x: ends,
    y: ends.map((value) => value / ends[0]),
  }
  return {
    type: 'plot',
    version: 1,
    kind: 'curves',
    source: sourceText(reports),
    bands: [],
    curves: [ideal, ...curves],
    title: title ?? `Speed-up by ${reports[0][1].parameter}`,
    x: across,
    y: axis(`speed-up (${shownName(reports[0][1].points, what)})`, '×', { from: 0, ...y }),
  }
}

/**
 * Plots one metric against another, to show trade-offs.
 *
 * @param given result of `sweep`, with a point for each value; or of `simulate`, with a point for each run; or several
 * results by name, in which each simulation is one point
 * @throws PlotError if a metric was not measured; the message lists what was measured
 * @example plot.scatter(result, { x: 'operations per second', y: 'latency p99', better: { x: 'more', y: 'less' } })
 */
export function scatter(
  given: SweepReport | SimulationReport | Named<SweepReport | SimulationReport>,
  what: TradeOff,
  options: PlotOptions = {},
): CurvePlot {
  const { x: along, y: up, better } = what
  const { title, x, y } = options
  const reports = namedReports<SimulationReport | SweepReport>('scatter', given, 'simulation', 'sweep')
  const byReport = reports.map(([name, report]) => [name, report, pointsOf(name, report)] as const)
  const all = byReport.flatMap(([, , points]) => points)
  const curves = byReport.map(([name, report, points]): Curve => {
    const [right, upward] = [along, up].map((metric) => points.map((point) => intervalOf(point, metric, points)))
    return {
      name: name || (report.type === 'sweep' ? report.parameter : 'runs'),
      drawn: 'points',
      x: right.map((interval) => interval?.mean ?? Number.NaN),
      labels: points.map(({ label }) => label),
      ...drawnIntervals(upward),
    }
  })
  return {
    type: 'plot',
    version: 1,
    kind: 'curves',
    source: sourceText(reports, reports[0][0] === ''),
    bands: [],
    curves: better ? [bestOf(curves, better), ...curves] : curves,
    title: title ?? `${capital(shownName(all, up))} against ${shownName(all, along)}`,
    x: axis(shownName(all, along), unitAt(all, along), x),
    y: axis(shownName(all, up), unitAt(all, up), { from: 0, ...y }),
  }
}

/** The Pareto front, from left to right. */
function bestOf(curves: readonly Curve[], better: NonNullable<TradeOff['better']>): Curve {
  const [right, up] = [better.x, better.y].map((which) => (which === 'more' ? 1 : -1))
  const all = curves.flatMap((curve) =>
    curve.x.flatMap((x, index) => {
      const y = curve.y[index]
      return y === null || Number.isNaN(x) ? [] : [[x, y] as const]
    }),
  )
  const best = all
    .filter(
      ([x, y]) =>
        !all.some(
          ([otherX, otherY]) => right * (otherX - x) >= 0 && up * (otherY - y) >= 0 && (otherX !== x || otherY !== y),
        ),
    )
    .sort(([a], [b]) => a - b)
  return {
    name: 'best trade-offs',
    drawn: 'line',
    reference: true,
    x: best.map(([x]) => x),
    y: best.map(([, y]) => y),
  }
}

/** Axis with the values of the parameter, or with their labels if one of the values is not a number. */
function parameterAxis(reports: readonly (readonly [string, SweepReport])[], options: PlotOptions['x']): Axis {
  const [[, { parameter }]] = reports
  const points = reports.flatMap(([, report]) => report.points)
  if (points.every(({ value }) => value !== undefined)) return axis(parameter, '', options)
  return { ...axis(parameter, '', options, 'names'), names: [...new Set(points.map(({ label }) => label))] }
}

const placeOf = ({ value, label }: SweepPoint, index: number, { names }: Axis): number =>
  names ? names.indexOf(label) : (value ?? index)

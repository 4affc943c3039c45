/** Plots over the time of a run. */

import { stateOrderOf } from '../report/chart/stateColours.js'
import { metricOf } from '../report/simulation/metrics.js'
import type { Curve, CurvePlot, LanePlot } from '../report/simulation/plot.js'
import type { RunRecord, Series, SimulationReport } from '../report/simulation/simulation.js'
import { capital } from '../util/amounts.js'
import { titleOf } from '../wording/metrics.js'
import { axis, commonName, type PlotOptions, timeAxis, unitOfSeries } from './axes.js'
import type { SeriesOptions } from './options.js'
import { missing, type Named, namedReports, oneUnit, perSecond, sourceText } from './sources.js'

/**
 * Plots time series of the run that the report has in full, with the faults of that run in the background.
 *
 * @param given result of `simulate`; or several results by name, to compare them (without faults)
 * @param what name of a time series, such as `'latency of operations (mean)'` or `'messages in flight'`; the common
 * beginning of several names (`'queue'`), or the end of those of each type of message (`'sent'`); or a list. All series
 * must have the same unit
 * @throws PlotError if `what` was not measured; the message lists what was measured
 * @example plot.series(result, ['messages sent', 'messages lost'])
 */
export function series(
  given: SimulationReport | Named<SimulationReport>,
  what: string | readonly string[],
  options: SeriesOptions = {},
): CurvePlot {
  const { title, x, y, rows } = options
  const reports = namedReports('series', given, 'simulation')
  const wanted = typeof what === 'string' ? [what] : what
  const units = new Map<string, string>()
  const names: string[] = []
  const curves = reports.flatMap(([report, { run }]) =>
    wanted
      .flatMap((name) => matching(run, name))
      .map((one, _, all): Curve => {
        units.set(one.name, unitOfSeries(one))
        names.push(one.name)
        const own = rows && wanted.length === 1 ? (one.node ?? one.name) : one.name
        const name = !report ? own : all.length > 1 ? `${report}: ${own}` : report
        return curveOf(name, one, run.times)
      }),
  )
  const unit = oneUnit(units)
  const label = units.size === 1 ? names[0] : commonName(names)
  const [[, first]] = reports
  return {
    type: 'plot',
    version: 1,
    kind: 'curves',
    title: title ?? capital(titleOf(label || wanted.join(', '))),
    source: `${sourceText(reports)}${first.runs.length > 1 ? `, seed ${first.run.seed}` : ''}`,
    x: timeAxis(
      reports.map(([, report]) => report),
      x,
    ),
    y: axis(unit === perSecond ? 'per second' : label || 'amount', unit, {
      from: 0,
      ...(unit === 'share' && { to: 1 }),
      ...y,
    }),
    curves,
    ...(rows && { rows }),
    bands: reports.length === 1 ? first.run.faults : [],
  }
}

/**
 * Plots the states of nodes over time, with a lane for each node. It shows the run that the report has in full.
 *
 * @param of nodes or roles. Default: all nodes whose states were recorded
 */
export function states(given: SimulationReport, of?: readonly string[], options: PlotOptions = {}): LanePlot {
  const { title, x } = options
  const [[, report]] = namedReports('states', given, 'simulation')
  const { run, machines } = report
  const all = [...new Set(run.states.map(({ node }) => node))]
  const lanes = all
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
    .filter((node) => !of || of.includes(node) || of.includes(node.replace(/\d+$/, '')))
  if (lanes.length === 0) throw missing('node', of?.join(', ') ?? '', all)
  return {
    type: 'plot',
    version: 1,
    kind: 'lanes',
    title: title ?? 'States of nodes',
    source: `${sourceText([['', report]])}${report.runs.length > 1 ? `, seed ${run.seed}` : ''}`,
    x: timeAxis([report], x),
    lanes,
    spans: run.states.filter(({ node }) => lanes.includes(node)),
    ...(machines && { stateOrder: stateOrderOf(machines) }),
    bands: run.faults,
  }
}

function matching({ series }: RunRecord, name: string): readonly Series[] {
  const exact = series.filter((one) => one.name === name)
  if (exact.length > 0) return exact
  const begun = series.filter((one) => one.name.startsWith(`${name} `))
  if (begun.length > 0) return begun
  const byType = series.filter(
    (one) => one.name.endsWith(` ${name}`) && metricOf(one.name).metric.includes('<message>'),
  )
  if (byType.length > 0) return byType
  throw missing(
    'time series',
    name,
    series.map((one) => one.name),
  )
}

const curveOf = (name: string, { values, low, high }: Series, times: readonly number[]): Curve => ({
  name,
  drawn: 'line',
  x: times,
  y: values,
  ...(low && high && { low, high, interval: 'least and greatest' }),
})

/** Plots with a bar for each name: for nodes, types of messages, or an author's own numbers. */
import { metricOf } from '../report/simulation/metrics.js'
import type { Axis, Curve, CurvePlot } from '../report/simulation/plot.js'
import type { SimulationReport, SweepReport } from '../report/simulation/simulation.js'
import { capital } from '../util/amounts.js'
import { type AxisOptions, axis, commonName, type PlotOptions, sideOf } from './axes.js'
import type { BarsOptions, NumbersByName } from './options.js'
import {
  drawnIntervals,
  intervalOf,
  isViolation,
  type Point,
  percentileUnit,
  pointOf,
  shownName,
  unitAt,
  violationsTitle,
} from './points.js'
import { missing, type Named, namedReports, oneUnit, PlotError, sourceText } from './sources.js'

/** A metric with the name of its bar. */
interface Bar {
  readonly metric: string
  readonly name: string
}

interface Bars {
  readonly label: string
  /** Kind of thing that each bar stands for: node, type, ... `undefined` if the bars are different metrics. */
  readonly by?: string
  readonly all: readonly Bar[]
}

/**
 * Plots a bar for each node, for each type of message, or for each of several metrics: means over all runs, with their
 * 95% confidence intervals.
 *
 * @param given result of `simulate`; several such results by name, to compare them; or result of `sweep`, with a group
 * of bars for each value of its parameter
 * @param what the words that several metrics have in common, such as `'utilisation'` for the utilisation of each node,
 * or `'sent'` for the sent messages of each type; or the name of a metric, or a list of names, which must have the same
 * unit
 * @throws PlotError if `what` was not measured; the message lists what was measured
 * @example plot.bars(result, 'utilisation')
 */
export function bars(
  given: SimulationReport | SweepReport | Named<SimulationReport>,
  what: string | readonly string[],
  options?: PlotOptions,
): CurvePlot
/**
 * Plots your own numbers as bars.
 *
 * @throws PlotError if a value is not a number
 * @example plot.bars({ title: 'Keys', x: 'server', y: 'keys', bars: { server1: 512, server2: 488 } })
 * @example
 * plot.bars({ title: 'Keys that move', x: 'change', y: 'keys', bars: { ring: { join: 90, leave: 110 }, table: { join: 800 } } })
 */
export function bars(own: BarsOptions): CurvePlot
export function bars(
  given: SimulationReport | SweepReport | Named<SimulationReport> | BarsOptions,
  what?: string | readonly string[],
  options: PlotOptions = {},
): CurvePlot {
  return what === undefined ? ownBars(given as BarsOptions) : measuredBars(given as SimulationReport, what, options)
}

function measuredBars(
  given: SimulationReport | SweepReport | Named<SimulationReport>,
  what: string | readonly string[],
  options: PlotOptions,
): CurvePlot {
  const { title, x, y } = options
  const reports = namedReports<SimulationReport | SweepReport>('bars', given, 'simulation', 'sweep')
  const [[, first]] = reports
  const points = reports.flatMap(([name, report]): readonly Point[] =>
    report.type === 'sweep' ? report.points : [pointOf(name, report)],
  )
  const wanted = typeof what === 'string' ? [what] : what
  const { label, by, all } = barsOf(points, wanted)
  const unit = oneUnit(new Map(all.map(({ metric }) => [metric, unitAt(points, metric)])))
  const curveOf = (name: string, ofPoints: readonly Point[], ofBars: readonly Bar[]): Curve => {
    const intervals = ofPoints.flatMap((point) => ofBars.map(({ metric }) => intervalOf(point, metric, points)))
    return { name, drawn: 'bars', x: [...intervals.keys()], ...drawnIntervals(intervals) }
  }
  const parameter = first.type === 'sweep' ? first.parameter : undefined
  // Put the points on the x axis for a sweep, or when one metric is compared across several simulations.
  const isByPoint = parameter !== undefined || (all.length === 1 && points.length > 1)
  const curves = isByPoint
    ? all.map((bar) => curveOf(bar.name, points, [bar]))
    : points.map((point) => curveOf(point.label || label || 'value', [point], all))
  const names = isByPoint ? points.map((point) => point.label) : all.map(({ name }) => name)
  const across = parameter ?? (isByPoint ? undefined : by)
  return {
    type: 'plot',
    version: 1,
    kind: 'curves',
    source: sourceText(reports),
    bands: [],
    curves,
    title:
      title ??
      `${capital(violationsTitle(points, wanted) ?? (label || wanted.join(', ')))}${across ? ` by ${across}` : ''}`,
    x: namesAxis(across ?? '', names, x),
    y: axis(label, unit, { from: 0, ...(unit === 'share' && isBelowOne(curves) && { to: 1 }), ...y }),
  }
}

function ownBars(options: BarsOptions): CurvePlot {
  const { title, x, y, bars } = options
  const entries = Object.entries(bars)
  const isGrouped = entries.some(([, value]) => typeof value === 'object')
  const groups = (isGrouped ? entries : [[title, bars]]) as [string, NumbersByName][]
  const names = [...new Set(groups.flatMap(([, values]) => Object.keys(values ?? {})))]
  for (const [group, values] of groups) {
    const wrong = Object.entries(values ?? {}).find(([, value]) => !Number.isFinite(value))
    if (wrong || typeof values !== 'object') {
      throw new PlotError(
        `The bar '${wrong ? wrong[0] : group}' is ${wrong ? wrong[1] : values}; it must be a number. Give all bars a number, or all of them a group: { ring: { join: 90 } }.`,
      )
    }
  }
  const curves = groups.map(
    ([name, values]): Curve => ({
      name,
      drawn: 'bars',
      x: names.map((_, place) => place),
      y: names.map((each) => values[each] ?? null),
    }),
  )
  const least = Math.min(0, ...curves.flatMap((curve) => curve.y.map((value) => value ?? 0)))
  return {
    type: 'plot',
    version: 1,
    kind: 'curves',
    title,
    source: '',
    bands: [],
    curves,
    x: namesAxis('', names, sideOf(x ?? '')),
    y: axis('', '', { ...(least === 0 && { from: 0 }), ...sideOf(y) }),
  }
}

const namesAxis = (label: string, names: readonly string[], options: AxisOptions = {}): Axis => ({
  ...axis(label, '', options, 'names'),
  scale: 'names',
  names,
})

const isBelowOne = (curves: readonly Curve[]): boolean =>
  curves.every(({ y, high }) => [...y, ...(high ?? [])].every((value) => (value ?? 0) <= 1))

/** One bar for each requested metric. A single family name, such as `queue`, expands to all metrics of that family. */
function barsOf(points: readonly Point[], wanted: readonly string[]): Bars {
  const names = [...new Set(points.flatMap(({ metrics }) => Object.keys(metrics)))]
  const isKnown = (name: string) =>
    names.includes(name) || isViolation(points, name) || percentileUnit(points, name) !== undefined
  const unknown = wanted.find((name) => !isKnown(name))
  if (unknown === undefined) {
    const all = wanted.map((name) => ({ metric: name, name: shownName(points, name) }))
    if (wanted.length === 1) return { label: all[0].name, all }
    return { label: violationsTitle(points, wanted) ? 'share of runs' : commonName(wanted), all }
  }
  const all = wanted.length === 1 ? names.flatMap((name) => memberOf(unknown, name) ?? []) : []
  if (all.length === 0) throw missing('metric', unknown, names)
  const [{ by }] = all
  return { label: by === 'type' ? `messages ${unknown}` : unknown.replace(/ (of|at|in)$/, ''), by, all }
}

/** Placeholders in metric names, with the axis label for each. */
const places = { '<node>': 'node', '<message>': 'type', '<state>': 'state', '<event>': 'event' }

/** Bar of a metric that belongs to a family: `queue of server1` belongs to `queue`. `undefined` if it does not. */
function memberOf(family: string, metric: string): (Bar & { readonly by: string }) | undefined {
  const found = metricOf(metric)
  const name = found.names.at(-1)
  const by = Object.entries(places).find(([place]) => found.metric.includes(place))?.[1]
  const isMember = metric.startsWith(`${family} `) || metric.endsWith(` ${family}`)
  return by && name !== undefined && name !== family && isMember ? { metric, name, by } : undefined
}

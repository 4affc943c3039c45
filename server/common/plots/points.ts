/** Values of metrics at the points that a plot compares: points of a sweep, runs of a simulation, or simulations. */

import { formsOf, metricOf, shownUnit, unitOfNumber } from '../report/simulation/metrics.js'
import { type Curve, violatedPrefix } from '../report/simulation/plot.js'
import type { Histogram, Interval, SimulationReport, SweepPoint, SweepReport } from '../report/simulation/simulation.js'
import { number, outOf } from '../util/amounts.js'
import { firstResult } from '../util/collections.js'
import { missing, PlotError, valueInRun } from './sources.js'

const confidence = '95% confidence'

/** One point of a sweep, one run, or one of several simulations. */
export type Point = Pick<SweepPoint, 'label' | 'metrics' | 'violated' | 'notJudged' | 'runs' | 'histograms'>

/**
 * The data points of a report.
 *
 * @param name the report's name; empty for a lone report, in which case each simulated run is a point
 */
export function pointsOf(name: string, report: SimulationReport | SweepReport): readonly Point[] {
  if (report.type === 'sweep') return report.points
  const violated = {}
  if (name) return [pointOf(name, report)]
  return report.runs.map((run) => ({
    label: `seed ${run.seed}`,
    violated,
    runs: 1,
    histograms: [],
    metrics: Object.fromEntries(
      Object.keys(report.metrics).flatMap((metric) => {
        const mean = valueInRun(report, run, metric)
        return mean === undefined ? [] : [[metric, { mean, low: mean, high: mean, count: 1 }]]
      }),
    ),
  }))
}

/** All runs of a simulation as one point. */
export const pointOf = (label: string, { metrics, histograms, count }: SimulationReport): Point => ({
  label,
  metrics,
  histograms,
  runs: count,
  violated: {},
})

/** Is this the name of a property or deadline? */
export const isViolation = (points: readonly Point[], name: string): boolean =>
  points.some(({ violated }) => name in violated) && !points.some(({ metrics }) => name in metrics)

/** Label of a metric. A property is plotted by its violations, so it gets a prefix that says so. */
export const shownName = (points: readonly Point[], name: string): string =>
  isViolation(points, name) ? violatedPrefix + name : name

/** Title of a plot of violations: `runs that violate “a”, “b”`. `undefined` if it shows anything else. */
export const violationsTitle = (points: readonly Point[], names: readonly string[]): string | undefined =>
  names.every((name) => isViolation(points, name))
    ? `runs that violate ${names.map((name) => `“${name}”`).join(', ')}`
    : undefined

/** Unit of a metric, of the share of runs that violated a property, or of a percentile. */
export function unitAt(points: readonly Point[], name: string): string {
  if (isViolation(points, name)) return 'share'
  return points.some(({ metrics }) => name in metrics)
    ? unitOfNumber(name)
    : (percentileUnit(points, name) ?? unitOfNumber(name))
}

/**
 * Value of a metric at a point, with its interval. `undefined` if only other points have it.
 *
 * @throws PlotError if none of the points has the metric, or if there are too few values for a percentile
 */
export function intervalOf(point: Point, name: string, all: readonly Point[]): Interval | undefined {
  const { metrics, violated, runs } = point
  if (name in metrics) return metrics[name]
  if (point.notJudged?.includes(name)) return undefined
  if (all.some((each) => name in each.violated)) return shareOf(violated[name] ?? 0, runs)
  if (all.some((each) => name in each.metrics)) return undefined
  if (percentileUnit(all, name) !== undefined) return percentileAt(point, name)
  throw missing(
    'metric',
    name,
    all.flatMap((point) => Object.keys(point.metrics)),
  )
}

/** Share of runs with its 95% confidence interval (Wilson 1927). */
function shareOf(hits: number, runs: number): Interval {
  const z = 1.959964
  const share = hits / runs
  const middle = (share + (z * z) / (2 * runs)) / (1 + (z * z) / runs)
  const half = (z / (1 + (z * z) / runs)) * Math.sqrt((share * (1 - share)) / runs + (z * z) / (4 * runs * runs))
  return { mean: share, low: Math.max(0, middle - half), high: Math.min(1, middle + half), count: runs }
}

/** Labels for means that do not include all runs: `3 of 10 runs`. */
export function labelsOfParts(
  intervals: readonly (Interval | undefined)[],
  points: readonly Point[],
): Pick<Curve, 'labels'> {
  const labels = intervals.map((interval, index) => {
    const { runs } = points[index]
    return interval && interval.count < runs ? outOf(interval.count, runs, 'run') : ''
  })
  return labels.some(Boolean) ? { labels } : {}
}

export function drawnIntervals(
  intervals: readonly (Interval | undefined)[],
): Pick<Curve, 'y' | 'low' | 'high' | 'interval'> {
  const y = intervals.map((interval) => interval?.mean ?? null)
  if (!intervals.some((interval) => interval && interval.high > interval.low)) return { y }
  return {
    y,
    low: intervals.map((interval) => interval?.low ?? null),
    high: intervals.map((interval) => interval?.high ?? null),
    interval: confidence,
  }
}

/** Unit of a percentile; `undefined` if the name stands for no percentile that was measured. */
export function percentileUnit(points: readonly Point[], name: string): string | undefined {
  const found = firstResult(points, (point) => percentileIn(point, name))
  return found && shownUnit(found.histogram.unit)
}

/**
 * Value at a percentile. It has an interval if the report has one. `undefined` if the
 * point has no values, or if the percentile lies among the runs without a value.
 *
 * @throws PlotError if there are too few values: the percentile would only be the greatest or the smallest one
 */
function percentileAt(point: Point, name: string): Interval | undefined {
  const found = percentileIn(point, name)
  if (!found) return undefined
  const { histogram, percentile } = found
  const { count, never = 0, buckets, percentiles, intervals } = histogram
  const share = Number(percentile) / 100
  const all = count + never
  const least = leastValues(`p${percentile}`)
  if (all < least) {
    throw new PlotError(
      `'${name}' needs at least ${number(least)} values, and there are ${number(all)} for '${point.label}'. Simulate more runs or a longer time, or choose a percentile nearer to p50.`,
    )
  }
  const value = percentiles[`p${percentile}`] ?? valueAt(buckets, Math.ceil(share * all - 1e-9))
  if (value === undefined) return undefined
  const { low = value, high = value } = intervals?.[`p${percentile}`] ?? {}
  return { mean: value, low, high, count: never ? count : point.runs }
}

/** Upper bound of the histogram bucket that contains the `rank`-th smallest value. */
function valueAt(buckets: Histogram['buckets'], rank: number): number | undefined {
  let cumulative = 0
  for (const [value, inside] of buckets) {
    cumulative += inside
    if (cumulative >= rank) return value
  }
  return undefined
}

/** The percentiles that tables show. */
export const usualPercentiles: readonly string[] = ['p50', 'p90', 'p99', 'p99.9', 'p99.99']

/** `p99.9` is 0.999, which a division by 100 would miss by a rounding error. */
export const quantileOf = (percentile: string): number => Number(`${percentile.slice(1)}e-2`)

/** Minimum sample size for at least one value to lie beyond a percentile. @param percentile such as `p99.9` */
export function leastValues(percentile: string): number {
  const percent = Number(percentile.slice(1))
  return Math.ceil(Number((100 / Math.min(percent, 100 - percent)).toPrecision(9)))
}

/** False for a percentile metric if all runs together have too few samples for that percentile. */
export function hasEnough(name: string, { metrics, histograms }: Pick<SweepPoint, 'metrics' | 'histograms'>): boolean {
  const { of } = formsOf(metricOf(name).metric)
  const percentile = /p[\d.]+$/.exec(name)?.[0]
  const values = histograms.find((histogram) => histogram.name === of)?.count
  return !of || !percentile || !values || !metrics[name] || values >= leastValues(percentile)
}

/** Histogram and percentile that a name such as `latency p95` stands for; `undefined` if it stands for none. */
function percentileIn({ histograms }: Point, name: string) {
  const [, of, percentile] = /^(.+) p(\d{1,2}(?:\.\d+)?)$/s.exec(name) ?? []
  const histogram = histograms.find((each) => each.name === of)
  return histogram && Number(percentile) > 0 ? { histogram, percentile } : undefined
}

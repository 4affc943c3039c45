/** Sweeps as text: the quantities that differ between the values of the parameter, the most important first. */

import { hasEnough } from '../plots/points.js'
import { type Metric, metricOf, unitOfNumber } from '../report/simulation/metrics.js'
import type { Interval, SweepPoint, SweepReport } from '../report/simulation/simulation.js'
import { decimalsOf, fixed, number, withError } from '../util/amounts.js'
import { muted } from '../wording/blocks/block.js'
import { sweepHeading } from '../wording/blocks/simulation.js'
import { titleOf } from '../wording/metrics.js'
import { draw, warningLines } from './blocks.js'
import { columnsOf, tableLines } from './columns.js'
import { isInteresting, isOfOneOfMany } from './measures.js'
import { type Layout, linesText, plainLayout } from './style.js'

/** Maximum number of rows in a table. Further quantities are named below the table. */
const maxRows = 12

/** Metrics in the order of their importance; those in one row are equal. Others follow. */
const order: readonly (readonly Metric[])[] = [
  ['time to <property>'],
  ['operations per second'],
  ['latency p50', 'latency p99'],
  ['operations failed', 'operations abandoned', 'requests refused', 'requests without a receiver'],
  ['operations pending', 'requests queued'],
  ['availability', 'unavailable', 'longest unavailable'],
  ['<measure> (mean)', '<gauge> of <node> (mean)'],
  ['time at a <role>', 'queue of a <role>'],
  ['busy at a <role>'],
  ['messages per second'],
  ['latency mean'],
  ['time at <node>', 'queue of <node>', 'busy at <node>', 'time in queue of a <role>', 'time in queue of <node>'],
  ['share of <role>s in <state>'],
  ['observed <event>'],
]

/** Table of the quantities that differ, by the parameter's values. The text does not end with a line break. */
export function sweepText(report: SweepReport, layout: Layout = plainLayout): string {
  const { world = [], parameter, points } = report
  const runs = points[0]?.runs ?? 0
  const names = differing(points)
  const judged = new Set(points.flatMap((point) => Object.keys(point.violated)))
  const violated = [...judged].filter((name) =>
    points.some((point) => point.violated[name] > 0 || point.notJudged?.includes(name)),
  )
  const rows = [
    ...violated.map((name) => [
      `“${name}” violated`,
      ...points.map((point) =>
        point.notJudged?.includes(name)
          ? 'not judged'
          : `${number(point.violated[name] ?? 0)} of ${number(point.runs)}`,
      ),
    ]),
    ...names.slice(0, maxRows).map((name) => rowOf(name, points)),
  ]
  const heads = [parameter, ...points.map(({ label }) => label)]
  const rest = names.slice(maxRows)
  const heading = sweepHeading(report, true)
  const notes = [...heading.notes, runs > 1 && names.length > 0 && '95% intervals']
  const lines = [
    ...draw([{ ...heading, notes }, world.length > 0 && muted(world.join(', '))], layout),
    ...inBlocks([heads, ...rows], layout.width),
    ...(rows.length === 0 && points.length > 1 ? [`  No metric changes with ${parameter}.`] : []),
    ...draw(
      [
        rest.length > 0 &&
          muted(`Also ${points.length > 1 ? 'different' : 'measured'}: ${rest.map(titleOf).join(', ')}.`),
      ],
      layout,
    ),
    ...warningLines(report, layout),
  ]
  return linesText(lines, layout.style)
}

/** Names of the metrics that differ between the points, or those of the only point. The most important come first. */
function differing(points: readonly SweepPoint[]): readonly string[] {
  const names = [...new Set(points.flatMap(({ metrics }) => Object.keys(metrics)))].filter((name) => {
    if (points.some(({ metrics }) => isOfOneOfMany(name, metrics))) return false
    const intervals = points.map((point) => shownInterval(name, point))
    if (points.length === 1) return intervals[0] && isInteresting(name, intervals[0], points[0].metrics)
    return intervals.some((each) => each?.mean !== intervals[0]?.mean || each?.count !== intervals[0]?.count)
  })
  const rank = (name: string) => {
    const { metric } = metricOf(name)
    const place = order.findIndex((equal) => equal.includes(metric))
    return place < 0 ? order.length : place
  }
  return names.sort((a, b) => rank(a) - rank(b))
}

/**
 * Confidence interval of a metric at a sweep point; `undefined` if missing, or for a percentile with too few samples.
 */
const shownInterval = (name: string, point: SweepPoint): Interval | undefined =>
  hasEnough(name, point) ? point.metrics[name] : undefined

/** A metric with its unit, and its value at each point. */
function rowOf(name: string, points: readonly SweepPoint[]): string[] {
  const unit = unitOfNumber(name)
  // If a node serves several messages at a time, the value can be above 1, so it is not shown as a percentage.
  const isShare = unit === 'share' && points.every(({ metrics }) => (metrics[name]?.mean ?? 0) <= 1)
  const { metric, names } = metricOf(name)
  const title = metric === 'time to <property>' ? `time from the start to ${names[0]}` : titleOf(name)
  return [
    `${title}${isShare ? ' (%)' : unit === 'ms' ? ' (ms)' : ''}`,
    ...points.map((point) => cellText(shownInterval(name, point), point.runs, isShare)),
  ]
}

/** @param isShare whether the value is shown in percent */
function cellText(interval: Interval | undefined, runs: number, isShare: boolean): string {
  if (!interval || interval.count === 0) return '-'
  const scale = isShare ? 100 : 1
  const [mean, low, high] = [interval.mean, interval.low, interval.high].map((value) => scale * value)
  const text = meanText(mean, low, high, isShare ? 2 : 6)
  return interval.count < runs ? `${text} (${number(interval.count)} of ${number(runs)})` : text
}

/**
 * `28 ± 13`, or `1.5 (0 to 7.9)` if the interval is cut at the end of the possible range.
 *
 * @param maxDecimals maximum number of decimal places. A narrower interval is not shown.
 */
function meanText(mean: number, low: number, high: number, maxDecimals: number): string {
  const half = Math.max(mean - low, high - mean)
  if (half < 0.5 * 10 ** -maxDecimals) return number(half === 0 ? mean : Number(mean.toFixed(maxDecimals)))
  const isWhole = Math.abs(mean - low - (high - mean)) < 1e-6 * half
  if (isWhole) return withError(mean, half, maxDecimals)
  const text = (value: number) => (value === 0 ? '0' : fixed(value, Math.min(maxDecimals, decimalsOf(half))))
  return `${text(mean)} (${text(low)} to ${text(high)})`
}

/** Lines of a table. Columns that do not fit beside each other are continued below. */
function inBlocks(rows: readonly (readonly string[])[], width: number): string[] {
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => columnsOf(row[column]))) + 2)
  const blocks: number[][] = []
  let left = 0
  for (let column = 1; column < widths.length; column++) {
    if (blocks.length === 0 || widths[column] > left) {
      blocks.push([])
      left = width - widths[0]
    }
    blocks[blocks.length - 1].push(column)
    left -= widths[column]
  }
  return blocks.flatMap((columns, block) => [
    ...(block > 0 ? [''] : []),
    ...tableLines(rows.map((row) => [row[0], ...columns.map((column) => row[column])])),
  ])
}

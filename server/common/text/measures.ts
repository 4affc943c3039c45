/** Measurements of a simulation as text: the most important numbers, or all of them. */
import { amountText, rangeText } from '../plots/amounts.js'
import { keyFigures, keyNotes } from '../plots/keyFigures.js'
import { leastValues, usualPercentiles } from '../plots/points.js'
import { formsOf, type Metric, metricOf, nameOf, unitOfNumber } from '../report/simulation/metrics.js'
import type { Histogram, Interval, SimulationReport } from '../report/simulation/simulation.js'
import { number, outOf, percent, plural } from '../util/amounts.js'
import { titleOf } from '../wording/metrics.js'
import { columnsOf, tableLines, toLeft } from './columns.js'
import { type Layout, wrap } from './style.js'

/** Maximum number of quantities that are shown by default, and how many of them may be distributions. */
const [maxShown, maxDistributions] = [10, 4]
/** Per-node values are listed after a role's value only up to this many nodes. */
const maxNodes = 8
/** The latency of each type of operation is shown by default only up to this many types. */
const maxTypes = 8

/** Metrics by importance; those in one row rank equally. Custom metrics come before all rows, unlisted ones after. */
const order: readonly (readonly Metric[])[] = [
  ['time to <property>'],
  ['latency'],
  ['latency of <operation>'],
  ['operations answered', 'operations per second'],
  ['unavailable', 'longest unavailable'],
  ['messages lost', 'turned away', 'crashes', 'inputs refused'],
  ['busy at a <role>', 'busy at <node>', 'utilisation of a <role>', 'utilisation of <node>'],
  ['time at a <role>', 'time at <node>'],
  ['queue of a <role>', 'queue of <node>'],
  ['messages sent', 'messages in flight'],
  ['time under way'],
  ['inputs', 'observed <event>'],
  ['share of <role>s in <state>'],
  ['time in queue of a <role>', 'time in queue of <node>'],
]

/** Rank of a metric: metrics with lower ranks come first. -1 for custom metrics. */
function rankOf(name: string): number {
  const { metric } = metricOf(name)
  const rank = order.findIndex((equal) => equal.includes(metric))
  return formsOf(metric).own ? -1 : rank < 0 ? order.length : rank
}

/** The key figures, one in each line, and their notes. */
export function keyLines(report: SimulationReport, { style, width }: Layout): string[] {
  const figures = keyFigures(report)
  const widest = Math.max(0, ...figures.map(({ label }) => columnsOf(label)))
  return [
    ...figures.map(({ label, value, margin = '' }) =>
      `  ${toLeft(label, widest)}  ${style.bold(value)} ${margin}`.trimEnd(),
    ),
    ...keyNotes(report).flatMap((note) => wrap(note, width, '  ', '    ').map(style.dim)),
  ]
}

/** True if {@link keyLines} states the metric. */
function isKey(name: string, metrics: SimulationReport['metrics']): boolean {
  const { metric } = metricOf(name)
  if (metric === 'inputs refused') return metrics[name].mean === metrics['requests refused']?.mean
  if (metric.startsWith('operations ')) return 'operations invoked' in metrics
  return metric.startsWith('requests ') || metric === 'availability'
}

/** Metrics, then distributions. */
export function measureLines(report: SimulationReport, { style, width, verbose }: Layout): string[][] {
  const { metrics, histograms } = report
  const distributions = histograms.filter(({ min, max, never }) => max > 0 || min < 0 || never)
  const single = Object.keys(metrics).filter((name) => {
    if (isInVerdict(name, report)) return false
    const of = formsOf(metricOf(name).metric).of ?? name
    const isDistributed = distributions.some((each) => each.name === of || `${each.name} (mean)` === name)
    return !isDistributed && isInteresting(name, metrics[name], metrics)
  })
  if (verbose) return [metricLines(single, report, width), tableOf(distributions)]
  const names = single.filter((name) => !isOfOneOfMany(name, metrics) && !isKey(name, metrics))
  const ofRoles = distributions.filter(({ name }) => !isOfOneOfMany(name, metrics))
  // The types of operations are shown all or not at all, and take no other's place.
  const types = ofRoles.filter(({ name }) => metricOf(name).metric === 'latency of <operation>')
  const others = ofRoles.filter((each) => !types.includes(each))
  const first = byRank(others, ({ name }) => name).slice(0, maxDistributions)
  const shownDistributions = byRank([...first, ...(types.length <= maxTypes ? types : [])], ({ name }) => name)
  const shown = byRank(names, (name) => name).slice(0, maxShown - first.length)
  const left = single.length + distributions.length - shown.length - shownDistributions.length
  return [
    metricLines(shown, report, width),
    tableOf(shownDistributions),
    verbose === false && left > 0 ? [style.dim(`  ${plural(left, 'more number')} with --verbose`)] : [],
  ]
}

/** True for a `time to <property>` that the verdict already states, as it does for a single run without crashes. */
const isInVerdict = (name: string, { count, run }: SimulationReport): boolean =>
  metricOf(name).metric === 'time to <property>' && count === 1 && !run.faults.some(({ fault }) => fault === 'crash')

/** Is the quantity worth showing? A value of 0 is shown only for custom metrics. */
export function isInteresting(name: string, { mean }: Interval, metrics: SimulationReport['metrics']): boolean {
  // Skip a state share of 100%, as in a machine with a single state.
  if (metricOf(name).metric === 'share of <role>s in <state>' && mean === 1) return false
  // With a concurrency of 1, utilisation merely repeats the busy time.
  if (name.startsWith('utilisation of ') && mean === metrics[name.replace('utilisation of', 'busy at')]?.mean)
    return false
  return mean !== 0 || rankOf(name) < 0
}

/** True for a per-node metric whose aggregate over the role is also reported. */
export function isOfOneOfMany(name: string, metrics: SimulationReport['metrics']): boolean {
  const { metric, names } = metricOf(name)
  if (metric === 'turned away at <node>') return true
  if (metric === '<gauge> of <node> (mean)') return nameOf(['<measure> (mean)', names[0]]) in metrics
  return metric.endsWith(' <node>') && nameOf(['busy at a <role>', roleOf(names[0])]) in metrics
}

const byRank = <T>(all: readonly T[], nameOf: (one: T) => string): readonly T[] =>
  [...all].sort((a, b) => rankOf(nameOf(a)) - rankOf(nameOf(b)))

function metricLines(names: readonly string[], report: SimulationReport, width: number): string[] {
  const rows = names.map((name) => [rowTitle(name), amountOf(name, report)] as const)
  const widest = Math.max(0, ...rows.map(([title]) => columnsOf(title)))
  return rows.flatMap(([title, value]) => wrap(value, width, `  ${toLeft(title, widest)}  `, ' '.repeat(widest + 6)))
}

function rowTitle(name: string): string {
  const { metric, names } = metricOf(name)
  if (metric === 'inputs refused') return 'inputs that nobody could take'
  return metric === 'time to <property>' ? names[0] : titleOf(name)
}

function amountOf(name: string, report: SimulationReport): string {
  const { metrics, count } = report
  const { mean, low, high, count: measured } = metrics[name]
  const text = (value: number) => metricText(name, value)
  const unit = unitOfNumber(name)
  const range = unit === 'ms' || unit === 'bytes' ? rangeText(low, high, { unit }) : `${text(low)} to ${text(high)}`
  const interval = text(high) !== text(low) ? ` (${range})` : ''
  const of = measured < count ? ` in ${outOf(measured, count, 'run')}` : ''
  const each = ofNodes(name, metrics).map(([node, value]) => `${node} ${text(value)}`)
  const nodes = each.length > 0 && each.length <= maxNodes ? `  (${each.join(', ')})` : ''
  return `${text(mean)}${interval}${momentText(name, report)}${of}${nodes}`
}

/** A number with its unit. A share above 1 is a plain number, because the node serves several messages at a time. */
function metricText(name: string, value: number): string {
  const unit = unitOfNumber(name)
  if (unit === 'share' && value <= 1) return value > 0 && value < 0.0001 ? 'under 0.01%' : percent(value)
  return unit === 'ms' || unit === 'bytes' ? amountText(value, { unit }) : number(value)
}

/** For each aggregate metric, the per-node metric to list after it. */
const atNodes: { readonly [M in Metric]?: Metric } = {
  'turned away': 'turned away at <node>',
  'busy at a <role>': 'busy at <node>',
  'utilisation of a <role>': 'utilisation of <node>',
  '<measure> (mean)': '<gauge> of <node> (mean)',
}

/** The per-node values behind an aggregate metric. */
function ofNodes(name: string, metrics: SimulationReport['metrics']): readonly (readonly [string, number])[] {
  const { metric, names } = metricOf(name)
  const atNode = atNodes[metric]
  if (!atNode) return []
  return Object.entries(metrics).flatMap(([other, { mean }]) => {
    const found = metricOf(other)
    const node = found.names.at(-1) ?? ''
    const isSame =
      found.names.length > 1 ? found.names[0] === names[0] : names.length === 0 || roleOf(node) === names[0]
    return found.metric === atNode && isSame ? [[node, mean]] : []
  })
}

/** Role of a node whose name ends with its number. */
const roleOf = (node: string): string => node.replace(/\d+$/, '')

/**
 * Suffix for a `time to <property>` metric, saying that it is measured from the start. For a single run, it adds the
 * time since the preceding crash.
 */
function momentText(name: string, { run, count }: SimulationReport): string {
  if (metricOf(name).metric !== 'time to <property>') return ''
  const at = run.metrics[name]
  const crash = count > 1 ? undefined : run.faults.findLast(({ fault, from }) => fault === 'crash' && from < at)
  const since = crash ? `, ${amountText(at - crash.from, { unit: 'ms' })} after ${crash.nodes[0]} crashed` : ''
  return ` after the start${since}`
}

/** Percentiles, each with the smallest number of values for which it is shown. */
const percentiles = usualPercentiles.map((name) => [name, leastValues(name)] as const)

function tableOf(histograms: readonly Histogram[]): string[] {
  if (histograms.length === 0) return []
  const countOf = ({ count, never = 0 }: Histogram) => count + never
  const most = Math.max(...histograms.map(countOf))
  const shown = percentiles.filter(([, least]) => least <= most)
  const rows = histograms.map((histogram) => {
    const { name, unit, count, never = 0, mean, max } = histogram
    const of = never > 0 ? `: ${outOf(count, count + never, 'run')}` : ''
    const title = `${titleOf(name)}${unit === '1' ? '' : ` (${unit})`}${of}`
    if (count === 0) return [title, ...['', ...shown, ''].map(() => '-')]
    const values = shown.map(([share, least]) => {
      // A percentile that lies among the runs without a value is unknown.
      const value = least <= countOf(histogram) ? histogram.percentiles[share] : undefined
      return value === undefined ? '-' : number(value)
    })
    // If some runs have no value, the mean of the others would be too small.
    return [title, never > 0 ? '-' : number(mean), ...values, number(max)]
  })
  return tableLines([['', 'mean', ...shown.map(([share]) => share), 'max'], ...rows])
}

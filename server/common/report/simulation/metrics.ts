/**
 * Table of everything that a simulation measures: names and units. The simulator writes these names, plots and texts
 * find measurements by them. A placeholder in angle brackets stands for a name from the protocol.
 */

import { getOrMake } from '../../util/collections.js'

/** Forms in which a metric is reported, each with its unit. The unit of a plain number is `1`. */
export interface Forms {
  /** A counter: one number per run, 0 if absent. */
  readonly count?: Unit
  /** One number for each run: a time or a mean. A run that lacks it has no value. */
  readonly mean?: Unit
  /** Time series of a count. Its values are per second. */
  readonly rate?: Unit
  /** Time series of a value. */
  readonly gauge?: Unit
  /** Distribution of many values. */
  readonly histogram?: Unit
  /** For a summary statistic such as `latency p99`: the histogram that it is computed from. */
  readonly of?: 'latency'
  /** True if the author of the protocol chose the name. */
  readonly own?: true
}

type Unit = '1' | 'ms' | 'share' | 'bytes' | 'messages' | 'operations' | 'messages/s' | 'operations/s'

export const metrics = {
  // offered = taken + refused + without a receiver. Parts that are 0 are absent.
  'requests offered': { count: '1' },
  'requests taken': { count: '1' },
  'requests refused': { count: '1' },
  'requests without a receiver': { count: '1' },
  /** Those of the taken requests that are still in a node's queue at the end. */
  'requests queued': { count: '1' },
  // invoked = answered + failed + abandoned + pending
  'operations invoked': { count: '1' },
  'operations failed': { count: '1', rate: 'operations' },
  'operations abandoned': { count: '1' },
  'operations pending': { count: '1' },
  'operations answered': { count: '1', rate: 'operations' },
  'operations per second': { count: 'operations/s' },
  latency: { histogram: 'ms' },
  'latency of operations (mean)': { gauge: 'ms' },
  'latency mean': { mean: 'ms', of: 'latency' },
  'latency p50': { mean: 'ms', of: 'latency' },
  'latency p90': { mean: 'ms', of: 'latency' },
  'latency p99': { mean: 'ms', of: 'latency' },
  'latency p99.9': { mean: 'ms', of: 'latency' },
  'latency p99.99': { mean: 'ms', of: 'latency' },
  /** Share of the measured time that is not `unavailable`. */
  availability: { mean: 'share' },
  unavailable: { count: 'ms', histogram: 'ms' },
  'longest unavailable': { count: 'ms', histogram: 'ms' },

  'messages sent': { count: '1', rate: 'messages' },
  'messages delivered': { count: '1', rate: 'messages' },
  'messages ignored': { count: '1' },
  'messages lost': { count: '1', rate: 'messages' },
  'messages duplicated': { count: '1' },
  'turned away': { count: '1', rate: 'messages' },
  'turned away at <node>': { count: '1' },
  'messages per second': { count: 'messages/s' },
  'messages in flight': { count: '1', gauge: 'messages' },
  'time under way': { histogram: 'ms' },
  'bytes sent': { count: 'bytes', rate: 'bytes' },

  'timers fired': { count: '1' },
  inputs: { count: '1' },
  'inputs refused': { count: '1' },
  crashes: { count: '1' },

  // Custom metrics. These patterns are matched first, because a user's name could also match a later pattern.
  '<gauge> of <node> (mean)': { mean: '1', own: true },
  '<measure> (mean)': { mean: '1', own: true },

  'latency of <operation>': { histogram: 'ms' },
  'time to <property>': { mean: 'ms', histogram: 'ms' },
  'queue of a <role>': { mean: '1' },
  'queue of <node>': { mean: '1', gauge: 'messages' },
  'busy at a <role>': { mean: 'share' },
  'busy at <node>': { mean: 'share' },
  'utilisation of a <role>': { mean: 'share' },
  'utilisation of <node>': { mean: 'share', gauge: 'share' },
  'time at a <role>': { mean: 'ms', histogram: 'ms' },
  'time at <node>': { mean: 'ms', histogram: 'ms' },
  'time in queue of a <role>': { mean: 'ms', histogram: 'ms' },
  'time in queue of <node>': { mean: 'ms', histogram: 'ms' },
  'share of <role>s in <state>': { count: 'share' },
  'observed <event>': { count: '1', rate: '1' },
  '<message> sent': { count: '1', rate: 'messages' },
  '<message> undelivered': { count: '1', rate: 'messages' },

  '<counter>': { count: '1', rate: '1', own: true },
  '<gauge> of <node>': { gauge: '1', own: true },
  '<gauge>': { gauge: '1', own: true },
  '<histogram>': { histogram: '1', own: true },
} as const satisfies { readonly [name: string]: Forms }

/** Name of a metric in the table. */
export type Metric = keyof typeof metrics

/** The metrics that are reported in one of the given forms. */
export type MetricWith<Form extends keyof Forms> = {
  [M in Metric]: Form & keyof (typeof metrics)[M] extends never ? never : M
}[Metric]

/** The values for a metric's placeholders, as a tuple. */
type NamesOf<M extends string> = M extends `${string}<${string}>${infer Rest}` ? [string, ...NamesOf<Rest>] : []

/** A metric with its placeholders filled in: `'crashes'`, `['queue of <node>', 'server1']`. */
export type Filled<M extends Metric = Metric> = {
  [Each in M]: NamesOf<Each> extends [] ? Each : readonly [Each, ...NamesOf<Each>]
}[M]

/** Does the metric have a time series? */
export const hasSeries = <M extends Metric>(metric: M): metric is M & MetricWith<'rate' | 'gauge'> =>
  'rate' in metrics[metric] || 'gauge' in metrics[metric]

/** The metrics without placeholders, whose names are always the same. */
export type Plain<M extends Metric = Metric> = Extract<Filled<M>, string>

/** Returns the name in a report: `crashes`, `queue of server1`. */
export function nameOf(metric: Filled): string {
  if (typeof metric === 'string') return metric
  const [of, ...names] = metric
  return filled(of, names)
}

/** Returns the forms in which a metric is reported. */
export const formsOf = (metric: Metric | Filled): Forms => metrics[typeof metric === 'string' ? metric : metric[0]]

const place = /<\w+>/g

export function filled(metric: string, names: readonly string[]): string {
  let next = 0
  return metric.replace(place, () => names[next++])
}

/** Metric that a name in a report stands for, and the values of its placeholders. */
export interface Named {
  readonly metric: Metric
  readonly names: readonly string[]
}

const patterns = new Map<Metric, RegExp>()

const patternOf = (metric: Metric): RegExp =>
  getOrMake(patterns, metric, () => new RegExp(`^${metric.replace(/[()]/g, '\\$&').split(place).join('(.+)')}$`, 's'))

/** Finds the metric of a name in a report. */
export function metricOf(name: string): Named {
  if (Object.hasOwn(metrics, name)) return { metric: name as Metric, names: [] }
  for (const metric of Object.keys(metrics) as Metric[]) {
    const [, ...names] = patternOf(metric).exec(name) ?? []
    if (names.length > 0) return { metric, names }
  }
  return { metric: '<counter>', names: [name] }
}

/** Returns the unit of a number in a report; empty for a plain number. */
export function unitOfNumber(name: string): string {
  const { count, mean = count }: Forms = metrics[metricOf(name).metric]
  return shownUnit(mean ?? '1')
}

/** Returns a unit as it is shown: empty for a plain number. */
export const shownUnit = (unit: string): string => (unit === '1' ? '' : unit)

/** The head of a simulation's report, for the terminal and the renderer. */

import type { Plain } from '../report/simulation/metrics.js'
import type { Interval, SimulationReport } from '../report/simulation/simulation.js'
import { number, percent, rounded } from '../util/amounts.js'
import { l10n } from '../util/l10n.js'
import { amountText, displayOf } from './amounts.js'
import { leastValues } from './points.js'

export interface KeyFigure {
  readonly label: string
  readonly value: string
  /** Margin of the 95% confidence interval: `± 1.3`. */
  readonly margin?: string
}

/** Some operations are under way at the end of any run. A larger share is a backlog, or was lost. */
const usuallyPending = 0.05

/** Throughput, latency, failures and availability, as far as they were measured. */
export function keyFigures(report: SimulationReport): KeyFigure[] {
  const { availability, 'operations per second': rate } = report.metrics
  const total = totalsOf(report)
  // Reports of earlier versions lack this count, and their throughput and latency include failures.
  const invoked = total('operations invoked')
  const abandoned = total('operations abandoned')
  const pending = total('operations pending') / invoked
  // By Little's law, with room for chance. It reveals a small share of lost operations in a long run.
  const maxUnderWay = report.count * (3 + (2 * rate?.mean * report.metrics['latency p99']?.mean) / 1000)
  const hasBacklog = pending > usuallyPending || total('operations pending') > maxUnderWay
  const notTaken = total('requests refused') + total('requests without a receiver')
  const share = (label: string, value: number): KeyFigure => ({ label, value: shareText(value) })
  return [
    invoked > 0 && [
      throughput(rate),
      ...latencies(report),
      share(l10n.t('failed'), total('operations failed') / invoked),
    ],
    abandoned > 0 && share(l10n.t('abandoned'), abandoned / invoked),
    hasBacklog && share(l10n.t('still pending'), pending),
    notTaken > 0 && share(l10n.t('requests not taken'), notTaken / total('requests offered')),
    availability && share(l10n.t('availability'), availability.mean),
  ].flatMap((figures) => figures || [])
}

/** Sentences below the figures: what became of all requests and operations, and the rule of availability. */
export function keyNotes(report: SimulationReport): string[] {
  const total = totalsOf(report)
  const part = (metric: Plain, text: (count: string) => string) => total(metric) > 0 && text(number(total(metric)))
  const sum = (whole: string, parts: readonly (string | false)[]) =>
    `${report.count > 1 ? l10n.t('{0} in all {1}', whole, l10n.count(report.count, 'run')) : whole}: ${parts.filter(Boolean).join(', ')}.`
  const [offered, invoked] = [total('requests offered'), total('operations invoked')]
  const queued = part('requests queued', (count) => l10n.t(' ({0} still queued)', count)) || ''
  const requests = sum(l10n.count(offered, 'request'), [
    part('requests taken', (count) => l10n.t('{0} taken', count) + queued),
    part('requests refused', (count) => l10n.t('{0} refused', count)),
    part('requests without a receiver', (count) => l10n.t('{0} without a receiver', count)),
  ])
  const operations = sum(l10n.count(invoked, 'operation'), [
    part('operations answered', (count) => l10n.t('{0} answered', count)),
    part('operations failed', (count) => l10n.t('{0} failed', count)),
    part('operations abandoned', (count) => l10n.t('{0} abandoned', count)),
    part('operations pending', (count) => l10n.t('{0} pending at the end', count)),
  ])
  // Operations that were open at the end of the warm-up have no request in the window.
  const isEachInvoked = offered <= invoked && offered === total('requests taken') && !queued
  const rule = report.availabilityRule && (l10n.bundle[report.availabilityRule] ?? report.availabilityRule)
  return [offered > 0 && !isEachInvoked && requests, invoked > 0 && operations, rule].flatMap((note) => note || [])
}

export const availabilityRule = (isCustom: boolean): string =>
  isCustom
    ? l10n.t('An outage lasts while `available` is false.')
    : l10n.t(
        'An outage is a period in which requests go unserved and none succeeds, for far longer than usual or around a fault.',
      )

/** Sums over all runs. Unlike rounded means, they add up. */
const totalsOf =
  ({ metrics }: SimulationReport) =>
  (metric: Plain): number =>
    metrics[metric] ? Math.round(metrics[metric].mean * metrics[metric].count) : 0

function throughput({ mean, high }: Pick<Interval, 'mean' | 'high'> = { mean: 0, high: 0 }): KeyFigure {
  const { unit, divisor } = displayOf({ unit: 'ops/s' }, mean)
  const margin = (high - mean) / divisor
  return {
    label: l10n.t('throughput'),
    value: `${number(mean / divisor)} ${unit}`,
    ...(number(margin) !== '0' && { margin: `± ${rounded(margin, 2)}` }),
  }
}

/** With too few answers for a p99, the maximum takes its place. */
function latencies({ histograms }: SimulationReport): KeyFigure[] {
  const latency = histograms.find(({ name }) => name === 'latency')
  if (!latency?.count) return []
  const { count, percentiles, max } = latency
  const figure = (label: string, ms: number) => ({ label, value: amountText(ms, { unit: 'ms' }) })
  if (count === 1) return [figure(l10n.t('latency'), max)]
  return [
    figure(l10n.t('latency p50'), percentiles.p50),
    count < leastValues('p99') ? figure(l10n.t('latency max'), max) : figure(l10n.t('latency p99'), percentiles.p99),
  ]
}

/** Has a digit beyond the leading nines, so that 99.996% is not rounded to 100%. */
const shareText = (share: number): string =>
  percent(share, share < 1 ? Math.max(3, 1 + Math.ceil(-Math.log10(1 - share))) : 3)

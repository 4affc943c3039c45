/** Accumulates the results of a simulation's runs, in order. It keeps little of each run, so that there may be many. */

import type { Assumption } from '../../../common/report/assumptions.js'
import { formsOf, metricOf, nameOf, unitOfNumber } from '../../../common/report/simulation/metrics.js'
import type { Histogram, Interval, RunSummary } from '../../../common/report/simulation/simulation.js'
import { getOrMake } from '../../../common/util/collections.js'
import { hooks } from '../../../engine/code/hooks.js'
import { latenciesOf, withoutPartialCounts } from '../metrics/operations.js'
import { Effects } from '../record/effects.js'
import { Merged } from '../record/record.js'
import { toMillis } from '../run/time.js'
import type { Setting } from '../setting.js'
import type { Result, Shrinking } from './work.js'

/** Maximum number of runs that are listed. */
const maxListed = 1000
/** Maximum number of seeds that are listed for a property. */
const maxSeeds = 100
/** Maximum number of violations of a property that are shrunk and grouped by root cause. */
const maxCompared = 32

/** Runs in which a property was violated or reached. */
export interface Hits {
  count: number
  readonly seeds: number[]
  readonly first: RunSummary
}

/**
 * Number of runs that left a property undecided: those that ended early, and complete ones in which no deadline decided it.
 */
export interface Unjudged {
  early: number
  whole: number
  /** The times at which the first and the last of the complete runs ended, which a goal may bring forward. */
  earliest: number
  latest: number
}

/** Did a run end before its duration was up? @param duration in milliseconds */
export const endedEarly = ({ ended, time }: RunSummary, duration: number): boolean =>
  ended === 'cancelled' || (ended === 'violation' && time < duration)

export class Tally {
  count = 0
  /** Number of runs that ended early. */
  early = 0
  events = 0
  /** Number of runs with a violation. */
  violating = 0
  readonly listed: RunSummary[] = []
  readonly means = new Means()
  readonly merged: Merged
  readonly violated = new Map<string, Hits>()
  readonly reached = new Map<string, Hits>()
  readonly unjudged = new Map<string, Unjudged>()
  readonly effects = new Effects()
  readonly warnings = new Set<string>()
  /** By their JSON. */
  readonly standIns = new Map<string, Assumption>()
  /** Those of the `RunAudit`, merged. */
  notes: unknown
  /** The first violations of each property, in the order of the runs. */
  readonly violations: Shrinking[] = []

  /** The percentiles of single runs, by the name of their histogram. */
  readonly #percentiles = new Map<string, Means>()

  /** @param goals names of the `reachable` properties whose times are measured */
  constructor(
    goals: readonly string[],
    readonly setting: Setting,
  ) {
    this.merged = new Merged(goals)
  }

  /**
   * Means over the runs, but the figures of a histogram over all its values: a mean of percentiles would hide rare
   * outages.
   */
  get metrics(): Record<string, Interval> {
    const histograms = this.merged.all
    const latency = histograms.find(({ metric }) => metric === 'latency')
    const means = histograms
      .filter(({ name }) => this.#percentiles.has(name))
      .map(({ metric, name, mean }) => [formsOf(metric).own ? nameOf(['<measure> (mean)', name]) : name, mean])
    const pooled = { ...Object.fromEntries(means), ...(latency && latenciesOf(latency).all) }
    const all = Object.entries(withoutPartialCounts(this.means.intervals(pooled)))
    return Object.fromEntries(all.filter(([name]) => latency || formsOf(metricOf(name).metric).of !== 'latency'))
  }

  /** Values of the same run depend on each other, so the spread between runs gives the intervals of percentiles. */
  get histograms(): Histogram[] {
    return this.merged.all.map((histogram) => {
      const shown = histogram.toJSON()
      if (this.count < 2) return shown
      const ofRuns = this.#percentiles.get(shown.name)?.intervals(shown.percentiles)
      const spread = Object.entries(ofRuns ?? {}).flatMap(([key, { low, high, count }]) =>
        count > 1 ? [[key, { low, high }]] : [],
      )
      return { ...shown, intervals: ofRuns ? Object.fromEntries(spread) : histogram.rankIntervals }
    })
  }

  add({ plan, summary, measured, histograms, warnings = [], standIns = [], notes, effects = [] }: Result): void {
    this.effects.addRun(effects)
    if (notes) this.notes = this.notes ? hooks.runAudit!.merge(this.notes, notes) : notes
    for (const each of standIns) this.standIns.set(JSON.stringify(each), each)
    for (const warning of warnings) this.warnings.add(warning)
    this.count++
    this.events += summary.events
    if (summary.violations.length > 0) this.violating++
    if (this.listed.length < maxListed) this.listed.push(summary)
    // A run that has ended during the warm-up has counted nothing, which is not a count of 0.
    this.means.add(summary.metrics, measured, summary.time >= toMillis(this.setting.warmUp))
    this.merged.add(histograms)
    for (const { name, percentiles } of histograms)
      getOrMake(this.#percentiles, name, () => new Means()).add(percentiles, Object.keys(percentiles))
    this.merged.addRun(summary)
    const isEarly = endedEarly(summary, toMillis(this.setting.duration))
    if (isEarly) this.early++
    for (const property of summary.open ?? []) {
      const unjudged = getOrMake(this.unjudged, property, () => ({ early: 0, whole: 0, earliest: Infinity, latest: 0 }))
      unjudged[isEarly ? 'early' : 'whole']++
      if (isEarly) continue
      unjudged.earliest = Math.min(unjudged.earliest, summary.time)
      unjudged.latest = Math.max(unjudged.latest, summary.time)
    }
    for (const property of Object.keys(summary.reached)) hit(this.reached, property, summary)
    for (const { property } of summary.violations) {
      const { count } = hit(this.violated, property, summary)
      if (count <= maxCompared) this.violations.push({ plan, run: summary, property })
    }
  }
}

function hit(hits: Map<string, Hits>, property: string, run: RunSummary): Hits {
  const known = getOrMake(hits, property, () => ({ count: 0, seeds: [], first: run }))
  known.count++
  if (known.seeds.length < maxSeeds) known.seeds.push(run.seed)
  return known
}

/**
 * 97.5th percentiles of Student's t by degrees of freedom, from 1. Beyond the table, {@link quantile} approximates
 * them.
 */
const student = [
  12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228, 2.201, 2.179, 2.16, 2.145, 2.131, 2.12, 2.11,
  2.101, 2.093, 2.086, 2.08, 2.074, 2.069, 2.064, 2.06, 2.056, 2.052, 2.048, 2.045, 2.042,
]

/** Half of the width of a 95% interval, in standard errors. @param freedom degrees of freedom, 1 or more */
const quantile = (freedom: number): number => student[freedom - 1] ?? 1.96 + 2.37 / freedom + 2.82 / freedom ** 2

/** Sums over the runs that have a value. */
interface Summed {
  count: number
  mean: number
  spread: number
  least: number
  greatest: number
}

/**
 * Confidence intervals of means.
 * Means of quantities over runs, which are added one by one (Welford 1962). A run that lacks a count counts as 0. A run
 * that lacks a time or a mean is left out of the mean (see `Numbers`).
 */
export class Means {
  #runs = 0
  readonly #measured = new Set<string>()
  readonly #all = new Map<string, Summed>()

  /** @param measured quantities, such as a latency, that a run may lack. Any other that it lacks counts as 0. */
  add(run: { readonly [name: string]: number }, measured: readonly string[], hasCounts = true): void {
    for (const name of measured) this.#measured.add(name)
    for (const name of Object.keys(run)) {
      if (this.#all.has(name)) continue
      const count = this.#measured.has(name) ? 0 : this.#runs
      const [least, greatest] = count > 0 ? [0, 0] : [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY]
      this.#all.set(name, { count, mean: 0, spread: 0, least, greatest })
    }
    if (hasCounts) this.#runs++
    for (const [name, of] of this.#all) {
      if (!(name in run) && (!hasCounts || this.#measured.has(name))) continue
      of.count++
      const value = run[name] ?? 0
      const distance = value - of.mean
      of.mean += distance / of.count
      of.spread += distance * (value - of.mean)
      of.least = Math.min(of.least, value)
      of.greatest = Math.max(of.greatest, value)
    }
  }

  /** Names of the quantities that are counts or shares. */
  get counted(): readonly string[] {
    return [...this.#all.keys()].filter((name) => !this.#measured.has(name))
  }

  /**
   * Means with their 95% confidence intervals. After one run, both ends equal the mean. Intervals are clamped at 0, and
   * for fractions at 1, unless a run exceeds that: user metrics can be negative, and a node that serves messages
   * concurrently can have a utilisation above 1.
   *
   * @param pooled estimates that replace means. The spread of the runs around them gives the interval (sectioning).
   */
  intervals(pooled: Readonly<Record<string, number>> = {}): Record<string, Interval> {
    return Object.fromEntries(
      [...this.#all].map(([name, { count, least, greatest, ...runs }]) => {
        const mean = Object.hasOwn(pooled, name) ? pooled[name] : runs.mean
        const spread = runs.spread + count * (mean - runs.mean) ** 2
        const half = count < 2 ? 0 : quantile(count - 1) * Math.sqrt(spread / (count - 1) / count)
        const low = least >= 0 ? Math.max(0, mean - half) : mean - half
        const high = unitOfNumber(name) === 'share' && greatest <= 1 ? Math.min(1, mean + half) : mean + half
        return [name, { mean, low, high, count }]
      }),
    )
  }
}

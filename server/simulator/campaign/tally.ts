/** Accumulates the results of a simulation's runs, in order. It keeps little of each run, so that there may be many. */
import type { RunSummary } from '../../wire/simulation/simulation.js'
import { Means } from '../chance/intervals.js'
import { Merged } from '../record/record.js'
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
 * Number of runs that left a property undecided: those that ended early, and complete ones in which it had no deadline.
 */
export interface Unjudged {
  early: number
  whole: number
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
  readonly warnings = new Set<string>()
  /** The first violations of each property, in the order of the runs. */
  readonly violations: Shrinking[] = []

  /**
   * @param goals names of the `reachable` properties whose times are measured @param duration of a run, in
   * milliseconds
   */
  constructor(
    goals: readonly string[],
    readonly duration: number,
  ) {
    this.merged = new Merged(goals)
  }

  add({ plan, summary, measured, histograms, warnings = [] }: Result): void {
    for (const warning of warnings) this.warnings.add(warning)
    this.count++
    this.events += summary.events
    if (summary.violations.length > 0) this.violating++
    if (this.listed.length < maxListed) this.listed.push(summary)
    this.means.add(summary.metrics, measured)
    this.merged.add(histograms)
    this.merged.addRun(summary)
    const isEarly = endedEarly(summary, this.duration)
    if (isEarly) this.early++
    for (const property of summary.open ?? []) {
      const known = this.unjudged.get(property) ?? { early: 0, whole: 0 }
      known[isEarly ? 'early' : 'whole']++
      this.unjudged.set(property, known)
    }
    for (const property of Object.keys(summary.reached)) hit(this.reached, property, summary)
    for (const { property } of summary.violations) {
      const { count } = hit(this.violated, property, summary)
      if (count <= maxCompared) this.violations.push({ plan, run: summary, property })
    }
  }
}

function hit(hits: Map<string, Hits>, property: string, run: RunSummary): Hits {
  let known = hits.get(property)
  if (!known) {
    known = { count: 0, seeds: [], first: run }
    hits.set(property, known)
  }
  known.count++
  if (known.seeds.length < maxSeeds) known.seeds.push(run.seed)
  return known
}

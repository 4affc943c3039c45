/**
 * The report of a simulation. Plain JSON, complete in itself: plots need nothing else. Times are milliseconds of
 * virtual time from the start of the run, unless the name of a field says otherwise.
 */

import type { MayBeInExercise } from '../exercise.js'
import type { StateOutline } from '../outline.js'
import type { Trace } from '../trace/trace.js'
import type { Cause, CoverageReport, Profile } from './campaign.js'
import type { Scene } from './scene.js'
import type { FaultBand, Span, StateSpan } from './spans.js'

/**
 * Judgement of a property by simulated runs. Runs cannot prove that a property holds. `not judged`: all runs ended
 * before they could decide it.
 */
export type Judgement = 'violated' | 'not violated' | 'not judged' | 'reached' | 'not reached'

/** Result for a property or a deadline. */
export interface SimulatedProperty {
  /** Kind of the property; `deadline` for a deadline of the scenario. */
  readonly kind: string
  readonly judgement: Judgement
  /** One or two sentences for a reader. */
  readonly text: string
  readonly expected?: Judgement
  /** True if the judgement is the expected one. False for `not judged`, unless the options expect it. */
  readonly asExpected: boolean
  /** Number of runs that could judge the property. */
  readonly judged?: number
  /** Seeds of the runs in which the property was violated (for a `reachable`: reached). At most the first hundred. */
  readonly seeds: readonly number[]
  /** Number of runs in which the property was violated (for a `reachable`: reached). */
  readonly count: number
  /** Time of the first violation (for a `reachable`: when it was first reached) in the run of `seeds[0]`. */
  readonly at?: number
  /**
   * Causes of the violations, the most frequent first. Runs with the same cause are grouped. Empty if the property was
   * not violated.
   */
  readonly causes: readonly Cause[]
  /** Number of violating runs that were examined for their causes. */
  readonly compared: number
}

/** A time series: a quantity over time. */
export interface Series {
  /** Name of the quantity: "messages in flight", "queue of server1", "operations answered". */
  readonly name: string
  /** `gauge`: each value belongs to its time. `rate`: each value is an average per second since the previous time. */
  readonly kind: 'gauge' | 'rate'
  /** Unit: "messages", "bytes", "1" (a share from 0 to 1), ... */
  readonly unit: string
  /** Name of the node that was measured. `undefined` if the series is not about a single node. */
  readonly node?: string
  /** Values at the times of the run. `null`: there was nothing to measure. */
  readonly values: readonly (number | null)[]
  /** Smallest and largest values, if each value is the mean of several samples. */
  readonly low?: readonly (number | null)[]
  readonly high?: readonly (number | null)[]
}

/** Distribution of measured values, as an HDR histogram: the width of a bucket is at most 1/128 of its values. */
export interface Histogram {
  /** Name of the values: "latency of write", "time in queue of server1". */
  readonly name: string
  /** Unit: "ms" or "1". */
  readonly unit: string
  readonly node?: string
  readonly count: number
  /**
   * Number of runs that ended before the event happened, for a value that each run has once (`time to ...`).
   * `undefined` if there are none.
   */
  readonly never?: number
  readonly mean: number
  readonly deviation: number
  readonly min: number
  readonly max: number
  /**
   * Percentiles by name: p50, p90, p95, p99, p99.9, p99.99. A percentile is missing if it lies among the runs of
   * `never`, because it is then unknown.
   */
  readonly percentiles: { readonly [percentile: string]: number }
  /** 95% confidence intervals of the percentiles, as far as the runs give any. `undefined` after a single run. */
  readonly intervals?: { readonly [percentile: string]: { readonly low: number; readonly high: number } }
  /**
   * Greatest value and number of values of each non-empty bucket, in ascending order. They give the cumulative
   * distribution. If there are many buckets, neighbours are joined.
   */
  readonly buckets: readonly (readonly [upTo: number, count: number])[]
}

/** A mean over runs with its 95% confidence interval (Student's t). */
export interface Interval {
  readonly mean: number
  readonly low: number
  readonly high: number
  /**
   * Number of runs with a value. It is smaller than the number of runs if the event of a `time to ...` did not happen
   * in some of them.
   */
  readonly count: number
}

/** A distribution over time, as a heat map. */
export interface HeatOverTime {
  /** Name of the values: "latency", "time under way". */
  readonly name: string
  readonly unit: string
  /** Borders of the columns, as times. */
  readonly times: readonly number[]
  /** Borders of the rows, in ascending order. */
  readonly edges: readonly number[]
  /** Number of values in each non-empty cell. */
  readonly cells: readonly (readonly [column: number, row: number, count: number])[]
}

/** Number of messages from each node to each other node. */
export interface LinkCounts {
  /** Names of nodes; names of roles if there are many nodes. */
  readonly names: readonly string[]
  /** Number of messages, by index of the sender, then by index of the receiver. */
  readonly sent: readonly (readonly number[])[]
}

/**
 * A recorded fault with its time. The option `timeline` accepts it to repeat the fault. See `TimedFault` in the library.
 */
export interface RecordedFault {
  readonly at: number
  readonly fault: string
  readonly [field: string]: unknown
}

/** Summary of a run. */
export interface RunSummary {
  readonly seed: number
  /** Random faults of the run. `undefined` if they are those of the scenario. */
  readonly chaos?: Profile
  /** Hash of everything that happened in the run. Equal runs have equal hashes on every machine. */
  readonly hash: string
  readonly ended: 'duration' | 'violation' | 'nothing left' | 'goal' | 'cancelled'
  /** Time at which the run ended. */
  readonly time: number
  readonly events: number
  readonly violations: readonly { readonly property: string; readonly at: number; readonly text: string }[]
  /** Time at which each `reachable` was first satisfied. */
  readonly reached: { readonly [property: string]: number }
  /**
   * Properties and deadlines that the run did not judge, because it ended too early or because they have no time limit.
   * `undefined` if there are none.
   */
  readonly open?: readonly string[]
  /** Measurements as single numbers: "operations per second", "latency p99", ... */
  readonly metrics: { readonly [name: string]: number }
}

/** Complete record of a run. */
export interface RunRecord extends RunSummary {
  /** Time of the last event, after which the system was idle. `undefined` in reports of earlier versions. */
  readonly lastEventAt?: number
  /** All steps. Only for the single run of a simulation, if it is short and has no violation. */
  readonly trace?: Trace
  /** Times of the samples of all series. They are closer together at first if the run is soon idle. */
  readonly times: readonly number[]
  readonly series: readonly Series[]
  readonly histograms: readonly Histogram[]
  readonly faults: readonly FaultBand[]
  readonly states: readonly StateSpan[]
  /** Latency of operations over time; without operations, the time that messages take. */
  readonly heat?: HeatOverTime
  readonly links?: LinkCounts
  /** Parts of the run that can be played back, in chronological order. */
  readonly scenes: readonly Scene[]
  /** Periods in which the system was not available to its users. */
  readonly unavailable: readonly Span[]
  readonly timeline: readonly RecordedFault[]
}

/** The result of `simulate(...)`. */
export interface SimulationReport<P extends string = string> extends MayBeInExercise {
  readonly type: 'simulation'
  readonly version: 1
  readonly protocol: string
  readonly scenario?: string
  /** Seed of the first run. */
  readonly seed: number
  /** Duration of a run that the options ask for. */
  readonly duration: number
  /** Description of the simulated world, one phrase each: "latency 1 to 5 ms", "crash of a node every 10 s". */
  readonly world: readonly string[]
  /** Faults and inputs that the protocol declares, but that no run had. `undefined` if there are none. */
  readonly notSimulated?: readonly string[]
  /** Skipped actions, ignored options, and non-fatal failures such as a failed cleanup. `undefined` if there are none. */
  readonly warnings?: readonly string[]
  readonly asExpected: boolean
  readonly properties: { readonly [K in P]: SimulatedProperty } & { readonly [deadline: string]: SimulatedProperty }
  /** Record of the first run with a violation; of the first run if there is none. */
  readonly run: RunRecord
  /** Summaries of the first thousand runs. */
  readonly runs: readonly RunSummary[]
  /** Number of runs that were made. */
  readonly count: number
  /** Number of runs that the options ask for. */
  readonly asked: number
  /**
   * Number of runs that ended early, because of a violation or because the simulation was stopped. `undefined` if there
   * are none.
   */
  readonly endedEarly?: number
  /** Outline of each role's machine, for drawing. */
  readonly machines?: { readonly [role: string]: StateOutline }
  /** The real programs that took part. `undefined` if there were none, so that all time is virtual. */
  readonly driven?: DrivenPrograms
  /** Parts of the machines that the runs went through. */
  readonly coverage: CoverageReport
  /** When the system counts as unavailable, as a sentence. `undefined` if availability was not measured. */
  readonly availabilityRule?: string
  /** Means of the measurements over all runs. Those of a histogram are over the values of all runs together. */
  readonly metrics: { readonly [name: string]: Interval }
  /** Distributions over all runs together. */
  readonly histograms: readonly Histogram[]
  readonly statistics: {
    readonly events: number
    /** Duration of the simulation, in seconds of real time. */
    readonly seconds: number
    readonly eventsPerSecond: number
    readonly threads: number
    /** A property that has taken most of the time of a simulation that was not quick. `share` is between 0.5 and 1. */
    readonly slowProperty?: { readonly name: string; readonly share: number }
  }
  /** True in the output of a cell if the notebook makes plots of this result. The report's own plots are then folded. */
  readonly plotted?: true
}

/** The steps of the first run; `undefined` unless it is short, or real programs took part. */
export const firstRunOf = ({ driven, run }: SimulationReport): Trace | undefined => driven?.trace ?? run.trace

/** Programs that took part in the runs. Their time is real, and a seed does not repeat what they do. */
export interface DrivenPrograms {
  /** Commands by role: `node server.js`. */
  readonly commands: { readonly [role: string]: string }
  /** The first run. */
  readonly trace: Trace
  /** True if the programs ran in virtual time, so that the same seed gives the same run. */
  readonly isRepeatable?: boolean
}

/** The result of `sweep(...)`: the same runs for each value of a parameter, or for each variant. */
export interface SweepReport extends MayBeInExercise {
  readonly type: 'sweep'
  readonly version: 1
  /** Title that the option `name` gives. */
  readonly name?: string
  /** Name of the protocol, or the number of protocols if it varies with the parameter. */
  readonly protocol: string
  /** The simulation settings that all values of the parameter share, one phrase each. */
  readonly world?: readonly string[]
  /** Name of the parameter: "electionTimeout", "variant". */
  readonly parameter: string
  readonly points: readonly SweepPoint[]
  /** False if a point contradicts its `expect`. `undefined` if no point has one. */
  readonly asExpected?: boolean
  /** The warnings of the simulations of all points. `undefined` if there are none. */
  readonly warnings?: readonly string[]
  /** True in the output of a cell if the notebook makes plots of this result. The report's own plots are then folded. */
  readonly plotted?: true
}

/** Results of a sweep for one value of its parameter. */
export interface SweepPoint {
  /** Short text for the value. */
  readonly label: string
  /** The value if it is a number: its place on an axis. */
  readonly value?: number
  readonly runs: number
  readonly metrics: { readonly [name: string]: Interval }
  readonly histograms: readonly Histogram[]
  /** Number of runs that violated each property or deadline, even if 0. Excludes `reachable` properties. */
  readonly violated: { readonly [property: string]: number }
  /** Properties and deadlines whose 0 in `violated` means `not judged`. `undefined` if there are none. */
  readonly notJudged?: readonly string[]
  /** The results for the properties that `expect` names. `undefined` if there are none. */
  readonly expectations?: {
    readonly [property: string]: Pick<SimulatedProperty, 'judgement' | 'expected' | 'asExpected' | 'text'>
  }
}

/** Progress of a running simulation, reported about four times a second. */
export interface SimulationProgress {
  readonly protocol: string
  readonly run: number
  readonly runs: number
  /** Virtual time of the current run. */
  readonly time: number
  readonly duration: number
  readonly eventsPerSecond: number
  /** First violation so far. `at` is in milliseconds of virtual time. */
  readonly violated?: { readonly property: string; readonly at: number }
  /**
   * Search for a smaller counterexample after the runs. `steps`: length of the smallest one so far. `searched`: number
   * of states that the checker has searched for a shorter run.
   */
  readonly shrinking?: { readonly property: string; readonly steps?: number; readonly searched?: number }
  /** Number of finished runs with a violation. Only if there are several runs. */
  readonly violating?: number
  /**
   * Number of runs that finished since the last one that reached a new state or kind of step. Only if there are several
   * runs.
   */
  readonly nothingNew?: number
  /** The latest part of the run, for the live view. Not every progress report has it. */
  readonly scene?: Scene
}

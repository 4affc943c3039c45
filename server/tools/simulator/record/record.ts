/** Turns a run into its summary and its full record. */

import type { RecordedFault, RunRecord, RunSummary } from '../../../common/report/simulation/simulation.js'
import { getOrMake } from '../../../common/util/collections.js'
import { undecidedIn } from '../judging/judging.js'
import { HdrHistogram } from '../metrics/histogram.js'
import { lengthOf } from '../metrics/outages.js'
import { bounded, Numbers } from '../metrics/series.js'
import type { Run } from '../run/run.js'
import { toMicros, toMillis } from '../run/time.js'

/** The final value of each metric of a run; empty if nothing is measured. */
export function numbersOf(run: Run): Numbers {
  const { measured, time, judging } = run
  const { meter } = measured
  if (!meter) return new Numbers()
  const all = meter.numbers(time)
  addUnavailability(run, all)
  for (const [name, at] of judging.reached) all.add(['time to <property>', name], toMillis(at))
  return all
}

/** Summary of a run. @param numbers result of {@link numbersOf} */
export function summaryOf(run: Run, { all }: Numbers): RunSummary {
  const { seed, log, time } = run
  const open = undecidedIn(run)
  return {
    seed,
    hash: log.hash,
    ended: run.ended ?? 'cancelled',
    time: toMillis(time),
    events: log.count,
    violations: run.violations.map(({ property, at, text }) => ({ property, at: toMillis(at), text })),
    reached: Object.fromEntries([...run.judging.reached].map(([name, at]) => [name, toMillis(at)])),
    ...(open.length > 0 && { open }),
    metrics: all,
  }
}

/** Adds the total time in which the system was unavailable, and the longest period. */
function addUnavailability({ downtime, measured: { meter }, setting, time }: Run, all: Numbers): void {
  if (!downtime || !meter?.warm) return
  const longest = downtime.spans.reduce((most, span) => Math.max(most, lengthOf(span)), 0)
  all.add('unavailable', downtime.total)
  all.add('longest unavailable', longest)
  const isUsed = setting.available !== undefined || all.all['requests offered'] > 0 || all.all['operations invoked'] > 0
  const lastOutage = toMicros(downtime.spans.at(-1)?.to ?? 0)
  const end = setting.available === undefined ? Math.max(meter.windowEnd, lastOutage) : time
  const window = end - setting.warmUp
  const uptime = window - toMicros(downtime.total)
  // A closed workload first asks after one microsecond, in which nobody was served.
  if (isUsed && window > 0) all.add('availability', uptime > 1 ? uptime / window : 0)
}

/** If all operations have one type, its latencies only repeat `latency`. */
function withoutSoleType(all: readonly HdrHistogram[]): readonly HdrHistogram[] {
  const others = all.filter(({ metric }) => metric[0] !== 'latency of <operation>')
  return others.length === all.length - 1 ? others : all
}

/** Full record of a run. */
export function recordOf(run: Run): RunRecord {
  const { meter, film } = run.measured
  const heat = meter?.heat
  return {
    ...summaryOf(run, numbersOf(run)),
    lastEventAt: toMillis(run.log.lastTime),
    ...bounded({ times: meter?.series.times ?? [], series: meter?.series.all ?? [] }),
    histograms: withoutSoleType(meter?.histograms ?? []).map((histogram) => histogram.toJSON()),
    faults: run.faults.bands,
    states: meter?.stays?.spans ?? [],
    ...(heat && { heat }),
    ...(meter?.links && { links: meter.links.toJSON() }),
    scenes: film?.scenes ?? [],
    unavailable: run.downtime?.spans ?? [],
    timeline: run.timeline as readonly RecordedFault[],
  }
}

/** Metrics whose distribution over the runs is reported, besides `time to <property>`. */
const overRuns = ['unavailable', 'longest unavailable'] as const

/** Histograms of several runs, merged by name. */
export class Merged {
  readonly #all = new Map<string, HdrHistogram>()
  /** Distributions over the runs. */
  readonly #overRuns: readonly HdrHistogram[]
  readonly #arrivals: readonly HdrHistogram[]
  #runs = 0
  /** False if a run has withheld its latencies, without which those of the others would be a biased sample. */
  #hasLatency = true

  /** @param goals names of `reachable` properties. The time to each of them is reported, even if no run reached it */
  constructor(goals: readonly string[]) {
    this.#overRuns = overRuns.map((metric) => new HdrHistogram(metric))
    this.#arrivals = goals.map((property) => new HdrHistogram(['time to <property>', property]))
  }

  add(histograms: readonly HdrHistogram[]): void {
    for (const histogram of histograms) {
      getOrMake(this.#all, histogram.name, () => new HdrHistogram(histogram.metric, histogram.node)).merge(histogram)
    }
  }

  /** Adds the metrics that are reported as a distribution over the runs. */
  addRun({ metrics }: RunSummary): void {
    this.#runs++
    if (metrics['operations answered'] > 0 && !('latency mean' in metrics)) this.#hasLatency = false
    for (const histogram of [...this.#overRuns, ...this.#arrivals]) {
      const value = metrics[histogram.name]
      if (value !== undefined) histogram.add(value)
    }
  }

  get all(): readonly HdrHistogram[] {
    const all = withoutSoleType([...this.#all.values()]).filter(
      ({ metric }) => this.#hasLatency || (metric !== 'latency' && metric[0] !== 'latency of <operation>'),
    )
    if (this.#runs < 2) return all
    for (const arrival of this.#arrivals) arrival.never = this.#runs - arrival.count
    return [...all, ...this.#overRuns.filter(({ count }) => count > 0), ...this.#arrivals]
  }
}

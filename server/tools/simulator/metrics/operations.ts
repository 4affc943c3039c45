/** The figures of the ledger. A request or an operation counts if it ends after the warm-up, or never. */
import { getOrMake, sumOf } from '../../../common/util/collections.js'
import { toMillis } from '../run/time.js'
import type { Operation } from './entries.js'
import { HdrHistogram } from './histogram.js'
import { Outages } from './outages.js'
import { Numbers, type SeriesSet, Track } from './series.js'

const requestOutcomes = ['taken', 'refused', 'without a receiver'] as const
const outcomes = ['answered', 'failed', 'abandoned', 'pending'] as const

export class Operations {
  readonly #requests = { taken: 0, refused: 0, 'without a receiver': 0 }
  readonly #operations = { answered: 0, failed: 0, abandoned: 0, pending: 0 }
  #queued = 0
  #hasOperations = false
  #hasTimelyAnswer = false
  /** False if some answer could not be matched with its operation. */
  hasLatency = true
  /** If so, and answers are not matched, it is unknown how many operations are abandoned and how many pending. */
  mayHaveAbandoned = false
  /** Number of answers since the last sample, and the sum of their latencies in milliseconds. */
  #recent = { count: 0, sum: 0 }
  readonly latency = new HdrHistogram('latency')
  /** Latencies by type of operation. They are reported only if there are several types. */
  readonly #byType = new Map<string, HdrHistogram>()
  readonly outages: Outages
  readonly #answers: Track
  readonly #failures: Track
  readonly #latencies: Track

  /** @param clock shows virtual time in microseconds @param warmUp its length, in microseconds */
  constructor(
    readonly clock: { readonly now: number },
    series: SeriesSet,
    readonly warmUp: number,
  ) {
    // Answers that are credited to abandoned operations inflate the latencies, so then only the least is used.
    // If all answers are such, even that may be the outage itself.
    const latencyAt = (share: number) => {
      if (this.hasLatency || !this.mayHaveAbandoned) return this.latency.percentile(share)
      return this.#hasTimelyAnswer ? this.latency.percentile(0) : 0
    }
    this.outages = new Outages(toMillis(warmUp), latencyAt)
    this.#answers = new Track(series, { metric: 'operations answered' })
    this.#failures = new Track(series, { metric: 'operations failed' })
    this.#latencies = new Track(series, { metric: 'latency of operations (mean)' })
  }

  offered(): void {
    this.#queued++
  }

  requestEnded(outcome: (typeof requestOutcomes)[number], arrival: number): void {
    const { now } = this.clock
    this.#queued--
    if (now >= this.warmUp) this.#requests[outcome]++
    if (outcome === 'taken') return
    this.outages.requested(toMillis(arrival))
    this.outages.unserved(toMillis(arrival))
  }

  /** Without operations, a request succeeds by being taken. */
  takenWithoutOperation(): void {
    const now = toMillis(this.clock.now)
    if (!this.#hasOperations) this.outages.succeeded(now, now)
  }

  invoked(operation: Operation): void {
    this.#hasOperations = true
    this.outages.requested(toMillis(operation.arrival), operation)
  }

  ended(operation: Operation, outcome: (typeof outcomes)[number]): void {
    const { type, arrival, givenUpAt } = operation
    const end = outcome === 'abandoned' ? givenUpAt! : this.clock.now
    if (outcome === 'answered') this.outages.succeeded(toMillis(arrival), toMillis(end))
    else if (outcome !== 'pending') this.outages.waitedInVain(operation, toMillis(end))
    if (outcome !== 'answered') this.outages.unserved(toMillis(arrival), outcome === 'pending')
    this.#hasTimelyAnswer ||= outcome === 'answered' && givenUpAt === undefined
    if (outcome === 'abandoned') this.mayHaveAbandoned = true
    if (end < this.warmUp) return
    this.#operations[outcome]++
    if (outcome !== 'answered') return
    const latency = toMillis(end - arrival)
    this.#recent.count++
    this.#recent.sum += latency
    getOrMake(this.#byType, type, () => new HdrHistogram(['latency of <operation>', type])).add(latency)
    this.latency.add(latency)
  }

  sample(): void {
    const { answered, failed } = this.#operations
    const { count, sum } = this.#recent
    if (this.#hasOperations) this.#answers.sample(answered)
    if (answered > 0) this.#latencies.sample(count > 0 ? sum / count : null)
    if (failed > 0) this.#failures.sample(failed)
    this.#recent = { count: 0, sum: 0 }
  }

  /** @param time length of the measured window, in microseconds */
  numbers(all: Numbers, time: number): void {
    const requests = { ...this.#requests, taken: this.#requests.taken + this.#queued, queued: this.#queued }
    const offered = sumOf(requestOutcomes, (outcome) => requests[outcome])
    if (offered > 0) all.add('requests offered', offered)
    for (const part of [...requestOutcomes, 'queued'] as const)
      if (requests[part] > 0) all.add(`requests ${part}`, requests[part])
    if (!this.#hasOperations) return
    const counts = this.#operations
    const invoked = sumOf(outcomes, (outcome) => counts[outcome])
    all.add('operations invoked', invoked)
    const known = this.hasLatency || !this.mayHaveAbandoned ? outcomes : (['answered', 'failed'] as const)
    for (const part of known) if (part === 'answered' || counts[part] > 0) all.add(`operations ${part}`, counts[part])
    all.add('operations per second', counts.answered / (time / 1e6))
    if (this.hasLatency && counts.answered > 0) latenciesOf(this.latency, all)
  }

  get histograms(): readonly HdrHistogram[] {
    if (!this.hasLatency) return []
    return [this.latency, ...this.#byType.values()]
  }

  end(): void {
    if (!this.hasLatency) this.#latencies.discard()
  }
}

/** Leaves out the abandoned and pending operations if some run has withheld them, so that the outcomes do not add up. */
export function withoutPartialCounts<T extends { readonly mean: number }>(all: Record<string, T>): Record<string, T> {
  const mean = (part: string): number => all[`operations ${part}`]?.mean ?? 0
  const { 'operations abandoned': _abandoned, 'operations pending': _pending, ...others } = all
  return mean('invoked') - sumOf(outcomes, mean) > 1e-6 ? others : all
}

/** Adds the mean and the percentiles of latencies to `all`. */
export function latenciesOf(latency: HdrHistogram, all = new Numbers()): Numbers {
  all.add('latency mean', latency.mean)
  for (const share of [50, 90, 99, 99.9, 99.99] as const) all.add(`latency p${share}`, latency.percentile(share / 100))
  return all
}

/** Operations as clients see them: latencies, and periods without answers. */
import type { EventObject } from 'xstate'
import { getOrMake } from '../../../common/wire/collections.js'
import type { Span } from '../../../common/wire/simulation/spans.js'
import { historyObservation } from '../../../engine/semantics/index.js'
import { toMillis } from '../run/time.js'
import { HdrHistogram } from './histogram.js'
import { type Numbers, type SeriesSet, Track } from './series.js'

/** Time without any answer after which the system counts as unavailable, if an operation is open. In microseconds. */
const outageThresholdMicros = 1_000_000

export class Operations {
  #answered = 0
  /** Number of answers since the last sample, and the sum of their latencies in milliseconds. */
  #recent = { count: 0, sum: 0 }
  readonly latency = new HdrHistogram('latency')
  /** Latencies by type of operation. They are reported only if there are several types. */
  readonly #byType = new Map<string, HdrHistogram>()
  readonly gaps: Span[] = []
  /** The open operation of each process that has one. */
  readonly #open = new Map<string, { readonly type: string; readonly since: number }>()
  /** Start of the current period in which an operation is open and nothing is answered. */
  #silentSince = 0
  readonly #answers: Track
  readonly #latencies: Track

  /** @param ids of the nodes @param warmUp length of the warm-up, in microseconds */
  constructor(
    readonly ids: readonly string[],
    series: SeriesSet,
    warmUp: number,
  ) {
    this.#answers = new Track(series, { metric: 'operations answered', from: warmUp })
    this.#latencies = new Track(series, { metric: 'latency of operations (mean)' })
  }

  /** @param observation `invoke` or `respond` @param warm whether the warm-up is over */
  observe(observation: EventObject, node: number, now: number, warm: boolean): void {
    const event = historyObservation(observation, this.ids[node])!
    if (event.type === 'invoke') {
      if (this.#open.size === 0) this.#silentSince = now
      this.#open.set(event.process, { type: typeOf(event.operation), since: now })
      return
    }
    const asked = this.#open.get(event.process)
    if (!asked) return
    this.#open.delete(event.process)
    this.#endSilence(now)
    if (!warm) return
    const latency = toMillis(now - asked.since)
    this.#answered++
    this.#recent.count++
    this.#recent.sum += latency
    getOrMake(this.#byType, asked.type, () => new HdrHistogram(['latency of <operation>', asked.type])).add(latency)
    this.latency.add(latency)
  }

  sample(): void {
    if (this.#answered === 0) return
    const { count, sum } = this.#recent
    this.#answers.sample(this.#answered)
    this.#latencies.sample(count > 0 ? sum / count : null)
    this.#recent = { count: 0, sum: 0 }
  }

  numbers(all: Numbers, time: number): void {
    if (this.#answered === 0) return
    all.add('operations answered', this.#answered)
    all.add('operations per second', this.#answered / (time / 1e6))
    all.add('latency mean', this.latency.mean)
    for (const share of [50, 90, 99, 99.9, 99.99] as const)
      all.add(`latency p${share}`, this.latency.percentile(share / 100))
  }

  get histograms(): readonly HdrHistogram[] {
    return this.#byType.size > 1 ? [this.latency, ...this.#byType.values()] : [this.latency]
  }

  end(now: number): void {
    if (this.#open.size > 0) this.#endSilence(now)
  }

  #endSilence(now: number): void {
    if (now - this.#silentSince > outageThresholdMicros)
      this.gaps.push({ from: toMillis(this.#silentSince), to: toMillis(now) })
    this.#silentSince = now
  }
}

function typeOf(operation: unknown): string {
  if (typeof operation === 'object' && operation !== null && 'type' in operation) return String(operation.type)
  return typeof operation === 'string' ? operation : 'operation'
}

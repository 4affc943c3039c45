/** Operations as clients see them: latencies, and periods without answers. */
import type { EventObject } from 'xstate'
import { type HistoryObservation, historyObservation } from '../../semantics/index.js'
import { getOrMake } from '../../wire/collections.js'
import type { Span } from '../../wire/simulation/spans.js'
import { toMillis } from '../run/time.js'
import { HdrHistogram } from './histogram.js'
import { type Numbers, type SeriesSet, Track } from './series.js'

/** Time without any answer after which the system counts as unavailable, if an operation is open. In microseconds. */
const outageThresholdMicros = 1_000_000

/** A parsed observation: the record of its process, and the type of the operation if it is an invocation. */
interface Known {
  readonly observation: EventObject
  readonly asked: Asked
  readonly type: string
}

/** Last operation of a process. */
interface Asked {
  type: string
  since: number
  isOpen: boolean
}

export class Operations {
  #answered = 0
  /** Number of answers since the last sample, and the sum of their latencies in milliseconds. */
  #recent = { count: 0, sum: 0 }
  readonly latency = new HdrHistogram('latency')
  /** Latencies by type of operation; empty if there is only one type. */
  readonly #byType = new Map<string, HdrHistogram>()
  /** Type of the answered operations, as long as there is only one. */
  #onlyType: string | undefined
  readonly gaps: Span[] = []
  /** Last operation of each process. */
  readonly #asked = new Map<string, Asked>()
  /**
   * Cache of the last invocation and the last response at each node, interleaved. Recurring steps reuse the same
   * observation objects, so these need not be parsed again.
   */
  readonly #known: (Known | undefined)[]
  /** Number of open operations. */
  #underWay = 0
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
    this.#known = ids.flatMap(() => [undefined, undefined])
    this.#answers = new Track(series, { metric: 'operations answered', from: warmUp })
    this.#latencies = new Track(series, { metric: 'latency of operations (mean)' })
  }

  /** @param observation `invoke` or `respond` @param warm whether the warm-up is over */
  observe(observation: EventObject, node: number, now: number, warm: boolean): void {
    const isAnswer = observation.type === 'respond'
    const place = 2 * node + (isAnswer ? 1 : 0)
    let known = this.#known[place]
    if (known?.observation !== observation) known = this.#remember(observation, node, place)
    const { asked } = known
    if (!isAnswer) {
      if (this.#underWay === 0) this.#silentSince = now
      if (!asked.isOpen) this.#underWay++
      asked.type = known.type
      asked.since = now
      asked.isOpen = true
      return
    }
    if (!asked.isOpen) return
    asked.isOpen = false
    this.#underWay--
    this.#endSilence(now)
    if (!warm) return
    const latency = toMillis(now - asked.since)
    this.#answered++
    this.#recent.count++
    this.#recent.sum += latency
    this.#addOfType(asked.type, latency)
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
    return [this.latency, ...this.#byType.values()]
  }

  end(now: number): void {
    if (this.#underWay > 0) this.#endSilence(now)
  }

  #remember(observation: EventObject, node: number, place: number): Known {
    const event = historyObservation(observation, this.ids[node]) as HistoryObservation
    const asked = getOrMake(this.#asked, event.process, () => ({ type: '', since: 0, isOpen: false }))
    const known = { observation, asked, type: event.type === 'invoke' ? typeOf(event.operation) : '' }
    this.#known[place] = known
    return known
  }

  /** Adds a latency to those of its type. Must be called before the latency is added to {@link latency}. */
  #addOfType(type: string, latency: number): void {
    if (this.#byType.size === 0) {
      this.#onlyType ??= type
      if (type === this.#onlyType) return
      this.#ofType(this.#onlyType).merge(this.latency)
    }
    this.#ofType(type).add(latency)
  }

  #ofType(type: string): HdrHistogram {
    return getOrMake(this.#byType, type, () => new HdrHistogram(['latency of <operation>', type]))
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

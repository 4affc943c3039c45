/** What the meters of a run write: time series that are sampled at the same times, and a number for each metric. */
import { type Filled, formsOf, type MetricWith, nameOf } from '../../../common/report/simulation/metrics.js'
import type { Series } from '../../../common/report/simulation/simulation.js'
import { toMillis } from '../run/time.js'

/** What a time series measures. */
interface Followed {
  readonly metric: Filled<MetricWith<'rate' | 'gauge'>>
  /** Node that is measured; `undefined` if the series is not about a single node. */
  readonly node?: string | undefined
}

export class SeriesSet {
  /** Times of the samples, in milliseconds. */
  readonly times: number[] = []
  /** Seconds between the last two samples. */
  seconds = 0
  /** Time series that have samples, in the order of their first samples. */
  readonly begun: Track[] = []
  #last = 0

  /** @param warmUp its length, in microseconds */
  constructor(readonly warmUp: number) {}

  /** Starts a new sample. */
  at(now: number): void {
    this.seconds = (now - this.#last) / 1e6
    this.#last = now
    this.times.push(toMillis(now))
  }

  /** Restarts all counts at 0. */
  restart(now: number): void {
    this.#last = now
    for (const track of this.begun) track.restart()
  }

  get all(): readonly Series[] {
    return this.begun.map((track) => track.toJSON())
  }
}

/**
 * A time series that begins with its first sample. Earlier values are 0 for a rate, but `null` for a gauge. All values
 * of the warm-up are `null`.
 */
export class Track {
  readonly values: (number | null)[] = []
  /** Count at the last sample. */
  #before = 0
  readonly #isRate: boolean

  constructor(
    readonly book: SeriesSet,
    readonly of: Followed,
  ) {
    this.#isRate = formsOf(of.metric).rate !== undefined
  }

  /** @param value of a gauge: the current value; of a rate: the total count so far */
  sample(value: number | null): void {
    const { values, book } = this
    const from = toMillis(book.warmUp)
    if (values.length === 0) {
      book.begun.push(this)
      for (const time of book.times.slice(0, -1)) values.push(this.#isRate && time > from ? 0 : null)
    }
    if (book.times.at(-1)! <= from) values.push(null)
    else values.push(this.#isRate ? this.#rate(value ?? 0) : value)
  }

  /** Leaves the series out of the report. */
  discard(): void {
    if (this.values.length > 0) this.book.begun.splice(this.book.begun.indexOf(this), 1)
  }

  restart(): void {
    this.#before = 0
  }

  toJSON(): Series {
    const { metric, node } = this.of
    const { rate, gauge } = formsOf(metric)
    return {
      name: nameOf(metric),
      kind: this.#isRate ? 'rate' : 'gauge',
      unit: rate ?? gauge ?? '1',
      ...(node !== undefined && { node }),
      values: this.values,
    }
  }

  #rate(count: number): number {
    const more = count - this.#before
    this.#before = count
    return this.book.seconds > 0 ? more / this.book.seconds : 0
  }
}

/** Maximum number of samples in a report. */
const maxSamples = 400

interface Sampled {
  readonly times: readonly number[]
  readonly series: readonly Series[]
}

/**
 * Limits the length of time series.
 * Merges neighbouring samples if there are too many. A merged sample is their mean, with their minimum and maximum.
 */
export function bounded({ times, series }: Sampled): Sampled {
  const width = Math.ceil(times.length / maxSamples)
  if (width <= 1) return { times, series }
  const ends = times.flatMap((_, index) => ((index + 1) % width === 0 || index === times.length - 1 ? [index + 1] : []))
  const parts = (values: Series['values']) =>
    ends.map((end, part) => values.slice(ends[part - 1] ?? 0, end).filter((value) => value !== null))
  return {
    times: ends.map((end) => times[end - 1]),
    series: series.map((one) => {
      const all = parts(one.values)
      const each = (of: (values: readonly number[]) => number) =>
        all.map((values) => (values.length > 0 ? of(values) : null))
      return {
        ...one,
        values: each((values) => values.reduce((sum, value) => sum + value, 0) / values.length),
        low: each((values) => Math.min(...values)),
        high: each((values) => Math.max(...values)),
      }
    }),
  }
}

/** Results of a run: one number for each metric. */
export class Numbers {
  readonly all: Record<string, number> = {}
  /** Names of the metrics that are times or means. If a run lacks one, it counts as missing, not as 0. */
  readonly measured: string[] = []

  add(metric: Filled<MetricWith<'count' | 'mean'>>, value: number): void {
    const name = nameOf(metric)
    this.all[name] = value
    if (formsOf(metric).mean) this.measured.push(name)
  }
}

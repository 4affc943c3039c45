/**
 * Distributions in bounded memory, with buckets as in HdrHistogram (Gil Tene): each power of two is split into 128
 * equal parts, so that the error of a value is less than 1%. Negative values have buckets of their own.
 */
import { type Filled, formsOf, type MetricWith, nameOf } from '../../../common/report/simulation/metrics.js'
import type { HeatOverTime, Histogram } from '../../../common/report/simulation/simulation.js'
import { grown } from '../../../engine/interning/index.js'

/** Number of buckets for each power of two. */
const bucketsPerOctave = 128
/** Values up to 2 to this power share one bucket. Values from 2 to the power of `highest` on share another one. */
const lowest = -10
const highest = 40
const [lowestValue, highestValue] = [2 ** lowest, 2 ** highest]
const buckets = (highest - lowest) * bucketsPerOctave + 1

/** Number of buckets in a row of a heat map, and number of rows. */
const coarseness = bucketsPerOctave / 4
const rows = Math.ceil(buckets / coarseness) + 1
/** Maximum number of buckets in a report. */
const maxReportedBuckets = 256

const shown = { p50: 0.5, p90: 0.9, p95: 0.95, p99: 0.99, 'p99.9': 0.999, 'p99.99': 0.9999 }

/** Metric of a histogram. */
export type HistogramName = Filled<MetricWith<'histogram'>>

/** The values of one sign, by their magnitude. */
interface Buckets {
  counts: Float64Array<ArrayBuffer>
  /** Greatest value in each bucket. It stands for all of them, so that equal values are reported exactly. */
  greatest: Float64Array<ArrayBuffer>
}

/** A bucket that has values. Its index is negative if they are. */
type FilledBucket = readonly [index: number, count: number, greatest: number]

const none = new Float64Array(0)

/** Content of a histogram as plain values. */
export interface PackedHistogram {
  readonly metric: HistogramName
  readonly node: string | undefined
  readonly count: number
  readonly positive: Buckets
  readonly negative: Buckets
  readonly min: number
  readonly max: number
  /**
   * The first value. Sums are taken relative to it, to avoid cancellation when the deviation is small compared to the
   * mean.
   */
  readonly origin: number
  readonly sum: number
  readonly squares: number
}

type Content = { -readonly [Key in Exclude<keyof PackedHistogram, 'metric' | 'node'>]: PackedHistogram[Key] }

const double = new Float64Array(1)
const words = new Int32Array(double.buffer)
double[0] = 1
/** Index of the 32-bit word that holds the sign and the exponent. It depends on endianness. */
const upper = words[1] === 0 ? 0 : 1

export class HdrHistogram {
  /** Number of runs in which the measured event never happened. They rank above all values. */
  never = 0
  #content: Content = {
    count: 0,
    positive: { counts: none, greatest: none },
    negative: { counts: none, greatest: none },
    min: Number.POSITIVE_INFINITY,
    max: Number.NEGATIVE_INFINITY,
    origin: 0,
    sum: 0,
    squares: 0,
  }
  /** By row of a heat map: number of values since the last call of {@link added}. */
  #added: Float64Array | undefined

  readonly name: string
  readonly unit: string

  constructor(
    readonly metric: HistogramName,
    readonly node?: string,
  ) {
    this.name = nameOf(metric)
    this.unit = formsOf(metric).histogram ?? '1'
  }

  add(value: number): void {
    const content = this.#content
    if (content.count++ === 0) content.origin = value
    if (value < content.min) content.min = value
    if (value > content.max) content.max = value
    const distance = value - content.origin
    content.sum += distance
    content.squares += distance * distance
    const bucket = bucketOf(Math.abs(value))
    addTo(value < 0 ? content.negative : content.positive, bucket, 1, value)
    if (this.#added) this.#added[rowOf(bucket)]++
  }

  get count(): number {
    return this.#content.count
  }

  /** Histogram with the content that another thread has sent. */
  static from({ metric, node, ...content }: PackedHistogram): HdrHistogram {
    const histogram = new HdrHistogram(metric, node)
    histogram.#content = content
    return histogram
  }

  /** Content of the histogram, for another thread. */
  packed(): PackedHistogram {
    const { metric, node } = this
    const { positive, negative } = this.#content
    return { metric, node, ...this.#content, positive: trimmed(positive), negative: trimmed(negative) }
  }

  /** Adds all values of another histogram. */
  merge(other: HdrHistogram): void {
    const content = this.#content
    const { count, min, max, origin, sum, squares } = other.#content
    if (count === 0) return
    if (content.count === 0) content.origin = origin
    const moved = origin - content.origin
    content.squares += squares + 2 * moved * sum + count * moved * moved
    content.sum += sum + count * moved
    content.count += count
    content.min = Math.min(content.min, min)
    content.max = Math.max(content.max, max)
    for (const sign of ['positive', 'negative'] as const) {
      const { counts, greatest } = other.#content[sign]
      for (let bucket = counts.length - 1; bucket >= 0; bucket--)
        if (counts[bucket] > 0) addTo(content[sign], bucket, counts[bucket], greatest[bucket])
    }
  }

  copy(): HdrHistogram {
    const copy = new HdrHistogram(this.metric, this.node)
    copy.merge(this)
    return copy
  }

  get mean(): number {
    const { count, origin, sum } = this.#content
    return count > 0 ? origin + sum / count : 0
  }

  get #deviation(): number {
    const { count, sum, squares } = this.#content
    return count > 1 ? Math.sqrt(Math.max(0, squares - (sum * sum) / count) / (count - 1)) : 0
  }

  /** Nearest-rank percentile for a `share` from 0 to 1, reported as the greatest value in its bucket. */
  percentile(share: number): number {
    return valueAt(this.#filled, this.#rankOf(share))
  }

  /** The percentiles that a report has, by name. */
  get percentiles(): Record<string, number> {
    const { count, never } = this
    const filled = this.#filled
    const known = Object.entries(shown).filter(([, share]) => Math.ceil(share * (count + never)) <= count)
    return Object.fromEntries(known.map(([key, share]) => [key, valueAt(filled, this.#rankOf(share))]))
  }

  /**
   * 95% confidence intervals of the percentiles, if the values are independent: the number of values below a percentile
   * is then binomial. An interval is missing if it would reach beyond the values.
   */
  get rankIntervals(): NonNullable<Histogram['intervals']> {
    const all = this.count + this.never
    const filled = this.#filled
    return Object.fromEntries(
      Object.entries(shown).flatMap(([key, share]) => {
        const half = 1.96 * Math.sqrt(all * share * (1 - share))
        const [low, high] = [Math.floor(all * share - half), Math.ceil(all * share + half) + 1]
        return low >= 1 && high <= this.count ? [[key, { low: valueAt(filled, low), high: valueAt(filled, high) }]] : []
      }),
    )
  }

  #rankOf(share: number): number {
    // 99.9 / 100 is slightly more than 0.999, which must not raise the rank.
    return Math.max(1, Math.ceil(share * (this.count + this.never) - 1e-6))
  }

  /** In ascending order of their values. */
  get #filled(): FilledBucket[] {
    const { positive, negative } = this.#content
    const filled: FilledBucket[] = []
    for (let at = negative.counts.length - 1; at >= 0; at--)
      if (negative.counts[at] > 0) filled.push([~at, negative.counts[at], negative.greatest[at]])
    for (let at = 0; at < positive.counts.length; at++)
      if (positive.counts[at] > 0) filled.push([at, positive.counts[at], positive.greatest[at]])
    return filled
  }

  toJSON(): Histogram {
    const { name, unit, node, count, never } = this
    return {
      name,
      unit,
      count,
      mean: this.mean,
      ...(node !== undefined && { node }),
      ...(never > 0 && { never }),
      deviation: this.#deviation,
      min: count > 0 ? this.#content.min : 0,
      max: count > 0 ? this.#content.max : 0,
      percentiles: this.percentiles,
      buckets: this.#few(),
    }
  }

  /** Starts counting new values for a heat map, in four rows per power of two. */
  watch(): void {
    this.#added = new Float64Array(rows)
  }

  /**
   * Rows of a heat map with new values since the last call, and their counts. Empty if {@link watch} was not called.
   */
  added(): (readonly [row: number, count: number])[] {
    const added = this.#added
    const all: (readonly [number, number])[] = []
    if (!added || this.count === 0) return all
    const last = rowOf(bucketOf(this.#content.max))
    for (let row = rowOf(bucketOf(this.#content.min)); row <= last; row++) {
      if (added[row] === 0) continue
      all.push([row, added[row]])
      added[row] = 0
    }
    return all
  }

  /** Buckets for a report. They are as fine as the maximum number of buckets allows. */
  #few(): (readonly [number, number])[] {
    const filled = this.#filled
    for (let width = 1; ; width *= 2) {
      const few: [number, number][] = []
      let last: number | undefined
      for (const [bucket, inside, greatest] of filled) {
        const group = Math.ceil(bucket / width)
        const before = group === last ? (few.pop()?.[1] ?? 0) : 0
        few.push([greatest, before + inside])
        last = group
      }
      if (few.length <= maxReportedBuckets) return few
    }
  }
}

function addTo(buckets: Buckets, bucket: number, count: number, greatest: number): void {
  if (bucket >= buckets.counts.length) {
    buckets.counts = grown(buckets.counts, buckets.counts.length, bucket + 1)
    buckets.greatest = grown(buckets.greatest, buckets.greatest.length, bucket + 1)
  }
  if (buckets.counts[bucket] === 0 || greatest > buckets.greatest[bucket]) buckets.greatest[bucket] = greatest
  buckets.counts[bucket] += count
}

function trimmed({ counts, greatest }: Buckets): Buckets {
  const used = counts.findLastIndex((inside) => inside > 0) + 1
  return { counts: counts.slice(0, used), greatest: greatest.slice(0, used) }
}

/** The value with a rank, from 1; the greatest value if there are fewer, and 0 if there is none. */
function valueAt(filled: readonly FilledBucket[], rank: number): number {
  let cumulative = 0
  for (const [, count, greatest] of filled) {
    cumulative += count
    if (cumulative >= rank) return greatest
  }
  return filled.at(-1)?.[2] ?? 0
}

/** Index of a value's bucket. Bucket 0 has the values up to 2 to the power of `lowest`. */
function bucketOf(value: number): number {
  if (value <= lowestValue) return 0
  if (value >= highestValue) return buckets - 1
  double[0] = value
  const high = words[upper]
  // The exponent and the first seven binary digits of the fraction, in one number.
  return (high >> 13) - ((1023 + lowest) << 7) + 1
}

const rowOf = (bucket: number): number => Math.ceil(bucket / coarseness)

/** The upper end of a row of a heat map. */
const rowEnd = (row: number): number => (row < 0 ? 0 : upperEnd(row * coarseness))

function upperEnd(bucket: number): number {
  if (bucket === 0) return lowestValue
  const at = bucket - 1
  return 2 ** (lowest + Math.floor(at / bucketsPerOctave)) * (1 + ((at % bucketsPerOctave) + 1) / bucketsPerOctave)
}

/** Maximum number of columns in a drawing. */
const maxColumns = 120

/** Data of a heat map: the values added to a histogram between two samples, in four rows per power of two. */
export class Heat {
  readonly #cells: (readonly [column: number, row: number, count: number])[] = []

  constructor(readonly of: HdrHistogram) {
    of.watch()
  }

  /** @param column index of the sample */
  sample(column: number): void {
    for (const [row, count] of this.of.added()) this.#cells.push([column, row, count])
  }

  /** @param times of the samples, in milliseconds */
  toJSON(times: readonly number[]): HeatOverTime | undefined {
    if (this.#cells.length === 0) return undefined
    const width = Math.ceil(times.length / maxColumns)
    const rows = this.#cells.map(([, row]) => row)
    const lowest = rows.reduce((least, row) => Math.min(least, row))
    const highest = rows.reduce((most, row) => Math.max(most, row))
    const sums = new Map<number, number>()
    const columns = Math.ceil(times.length / width)
    for (const [column, row, count] of this.#cells) {
      const key = Math.floor(column / width) + columns * (row - lowest)
      sums.set(key, (sums.get(key) ?? 0) + count)
    }
    return {
      name: this.of.name,
      unit: this.of.unit,
      times: [0, ...times.filter((_, index) => (index + 1) % width === 0 || index === times.length - 1)],
      edges: Array.from({ length: highest - lowest + 2 }, (_, row) => rowEnd(lowest + row - 1)),
      cells: [...sums].map(([key, count]) => [key % columns, Math.floor(key / columns), count]),
    }
  }
}

/** Finds the periods in which requests were not served. Times are in milliseconds. */
import { sumOf } from '../../../common/wire/collections.js'
import type { FaultBand, Span } from '../../../common/wire/simulation/spans.js'
import { toMillis } from '../run/time.js'
import type { Operation } from './entries.js'
import { HdrHistogram } from './histogram.js'

export const availabilityRule =
  'An outage begins with a request that fails, is not taken, or waits far longer than usual. The next success ends it.'

/** Near a fault, a silence is a stall if it is this many times as long as the 90th percentile of all silences. */
const stallNearFault = 3
/** Elsewhere, it must be this many times as long as the median latency, and longer than `longMs`. */
const stallElsewhere = 20
/** Also how long an outage outlasts its last failure, unless a fault goes on. */
const longMs = 1000
/** At least this many of the longest silences are kept. Of the others, only the failures count. */
const maxSilences = 5000

/** A period in which some request is open or has failed, and nothing is answered. */
interface Silence extends Span {
  /** Last time at which a request is known to have been unserved. */
  readonly seen: number
  /** From the arrival of the first request that failed to that of the next successful one. */
  readonly failing: Span | undefined
}

/** The periods of unavailability. If there are thousands, `spans` has only the longest. */
export interface Downtime {
  readonly spans: readonly Span[]
  readonly total: number
}

export const lengthOf = ({ from, to }: Span): number => to - from

/** The parts of periods that lie after the warm-up. */
export function downtimeOf(all: readonly Span[], warmUp: number): Downtime {
  const spans = all.map(({ from, to }) => ({ from: Math.max(from, warmUp), to })).filter(({ from, to }) => to > from)
  return { spans, total: sumOf(spans, lengthOf) }
}

export class Outages {
  readonly #silences: Silence[] = []
  readonly #lengths = new HdrHistogram('unavailable')
  /** Of the silences that were not kept: the greatest length, and the total time of failures. */
  #floor = 0
  #unlisted = 0
  #lastAnswer = 0
  /** Since the last answer: the first operation, the last two arrivals, and the failures. */
  #first: Operation | undefined
  #lastArrival = 0
  #arrivalBefore = 0
  #failures: Span | undefined

  constructor(
    readonly warmUp: number,
    readonly latency: HdrHistogram,
  ) {}

  invoked(operation: Operation): void {
    this.#first ??= operation
    const arrival = toMillis(operation.arrival)
    if (arrival <= this.#lastArrival) return
    this.#arrivalBefore = this.#lastArrival
    this.#lastArrival = arrival
  }

  failed(arrival: number, end: number): void {
    if (end < this.#lastAnswer) return
    const { from = arrival, to = end } = this.#failures ?? {}
    this.#failures = { from: Math.max(this.#lastAnswer, Math.min(from, arrival)), to: Math.max(to, end) }
  }

  answered(operation: Operation, now: number): void {
    const first = this.#first
    if (first !== operation && first?.givenUpAt !== undefined)
      this.failed(toMillis(first.arrival), toMillis(first.givenUpAt))
    this.recovered(toMillis(operation.arrival), now)
  }

  /** Ends the current silence. @param arrival of the request that has succeeded */
  recovered(arrival: number, now: number): void {
    const failures = this.#failures
    const first = this.#first ? toMillis(this.#first.arrival) : now
    const from = Math.max(this.#lastAnswer, Math.min(arrival, first, failures?.from ?? now))
    const before = Math.max(
      from,
      failures?.to ?? 0,
      arrival === this.#lastArrival ? this.#arrivalBefore : this.#lastArrival,
    )
    const failing = failures && { from: failures.from, to: Math.max(failures.to, arrival) }
    if (now > from) this.#add({ from, to: now, seen: arrival <= before + longMs ? now : before, failing })
    this.#lastAnswer = now
    this.#first = this.#failures = undefined
  }

  /** Only the whole run tells which wait is usual, so stalls are found at its end. */
  end(now: number, bands: readonly FaultBand[]): Downtime {
    // An open load that has ended says nothing about the time after it, but any other client is still waiting.
    const first = this.#first
    const isAwaited = first && first.givenUpAt === undefined && (!first.ticket || first.ticket.onEnd)
    if (isAwaited || (first && this.latency.count === 0)) this.#arrivalBefore = this.#lastArrival = now
    this.recovered(now, now)
    const faults = bands.filter(({ fault }) => fault !== 'slow' && fault !== 'lie')
    const { count } = this.#lengths
    const usual = count > 1 ? this.#lengths.percentile(Math.min(0.9, 1 - 1 / count)) : 0
    const nearFault = Math.max(stallNearFault * usual, 2 * this.latency.percentile(0))
    const elsewhere = Math.max(longMs, stallElsewhere * this.latency.percentile(0.5))
    const outages = this.#silences.flatMap((silence) => {
      const length = lengthOf(silence)
      const isNear = (time: number) => time >= silence.from - length && time <= silence.to && time < now
      const isStall =
        length > elsewhere || (length > nearFault && faults.some(({ from, to }) => isNear(from) || isNear(to)))
      const outage = isStall ? silence : silence.failing
      if (!outage) return []
      let until = silence.seen + (silence.failing ? longMs : nearFault)
      if (until < outage.to) for (const { from, to } of faults) if (from <= until) until = Math.max(until, to)
      return { from: outage.from, to: Math.min(outage.to, until) }
    })
    outages.sort((a, b) => a.from - b.from)
    const { spans, total } = downtimeOf(outages, this.warmUp)
    return { spans, total: total + this.#unlisted }
  }

  #add(silence: Silence): void {
    const all = this.#silences
    this.#lengths.add(lengthOf(silence))
    if (lengthOf(silence) > this.#floor) all.push(silence)
    else this.#drop(silence)
    if (all.length < 2 * maxSilences) return
    all.sort((a, b) => lengthOf(b) - lengthOf(a))
    this.#floor = lengthOf(all[maxSilences])
    for (const each of all.splice(maxSilences)) this.#drop(each)
  }

  #drop({ failing, seen }: Silence): void {
    if (failing)
      this.#unlisted += downtimeOf([{ ...failing, to: Math.min(failing.to, seen + longMs) }], this.warmUp).total
  }
}

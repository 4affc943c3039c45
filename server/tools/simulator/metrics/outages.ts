/** Finds the periods in which no request was served, no matter how each went unserved. Times are in milliseconds. */

import type { FaultBand, Span } from '../../../common/report/simulation/spans.js'
import { sumOf } from '../../../common/util/collections.js'
import { toMillis } from '../run/time.js'
import type { Operation } from './entries.js'
import { HdrHistogram } from './histogram.js'

/** Near a fault, a silence is an outage if it lasts this many usual waits for the next answer. */
const waitsNearFault = 3
/** Elsewhere, it must span more than this many usual gaps between successes, and as many requests. */
const gapsElsewhere = 5
/** Fewer requests suffice if it lasts this many median latencies, and longer than `longMs`. */
const longLatencies = 20
/** Also the pause between requests beyond which a system counts as idle. */
const longMs = 1000
/** At least this many of the longest silences are kept. The others are judged early, and regardless of faults. */
const maxSilences = 5000

/** A period in which some request is unserved, and nothing succeeds. */
interface Silence extends Span {
  /** Last time at which a request is known to have been unserved. */
  readonly seen: number
  readonly requests: number
}

/** The periods of unavailability. If there are thousands, `spans` has only the longest. */
export interface Downtime {
  readonly spans: readonly Span[]
  readonly total: number
}

interface RunEnd {
  readonly hasLostMessages: boolean
  /** True if a goal, a violation or an interruption has ended the run. */
  readonly isCutShort: boolean
  /** The longest delay among the messages that are in flight or at a node; 0 if there are none. */
  readonly longestFlight: number
}

export const lengthOf = ({ from, to }: Span): number => to - from

/** The parts of periods that lie after the warm-up. */
export function downtimeOf(all: readonly Span[], warmUp: number): Downtime {
  const spans = all.map(({ from, to }) => ({ from: Math.max(from, warmUp), to })).filter(({ from, to }) => to > from)
  return { spans, total: sumOf(spans, lengthOf) }
}

/** An open load shows its demand by arrivals alone. Any other client asks no more while it waits. */
const blocksClient = ({ ticket }: Operation): boolean => !ticket || ticket.onEnd !== undefined

/** A percentile that is never the greatest value, which may be the outage itself. */
const usualOf = (all: HdrHistogram, share: number): number =>
  all.count > 1 ? all.percentile(Math.min(share, 1 - 1 / all.count)) : 0

export class Outages {
  readonly #silences: Silence[] = []
  readonly #lengths = new HdrHistogram('unavailable')
  readonly #gaps = new HdrHistogram('unavailable')
  /** Of the silences that were not kept: the greatest length, and the total length of the outages. */
  #floor = 0
  #unlisted = 0
  #lastSuccess: number | undefined
  /** Since the last success: the requests, the first arrival, and the first operation that blocks its client. */
  #requests = 0
  #firstArrival = Number.POSITIVE_INFINITY
  #awaited: Operation | undefined
  #lastArrival = 0
  /** Last time at which a request other than the latest was unserved. */
  #seen = 0
  /** Arrival of the first request that has not succeeded. */
  #firstUnserved = Number.POSITIVE_INFINITY
  /** Has a request ended without success? */
  #hasFailure = false

  constructor(
    readonly warmUp: number,
    readonly latencyAt: (share: number) => number,
  ) {}

  requested(arrival: number, operation?: Operation): void {
    if (operation && blocksClient(operation)) this.#awaited ??= operation
    this.#requests++
    this.#firstArrival = Math.min(this.#firstArrival, arrival)
    if (arrival <= this.#lastArrival) return
    this.#seen = Math.max(this.#seen, this.#lastArrival)
    this.#lastArrival = arrival
  }

  /** Notes a request that was not taken, or an operation that has no success. */
  unserved(arrival: number, isPending = false): void {
    this.#hasFailure ||= !isPending
    this.#firstUnserved = Math.min(this.#firstUnserved, arrival)
  }

  waitedInVain(operation: Operation, end: number): void {
    if (operation === this.#awaited) this.#awaited = undefined
    if (!blocksClient(operation) || end < (this.#lastSuccess ?? 0)) return
    this.#firstArrival = Math.min(this.#firstArrival, toMillis(operation.arrival))
    this.#seen = Math.max(this.#seen, end)
  }

  succeeded(arrival: number, now: number): void {
    if (this.#awaited?.givenUpAt !== undefined) this.waitedInVain(this.#awaited, toMillis(this.#awaited.givenUpAt))
    this.#endSilence(arrival, now)
    if (this.#lastSuccess !== undefined && now > this.#lastSuccess) this.#gaps.add(now - this.#lastSuccess)
    this.#lastSuccess = now
    this.#requests = 0
    this.#firstArrival = Number.POSITIVE_INFINITY
    this.#awaited = undefined
  }

  /** Only the whole run shows what is usual, so outages are found at its end. */
  end(now: number, bands: readonly FaultBand[], { hasLostMessages, isCutShort, longestFlight }: RunEnd): Downtime {
    const isFaultFree = bands.length === 0 && !hasLostMessages
    const waited = now - this.#firstUnserved
    if (this.#lastSuccess === undefined) {
      // No latency is known, so only the messages in flight or an early end show that the first requests need more time.
      const isUnderWay = waited <= Math.max(longLatencies * longestFlight, isCutShort ? longMs : 0)
      const isHealthy = isFaultFree && !this.#hasFailure && isUnderWay
      return downtimeOf(isHealthy ? [] : [{ from: this.#firstArrival, to: now }], this.warmUp)
    }
    // Slow answers alone are no outage, and the latest requests may still get theirs.
    if (isFaultFree && waited <= this.latencyAt(1)) return { spans: [], total: 0 }
    if (this.#awaited) this.waitedInVain(this.#awaited, now)
    this.#endSilence(now, now)
    const faults = bands.filter(({ fault }) => fault !== 'slow' && fault !== 'lie')
    const { spans, total } = this.#downtimeIn(this.#silences, faults, now)
    return { spans: spans.toSorted((a, b) => a.from - b.from), total: total + this.#unlisted }
  }

  #endSilence(arrival: number, now: number): void {
    const from = Math.max(this.#lastSuccess ?? 0, Math.min(arrival, this.#firstArrival))
    if (now <= from) return
    this.#lengths.add(now - from)
    if (now - from <= Math.min(this.#floor, longMs) && this.#requests <= gapsElsewhere) return
    const seen = Math.max(from, this.#seen, arrival === this.#lastArrival ? 0 : this.#lastArrival)
    const all = this.#silences
    all.push({ from, to: now, seen: arrival <= seen + longMs ? now : seen, requests: this.#requests })
    if (all.length < 2 * maxSilences) return
    all.sort((a, b) => lengthOf(b) - lengthOf(a))
    this.#floor = lengthOf(all[maxSilences])
    this.#unlisted += this.#downtimeIn(all.splice(maxSilences), [], now).total
  }

  #downtimeIn(silences: readonly Silence[], faults: readonly FaultBand[], now: number): Downtime {
    const [least, median, p90] = [0, 0.5, 0.9].map(this.latencyAt)
    // Frequent outages inflate the silences, and a backlog inflates the latencies.
    const nearFault = Math.max(waitsNearFault * Math.min(usualOf(this.#lengths, 0.9), p90), 2 * least)
    const elsewhere = gapsElsewhere * usualOf(this.#gaps, 0.75) + 2 * median
    const withFewRequests = Math.max(elsewhere, longMs, longLatencies * median)
    const outages = silences.flatMap((silence) => {
      const length = lengthOf(silence)
      const isNear = (time: number) => time >= silence.from - length && time <= silence.to && time < now
      const isExplained = length > nearFault && faults.some(({ from, to }) => isNear(from) || isNear(to))
      let until = silence.seen + nearFault
      if (until < silence.to) for (const { from, to } of faults) if (from <= until) until = Math.max(until, to)
      const outage = { from: silence.from, to: Math.min(silence.to, until) }
      const limit = silence.requests > gapsElsewhere ? elsewhere : withFewRequests
      return isExplained || lengthOf(outage) > limit ? outage : []
    })
    return downtimeOf(outages, this.warmUp)
  }
}

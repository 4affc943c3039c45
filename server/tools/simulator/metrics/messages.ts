/** Measures messages: their number, their size, their links, and the time that they are in flight. */

import type { LinkCounts } from '../../../common/report/simulation/simulation.js'
import type { Flights } from '../run/flights.js'
import { Counter } from './counters.js'

export class Messages {
  /** Number of sent messages, by type id. Types of which none was sent are absent. */
  readonly sentByType: (number | undefined)[] = []
  /** Number of lost messages, by type id. Types of which none was lost are absent. */
  readonly lostByType: (number | undefined)[] = []
  /** Time at which the measurement began. */
  #begun = 0
  /** Time of the last sample, and the sum of the times in flight at that time. */
  #sampled = { now: 0, time: 0 }

  /**
   * @param clock shows virtual time in microseconds
   * @param flights messages in flight. Times are read from `flights` and `clock`, because arguments would be boxed at
   *   each call
   * @param counts values of the counters
   * @param counted whether sent messages are counted by type
   */
  constructor(
    readonly clock: { readonly now: number },
    readonly flights: Flights,
    readonly counts: Float64Array,
    readonly counted: boolean,
    readonly links: LinkMeter | undefined,
  ) {}

  sent(type: number, bytes: number, from: number, to: number): void {
    this.counts[Counter.bytes] += bytes
    this.links?.count(from, to)
    if (!this.counted) return
    this.counts[Counter.sent]++
    this.sentByType[type] = (this.sentByType[type] ?? 0) + 1
  }

  /** @param slot of the message in `flights` */
  delivered(handled: boolean, slot: number): void {
    const { counts } = this
    counts[Counter.delivered]++
    if (!handled) counts[Counter.ignored]++
    counts[Counter.messageTime] += this.clock.now - this.flights.since[slot]
  }

  /**
   * @param slot of the message in `flights`
   * @param type id of its type
   */
  lost(slot: number, type: number): void {
    const { counts } = this
    this.lostByType[type] = (this.lostByType[type] ?? 0) + 1
    counts[Counter.lost]++
    counts[Counter.messageTime] += this.clock.now - this.flights.since[slot]
  }

  /**
   * Starts measuring after the warm-up. Discards earlier messages, and the time that current ones have been in flight.
   */
  begin(now: number): void {
    this.#begun = now
    this.sentByType.length = 0
    this.lostByType.length = 0
    this.counts[Counter.messageTime] = -this.flights.messageTime(now)
    this.#sampled = { now, time: 0 }
  }

  /**
   * Mean number of messages in flight. By Little's law, it is the sum of all times in flight divided by the measured
   * time. So a message is accounted for only when it arrives or is lost.
   */
  inFlightUntil(now: number): number {
    const time = now - this.#begun
    return time > 0 ? (this.counts[Counter.messageTime] + this.flights.messageTime(now)) / time : 0
  }

  /** Mean number of messages in flight since the last sample. */
  sample(now: number): number {
    const before = this.#sampled
    const time = this.counts[Counter.messageTime] + this.flights.messageTime(now)
    this.#sampled = { now, time }
    return now > before.now ? (time - before.time) / (now - before.now) : 0
  }
}

const maxNodes = 32

/** Counts messages between nodes, or between roles if there are many nodes. */
export class LinkMeter {
  readonly #names: readonly string[]
  /** For each node: the index of its label (its id or its role). */
  readonly #place: Int32Array
  readonly #sent: Float64Array

  constructor(nodes: readonly { readonly id: string; readonly role: string }[]) {
    const name = ({ id, role }: { readonly id: string; readonly role: string }) => (nodes.length > maxNodes ? role : id)
    this.#names = [...new Set(nodes.map(name))]
    this.#place = Int32Array.from(nodes, (node) => this.#names.indexOf(name(node)))
    this.#sent = new Float64Array(this.#names.length ** 2)
  }

  count(from: number, to: number): void {
    this.#sent[this.#place[from] * this.#names.length + this.#place[to]]++
  }

  reset(): void {
    this.#sent.fill(0)
  }

  toJSON(): LinkCounts {
    const size = this.#names.length
    return {
      names: this.#names,
      sent: this.#names.map((_, from) => [...this.#sent.subarray(from * size, (from + 1) * size)]),
    }
  }
}

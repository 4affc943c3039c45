/** Connections in virtual time. The rules are those of a check; a connection breaks where its link loses a message. */
import {
  ActionKind,
  changeByDelivery,
  currentStart,
  type Envelope,
  type LinkQueues,
  type Model,
} from '../../../engine/semantics/index.js'
import type { EventLog } from '../record/eventLog.js'
import type { Flights } from './flights.js'
import type { World } from './world.js'

/** The part of `Run` that sockets use. */
export interface SocketWorld extends World {
  readonly log: EventLog
  readonly judging: { judge(kind: number, a: number, b: number): void }
}

/** The part of `Traffic` that sockets use. */
interface Carrier {
  readonly flights: Flights
  slotsOf(from: number, to: number): readonly number[]
  notify(notice: number): void
  discard(slot: number): void
  /** Marks a notice as that of a replaced connection. */
  replace(slot: number): void
}

export class Sockets implements LinkQueues {
  constructor(
    readonly run: SocketWorld,
    readonly carrier: Carrier,
  ) {}

  get #rules(): NonNullable<Model['connections']> {
    return this.run.memory.model.connections!
  }

  carries(slot: number): boolean {
    return this.#rules.carries(this.carrier.flights.envelope[slot])
  }

  afterSending(envelope: number): void {
    this.#rules.afterSending(this, envelope)
  }

  afterCrash(node: number): void {
    this.#rules.afterCrash(this, node)
  }

  /** Stops a message, and with it those behind it. Its connection breaks as soon as the current step is over. */
  breakAt(slot: number): void {
    const { run, carrier } = this
    const { from, to } = this.#envelopeOf(slot)
    const version = ++carrier.flights.version[slot]
    run.later(run.now, () => {
      const isGone = carrier.flights.version[slot] !== version
      const firstUnbroken = Math.max(currentStart(this.#queued(from, to)), this.#rules.noticeIn(this, from, to))
      if (isGone || carrier.slotsOf(from, to).indexOf(slot) < firstUnbroken) return
      this.disconnect(Math.min(from, to), Math.max(from, to))
    })
  }

  /** @param node the lower of the two indices */
  disconnect(node: number, peer: number): void {
    const { run } = this
    run.effects.note('fault break')
    run.log.note(ActionKind.disconnect, run.now, node, peer)
    run.log.recorded?.push({ at: run.now, type: 'disconnect', node, peer })
    this.#rules.disconnect(this, node, peer)
    run.judging.judge(ActionKind.disconnect, node, peer)
  }

  /** May the connections of a message's link overlap? */
  overlaps(slot: number): boolean {
    const { from, to } = this.#envelopeOf(slot)
    return this.#rules.envelopes.overlaps(from, to)
  }

  /** May a message be delivered although it is not the first of its link? */
  mayOvertake(slot: number): boolean {
    const { from, to, isNotice } = this.#envelopeOf(slot)
    if (isNotice || !this.overlaps(slot)) return isNotice
    return this.#queued(from, to)[this.carrier.slotsOf(from, to).indexOf(slot) - 1].isNotice
  }

  /**
   * Applies a delivery to the messages ahead of it.
   *
   * @returns number of notices that were ahead of it, which tells equal messages of two connections apart
   */
  beforeDelivery(slot: number): number {
    const { from, to } = this.#envelopeOf(slot)
    const slots = this.carrier.slotsOf(from, to)
    const index = slots.indexOf(slot)
    if (index === 0) return 0
    const queued = this.#queued(from, to)
    const { lost, replaced } = changeByDelivery(queued, index)
    if (replaced !== undefined) this.#replace(slots[replaced])
    this.#discard(slots.slice(0, lost))
    return queued.slice(0, index).filter(({ isNotice }) => isNotice).length
  }

  #replace(slot: number): void {
    const { judge, views } = this.run.memory
    const { envelope } = this.carrier.flights
    if (judge.judgesSteps) views.taken = [...views.taken, envelope[slot]]
    this.carrier.replace(slot)
    if (judge.judgesSteps) views.put = [...views.put, envelope[slot]]
  }

  #envelopeOf(slot: number): Envelope {
    return this.#rules.envelopes.all[this.carrier.flights.envelope[slot]]
  }

  #queued(from: number, to: number): Envelope[] {
    return this.carrier.slotsOf(from, to).map((slot) => this.#envelopeOf(slot))
  }

  isUp(node: number): boolean {
    return this.run.isUp(node)
  }

  queue(from: number, to: number): number[] {
    return this.carrier.slotsOf(from, to).map((slot) => this.carrier.flights.envelope[slot])
  }

  put(notice: number): void {
    const { judge, views } = this.run.memory
    if (judge.judgesSteps) views.put = [...views.put, notice]
    this.carrier.notify(notice)
  }

  truncate(from: number, to: number, start: number): void {
    this.#discard(this.carrier.slotsOf(from, to).slice(start))
  }

  #discard(slots: readonly number[]): void {
    const { judge, views } = this.run.memory
    if (judge.judgesSteps) views.taken = [...views.taken, ...slots.map((slot) => this.carrier.flights.envelope[slot])]
    // The last one goes first, so that none of them becomes the head of its queue.
    for (const slot of slots.toReversed()) this.carrier.discard(slot)
  }
}

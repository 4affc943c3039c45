/** Checks the operations of a live log against the protocol's consistency models. */
import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import { compareTimes } from '../../../common/exchange/logs/times.js'
import type { PropertyReport } from '../../../common/report/report.js'
import { checkEventType, type HistoryEvent } from '../../../engine/history/index.js'
import { propertiesOf } from '../../../engine/properties/index.js'
import { satisfiedConsistency, violatedConsistency } from '../../../tools/replay/consistency.js'
import { type LoggedEvent, returningNoNull, withoutNull } from '../../../tools/replay/loggedOperations.js'
import {
  type GrowingConsistency,
  GrowingLinearizability,
  type GrowingOperation,
  WholeHistory,
} from './growingConsistency.js'

/** An invocation or response that is buffered until its position in the history is certain. */
interface Held {
  readonly operation: GrowingOperation
  readonly event: HistoryEvent
  /** When the event was read from the log, in milliseconds. */
  readonly read: number
}

/** How long an event is buffered, in case earlier events are written late. */
const reorderWindowMs = 1000

export class GrowingOperations {
  readonly #models: {
    readonly name: string
    readonly kind: PropertyReport['kind']
    readonly judge: GrowingConsistency
  }[]
  readonly broken: { [name: string]: PropertyReport } = {}
  /** Number of operations. */
  count = 0
  /** The pending operation of each process: its latest invocation, until the response is read. */
  readonly #open = new Map<string, GrowingOperation>()
  /** Pending operations, by the process name from `#laneOf`. A response may be known already, but have a later time. */
  readonly #lanes = new Map<string, GrowingOperation>()
  #held: Held[] = []
  #moment = 0

  /** @param byTime true to order events by their timestamps instead of their position in the log */
  constructor(
    readonly protocol: Protocol,
    readonly byTime: boolean,
    readonly file: string,
  ) {
    this.#models = propertiesOf(protocol).flatMap(([name, property]) => {
      if (!property.ofOperations || property.kind === 'eventuallyConsistent') return []
      const { kind } = property
      const spec = returningNoNull(property.spec)
      return {
        name,
        kind,
        judge: kind === 'linearizable' ? new GrowingLinearizability(spec) : new WholeHistory(kind, spec),
      }
    })
  }

  /** @param now the present moment, in milliseconds */
  take(events: readonly LoggedEvent[], now: number): void {
    for (const logged of events) this.#held.push({ ...this.#joined(logged), read: now })
    this.#release(now - reorderWindowMs)
  }

  /** Called at the end of the log, to check all buffered events. */
  end(): void {
    this.#release(Number.POSITIVE_INFINITY)
    for (const { name, kind, judge } of this.#models) this.#judged(name, kind, () => judge.ended())
  }

  /** The shared verdict of all consistency models that the log has not violated. */
  get kept(): { readonly [name: string]: PropertyReport } {
    const isKept = (name: string) => !(name in this.broken)
    return this.count > 0 ? satisfiedConsistency(this.protocol, this.count, this.file, isKept) : {}
  }

  /** Pairs a response with its invocation. Events must be passed in the order of the log. */
  #joined({ event, place }: LoggedEvent): Pick<Held, 'operation' | 'event'> {
    const { process } = event
    checkEventType(event, () => `${this.file}, ${place}`)
    if (event.type === 'invoke') {
      const operation = { process, operation: event.operation, invoked: 0, called: place, lane: process }
      this.#open.set(process, operation)
      this.count++
      return { event, operation }
    }
    const operation = this.#open.get(process)
    if (!operation)
      throw new ProtocolError(
        `${this.file}, ${place}: ${process} gets an answer, but has no open operation. Log the call before it.`,
      )
    this.#open.delete(process)
    if (event.type !== 'info') operation.answered = place
    return { event, operation }
  }

  /**
   * Checks, in order, the buffered events that no late event can still precede.
   * @param until events that were read before this time have waited long enough
   */
  #release(until: number): void {
    const isTimed = this.byTime && this.#held.every(({ event }) => event.time !== undefined)
    if (!isTimed) {
      for (const held of this.#held.splice(0)) this.#judge(held)
      return
    }
    const last = this.#held.findLastIndex(({ read }) => read <= until)
    if (last < 0) return
    const due = this.#held.slice(0, last + 1).reduce((a, b) => (compareTimes(a.event, b.event) < 0 ? b : a))
    const rank = ({ event }: Held) => Number(event.type !== 'invoke')
    const sorted = this.#held.toSorted((a, b) => compareTimes(a.event, b.event) || rank(a) - rank(b))
    const count = sorted.findIndex(({ event }) => compareTimes(event, due.event) > 0)
    const released = count < 0 ? sorted : sorted.slice(0, count)
    const isReleased = new Set(released)
    this.#held = this.#held.filter((held) => !isReleased.has(held))
    for (const held of released) this.#judge(held)
  }

  #judge({ event, operation }: Held): void {
    if (event.type === 'invoke') {
      operation.invoked = this.#moment++
      operation.lane = this.#laneOf(operation)
      for (const { name, judge } of this.#models) if (!(name in this.broken)) judge.called(operation)
      return
    }
    if (event.type === 'info') return
    this.#lanes.delete(operation.lane)
    if (event.type === 'fail') {
      for (const { name, kind, judge } of this.#models) this.#judged(name, kind, () => judge.failed(operation))
      return
    }
    operation.responded = this.#moment++
    operation.result = withoutNull(event.result)
    for (const { name, kind, judge } of this.#models) this.#judged(name, kind, () => judge.answered(operation))
  }

  /**
   * The process name under which to check an operation. If it overlaps an operation of the same process that will get a
   * response, it gets a separate name such as `client (2)`.
   */
  #laneOf(operation: GrowingOperation): string {
    let lane = operation.process
    for (let number = 2; this.#lanes.get(lane)?.answered !== undefined; number++)
      lane = `${operation.process} (${number})`
    this.#lanes.set(lane, operation)
    return lane
  }

  #judged(name: string, kind: PropertyReport['kind'], judge: () => ReturnType<GrowingConsistency['ended']>): void {
    if (name in this.broken) return
    const report = violatedConsistency(name, kind, this.file, judge)
    if (report) this.broken[name] = report
  }
}

/** Timers of a machine that runs as a program. */
import type { JsonValue } from '../../../common/util/json.js'
import { now } from '../../../engine/confinement/index.js'
import type { Alarm } from '../../../engine/semantics/index.js'
import type { Body } from '../processes/lines.js'

type Ring = (alarm: Alarm) => void

/** Shortest and longest time after which a timer fires, in milliseconds. */
export type Span = readonly [least: number, most: number]

export interface Alarms {
  /**
   * Sets the timers that are new, and removes those that are no longer pending.
   *
   * @param spanOf says when a new timer fires
   */
  keep(pending: readonly Alarm[], spanOf: (alarm: Alarm) => Span): void
  /** The driver says that a timer has fired. @param request `msg_id` of the request that set the timer */
  fired(request: JsonValue | undefined): void
}

/** Longest delay of `setTimeout`. A longer one would fire at once. */
const maxTimeoutMs = 2 ** 31 - 1

/** Timers that the program runs itself, with `setTimeout`. */
export class OwnAlarms implements Alarms {
  readonly #set = new Map<Alarm, NodeJS.Timeout>()

  constructor(readonly ring: Ring) {}

  keep(pending: readonly Alarm[], spanOf: (alarm: Alarm) => Span): void {
    for (const [alarm, timeout] of this.#set) {
      if (pending.includes(alarm)) continue
      clearTimeout(timeout)
      this.#set.delete(alarm)
    }
    for (const alarm of pending) {
      if (this.#set.has(alarm)) continue
      const [least, most] = spanOf(alarm)
      this.#wait(alarm, now() + least + (most - least) * Math.random())
    }
  }

  fired(): void {}

  #wait(alarm: Alarm, due: number): void {
    const wake = () => {
      // `setTimeout` may fire slightly early. Wait again, so that the machine's clock shows the full delay.
      if (now() < due) this.#wait(alarm, due)
      else {
        this.#set.delete(alarm)
        this.ring(alarm)
      }
    }
    this.#set.set(alarm, setTimeout(wake, Math.min(maxTimeoutMs, Math.ceil(due - now()))))
  }
}

/** Timers that the driver keeps, so that it can decide when they fire. */
export class DriverAlarms implements Alarms {
  readonly #set = new Map<Alarm, { readonly name: string; readonly number: number }>()
  #last = 0

  constructor(
    readonly ask: (question: Body) => void,
    readonly ring: Ring,
  ) {}

  keep(pending: readonly Alarm[], spanOf: (alarm: Alarm) => Span): void {
    // The driver keeps the timers that are removed here; they are ignored when they fire.
    for (const alarm of this.#set.keys()) if (!pending.includes(alarm)) this.#set.delete(alarm)
    for (const alarm of pending) {
      if (this.#set.has(alarm)) continue
      const set = { name: this.#freeName(alarm.name), number: ++this.#last }
      this.#set.set(alarm, set)
      this.ask({ type: 'timer', name: set.name, after: spanOf(alarm), msg_id: set.number })
    }
  }

  fired(request: JsonValue | undefined): void {
    for (const [alarm, { number }] of this.#set) {
      if (number !== request) continue
      this.#set.delete(alarm)
      this.ring(alarm)
      return
    }
  }

  /** A name that no pending timer has, because the driver replaces a timer with the same name. */
  #freeName(name: string): string {
    const names = [...this.#set.values()].map((each) => each.name)
    let free = name
    for (let number = 2; names.includes(free); number++) free = `${name} ${number}`
    return free
  }
}

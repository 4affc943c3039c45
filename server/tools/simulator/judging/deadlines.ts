/** Bounded liveness: conditions that must come true within a given time. */

import { instancesOf } from '../../../../protocols/model/forEach.js'
import type { Deadline, Protocol, SimulationOptions } from '../../../../protocols/model/index.js'
import { moment } from '../../../common/util/amounts.js'
import { propertiesOf } from '../../../engine/properties/index.js'
import type { Condition } from '../run/memory.js'
import { toMicros, toMillis } from '../run/time.js'

/** The part of `Run` that deadlines use. */
export interface Moments {
  readonly now: number
  /** Calls a function at a virtual time. */
  later(time: number, call: () => void): void
  violate(property: string, text: string): void
}

/** Common form of all deadlines: after `whenever` holds, `until` must hold within `time`. */
interface Claim {
  readonly name: string
  /** Length of the deadline, in microseconds. */
  readonly time: number
  /** Index in `StepCache.conditions` of the condition that must become true. */
  readonly until: number
  /** Index in `StepCache.conditions` of the trigger; `undefined` if the deadline counts from the start of the run. */
  readonly whenever: number | undefined
  /**
   * `once`: `until` must hold once. `each`: once after each `whenever`. `again`: each time `until` ends, it must come
   * back. `forever`: `until` must hold from `time` on without a break. `one value`: its value must not change from
   * `time` on.
   */
  readonly mode: 'once' | 'each' | 'again' | 'for ever' | 'one value'
}

/** A deadline in a run. */
interface Waiting extends Claim {
  isOpen: boolean
  /** Start of the current wait; `undefined` if there is none. */
  since: number | undefined
  /** The value that must not change; `undefined` until the deadline is reached. */
  kept?: number | boolean
  /** True once the time has come from which the condition must last. */
  isDue?: boolean
}

const mustLast = ({ mode }: Claim): boolean => mode === 'for ever' || mode === 'one value'

const isWaiting = (each: Waiting): boolean => (mustLast(each) ? !each.isDue : each.since !== undefined)

/** Deadline of a liveness property; `undefined` if it has none. */
export const limitOf = (liveness: SimulationOptions['liveness'], name: string): number | undefined =>
  typeof liveness === 'number' ? liveness : (liveness as Record<string, number> | undefined)?.[name]

export class Deadlines {
  /** Conditions of the deadlines. They come first in {@link StepCache.conditions}. */
  readonly conditions: Condition[] = []
  readonly claims: Claim[] = []
  /** Progress of each deadline. */
  #waiting: readonly Waiting[] = []
  #isInOvertime = false

  constructor(protocol: Protocol, { deadlines = {}, liveness }: SimulationOptions) {
    const place = (name: string, predicate: Condition['predicate'], values?: Map<string, number>) =>
      this.conditions.push({ name, predicate, ...(values && { values }) }) - 1
    for (const [name, { time, predicate, whenever }] of Object.entries<Deadline<never>>(deadlines)) {
      const until = place(name, predicate)
      const mode = whenever ? 'each' : 'once'
      this.claims.push({ name, time: toMicros(time), until, whenever: whenever && place(name, whenever), mode })
    }
    for (const [name, property] of propertiesOf(protocol)) {
      const bound = limitOf(liveness, name)
      if (bound === undefined || property.decidedBy !== 'path' || property.demand === 'possible') continue
      for (const each of instancesOf(property)) {
        const until = each.demand === 'one value' ? place(name, each.value, new Map()) : place(name, each.predicate)
        const whenever = each.demand === 'each' ? place(name, each.antecedent) : undefined
        this.claims.push({ name, time: toMicros(bound), until, whenever, mode: each.demand })
      }
    }
  }

  /** Must some condition last? Then a judgement depends on its time. */
  get mustAnyLast(): boolean {
    return this.claims.some(mustLast)
  }

  /** Starts the deadlines of a new run. */
  start(run: Moments): void {
    this.#isInOvertime = false
    this.#waiting = this.claims.map(({ name, time, until, whenever, mode }) => {
      return { name, time, until, whenever, mode, since: undefined, isOpen: true }
    })
    for (const waiting of this.#waiting) {
      const { mode, time } = waiting
      if (mustLast(waiting)) run.later(time, () => this.#check(waiting, run))
      else if (mode !== 'each') this.#wait(waiting, run)
    }
  }

  /** From now on, only the waits that have begun are judged. */
  startOvertime(): void {
    this.#isInOvertime = true
    this.#close((each) => !isWaiting(each))
  }

  /** Is some deadline still to come? */
  get isWaiting(): boolean {
    for (const each of this.#waiting) if (each.isOpen && isWaiting(each) && Number.isFinite(each.time)) return true
    return false
  }

  /** Checks the deadlines in a state. @param holds value of a condition in the state; 0 or false if it does not hold */
  judge(run: Moments, holds: (condition: number) => boolean | number): void {
    this.#holds = holds
    for (const waiting of this.#waiting) {
      const { mode, until, whenever, time, isOpen } = waiting
      if (!isOpen) continue
      const is = holds(until)
      if (mode === 'for ever') {
        if (!is && run.now >= time) this.#fail(waiting, run)
      } else if (mode === 'one value') {
        if (run.now < time) continue
        if (!is || (waiting.kept ?? is) !== is) this.#fail(waiting, run)
        else waiting.kept = is
      } else if (is) {
        waiting.since = undefined
        if (mode === 'once' || this.#isInOvertime) waiting.isOpen = false
      } else if (waiting.since === undefined && (mode === 'again' || (whenever !== undefined && holds(whenever)))) {
        this.#wait(waiting, run)
      }
    }
  }

  /**
   * Names of the properties that have an open deadline. A condition that must last from some time after `end` stays
   * open, because overtime can only refute it.
   */
  openAt(end: number): string[] {
    return this.#waiting
      .filter((each) => each.isOpen && (mustLast(each) ? each.time > end : isWaiting(each)))
      .map(({ name }) => name)
  }

  #holds: (condition: number) => boolean | number = () => true

  #close(which: (each: Waiting) => boolean): void {
    for (const each of this.#waiting) if (which(each)) each.isOpen = false
  }

  #wait(waiting: Waiting, run: Moments): void {
    const since = (waiting.since = run.now)
    run.later(run.now + waiting.time, () => {
      if (waiting.since === since && waiting.isOpen) this.#fail(waiting, run)
    })
  }

  #check(waiting: Waiting, run: Moments): void {
    if (!waiting.isOpen || run.now < waiting.time) return
    waiting.isDue = true
    const value = this.#holds(waiting.until)
    if (!value) this.#fail(waiting, run)
    // `true` is a placeholder from before any state was judged, so do not keep it as the value.
    else if (value !== true) waiting.kept = value
  }

  #fail(waiting: Waiting, run: Moments): void {
    const { name, mode, time: limit, kept, since = 0 } = waiting
    // The first instance of a `forEach` that misses its deadline decides the property.
    this.#close((each) => each.name === name)
    const time = (micros: number) => moment(toMillis(micros))
    const text = {
      'for ever': `It had to stay true from ${time(limit)} on, but it was false.`,
      'one value': `It had to keep one value from ${time(limit)} on, but it ${kept === undefined ? 'had none' : 'changed'}.`,
      other: `The goal was not met ${since > 0 ? `between ${time(since)} and ${time(since + limit)}` : `within ${time(limit)} of the start`}.`,
    }
    run.violate(name, text[mode === 'for ever' || mode === 'one value' ? mode : 'other'])
  }
}

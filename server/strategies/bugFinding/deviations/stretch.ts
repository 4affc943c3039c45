/** Decides how long a fault-free run must last. That depends on the timers: heartbeats would use up any fixed count. */
import { type Agenda, longRunTimerMultiple, waitLimits } from '../../../engine/search/agenda.js'
import type { Moment } from './moments.js'

/** Measures a fault-free interval of a run against the timers that are pending in it. */
export class Stretch {
  waits = 0
  milliseconds = 0
  /** Whether the run has returned to an earlier quiet state. */
  repeats = false
  readonly #seen = new Set<string>()
  #longest = 0
  #start: number | undefined

  constructor(readonly agenda: Agenda) {}

  /** Records a quiet point of the run. */
  pass({ trail, dues, now }: Moment): void {
    const key = `${trail.state} ${dues}`
    this.repeats = this.#seen.has(key)
    this.#seen.add(key)
    if (this.#start === undefined) this.#start = now
    else this.waits++
    this.milliseconds = now - this.#start
    this.#longest = Math.max(this.#longest, this.agenda.msToLastTimer(dues))
  }

  /** Whether it has had at least `waits` waits, and lasted `times` as long as its longest timer. */
  isLong(waits: number, times = longRunTimerMultiple): boolean {
    return this.waits >= waits && this.milliseconds >= times * this.#longest
  }

  /** Whether it loops, is long enough, or has reached the maximum number of waits. */
  isOver(waits: number, times = longRunTimerMultiple): boolean {
    return this.repeats || this.isLong(waits, times) || this.waits >= waitLimits.most
  }
}

/** How long good weather has to last. The model's timers decide that: heartbeats would use up any fixed number of waits. */
import { type Agenda, longRunTimerMultiple, waitLimits } from '../../../engine/search/agenda.js'
import type { Moment } from './moments.js'

/** Measures a stretch of good weather against the timers that are pending in it. */
export class Stretch {
  waits = 0
  milliseconds = 0
  /** Is it back at an earlier quiet moment? */
  repeats = false
  readonly #seen = new Set<string>()
  #longest = 0
  #start: number | undefined

  constructor(readonly agenda: Agenda) {}

  /** Called for each quiet moment. */
  pass({ trail, dues, now }: Moment): void {
    const key = `${trail.state} ${dues}`
    this.repeats = this.#seen.has(key)
    this.#seen.add(key)
    if (this.#start === undefined) this.#start = now
    else this.waits++
    this.milliseconds = now - this.#start
    this.#longest = Math.max(this.#longest, this.agenda.msToLastTimer(dues))
  }

  /** Has it had so many waits, and outlasted its timers? */
  isLong(waits: number, times = longRunTimerMultiple): boolean {
    return this.waits >= waits && this.milliseconds >= times * this.#longest
  }

  /** Does it repeat itself, or is it long, or as long as it may get? */
  isOver(waits: number, times = longRunTimerMultiple): boolean {
    return this.repeats || this.isLong(waits, times) || this.waits >= waitLimits.most
  }
}

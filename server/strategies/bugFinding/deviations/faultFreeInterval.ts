/** Decides how long a fault-free run must last. That depends on the timers: heartbeats would use up any fixed count. */
import { type Agenda, longRunTimerMultiple, waitLimits } from '../../../engine/search/agenda.js'
import type { RunState } from './runStepper.js'

/** Measures a fault-free interval of a run against the timers that are pending in it. */
export class FaultFreeInterval {
  waits = 0
  milliseconds = 0
  /** Whether the run has returned to an earlier quiet state. */
  repeats = false
  readonly #seen = new Set<string>()
  #longestTimerMs = 0
  #startMs: number | undefined

  constructor(readonly agenda: Agenda) {}

  /** Records a quiet point of the run. */
  record({ trail, dues, now }: RunState): void {
    const key = `${trail.state} ${dues}`
    this.repeats = this.#seen.has(key)
    this.#seen.add(key)
    if (this.#startMs === undefined) this.#startMs = now
    else this.waits++
    this.milliseconds = now - this.#startMs
    this.#longestTimerMs = Math.max(this.#longestTimerMs, this.agenda.msToLastTimer(dues))
  }

  /** Whether it has had at least `waits` waits, and lasted `times` as long as its longest timer. */
  isLong(waits: number, times = longRunTimerMultiple): boolean {
    return this.waits >= waits && this.milliseconds >= times * this.#longestTimerMs
  }

  /** Whether it loops, is long enough, or has reached the maximum number of waits. */
  isOver(waits: number, times = longRunTimerMultiple): boolean {
    return this.repeats || this.isLong(waits, times) || this.waits >= waitLimits.most
  }
}

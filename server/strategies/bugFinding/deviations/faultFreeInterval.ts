/** Decides how long a fault-free run must last, from its timers: heartbeats would use up any fixed number of steps. */
import { type Agenda, longRunTimerMultiple, waitLimits } from '../../../engine/search/agenda.js'
import type { RunState } from './runStepper.js'

/** Measures a fault-free interval of a run against the timers that are pending in it. */
export class FaultFreeInterval {
  waits = 0
  milliseconds = 0
  /** Whether the run has returned to an earlier quiescent state, which means that it loops. */
  repeats = false
  readonly #seenStateKeys = new Set<string>()
  #longestTimerMs = 0
  #startMs: number | undefined

  constructor(readonly agenda: Agenda) {}

  /** Records a quiescent point of the run, at which no step is due until time passes. */
  record({ trail, dues, now }: RunState): void {
    const key = `${trail.state} ${dues}`
    this.repeats = this.#seenStateKeys.has(key)
    this.#seenStateKeys.add(key)
    if (this.#startMs === undefined) this.#startMs = now
    else this.waits++
    this.milliseconds = now - this.#startMs
    this.#longestTimerMs = Math.max(this.#longestTimerMs, this.agenda.msToLastTimer(dues))
  }

  /** Whether time has advanced at least `waits` times in the interval, by `times` its longest timer in total. */
  isLong(waits: number, times = longRunTimerMultiple): boolean {
    return this.waits >= waits && this.milliseconds >= times * this.#longestTimerMs
  }

  /** Whether the run may end: it loops, has lasted long enough, or has waited for the maximum number of timers. */
  isOver(waits: number, times = longRunTimerMultiple): boolean {
    return this.repeats || this.isLong(waits, times) || this.waits >= waitLimits.most
  }
}

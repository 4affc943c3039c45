/**
 * Replays some steps of an earlier run on the programs. Impossible steps are skipped: a message that was not sent, or a
 * timer that was not set.
 */
import type { TraceMessage, TraceStep } from '../../../common/report/trace/trace.js'
import { pure } from '../../../engine/confinement/index.js'
import type { Run } from '../../../tools/simulator/index.js'
import type { Visible } from '../visible.js'
import { type Pace, ProgramTimers } from './pace.js'
import { Steps } from './steps.js'

/** Time in which a program can send what the next step needs, or finish what it does before a crash. In microseconds. */
const settleMicros = 200_000
/** Polling interval. */
const pollIntervalMicros = 20_000

export class Repeating implements Pace {
  readonly timers = new ProgramTimers()
  /** Steps that were possible. */
  readonly taken: TraceStep[] = []
  readonly #steps: Steps
  #next = 0
  /** Time of the last step that was possible, in microseconds. */
  #since = 0
  #hasGoneOn = false

  /** @param messages messages of the earlier run, by their ids */
  constructor(
    visible: Visible,
    readonly steps: readonly TraceStep[],
    readonly messages: ReadonlyMap<string, TraceMessage>,
  ) {
    this.#steps = new Steps(visible)
  }

  advance(run: Run, now: number, isReady: boolean): void {
    run.now = Math.max(run.now, now)
    if (!isReady) {
      this.#since = run.now
      return
    }
    // Each step must be forwarded to the programs before the next one is taken.
    this.#hasGoneOn = !run.ended && pure(() => this.#goOn(run))
  }

  next(run: Run): number {
    return this.#hasGoneOn ? run.now : run.now + pollIntervalMicros
  }

  /** Takes the next step, or leaves it out. @returns false if it has to wait */
  #goOn(run: Run): boolean {
    const step = this.steps[this.#next]
    const isLate = run.now >= this.#since + settleMicros
    if (!step) {
      // The violation may be in the response to the last step.
      if (isLate) run.finish()
      return false
    }
    const { action } = step
    const isProgram = 'node' in action && this.#steps.programs.has(action.node)
    const isPossible = this.#isPossible(run, action, isProgram)
    if (!isLate && (!isPossible || (isProgram && action.type === 'crash'))) return false
    this.#next++
    if (!isPossible) return true
    this.#since = run.now
    if (isProgram && action.type === 'timer') this.timers.fire(this.timers.find(action.node, action.timer)!)
    if (this.#steps.take(run, step)) this.taken.push(step)
    return true
  }

  #isPossible(run: Run, action: TraceStep['action'], isProgram: boolean): boolean {
    switch (action.type) {
      case 'deliver':
      case 'duplicate': {
        const message = this.messages.get(action.message)
        return message !== undefined && this.#steps.find(run, message, true)
      }
      case 'crash':
      case 'restart':
        return run.isUp(this.#steps.ids.indexOf(action.node)) === (action.type === 'crash')
      case 'timer':
        return !isProgram || this.timers.find(action.node, action.timer) !== undefined
      default:
        return true
    }
  }
}

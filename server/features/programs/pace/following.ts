/**
 * Drives the programs through a counterexample: every message is delivered, every timer of a machine fires and every
 * fault strikes when the trace says so. The run ends with the trace, or as soon as a program does not send a message
 * that the trace needs.
 */

import { messagesOf } from '../../../common/report/trace/actions.js'
import type { Trace, TraceMessage, TraceStep } from '../../../common/report/trace/trace.js'
import { moment } from '../../../common/util/amounts.js'
import { eventText } from '../../../common/wording/values.js'
import { pure } from '../../../engine/confinement/index.js'
import { isNameOfHeld } from '../../../engine/semantics/index.js'
import type { Run } from '../../../tools/simulator/index.js'
import type { Visible } from '../visible.js'
import { type Pace, ProgramTimers } from './pace.js'
import { eventOf, Steps } from './steps.js'

/** Time allowed for work that no message reveals, such as saving a value before a crash. */
const settleMicros = 200_000
/** After a program sends an unexpected message, how long to keep waiting for the expected one. */
const silenceMicros = 1_000_000
/** Polling interval while a message is awaited. */
const pollIntervalMicros = 50_000

/** Hint for the user if the machines cannot take the steps of the trace. */
const foreign = 'Is the trace from a check of this protocol?'

const otherChoice = 'Its machine calls choose() or toss(), and the program may have chosen otherwise.'

/** The first difference between the run and the trace. */
export interface Departure {
  /** Has the program sent something else? If it sends nothing, it may only be too slow. */
  readonly isDecisive: boolean
  /** True if the trace has the node make a choice, so the program may legitimately have chosen differently. */
  readonly isByChoice?: boolean
  readonly text: string
}

export class Following implements Pace {
  readonly timers = new ProgramTimers()
  /** Place at which the run left the trace; `undefined` if it did not. */
  departure: Departure | undefined
  /** Number of steps that were taken. */
  #taken = 0
  /** Time of the last step, in microseconds. */
  #since = 0
  /** Number of recorded events before the last step. */
  #before = 0
  /** Number of recorded events at the last poll. */
  #seen = 0
  /** Messages that the last step sends, and that must be in flight before the next step is taken. */
  #awaited: readonly TraceMessage[]
  /** A program's timer that the last step should fire, but that the program has not set yet. */
  #due: { readonly node: string; readonly timer: string } | undefined
  /** Did the last poll take a step? */
  #hasGoneOn = false
  /** Programs whose last step sends no message, so its end cannot be observed. */
  readonly #silent = new Set<string>()
  /** Messages of the trace by their ids. */
  readonly #messages: ReadonlyMap<string, TraceMessage>
  /** Ids of the messages that the trace delivers. */
  readonly #needed: ReadonlySet<string>
  readonly #steps: Steps

  /** @param timeoutMs how long to wait for a program's message */
  constructor(
    readonly trace: Trace,
    visible: Visible,
    readonly timeoutMs: number,
  ) {
    const { initial, steps } = trace
    this.#steps = new Steps(visible)
    this.#messages = messagesOf(trace)
    const delivered = steps.flatMap(({ action }) =>
      action.type === 'deliver' || action.type === 'duplicate' ? [action.message] : [],
    )
    // The last step may violate the property by what it sends.
    this.#needed = new Set([...delivered, ...(steps.at(-1)?.sent ?? []).map(({ id }) => id)])
    this.#awaited = initial.sent.filter(({ id }) => this.#needed.has(id))
  }

  advance(run: Run, now: number, isReady: boolean): void {
    run.now = Math.max(run.now, now)
    if (isReady) {
      // Each step must be forwarded to the programs before the next one is taken.
      this.#hasGoneOn = this.#fireDue() || (!run.ended && pure(() => this.#isDue(run) && this.#goOn(run)))
    } else this.#since = run.now
    this.#seen = run.log.recorded?.length ?? 0
  }

  next(run: Run): number {
    return this.#hasGoneOn || (run.log.recorded?.length ?? 0) > this.#seen ? run.now : run.now + pollIntervalMicros
  }

  /** Can the next step happen? Ends the run if it never can. */
  #isDue(run: Run): boolean {
    this.#awaited = this.#awaited.filter((message) => !this.#steps.find(run, message))
    const [missing] = this.#awaited
    if (!missing) return run.now >= this.#since + this.#pauseBefore(run, this.trace.steps[this.#taken])
    if (!this.#steps.programs.has(missing.from) || run.now >= this.#deadline(run, missing)) this.#leave(run, missing)
    return false
  }

  /** Takes the next step, or ends the run after the last one. @returns whether the run goes on */
  #goOn(run: Run): boolean {
    const step = this.trace.steps[this.#taken]
    if (!step) {
      run.finish()
      return false
    }
    this.#taken++
    this.#due = undefined
    this.#since = run.now
    const { action } = step
    const isSend = action.type === 'timer' && isNameOfHeld(action.timer)
    if (!isSend) this.#before = run.log.recorded?.length ?? 0
    if (action.type === 'crash' && run.memory.model.nodes[this.#steps.ids.indexOf(action.node)]?.breaksOff)
      this.#steps.dropUnsent(run, action.node, this.#inFlightFrom(action.node))
    if (!this.#steps.take(run, step)) {
      const text = `The protocol itself cannot take step ${this.#taken} of the trace: ${step.text}. ${foreign}`
      this.departure = { isDecisive: false, text }
      run.finish()
      return false
    }
    this.#awaited = step.sent.filter(({ id }) => this.#needed.has(id))
    if (!('node' in action) || !this.#steps.programs.has(action.node)) return true
    if (action.type === 'timer' && !isSend) this.#due = action
    if (isSend || (this.#awaited.length === 0 && action.type !== 'crash')) this.#silent.add(action.node)
    else this.#silent.delete(action.node)
    return true
  }

  /** Messages of a node that are in flight at this point of the trace. */
  #inFlightFrom(node: string): TraceMessage[] {
    const steps = this.trace.steps.slice(0, this.#taken)
    const gone = new Set(
      steps.flatMap(({ action }) => (action.type === 'deliver' || action.type === 'lose' ? [action.message] : [])),
    )
    return [this.trace.initial, ...steps]
      .flatMap(({ sent }) => sent)
      .filter(({ id, from }) => from === node && !gone.has(id))
  }

  /** Time that has to pass before a step, in microseconds. */
  #pauseBefore(run: Run, step: TraceStep | undefined): number {
    // A program that has registered no timer either uses its own timers or has only just started.
    if (this.#due) return this.timers.isUsedBy(this.#due.node) ? 1000 * this.timeoutMs : settleMicros
    if (step?.action.type === 'crash') return this.#silent.has(step.action.node) ? settleMicros : 0
    if (step?.action.type !== 'lose') return 0
    const message = this.#messages.get(step.action.message)
    return message && !this.#steps.find(run, message) && this.#steps.programs.has(message.from) ? settleMicros : 0
  }

  /** Fires the timer of the last step as soon as its program has set it. @returns whether it has fired now */
  #fireDue(): boolean {
    const timer = this.#due && this.timers.find(this.#due.node, this.#due.timer)
    if (!timer) return false
    this.timers.fire(timer)
    this.#due = undefined
    return true
  }

  /** Time until which a program may send a message, in microseconds. */
  #deadline(run: Run, { from, to }: TraceMessage): number {
    const latest = this.#since + 1000 * this.timeoutMs
    const other = this.#sentBy(run, from).findLast((event) => this.#steps.ids[event.to] === to)
    return other ? Math.min(latest, other.at + silenceMicros) : latest
  }

  /** Messages that a program has sent since the last step. */
  #sentBy(run: Run, id: string) {
    const recorded = (run.log.recorded ?? []).slice(this.#before)
    return recorded.flatMap((event) => (event.type === 'lie' && this.#steps.ids[event.node] === id ? [event] : []))
  }

  /** Ends the run, because a node does not send a message that the trace needs. */
  #leave(run: Run, { from, to, event }: TraceMessage): void {
    const step = this.trace.steps[this.#taken - 1]
    const place = step ? `step ${this.#taken} of the trace (${step.text})` : 'the start of the trace'
    const expected = `sends ${eventText(eventOf(event))} to ${to}`
    run.finish()
    if (!this.#steps.programs.has(from)) {
      const text = `The protocol itself diverges at ${place}: in the trace ${from} ${expected}. ${foreign}`
      this.departure = { isDecisive: false, text }
      return
    }
    const sent = this.#sentBy(run, from).map((each) => `${eventText(each.message)} to ${this.#steps.ids[each.to]}`)
    const instead = [...new Set(sent)].slice(0, 4).join('; ') || `nothing within ${moment(this.timeoutMs)}`
    const node = this.#steps.ids.indexOf(from)
    const said = run.log.recorded?.findLast((each) => each.type === 'world' && each.node === node)
    const words = said?.type === 'world' ? ` Its last line on stderr: ${said.stderr ?? said.text}` : ''
    const text = `${from} diverges at ${place}. The model ${expected}, the program sends ${instead}.${words}`
    this.departure = this.#hasChosen(from)
      ? { isDecisive: false, isByChoice: true, text: `${text} ${otherChoice}` }
      : { isDecisive: sent.length > 0, text }
  }

  /** Has a node made a choice in the steps that were taken? */
  #hasChosen(id: string): boolean {
    const { initial, steps } = this.trace
    const chooses = ({ action, chosen }: TraceStep) => chosen && 'node' in action && action.node === id
    return initial.chosen?.[id] !== undefined || steps.slice(0, this.#taken).some(chooses)
  }
}

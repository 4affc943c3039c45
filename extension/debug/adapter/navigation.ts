/** Position of the debugger in its runs, and the moves from one step to another. */

import {
  type Answers,
  type Inquiry,
  type Inspected,
  namesIn,
  type Possibility,
} from '../../../server/common/report/exploring/inspection.js'
import type { ExplainedExpression } from '../../../server/common/report/trace/explanation.js'
import type { NodeId } from '../../../server/common/report/trace/trace.js'
import { number } from '../../../server/common/util/amounts.js'
import { getOrMake } from '../../../server/common/util/collections.js'
import { errorMessage } from '../../../server/common/util/errors.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { numberOf, stepOf } from '../../../server/common/wording/trace/stepNumbers.js'
import type { BreakpointRequests } from './breakpointRequests.js'
import { type Evaluate, type Stop, type Stops, stopsIn } from './breakpoints.js'
import type { Debuggee } from './debuggee.js'
import { deliveriesFrom, Run, startLine } from './run.js'

/** Result of a move. */
export interface Arrival {
  readonly stop?: Stop
  /** Short text beside the name of the thread: "Start" or "Step 4 of 7". */
  readonly description: string
  /** Text about the end of a run. Absent at all other steps. */
  readonly text?: string
  /** Texts that log points printed on the way. */
  readonly logs: readonly string[]
}

export class Navigation {
  readonly runs: Run[] = []
  readonly inspections: Inspections
  #run = 0
  #step = 0
  #stops = new Map<Run, Promise<Stops>>()
  #reported = new Set<string>()

  /**
   * Call {@link open} before any other method.
   * @param report called once for each error in a breakpoint
   */
  constructor(
    readonly debuggee: Debuggee,
    readonly breakpoints: BreakpointRequests,
    readonly report: (fault: string) => void,
  ) {
    this.inspections = new Inspections(debuggee, () => this.breakpointsChanged())
  }

  /** Opens the trace as the first run. */
  async open(): Promise<void> {
    const { trace } = this.debuggee.debugged
    const places = await this.debuggee.placesOf(trace)
    const title = l10n.t(trace.purpose === 'violation' ? 'Counterexample' : 'Witness')
    const run = new Run(title, trace.property, trace, undefined, places, undefined)
    this.runs.push(run)
    try {
      await this.inspections.open(run)
    } catch (error) {
      this.report(
        l10n.t(
          'Expressions cannot be evaluated, and only the property of the trace has values: {0}',
          errorMessage(error),
        ),
      )
    }
  }

  get run(): Run {
    return this.runs[this.#run]
  }

  /** Index of the current run in `runs`; 0 is the original trace. */
  get runNumber(): number {
    return this.#run
  }

  get step(): number {
    return this.#step
  }

  /** The step to highlight in the trace view. On a branch, it is the last step shared with the original trace. */
  get drawn(): number {
    let step = this.#step
    for (let { fork } = this.run; fork; { fork } = this.runs[fork.run]) step = Math.min(step, fork.step)
    return step
  }

  /** Forgets the computed stops. Call this method when breakpoints change. */
  breakpointsChanged(): void {
    this.#stops.clear()
  }

  /** Goes to a step of a run. */
  goTo(step: number, run = this.#run): Arrival {
    this.#run = Math.max(0, Math.min(run, this.runs.length - 1))
    this.#step = Math.max(0, Math.min(step, this.run.last))
    return { ...this.#place(), logs: [] }
  }

  /** Goes one step forward. After the last step of a loop comes its first step. */
  forward(): Promise<Arrival> {
    return this.#along(this.#next(this.#step))
  }

  back(): Promise<Arrival> {
    return Promise.resolve(this.goTo(this.#step - 1))
  }

  /** Goes to the step that receives a message of the current step. If there is none, goes one step forward. */
  into(target = deliveriesFrom(this.run, this.#step)[0]): Promise<Arrival> {
    return target === undefined ? this.forward() : this.#along(target)
  }

  /** Goes to the next step of a node. If there is none, goes to the end. */
  toNextStepOf(node: NodeId | undefined): Promise<Arrival> {
    let next = this.#step + 1
    while (next < this.run.last && this.run.actor(next) !== node) next++
    return this.#along(Math.min(next, this.run.last))
  }

  /** Goes forward to the next stop, or to the end. */
  async continue(): Promise<Arrival> {
    const { stops } = await this.#stopsHere()
    const first = this.#next(this.#step)
    let next = first
    while (next < this.run.last && !stops.has(next)) next++
    return this.#along(next)
  }

  /** Goes back to the previous stop, or to the start. */
  async reverseContinue(): Promise<Arrival> {
    const { stops } = await this.#stopsHere()
    let next = Math.max(0, this.#step - 1)
    while (next > 0 && !stops.has(next)) next--
    this.#step = next
    const stop = stops.get(next)
    return { ...this.#place(), ...(stop && { stop }), logs: [] }
  }

  /** Values of an expression. If the kernel does not answer, each value is an error. */
  readonly evaluate: Evaluate = async (run, expression, moments) => {
    try {
      const names = namesIn(run.trace.nodes)
      return await this.inspections.ask(run, { type: 'evaluate', expression, names, moments })
    } catch (error) {
      return moments.map(() => ({ error: errorMessage(error) }))
    }
  }

  /**
   * Takes another action from the current step. At the end of a branch, the branch gets longer.
   * Anywhere else, a new branch begins.
   */
  async choose(action: number, text: string): Promise<Arrival> {
    const { run } = this
    const known = this.#taken(text)
    if (known !== undefined) return this.goTo(this.#step + 1, known)
    const { trace, inspected } = await this.inspections.ask(run, { type: 'choose', state: this.#step, action })
    const places = await this.debuggee.placesOf(trace)
    const grows = run.fork !== undefined && this.#step === run.last
    const title = grows ? run.title : l10n.t('What if {0}', text)
    const fork = grows ? run.fork : { run: this.#run, step: this.#step }
    const branch = new Run(title, run.property, trace, fork, places, inspected)
    if (grows) this.runs[this.#run] = branch
    else this.#run = this.runs.push(branch) - 1
    return this.#along(branch.last)
  }

  /** Actions that are possible after the current step. @throws an error that says why they are not known */
  possible(): Promise<readonly Possibility[]> {
    return this.inspections.ask(this.run, { type: 'possible', state: this.#step })
  }

  /** Index in `runs` of a run that already continues from the current step with a step described by `text`. */
  #taken(text: string): number | undefined {
    const next = this.#step + 1
    if (this.run.step(next)?.text === text) return this.#run
    const found = this.runs.findIndex(
      ({ fork }, index) =>
        fork?.run === this.#run && fork.step === this.#step && this.runs[index].step(next)?.text === text,
    )
    return found < 0 ? undefined : found
  }

  /** Goes forward to a step, and collects the log texts on the way. */
  async #along(step: number): Promise<Arrival> {
    const { stops, logs } = await this.#stopsHere()
    const from = this.#step
    this.#step = step
    const stop = stops.get(step)
    const logged = [...logs].flatMap(([at, texts]) => (at > from && at <= step ? texts : []))
    return { ...this.#place(), ...(stop && { stop }), logs: logged }
  }

  async #stopsHere(): Promise<Stops> {
    const { run } = this
    const known = getOrMake(this.#stops, run, () => stopsIn(run, this.breakpoints.all, this.evaluate))
    const stops = await known
    for (const fault of stops.faults) {
      if (this.#reported.has(fault)) continue
      this.#reported.add(fault)
      this.report(fault)
    }
    return stops
  }

  /** Number of the step after another one. After the last step of a loop comes its first step. */
  #next(step: number): number {
    const { last, trace } = this.run
    if (step < last) return step + 1
    return trace.loop === undefined ? last : Math.min(trace.loop + 1, last)
  }

  #place(): Pick<Arrival, 'description' | 'text'> {
    const { last, trace, fork } = this.run
    const step = this.#step
    if (step === 0) return { description: startLine(trace) }
    const description = stepOf(trace, step)
    if (step < last) return { description }
    if (trace.loop !== undefined)
      return {
        description,
        text: l10n.t('The loop ends here. The run continues after step {0}, forever.', numberOf(trace, trace.loop)),
      }
    return {
      description,
      text: l10n.t(fork ? 'The branch ends here. Use “What If...” to continue it.' : 'The trace ends here.'),
    }
  }
}

type Without<Question, Name extends string> = Question extends unknown ? Omit<Question, Name> : never

/** An inquiry about a run. */
type Question = Without<Extract<Inquiry, { readonly inspection: number }>, 'inspection'>

/** Asks the kernel about runs. If the kernel was restarted, the run is sent to it again. */
class Inspections {
  readonly #debuggee: Debuggee
  readonly #renewed: () => void
  readonly #opening = new Map<Run, Promise<Inspected>>()
  readonly #explained = new Map<string, Promise<readonly ExplainedExpression[]>>()

  /** @param renewed called when a run has been sent to the kernel again */
  constructor(debuggee: Debuggee, renewed: () => void) {
    this.#debuggee = debuggee
    this.#renewed = renewed
  }

  /** Sends a run to the kernel. @throws an error that says why the kernel cannot inspect it */
  async open(run: Run): Promise<Inspected> {
    const { protocol } = this.#debuggee.debugged
    const { before = 0, of = 0 } = run.trace.part ?? {}
    if (before > 0) {
      throw new Error(
        l10n.t(
          'the trace has only steps {0} to {1} of the run, but the kernel needs a run from its start.',
          number(before + 1),
          number(of),
        ),
      )
    }
    const opening = getOrMake(this.#opening, run, () =>
      this.#debuggee.inspect({ type: 'open', protocol, trace: run.trace }),
    )
    try {
      run.inspected = await opening
      return run.inspected
    } finally {
      this.#opening.delete(run)
    }
  }

  /** Asks about a run. @throws an error that says why the kernel cannot answer */
  async ask<Q extends Question>(run: Run, question: Q): Promise<Answers[Q['type']]> {
    const { inspected } = run
    if (inspected) {
      const found = await this.#ask(inspected, question).catch(() => undefined)
      if (found) return found
    }
    // A restarted kernel has lost the run, so send it again and retry. Any other error will recur and be thrown.
    const opened = await this.open(run)
    this.#renewed()
    return this.#ask(opened, question)
  }

  /** Values of a property's sub-expressions. Cached by run and property. */
  async explain(run: Run, property: string): Promise<readonly ExplainedExpression[]> {
    if (!run.inspected) return []
    const key = `${run.inspected.inspection} ${property}`
    return getOrMake(this.#explained, key, () => this.ask(run, { type: 'explain', property }))
  }

  /** Lets the kernel forget runs. */
  async close(runs: readonly Run[]): Promise<void> {
    const inspections = runs.flatMap(({ inspected }) => inspected?.inspection ?? [])
    // A kernel that has ended no longer holds the runs, so its error does not matter.
    if (inspections.length > 0) await this.#debuggee.inspect({ type: 'close', inspections }).catch(() => null)
  }

  #ask<Q extends Question>({ inspection }: Inspected, question: Q): Promise<Answers[Q['type']]> {
    return this.#debuggee.inspect({ ...question, inspection } as Inquiry) as Promise<Answers[Q['type']]>
  }
}

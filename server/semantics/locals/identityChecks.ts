/** Refuses steps of nodes that tell equal objects apart. See identities.ts for the method. */
import type { AnyMachineSnapshot, EventObject } from 'xstate'
import type { Envelopes } from '../environment/network.js'
import { contextAlong, type End, type Questions } from '../machine/courses/course.js'
import { ignores } from '../machine/descriptors.js'
import type { DoubleRuns } from '../machine/doubleRuns.js'
import type { LocalStep } from '../machine/localStep.js'
import { MachineError, NondeterminismError } from '../machine/machineError.js'
import { afterFiring, pendingBefore } from '../timers/timers.js'
import { Identities, nothing, type Rerun } from '../values/identity/identities.js'
import { LastingObjects } from '../values/identity/lasting.js'
import { isObject, partsOf } from '../values/identity/parts.js'
import { isSame } from '../values/isSame.js'
import type { LocalState, LocalStateTable } from './localStateTable.js'
import type { Step } from './steps.js'

/** Where an event comes from. A number is the index of a timer. */
export type Source = 'message' | 'input' | number

/** Says in an error on what a step was taken. */
export const occasionOf = ({ timers }: LocalState, { type }: EventObject, source: Source): string =>
  typeof source === 'number' ? `when timer "${timers[source].name}" fires` : `on ${source} "${type}"`

/** The part of the maker of steps that these checks need. */
interface Maker {
  /** Enters a step into the tables. */
  record(before: number, step: LocalStep): Step
  setClock(before: number): void
  /** Describes a step in an error. */
  where(node: number, before: number | undefined, occasion: string): string
}

/** Number of steps with lasting objects that take about as long as the inspector does. */
const mostWithLasting = 2000

export class IdentityChecks {
  readonly #byNode: readonly Identities[]
  #questions: Questions | undefined
  #withLasting = 0

  constructor(
    readonly table: LocalStateTable,
    readonly envelopes: Envelopes,
    readonly runs: DoubleRuns,
    readonly maker: Maker,
  ) {
    this.#byNode = table.nodes.map(({ constants, aliases }) => new Identities(constants, aliases, table.values))
    const own = table.nodes.map(({ stepper }) => stepper.node)
    const { nodes } = own[0]
    table.values.lasting = new LastingObjects([nodes, ...Object.values(nodes), ...own.map(({ peers }) => peers)])
  }

  /** Notes the questions by which the current step was taken. To ask them again is quicker than a step of XState. */
  asked(questions: Questions | undefined): void {
    this.#questions = questions
  }

  /** Will {@link ofStep} run a step again? */
  willRerun(before: number, event: EventObject): boolean {
    const { node, context } = this.table.all[before]
    return this.#byNode[node].isInDoubt(context, event)
  }

  /** @throws MachineError if the step depends on identities */
  ofStep(before: number, event: EventObject, source: Source, step: Step): void {
    const questions = this.#questions
    this.#questions = undefined
    const local = this.table.all[before]
    const { node, chart, context } = local
    const hasRun = questions || typeof source === 'number' || (chart?.status === 'active' && !ignores(chart, event))
    if (this.table.values.lasting && this.#needsInspector(event, source)) this.table.values.lasting = undefined
    const identities = this.#byNode[node]
    if (!hasRun || !identities.note(context, event, this.table.all[step.next].context)) return
    if (identities.hasConstants) this.#withLasting++
    const { stepper } = this.table.nodes[node]
    const placed = (error: Error) => {
      const where = this.maker.where(node, before, occasionOf(local, event, source))
      return rerun(context, event, (after) => after) ? new MachineError(where, error) : new NondeterminismError(where)
    }
    this.maker.setClock(before)
    const rerun: Rerun = (context, event, restore) => {
      const end = questions && stepper.ask(contextAlong, questions, context, event as EventObject)
      if (end && this.#endsAs(step, end, restore)) return true
      const pending = typeof source === 'number' ? afterFiring(local.timers, source) : pendingBefore(local.timers)
      const other = stepper.step({ ...chart, context } as AnyMachineSnapshot, event as EventObject, pending)
      const snapshot = { ...other.snapshot, context: restore(other.snapshot.context) } as AnyMachineSnapshot
      return this.#areAlike(step, this.maker.record(before, { ...other, snapshot }))
    }
    identities.verify(context, event, rerun, placed)
  }

  /**
   * @param durable keys that have survived a crash; `undefined` at the first start
   * @param run starts the node with some durable keys
   * @throws MachineError if the start depends on identities
   */
  ofStart(node: number, durable: object | undefined, step: Step, run: (durable: object) => Step): void {
    const identities = this.#byNode[node]
    const found = durable ?? nothing
    if (!identities.note(found, nothing, this.table.all[step.next].context)) return
    const placed = (error: Error) => new MachineError(this.maker.where(node, undefined, 'at its start'), error)
    identities.verify(found, nothing, (other) => this.#areAlike(step, run(other)), placed)
  }

  /** Do lasting objects no longer show all constants, or cost too much? Most of them are never compared. */
  #needsInspector(event: EventObject, source: Source): boolean {
    const { runs, table } = this
    if (runs.computed > runs.twice || this.#withLasting > mostWithLasting) return true
    // No machine has made these events, so their objects have come out of no run.
    return partsOf(event).some(isObject) && (source === 'input' || table.nodes.some(({ byzantine }) => byzantine))
  }

  /** Has a course the result of a step that took it? `true` is certain. */
  #endsAs({ next, effects: { sent, observed } }: Step, end: End, restore: (context: object) => object): boolean {
    const { all, ids } = this.envelopes
    return (
      sent.length === end.sent.length &&
      observed.length === end.observed.length &&
      end.sent.every(({ to, event }, i) => ids[all[sent[i]].to] === to && isSame(event, all[sent[i]].sent)) &&
      end.observed.every((event, i) => isSame(event, observed[i])) &&
      isSame(restore(end.context), this.table.all[next].context)
    )
  }

  #areAlike(one: Step, other: Step): boolean {
    return (
      this.table.areSame(one.next, other.next) &&
      one.handled === other.handled &&
      one.silent === other.silent &&
      one.timers.taken.join() === other.timers.taken.join() &&
      this.runs.arriving(one.sent).join() === this.runs.arriving(other.sent).join() &&
      one.observed.length === other.observed.length &&
      one.observed.every((event, i) => event === other.observed[i])
    )
  }
}

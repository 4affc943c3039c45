/** Rejects steps that depend on object identity (`===` on equal objects). See identities.ts for the method. */

import type { AnyMachineSnapshot, EventObject } from 'xstate'
import { LastingObjects } from '../../confinement/values/identity/aliases.js'
import { isObject, partsOf } from '../../confinement/values/identity/parts.js'
import { trapped } from '../../confinement/values/inPlace/traps.js'
import { treeOf } from '../actors/tree.js'
import { beginRun } from '../choices/tape.js'
import type { DoubleRuns } from '../machine/doubleRuns.js'
import type { LocalStep } from '../machine/localStep.js'
import { MachineError, NondeterminismError, type StepPlace } from '../machine/machineError.js'
import { afterFiring, pendingBefore } from '../timers/timers.js'
import { Identities, nothing, type Rerun } from './identities.js'
import type { LocalState, LocalStateTable } from './localStateTable.js'
import type { Step } from './steps.js'

/** Where an event comes from. A number is the index of a timer. */
export type Source = 'message' | 'input' | number

/** Describes the trigger of a step, for error messages. */
export function occasionOf({ timers }: LocalState, { type }: EventObject, source: Source): StepPlace {
  const trigger = typeof source === 'number' ? timers[source].name : type
  return { trigger, text: typeof source === 'number' ? `when timer "${trigger}" fires` : `on ${source} "${trigger}"` }
}

/** The objects that the machines of a node hold: its context, with its children as one more key. */
function heldBy({ context, chart }: LocalState): object {
  const tree = treeOf(chart)
  return tree ? { ...context, $tree: tree } : context
}

function partsHeld(held: object, trapsWrites: boolean): object {
  if (!('$tree' in held)) return { context: held }
  const { $tree: tree, ...context } = held
  return { context: trapsWrites ? trapped(context) : Object.freeze(context), tree }
}

export function isFlat(value: object): boolean {
  for (const key in value) if (isObject(value[key as never])) return false
  return true
}

/** What these checks need from `StepMaker`. */
interface Maker {
  /** Interns the result of a step. */
  record(before: number, step: LocalStep): Step
  setClock(before: number): void
  /** Describes a step in an error. */
  where(node: number, before: number | undefined, occasion: StepPlace): StepPlace
}

/** After this many steps, tracking constants with `LastingObjects` has cost as much as asking V8's inspector. */
const maxWithLasting = 2000

export class IdentityChecks {
  readonly #byNode: readonly Identities[]
  #withLasting = 0
  readonly #hasByzantine: boolean

  constructor(
    readonly table: LocalStateTable,
    readonly runs: DoubleRuns,
    readonly maker: Maker,
  ) {
    this.#byNode = table.nodes.map(({ constants, aliases }) => new Identities(constants, aliases, table.values))
    this.#hasByzantine = table.nodes.some(({ byzantine }) => byzantine)
    const own = table.nodes.map(({ stepper }) => stepper.node)
    const { nodes } = own[0]
    table.values.lasting = new LastingObjects([nodes, ...Object.values(nodes), ...own.map(({ peers }) => peers)])
  }

  /** @throws MachineError if the step depends on object identity */
  ofStep(before: number, event: EventObject, source: Source, step: Step): void {
    if (!this.runs.checksIdentities) return
    const { all } = this.table
    if (this.table.values.lasting && this.#needsInspector(event, source)) this.table.values.lasting = undefined
    const { node } = all[before]
    const isExact = this.#hadTrueIdentities(node)
    if (isExact && !this.table.nodes[node].aliases.isComplete) return
    const mayDepend = this.#byNode[node].note(heldBy(all[before]), event, heldBy(all[step.next]))
    if (mayDepend && !isExact) this.#verify(before, event, source, step)
  }

  /** Has the node's latest step run on nothing but copies with their recorded aliases? */
  #hadTrueIdentities(node: number): boolean {
    const { isOn, kept } = this.table.nodes[node].stepper.inPlace!
    return isOn && kept.size === 0
  }

  #verify(before: number, event: EventObject, source: Source, step: Step): void {
    const local = this.table.all[before]
    const { node, chart } = local
    const context = heldBy(local)
    const identities = this.#byNode[node]
    if (identities.hasConstants) this.#withLasting++
    const { stepper } = this.table.nodes[node]
    const placed = (error: Error) => {
      const where = this.maker.where(node, before, occasionOf(local, event, source))
      return rerun(context, event, (after) => after) ? new MachineError(where, error) : new NondeterminismError(where)
    }
    this.maker.setClock(before)
    const rerun: Rerun = (context, event, restore) => {
      const pending = typeof source === 'number' ? afterFiring(local.timers, source) : pendingBefore(local.timers)
      beginRun()
      const other = stepper.step(
        { ...chart, ...partsHeld(context, this.table.values.trapsWrites) } as AnyMachineSnapshot,
        event as EventObject,
        pending,
        typeof source === 'number' ? local.timers[source] : undefined,
      )
      const snapshot = { ...other.snapshot, context: restore(other.snapshot.context) } as AnyMachineSnapshot
      return this.#areAlike(step, this.maker.record(before, { ...other, snapshot }))
    }
    identities.verify(context, event, rerun, placed)
    this.#noteUntried(node, event)
  }

  /**
   * @param durable keys that have survived a crash; `undefined` at the first start
   * @param run starts the node with some durable keys
   * @throws MachineError if the start depends on object identity
   */
  ofStart(node: number, durable: object | undefined, step: Step, run: (durable: object) => Step): void {
    if (this.table.nodes[node].kind.isGenerated) return
    const identities = this.#byNode[node]
    const found = durable ?? nothing
    if (!identities.note(found, nothing, heldBy(this.table.all[step.next])) || this.#hadTrueIdentities(node)) return
    const placed = (error: Error) =>
      new MachineError(this.maker.where(node, undefined, { text: 'at its start' }), error)
    identities.verify(found, nothing, (other) => this.#areAlike(step, run(other)), placed)
    this.#noteUntried(node, nothing)
  }

  #noteUntried(node: number, event: object): void {
    const { aliases, stepper } = this.table.nodes[node]
    if (!aliases.triesSharings(event)) stepper.substitutions.note({ kind: 'equalObjects' })
  }

  /** Should V8's inspector find the constants, because `LastingObjects` has become incomplete or too slow? */
  #needsInspector(event: EventObject, source: Source): boolean {
    const { runs } = this
    if (runs.computed > runs.twice || this.#withLasting > maxWithLasting) return true
    // Inputs and Byzantine messages do not come from a machine, so `LastingObjects` has not seen their objects.
    return (source === 'input' || this.#hasByzantine) && partsOf(event).some(isObject)
  }

  #areAlike(one: Step, other: Step): boolean {
    return (
      one.next === other.next &&
      one.handled === other.handled &&
      one.silent === other.silent &&
      one.timers.taken.join() === other.timers.taken.join() &&
      this.runs.arriving(one.sent).join() === this.runs.arriving(other.sent).join() &&
      one.observed.length === other.observed.length &&
      one.observed.every((event, i) => event === other.observed[i])
    )
  }
}

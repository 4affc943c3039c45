/** Rejects steps that depend on object identity (`===` on equal objects). See identities.ts for the method. */

import type { AnyMachineSnapshot, EventObject } from 'xstate'
import { withCleanup } from '../../../../protocols/model/cleanups.js'
import { LastingObjects } from '../../confinement/values/identity/aliases.js'
import { isObject, partsOf, restored } from '../../confinement/values/identity/parts.js'
import { trapped } from '../../confinement/values/inPlace/traps.js'
import { isSame } from '../../confinement/values/isSame.js'
import { treeOf } from '../actors/tree.js'
import { beginRun } from '../choices/tape.js'
import type { Envelopes } from '../environment/network.js'
import { type CodePath, contextAlong, type End } from '../machine/codePaths/codePath.js'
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
  #userCalls: CodePath | undefined
  /** What these calls have synced. */
  #synced: object | undefined
  /** True if the current step is known to give the same result on copies of its objects. */
  #isCopied = false
  #withLasting = 0
  readonly #hasLiars: boolean

  constructor(
    readonly table: LocalStateTable,
    readonly envelopes: Envelopes,
    readonly runs: DoubleRuns,
    readonly maker: Maker,
  ) {
    this.#byNode = table.nodes.map(({ constants, aliases }) => new Identities(constants, aliases, table.values))
    this.#hasLiars = table.nodes.some(({ byzantine }) => byzantine)
    const own = table.nodes.map(({ stepper }) => stepper.node)
    const { nodes } = own[0]
    table.values.lasting = new LastingObjects([nodes, ...Object.values(nodes), ...own.map(({ peers }) => peers)])
  }

  /** Records the guard and action calls of the current step. Replaying them is faster than another XState step. */
  asked(userCalls: CodePath, { synced }: End): void {
    this.#synced = synced
    this.#userCalls = userCalls
  }

  /**
   * Replays the current step on copies, if an object may occur twice in it. This doubles as the determinism check, and
   * saves {@link ofStep} the same work.
   *
   * @returns whether the result is the same. Only `true` is conclusive; `undefined` if the step has not run.
   */
  isSameWithCopies(before: number, event: EventObject, step: Step): boolean | undefined {
    const { node, context } = this.table.all[before]
    if (this.table.nodes[node].kind.isGenerated) return undefined
    const identities = this.#byNode[node]
    if (!identities.mayRepeat(context, event)) return undefined
    const { copies } = identities
    const copy = copies.ofContext(context)
    const { stepper } = this.table.nodes[node]
    beginRun()
    try {
      const end = stepper.ask(contextAlong, this.#userCalls!, copy, copies.ofEvent(event) as EventObject)
      this.#isCopied = end !== undefined && this.#endsAs(step, end, restored(end.context, copy, context))
    } catch {
      // Treat an error as a mismatch; `ofStep` diagnoses it.
    }
    return this.#isCopied
  }

  /** Takes a step of a handler or a service. These see only copies, so they cannot tell which objects the model shares. */
  skipIn(step: () => Step): Step {
    return withCleanup(
      () => this.table.values.unnoted(step),
      () => (this.#userCalls = undefined),
    )
  }

  /** @throws MachineError if the step depends on object identity */
  ofStep(before: number, event: EventObject, source: Source, step: Step): void {
    const userCalls = this.#userCalls
    const isCopied = this.#isCopied
    this.#userCalls = undefined
    this.#isCopied = false
    if (!this.runs.checksIdentities) return
    const { all } = this.table
    if (this.table.values.lasting && this.#needsInspector(event, source)) this.table.values.lasting = undefined
    const { node } = all[before]
    const mayDepend = this.#byNode[node].note(heldBy(all[before]), event, heldBy(all[step.next]), isCopied)
    if (mayDepend && !this.#hadTrueIdentities(node)) this.#verify(before, event, source, step, userCalls)
  }

  /** Has the node's latest step run on nothing but copies with their recorded aliases? */
  #hadTrueIdentities(node: number): boolean {
    const { isOn, kept } = this.table.nodes[node].stepper.inPlace!
    return isOn && kept.size === 0
  }

  #verify(before: number, event: EventObject, source: Source, step: Step, userCalls: CodePath | undefined): void {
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
      beginRun()
      const end = userCalls && stepper.ask(contextAlong, userCalls, context, event as EventObject)
      if (end && this.#endsAs(step, end, restore(end.context))) return true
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
    return (source === 'input' || this.#hasLiars) && partsOf(event).some(isObject)
  }

  /**
   * Does a replayed code path give the same result as the step? Only `true` is conclusive.
   *
   * @param context used instead of `end.context`
   */
  #endsAs({ next, effects: { sent, observed } }: Step, end: End, context: object): boolean {
    const { all, ids } = this.envelopes
    const { lasting } = this.table.values
    if (sent.length !== end.sent.length || observed.length !== end.observed.length) return false
    for (let i = 0; i < sent.length; i++) {
      const { to, event } = end.sent[i]
      if (ids[all[sent[i]].to] !== to || !isSame(event, all[sent[i]].sent, lasting)) return false
    }
    for (let i = 0; i < observed.length; i++) if (!isSame(end.observed[i], observed[i], lasting)) return false
    if (this.table.all[next].survivors && !isSame(end.synced, this.#synced)) return false
    return isSame(context, this.table.all[next].context, lasting)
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

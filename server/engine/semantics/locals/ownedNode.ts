/**
 * A simulated node that owns its data: its context, its children and the events of its timers. A simulation never goes
 * back, so each step runs once, in place, and costs the same however large the data is. Only messages and observations
 * are copied. A step can be undone only if the node is tracked (see trackedData.ts). Otherwise whoever wants to try one
 * has to {@link OwnedNode.intern} the node first.
 */
import type { AnyMachineSnapshot, EventObject } from 'xstate'
import { plainCopyOf } from '../../confinement/values/inPlace/copies.js'
import { type OwnData, withAliasing, withCopies } from '../actors/changeable.js'
import { treeOf } from '../actors/tree.js'
import { unlessChoosing } from '../choices/outcomes.js'
import type { WriteEvent } from '../environment/heldWrites.js'
import { afterWrite, heldBack, isHeldWrite, nextHeld } from '../environment/midStep.js'
import type { Envelope } from '../environment/network.js'
import { PassingEnvelope } from '../environment/passing.js'
import { ignores } from '../machine/descriptors.js'
import { asMachineError, interningOwned } from '../machine/doubleRuns.js'
import type { LocalStep } from '../machine/localStep.js'
import type { Owner } from '../machine/localStepper.js'
import { withContext } from '../machine/snapshots.js'
import { isKeyed, OwnedTimers, withRecord } from '../timers/ownedTimers.js'
import type { TimerList } from '../timers/timerLists.js'
import {
  afterFiring,
  afterTheEnd,
  type NamedTimer,
  noChange,
  type Pending,
  pendingBefore,
  timerChange,
} from '../timers/timers.js'
import { isFlat, occasionOf, type Source } from './identityChecks.js'
import type { Node } from './nodes.js'
import type { StepMaker } from './stepMaker.js'
import { type Effects, failureOf, nothingElse, Step } from './steps.js'
import { TrackedData } from './trackedData.js'

/** Which writes a step holds back depends on the exact versions that tearing leaves, and a journal does not know them. */
export const mayOwnData = ({ stepper, byzantine, storage, breaksOff, durable }: Node): boolean =>
  !byzantine && !(storage?.torn && breaksOff && durable.length > 1) && stepper.generatedIds?.mode === 'fresh'

export class OwnedNode {
  /** False once it has been interned. Its data is then no longer in use. */
  isOwner = true
  readonly #node: number
  readonly #input: number
  readonly #order: OwnedTimers
  readonly #tracked: TrackedData | undefined
  #snapshot: AnyMachineSnapshot
  #timers: TimerList
  /** True if all timers are {@link isKeyed}. */
  #areKeyed = true
  #knownPending: readonly Pending[] | undefined = []

  /**
   * @param local an interned local state with an active machine that has finished its step. Its data is copied.
   * @param isOtherOwner does another node own its data? A message to it is not interned.
   */
  constructor(
    public maker: StepMaker,
    local: number,
    readonly isTracked: boolean,
    readonly isOtherOwner: (node: number) => boolean,
  ) {
    const { node, snapshot, timers, timerList, shape, survivors } = maker.all[local]
    const { inPlace, machine } = maker.nodes[node].stepper
    const copies = withCopies(inPlace!, { snapshot: snapshot!, event: { type: '' }, timers: pendingBefore(timers) })
    this.#node = node
    this.#input = shape.input
    this.#order = new OwnedTimers(machine)
    this.#tracked = isTracked ? new TrackedData(maker.nodes[node], maker.values.trapsWrites) : undefined
    const own = this.#tracked?.first(copies, survivors) ?? copies
    this.#snapshot = withContext(own.snapshot, own.snapshot.context, { tree: treeOf(own.snapshot) })
    this.#timers = timerList
    maker.values.unnoted(() => this.#keepTimers(own.timers, timerList))
  }

  get #pending(): readonly Pending[] {
    return (this.#knownPending ??= pendingBefore(this.#timers.timers))
  }

  /** Has it come to hold an object whose writes cannot be tracked? Then it must take no further step. */
  get hasLostTrack(): boolean {
    return this.#tracked?.isComplete === false
  }

  /** Does it take the short path? Only children, a journal and a crash between sends need to see untouched timers. */
  get isShort(): boolean {
    const { stepper, breaksOff } = this.maker.nodes[this.#node]
    return this.isOwner && !this.#tracked && !breaksOff && !stepper.logics!.areUsed
  }

  /** A local state that shows the node as it is now. @param before the one that has shown it so far */
  shown(before: number): number {
    return this.maker.table.live(this.#node, this.#snapshot, this.#timers, this.#input, before)
  }

  /** Ends the ownership. @returns the local state that the same steps on copies would have led to */
  intern(): number {
    return interningOwned(this.maker.nodes[this.#node], () => this.#intern())
  }

  #intern(): number {
    const { nodes, values, table } = this.maker
    this.isOwner = false
    return values.unnoted(() => {
      const disk = this.#tracked?.disk?.interned(values)
      const timers = this.#pending.map(({ timer, from }) => ({
        timer: isHeldWrite(timer) ? { ...timer, event: disk!.write(timer.event as WriteEvent) } : timer,
        from,
      }))
      const data = { snapshot: this.#snapshot, timers }
      const { list } = this.maker.arranged(this.#node, timers, this.#timers)
      return table.up(
        this.#node,
        withAliasing(nodes[this.#node].stepper.inPlace!, data),
        list,
        disk?.survivors,
        this.#input,
      )
    })
  }

  /** Does an input that has no effect leave the node as it is, even if its step is taken? */
  get mayTakeAnyInput(): boolean {
    const { stepper } = this.maker.nodes[this.#node]
    if (this.isTracked) return true
    // A step that handles no event and has no eventless transition to try changes nothing.
    return (
      !stepper.logics!.areUsed &&
      !stepper.inPlace!.hasWritingGuards &&
      this.#snapshot._nodes.every(({ always }) => !always?.length)
    )
  }

  /** Would an input have an effect? `undefined` if only an interned step can tell. @param before see {@link shown} */
  takes(before: number, event: EventObject): boolean | undefined {
    if (ignores(this.#snapshot, event)) return false
    const { stepper } = this.maker.nodes[this.#node]
    this.maker.setClock(this.#node, this.#timers)
    const answer = unlessChoosing((_, given: EventObject) => stepper.can(this.#snapshot, given), this, before, event)
    if (answer !== undefined || !this.isTracked) return answer
    const step = unlessChoosing((_, given: EventObject) => this.give(before, given, true), this, before, event)
    return !step || step.handled || !step.silent
  }

  /**
   * Takes the step on an input.
   *
   * @param isTrial if true, the step is undone, and reports only whether it is `handled` and `silent`
   */
  give(before: number, event: EventObject, isTrial = false): Step {
    if (ignores(this.#snapshot, event)) return new Step(before, ignoring)
    return this.#take(before, this.#copyOf(event), 'input', isTrial)
  }

  /** Takes the step on a message for the machine. @param isTrial see {@link give} */
  deliver(before: number, envelope: Envelope, isTrial = false): Step {
    if (ignores(this.#snapshot, envelope.sent, true)) return new Step(before, ignoring)
    const own = envelope instanceof PassingEnvelope ? envelope.event : this.#copyOf(envelope.event)
    return this.#take(before, own, 'message', isTrial)
  }

  /** Takes the step of a timer. @param place its index */
  fire(before: number, place: number): Step {
    const timer = this.#timers.timers[place]
    const { event, to, outcome } = timer
    if (to !== undefined) return this.#release(before, this.#pendingFor(place), { sent: [{ to, event }], observed: [] })
    if (isHeldWrite(timer)) {
      this.#tracked!.disk!.complete(event as WriteEvent)
      const { left, sent } = afterWrite(this.#timers.timers, place, this.maker.nodes[this.#node])
      return this.#release(before, left, { sent, observed: [...(event as WriteEvent).observed] })
    }
    const isOwn = !outcome && !this.maker.nodes[this.#node].stepper.inPlace!.isShared(event)
    return this.#take(before, isOwn ? event : this.#copyOf(event), place, false)
  }

  /** The step of a timer that the machine does not get. @param left the timers that stay */
  #release(before: number, left: readonly Pending[], outputs: Pick<LocalStep, 'sent' | 'observed'>): Step {
    return this.maker.values.unnoted(() => {
      const { sent, observed, observations } = this.maker.outputs(this.#node, outputs)
      const timers = this.#keepTimers(left, this.#timers)
      return new Step(this.shown(before), { ...nothingElse, sent, observed, observations, timers })
    })
  }

  #copyOf(event: EventObject): EventObject {
    // Only an input may bring a constant.
    const copy = 'from' in event || isFlat(event) ? plainCopyOf(event) : undefined
    return copy ?? this.maker.nodes[this.#node].stepper.inPlace!.copyOfEvent(event)
  }

  /** The timers with which a step begins. */
  #pendingFor(source: Source): readonly Pending[] {
    return typeof source === 'number' ? afterFiring(this.#timers.timers, source) : this.#pending
  }

  #take(before: number, event: EventObject, source: Source, isTrial: boolean): Step {
    const { maker, isShort } = this
    const { stepper } = maker.nodes[this.#node]
    const tracked = this.#tracked
    maker.setClock(this.#node, this.#timers)
    maker.runs.counts()
    tracked?.begin()
    try {
      const timers = isShort ? noTimers : this.#pendingFor(source)
      const step = stepper.stepInPlace({ snapshot: this.#snapshot, event, timers }, tracked ?? untracked)
      if (isShort) return this.#recordShort(before, step, source)
      return maker.values.unnoted(() => this.#record(before, step, isTrial))
    } catch (error) {
      // A choice interrupts a trial.
      if (isTrial) tracked!.rewind()
      throw asMachineError(error, () => maker.where(this.#node, before, occasionOf(maker.all[before], event, source)))
    }
  }

  /** Records a step that has begun without timers, in a time that does not depend on their number. */
  #recordShort(before: number, step: LocalStep, source: Source): Step {
    const { maker } = this
    const { snapshot, handled } = step
    const fired = typeof source === 'number' ? source : undefined
    const isUsual = this.#areKeyed && snapshot.status === 'active' && step.turned === 0
    const after = isUsual ? this.#order.changed(this.#timers.timers, fired, step) : undefined
    if (!after) {
      const pending = withRecord([...this.#pendingFor(source)], step)
      const timers = snapshot.status === 'active' ? pending : afterTheEnd(pending)
      return maker.values.unnoted(() => this.#record(before, { ...step, timers }, false))
    }
    const { sent, observed, observations } = maker.ownedOutputs(this.#node, step, this.isOtherOwner)
    const transitions = maker.effects.sharedList(step.transitions, maker.coverage)
    const timers = after.change
    const silent = timers === noChange && sent.length + observed.length === 0 && this.#hasKeptData(step)
    this.#snapshot = snapshot
    if (timers !== noChange) {
      const { clock, turned } = this.#timers
      this.#timers = { number: -1, clock, turned, timers: after.timers, nextHeld: -1 }
      this.#knownPending = undefined
    }
    const effects = { sent, observed, observations, transitions, timers, handled, silent, failure: undefined }
    return new Step(this.shown(before), effects)
  }

  #record(before: number, whole: LocalStep, isTrial: boolean): Step {
    const { maker } = this
    const node = maker.nodes[this.#node]
    const writes = this.#tracked?.disk?.writesOf(whole)
    const held = writes?.held ?? []
    const isSplit = node.onlyAtSyncs ? held.length > 0 : node.breaksOff
    const step = isSplit ? heldBack(this.#withCopiedMessages(whole), held, node) : whole
    // A step that may be undone must not take ids that nobody would release.
    const { sent, observed, observations } = isTrial
      ? maker.outputs(this.#node, step)
      : maker.ownedOutputs(this.#node, step, this.isOtherOwner)
    const { handled } = step
    const transitions = maker.effects.sharedList(step.transitions, maker.coverage)
    const silent = !writes?.hasEffect && this.#isSilent(step)
    if (this.#tracked && (silent || isTrial)) {
      this.#tracked.rewind()
      return new Step(before, { ...nothingElse, transitions, handled, silent })
    }
    writes?.commit()
    const failure = step.snapshot.status === 'error' ? failureOf(step, maker.all[before]) : undefined
    const timers = this.#keep(before, step)
    const next = step.snapshot.status === 'active' ? this.shown(before) : this.#intern()
    return new Step(next, { sent, observed, observations, transitions, timers, handled, silent, failure })
  }

  /** Properties see a message that is held back. */
  #withCopiedMessages(step: LocalStep): LocalStep {
    const copyOf = (event: EventObject) => this.maker.values.of(event, `timer "${event.type}"`).value as EventObject
    return { ...step, sent: step.sent.map(({ to, event }) => ({ to, event: copyOf(event) })) }
  }

  #isSilent(step: LocalStep): boolean {
    const { sent, observed, timers, dropsAnswer, turned } = step
    if (sent.length + observed.length > 0 || dropsAnswer || turned !== 0) return false
    const isKept = ({ timer, from }: Pending) => from >= 0 && timer.forgotten === this.#pending[from].timer.forgotten
    if (timers.length !== this.#pending.length || !timers.every(isKept)) return false
    if (!this.#tracked) return this.#hasKeptData(step)
    return this.#tracked.isUnchanged({ snapshot: this.#snapshot, timers: this.#pending }, step)
  }

  /** For a node that is not tracked. If its machine changes data in place, any action counts as a change. */
  #hasKeptData({ snapshot, handled, transitions }: LocalStep): boolean {
    if (!handled && !transitions.some(acts)) return true
    return snapshot === this.#snapshot && !this.maker.nodes[this.#node].stepper.inPlace!.isOn
  }

  #keep(before: number, step: LocalStep): Effects['timers'] {
    const { maker } = this
    const { snapshot, timers }: OwnData = this.#tracked?.settled(step) ?? step
    if (this.#tracked) maker.table.showPast(before, this.#tracked.past(this.#snapshot))
    this.#snapshot = snapshot
    return this.#keepTimers(timers, maker.turned(this.#timers, step.turned))
  }

  #keepTimers(pending: readonly Pending[], { clock, turned }: Pick<TimerList, 'clock' | 'turned'>): Step['timers'] {
    const isSameTime = clock === this.#timers.clock && turned === this.#timers.turned
    // The order of several timers may depend on their events, which a step can change.
    if (isSameTime && pending.length <= 1 && pending[0] === this.#pending[0] && this.#pending.length <= 1)
      return noChange
    const inOrder = this.#order.arranged(pending, this.maker.values)
    const change = timerChange(this.#pending.length, inOrder)
    const timers = inOrder.map(({ timer }) => timer as NamedTimer)
    this.#knownPending = change === noChange ? inOrder : undefined
    this.#areKeyed = timers.every(isKeyed)
    this.#timers = { number: -1, clock, turned, timers, nextHeld: nextHeld(timers) }
    return change
  }
}

const noTimers: readonly Pending[] = []

const untracked: Owner = { lasting: (context) => context, mark() {} }

const ignoring = { ...nothingElse, handled: false, silent: true }

const acts = ({ target, actions }: LocalStep['transitions'][number]): boolean =>
  target !== undefined || actions.length > 0

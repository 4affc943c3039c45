/**
 * A simulated node that owns its data: its context, its children and the events of its timers. A simulation never goes
 * back, so each step runs once, in place, and costs the same however large the data is. Only messages and observations
 * are copied. A step can be undone only if the node is tracked (see trackedData.ts). Otherwise whoever wants to try one
 * has to {@link OwnedNode.intern} the node first.
 */
import type { AnyMachineSnapshot, EventObject } from 'xstate'
import { plainCopyOf } from '../../confinement/values/inPlace/copies.js'
import { type OwnData, withAliasing, withCopies } from '../actors/changeable.js'
import { unlessChoosing } from '../choices/outcomes.js'
import type { WriteEvent } from '../environment/heldWrites.js'
import { heldBack, isHeldWrite, nextHeld } from '../environment/midStep.js'
import { ignores } from '../machine/descriptors.js'
import { asMachineError } from '../machine/doubleRuns.js'
import type { LocalStep, Owner } from '../machine/localStep.js'
import { OwnedTimers } from '../timers/ownedTimers.js'
import type { TimerList } from '../timers/timerLists.js'
import { afterFiring, type NamedTimer, noChange, type Pending, pendingBefore, timerChange } from '../timers/timers.js'
import { isFlat, occasionOf, type Source } from './identityChecks.js'
import type { Node } from './nodes.js'
import type { StepMaker } from './stepMaker.js'
import { type Effects, failureOf, nothingElse, Step } from './steps.js'
import { TrackedData } from './trackedData.js'

/** Which writes a step holds back depends on the exact versions that tearing leaves, and a journal does not know them. */
export const mayOwnData = ({ stepper, byzantine, storage, breaksOff }: Node): boolean =>
  stepper.inPlace!.recordsAliases &&
  !byzantine &&
  !(storage?.torn && breaksOff) &&
  stepper.generatedIds?.mode === 'fresh'

export class OwnedNode {
  /** False once it has been interned. Its data is then no longer in use. */
  isOwner = true
  readonly #node: number
  readonly #input: number
  readonly #order: OwnedTimers
  readonly #tracked: TrackedData | undefined
  #snapshot: AnyMachineSnapshot
  #pending: readonly Pending[] = []
  #timers: TimerList

  /** @param local an interned local state with an active machine that has finished its step. Its data is copied. */
  constructor(
    public maker: StepMaker,
    local: number,
    readonly isTracked: boolean,
  ) {
    const { node, snapshot, timers, timerList, shape, survivors } = maker.all[local]
    const { inPlace, machine } = maker.nodes[node].stepper
    const copies = withCopies(inPlace!, { snapshot: snapshot!, event: { type: '' }, timers: pendingBefore(timers) })
    this.#node = node
    this.#input = shape.input
    this.#order = new OwnedTimers(machine)
    this.#tracked = isTracked ? new TrackedData(maker.nodes[node], maker.values.trapsWrites) : undefined
    const own = this.#tracked?.first(copies, survivors) ?? copies
    this.#snapshot = Object.assign({ ...own.snapshot }, { aliasing: undefined })
    this.#timers = timerList
    maker.values.unnoted(() => this.#keepTimers(own.timers, timerList))
  }

  /** Has it come to hold an object whose writes cannot be tracked? Then it must take no further step. */
  get hasLostTrack(): boolean {
    return this.#tracked?.isComplete === false
  }

  /** A local state that shows the node as it is now. @param before the one that has shown it so far */
  shown(before: number): number {
    return this.maker.table.live(this.#node, this.#snapshot, this.#timers, this.#input, before)
  }

  /** Ends the ownership. @returns the local state that the same steps on copies would have led to */
  intern(): number {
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
    const step = unlessChoosing(
      (_, given: EventObject) => this.react(before, given, 'input', true),
      this,
      before,
      event,
    )
    return !step || step.handled || !step.silent
  }

  /**
   * Takes the step on a message or an input.
   *
   * @param isTrial if true, the step is undone, and tells only whether it is `handled` and `silent`
   */
  react(before: number, event: EventObject, source: Source, isTrial = false): Step {
    if (ignores(this.#snapshot, event)) return new Step(before, ignoring)
    return this.#take(before, this.#copyOf(event), source, this.#pending, isTrial)
  }

  /** Takes the step of a timer. @param place its index */
  fire(before: number, place: number): Step {
    const timer = this.#timers.timers[place]
    const { event, to, outcome } = timer
    const timers = afterFiring(this.#timers.timers, place)
    if (to !== undefined) return this.#release(before, timers, { sent: [{ to, event }], observed: [] })
    if (isHeldWrite(timer)) {
      this.#tracked!.disk!.complete(event as WriteEvent)
      return this.#release(before, timers, { sent: [], observed: [...(event as WriteEvent).observed] })
    }
    const isOwn = !outcome && !this.maker.nodes[this.#node].stepper.inPlace!.isShared(event)
    return this.#take(before, isOwn ? event : this.#copyOf(event), place, timers, false)
  }

  /** The step of a timer that the machine does not get. */
  #release(before: number, pending: readonly Pending[], outputs: Pick<LocalStep, 'sent' | 'observed'>): Step {
    return this.maker.values.unnoted(() => {
      const { sent, observed, observations } = this.maker.outputs(this.#node, outputs)
      const timers = this.#keepTimers(pending, this.#timers)
      return new Step(this.shown(before), { ...nothingElse, sent, observed, observations, timers })
    })
  }

  #copyOf(event: EventObject): EventObject {
    // Only an input may bring a constant.
    const copy = 'from' in event || isFlat(event) ? plainCopyOf(event) : undefined
    return copy ?? this.maker.nodes[this.#node].stepper.inPlace!.copyOfEvent(event)
  }

  #take(before: number, event: EventObject, source: Source, timers: readonly Pending[], isTrial: boolean): Step {
    const { maker } = this
    const { stepper } = maker.nodes[this.#node]
    maker.setClock(this.#node, this.#timers)
    maker.runs.counts()
    this.#tracked?.begin()
    try {
      const step = stepper.stepInPlace({ snapshot: this.#snapshot, event, timers }, this.#tracked ?? untracked)
      return maker.values.unnoted(() => this.#record(before, step, isTrial))
    } catch (error) {
      // A choice interrupts a trial.
      if (isTrial) this.#tracked!.rewind()
      throw asMachineError(error, () => maker.where(this.#node, before, occasionOf(maker.all[before], event, source)))
    }
  }

  #record(before: number, whole: LocalStep, isTrial: boolean): Step {
    const { maker } = this
    const { breaksOff, sendsInAnyOrder } = maker.nodes[this.#node]
    const writes = this.#tracked?.disk?.writesOf(whole)
    const step = breaksOff ? heldBack(this.#withCopiedMessages(whole), writes?.held ?? [], sendsInAnyOrder) : whole
    const { sent, observed, observations } = maker.outputs(this.#node, step)
    const { handled } = step
    const transitions = maker.effects.sharedList(step.transitions)
    maker.coverage.took(transitions)
    const silent = !writes?.hasEffect && this.#isSilent(step)
    if (this.#tracked && (silent || isTrial)) {
      this.#tracked.rewind()
      return new Step(before, { ...nothingElse, transitions, handled, silent })
    }
    writes?.commit()
    const failure = step.snapshot.status === 'error' ? failureOf(step, maker.all[before]) : undefined
    const timers = this.#keep(before, step)
    const next = step.snapshot.status === 'active' ? this.shown(before) : this.intern()
    return new Step(next, { sent, observed, observations, transitions, timers, handled, silent, failure })
  }

  /** Properties see a message that is held back. */
  #withCopiedMessages(step: LocalStep): LocalStep {
    const copyOf = (event: EventObject) => this.maker.values.of(event, `timer "${event.type}"`).value as EventObject
    return { ...step, sent: step.sent.map(({ to, event }) => ({ to, event: copyOf(event) })) }
  }

  /** Unless the node is tracked, any action counts as a change. */
  #isSilent(step: LocalStep): boolean {
    const { sent, observed, timers, dropsAnswer, turned, handled, transitions } = step
    if (sent.length + observed.length > 0 || dropsAnswer || turned !== 0) return false
    const isKept = ({ timer, from }: Pending) => from >= 0 && timer.forgotten === this.#pending[from].timer.forgotten
    if (timers.length !== this.#pending.length || !timers.every(isKept)) return false
    if (!this.#tracked) return !handled && !transitions.some(acts)
    return this.#tracked.isUnchanged({ snapshot: this.#snapshot, timers: this.#pending }, step)
  }

  #keep(before: number, step: LocalStep): Effects['timers'] {
    const { maker } = this
    const { snapshot, timers }: OwnData = this.#tracked?.settled(step) ?? step
    if (this.#tracked) maker.table.showPast(before, this.#tracked.past(this.#snapshot))
    this.#snapshot = snapshot
    return this.#keepTimers(timers, maker.turned(this.#timers, step.turned))
  }

  #keepTimers(pending: readonly Pending[], { clock, turned }: Pick<TimerList, 'clock' | 'turned'>): Step['timers'] {
    const isSameFace = clock === this.#timers.clock && turned === this.#timers.turned
    // The order of several timers may depend on their events, which a step can change.
    if (isSameFace && pending.length <= 1 && pending[0] === this.#pending[0] && this.#pending.length <= 1)
      return noChange
    const inOrder = this.#order.arranged(pending, this.maker.values)
    const change = timerChange(this.#pending.length, inOrder)
    const timers = inOrder.map(({ timer }) => timer as NamedTimer)
    this.#pending = change === noChange ? inOrder : pendingBefore(timers)
    this.#timers = { number: -1, clock, turned, timers, nextHeld: nextHeld(timers) }
    return change
  }
}

const untracked: Owner = { lasting: (context) => context, mark() {} }

const ignoring = { ...nothingElse, handled: false, silent: true }

const acts = ({ target, actions }: LocalStep['transitions'][number]): boolean =>
  target !== undefined || actions.length > 0

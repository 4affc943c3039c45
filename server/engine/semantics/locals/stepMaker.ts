/**
 * Computes the steps of nodes: runs a machine, and interns its new state, messages and timers. `LocalStates` caches the
 * results.
 */

import type { AnyMachineSnapshot, EventObject } from 'xstate'
import { ProtocolError } from '../../../../protocols/model/index.js'
import { number } from '../../../common/util/amounts.js'
import { withLast } from '../../../common/util/collections.js'
import { workDone } from '../../../common/util/workDone.js'
import { clockStart, isTime } from '../../../common/wording/times.js'
import { rulesOf } from '../../confinement/effects/effectRules.js'
import { type Items, itemsIn, withItems } from '../../confinement/effects/storedItems.js'
import type { Canonical } from '../../confinement/values/canonical.js'
import { strictCopyOf } from '../../confinement/values/inPlace/copies.js'
import { type CanonicalValues, NotPlainError } from '../../confinement/values/values.js'
import { aliasingIn, withAliasing, withCopies } from '../actors/changeable.js'
import { floorsIn, withCarriedCalls, withFloors, withoutCounters } from '../actors/names.js'
import { refuseRefsIn } from '../actors/refs.js'
import { treeOf } from '../actors/tree.js'
import { firstOutcome } from '../choices/everyOutcome.js'
import { beginRun, forgetRuns } from '../choices/tape.js'
import type { Coverage } from '../coverage.js'
import { aliasedContext, savedWithAliases } from '../environment/durableAliases.js'
import {
  mayTakeBack,
  noWrites,
  survivorsIn,
  type WriteEvent,
  type Writes,
  writesOf,
} from '../environment/heldWrites.js'
import { afterWrite, heldBack, isHeldWrite } from '../environment/midStep.js'
import type { Envelopes } from '../environment/network.js'
import { internedStorage } from '../environment/storage.js'
import { ignores } from '../machine/descriptors.js'
import type { DoubleRuns } from '../machine/doubleRuns.js'
import type { LocalStep } from '../machine/localStep.js'
import { MachineError, missingDurable, NondeterminismError, type StepPlace } from '../machine/machineError.js'
import type { Observations, Traffic } from '../observers/observers.js'
import { isFailedResponse } from '../observers/recordedHistory.js'
import { type Arranged, type ClockReading, noTimers } from '../timers/timerLists.js'
import { afterFiring, type Pending, pendingBefore, timerChange } from '../timers/timers.js'
import { IdentityChecks, occasionOf, type Source } from './identityChecks.js'
import type { LocalState, LocalStateTable } from './localStateTable.js'
import type { Node } from './nodes.js'
import { AllEffects, type Effects, failureOf, nothingElse, Step } from './steps.js'

/** Conditions under which a node starts. */
interface Start {
  /** Index of the node's input. */
  readonly input: number
  readonly clock: ClockReading
  /** Durable keys that survived the crash, if the node starts again. */
  readonly durable: object | undefined
}

/** Placeholder `Start` for the steps of a node that is already up. */
const unchanged: Start = { input: 0, clock: noTimers, durable: undefined }

export class StepMaker {
  /** For each local state, the no-op step shared by all events that it ignores. */
  readonly ignored: (Step | undefined)[] = []
  #isSimulation = false
  /** Set in simulations: the time that the clock of a node shows now. */
  clocks: ((node: number) => number) | undefined
  readonly all: readonly LocalState[]
  readonly nodes: readonly Node[]
  readonly values: CanonicalValues
  readonly coverage: Coverage
  readonly #nodeNumbers: ReadonlyMap<string, number>
  readonly effects: AllEffects
  /** Effects of an event that a local state ignores. */
  readonly #ignoring: Effects
  readonly #identities: IdentityChecks

  constructor(
    readonly table: LocalStateTable,
    readonly envelopes: Envelopes,
    /** Interns the events that steps emit; `undefined` if no property observes them. */
    readonly observations: Observations | undefined,
    readonly runs: DoubleRuns,
  ) {
    this.all = table.all
    this.nodes = table.nodes
    this.values = table.values
    this.coverage = table.coverage
    this.#nodeNumbers = new Map(envelopes.ids.map((id, node) => [id, node]))
    this.effects = new AllEffects(table.values)
    this.#ignoring = this.effects.of({ ...nothingElse, handled: false, silent: true })
    this.#identities = new IdentityChecks(table, runs, {
      record: (before, step) => this.#record(this.all[before].node, before, step),
      setClock: (before) => this.setClock(this.all[before].node, this.#clockOf(before)),
      where: (node, before, occasion) => this.where(node, before, occasion),
    })
  }

  /** In a simulation, any node may crash. */
  simulate(): void {
    this.#isSimulation = true
  }

  /** An estimate for the effects of steps. */
  get bytes(): number {
    return 400 * this.effects.count
  }

  /** Step of a node on a message. If the node is down, the message must be a `boot` or `retire` order. */
  deliver(local: number, envelope: number): Step {
    const { event, order, isNotice } = this.envelopes.all[envelope]
    const step = order ? this.#obey(local, order) : this.#react(local, event, 'message')
    // A notice never waits to be handled, because it would block its connection.
    if (isNotice && step.silent) return this.#step(step.next, { ...step.effects, silent: false })
    return this.observations?.followsMessages ? this.#receiving(local, step, envelope) : step
  }

  /** Step on a `boot` or `retire` order. An order without an effect is consumed; it does not wait. */
  #obey(local: number, order: 'boot' | 'retire'): Step {
    const { up, isAbsent, timers } = this.all[local]
    if (order === 'boot') {
      if (!up) {
        const { next, effects } = this.restart(local)
        return this.#step(next, { ...effects, handled: true, silent: false })
      }
    } else if (!isAbsent) {
      return this.#step(this.left(local), { ...nothingElse, timers: timerChange(timers.length, []) })
    }
    return this.#step(local, { ...nothingElse, handled: false })
  }

  /** Adds the received message to the step's observations, for observers that track messages. */
  #receiving(before: number, { next, effects }: Step, received: number): Step {
    const { node, isAbsent } = this.all[before]
    const arrival = { received, isLost: isAbsent && this.all[next].isAbsent }
    return this.#step(next, { ...effects, observations: this.#observe(node, effects.observed, effects.sent, arrival) })
  }

  /** Interned id of a step's observations; 0 if there are none, or no observers. */
  #observe(
    node: number,
    observed: readonly EventObject[],
    sent: readonly number[],
    arrival?: Omit<Traffic, 'sent'>,
  ): number {
    if (!this.observations) return 0
    const { all, arrives } = this.envelopes
    // An observer would wait forever for a message that vanishes.
    const arriving = this.runs.arriving(sent).filter((envelope) => arrives(all[envelope].from, all[envelope].to))
    return this.observations.intern(node, observed, { ...arrival, sent: arriving })
  }

  /** Step of a running node on an input event. */
  give(local: number, event: EventObject): Step {
    return this.#react(local, event, 'input')
  }

  /** Step when a pending timer fires. @param place index of the timer */
  fire(local: number, place: number): Step {
    const { node, timers, survivors, shape } = this.all[local]
    const { event, to } = timers[place]
    if (isHeldWrite(timers[place])) return this.#write(local, place)
    if (to === undefined) return this.#react(local, event, place)
    const left = afterFiring(timers, place)
    const { list, pending } = this.arranged(node, left, this.#clockOf(local))
    const sent = [this.#envelope(node, to, event)]
    const next = this.table.up(node, this.#withFewerTimers(local, event, left), list, survivors, shape.input)
    return this.#step(next, {
      ...nothingElse,
      timers: timerChange(timers.length, pending),
      sent,
      observations: this.#observe(node, none, sent),
    })
  }

  /** The snapshot after a delayed message has left, which may have shared objects with the context. */
  #withFewerTimers(local: number, event: EventObject, timers: readonly Pending[]): AnyMachineSnapshot {
    const { node, snapshot } = this.all[local]
    if (!aliasingIn(snapshot)) return snapshot!
    const inPlace = this.nodes[node].stepper.inPlace!
    return withAliasing(inPlace, withCopies(inPlace, { snapshot: snapshot!, event, timers }))
  }

  /** Completes a write in the middle of a step. @param place index of its timer */
  #write(local: number, place: number): Step {
    const { node, timers, snapshot, shape } = this.all[local]
    const event = timers[place].event as WriteEvent
    const { left, sent } = afterWrite(timers, place, this.nodes[node])
    const { list, pending } = this.arranged(node, left, this.#clockOf(local))
    return this.#step(this.table.up(node, snapshot!, list, survivorsIn(event, this.values), shape.input), {
      ...nothingElse,
      timers: timerChange(timers.length, pending),
      ...this.outputs(node, { sent, observed: [...event.observed] }),
    })
  }

  /** First step of a node when the protocol starts. */
  initial(node: number, start: Start): Step {
    if (!this.nodes[node].isLate) return this.start(node, start)
    return this.#step(this.down(node, this.values.of({}), start.input, start.clock, true), nothingElse)
  }

  /** First step of a machine. */
  start(node: number, start: Start): Step {
    if (!this.nodes[node].byzantine) return this.#started(node, start)
    // The machine of a Byzantine node does not run. The node only shows its initial state.
    const { next, handled, silent } = firstOutcome(() => this.#started(node, start))
    const { list } = this.arranged(node, [], start.clock)
    return this.#step(this.table.withTimers(next, list), { ...nothingElse, handled, silent })
  }

  #started(node: number, start: Start): Step {
    return this.nodes[node].stepper.inPlace!.take(() => this.#start(node, start), forgetRuns)
  }

  #start(node: number, start: Start): Step {
    const { stepper, inputs } = this.nodes[node]
    const { input, clock, durable } = start
    this.setClock(node, clock)
    const run = (found: object | undefined) => {
      beginRun()
      return this.#record(node, undefined, stepper.start(inputs[input], found), start)
    }
    const where = () => this.where(node, undefined, { text: 'at its start' })
    const step = this.#taken(node, where, () => run(durable))
    this.#identities.ofStart(node, durable, step, run)
    return step
  }

  /**
   * Local states that a crash may lead to. Only durable keys survive. With explicitly synced storage there may be
   * several.
   */
  crashed(local: number): readonly number[] {
    const { node, context, chart, survivors, shape } = this.all[local]
    this.#checkDurable(node, context, chart)
    const clock = this.#clockOf(local)
    return (survivors ?? [this.#saved(local)]).map((survivor) =>
      this.down(node, this.withFloorsOf(local, this.withItemsOf(local, survivor)), shape.input, clock),
    )
  }

  /** Local state of the node after it has left. Nothing is lost, because it shuts down gracefully. */
  left(local: number): number {
    const { node, up, context, chart, survivors, shape } = this.all[local]
    if (up) this.#checkDurable(node, context, chart)
    const kept = up ? this.#saved(local) : (survivors as readonly Canonical[])[0]
    const found = this.nodes[node].keepsStorage ? this.withItemsOf(local, kept) : this.values.of({})
    return this.down(node, this.withFloorsOf(local, found), shape.input, this.#clockOf(local), true)
  }

  /** Durable keys, plus the node's browser storage. */
  withItemsOf(local: number, durable: Canonical, rename = (items: unknown) => items): Canonical {
    const { up, chart } = this.all[local]
    const items = up ? treeOf(chart)?.items : itemsIn(this.survived(local))
    return items ? this.values.of(withItems(durable.value as object, rename(items) as Items)) : durable
  }

  /** Durable keys, plus the counters that keep generated names unique across a crash: see names.ts. */
  withFloorsOf(local: number, durable: Canonical): Canonical {
    const { node, up, chart } = this.all[local]
    if (treeOf(chart)) refuseRefsIn(durable.value, this.nodes[node].id)
    const floors = up ? treeOf(chart)?.floors : floorsIn(this.survived(local))
    if (!floors) return durable
    const kept = this.nodes[node].forgetsCalls ? withCarriedCalls(floors, undefined) : floors
    return this.values.of(withFloors(durable.value as object, withoutCounters(kept)))
  }

  /** Step that starts a node that is down or absent. */
  restart(local: number): Step {
    const { node, shape } = this.all[local]
    return this.start(node, { input: shape.input, clock: this.#clockOf(local), durable: this.survived(local) })
  }

  /** Durable keys of a node that is down or absent. */
  survived(local: number): object {
    return this.all[local].survivors![0].value as object
  }

  /** Step of a machine on an event. */
  #react(local: number, event: EventObject, source: Source): Step {
    const { node, chart } = this.all[local]
    if (isIgnored(chart, event, source)) return this.#ignore(local)
    return this.nodes[node].stepper.inPlace!.take(() => this.#reaction(local, event, source), forgetRuns)
  }

  #reaction(local: number, event: EventObject, source: Source): Step {
    if (this.nodes[this.all[local].node].kind.isGenerated) return this.#computeOnCopies(local, event, source)
    const step = this.#compute(local, event, source)
    this.#identities.ofStep(local, event, source, step)
    return step
  }

  /** Step of a handler or a service. A ready-made store has no hidden state, so its steps run only once. */
  #computeOnCopies(local: number, event: EventObject, source: Source): Step {
    // These see only copies, so they cannot tell which objects the model shares.
    const compute = () => this.values.unnoted(() => this.#compute(local, event, source))
    return this.nodes[this.all[local].node].kind.isReadyMade && this.runs.repeats ? this.runs.once(compute) : compute()
  }

  #ignore(local: number): Step {
    this.ignored[local] ??= new Step(local, this.#ignoring)
    return this.ignored[local]
  }

  #compute(local: number, event: EventObject, source: Source): Step {
    const before = this.all[local]
    const { node, timers } = before
    const where = () => this.where(node, local, occasionOf(before, event, source))
    this.setClock(node, this.#clockOf(local))
    return this.#taken(node, where, () => {
      beginRun()
      const pending = typeof source === 'number' ? afterFiring(timers, source) : pendingBefore(timers)
      const fired = typeof source === 'number' ? timers[source] : undefined
      const { stepper } = this.nodes[node]
      return this.#record(node, local, stepper.step(before.snapshot!, event, pending, fired))
    })
  }

  #taken(node: number, where: () => StepPlace, run: () => Step): Step {
    const { replays } = workDone
    const hasReplayed = this.nodes[node].kind.isReplayed ? () => workDone.replays !== replays : undefined
    try {
      const step = this.runs.step(run, where, hasReplayed)
      this.coverage.took(step.transitions)
      return step
    } catch (error) {
      if (!(error instanceof NondeterminismError)) throw error
      throw new NondeterminismError(where(), rulesOf(this.nodes[node].stepper.machine).findOutsideVariable())
    }
  }

  /** @param before local state before the step; `undefined` if the node starts */
  #record(node: number, before: number | undefined, whole: LocalStep, start = unchanged): Step {
    const { survivors, held } = this.#writes(node, before, whole, start)
    const step = this.nodes[node].breaksOff ? heldBack(whole, held, this.nodes[node]) : whole
    this.values.changes = this.nodes[node].stepper.inPlace!.latest
    const outputs = this.outputs(node, step)
    const clock = this.turned(before === undefined ? start.clock : this.#clockOf(before), step.turned)
    const { list, pending } = this.arranged(node, step.timers, clock)
    const input = before === undefined ? this.#remembered(node, start.input) : this.all[before].shape.input
    const next = this.table.up(node, step.snapshot, list, survivors, input)
    this.values.changes = undefined
    const timers = timerChange(before === undefined ? 0 : this.all[before].timers.length, pending)
    const setsTimers = timers.put.some(({ from }) => from < 0)
    return this.#step(next, {
      timers,
      ...outputs,
      transitions: step.transitions,
      handled: step.handled,
      silent: next === before && step.sent.length + step.observed.length === 0 && !setsTimers && !step.dropsAnswer,
      failure:
        step.snapshot.status === 'error'
          ? failureOf(step, before === undefined ? undefined : this.all[before])
          : undefined,
    })
  }

  /** Interns the messages and observations of a step. */
  outputs(
    node: number,
    step: Pick<LocalStep, 'sent' | 'observed'>,
  ): Pick<Effects, 'sent' | 'observed' | 'observations'> {
    const sent = step.sent.map(({ to, event }) => this.#envelope(node, to, event))
    const observed: EventObject[] = []
    for (let i = 0; i < step.observed.length; i++) {
      this.#noteObservation(step.observed[i])
      observed.push(this.#interned(step.observed[i]))
    }
    return { sent, observed, observations: this.#observe(node, observed, sent) }
  }

  /**
   * Like {@link outputs}, for a node that owns its data. What can be copied is not interned.
   * @param isOwner says whether a receiver owns its data, too. Any other one needs an interned message.
   */
  ownedOutputs(
    node: number,
    step: Pick<LocalStep, 'sent' | 'observed'>,
    isOwner: (node: number) => boolean,
  ): Pick<Effects, 'sent' | 'observed' | 'observations'> {
    if (this.observations) return this.values.unnoted(() => this.outputs(node, step))
    let sent: number[] = []
    for (let at = 0; at < step.sent.length; at++) {
      const { to, event, isOwn } = step.sent[at]
      const receiver = this.#nodeNumbers.get(to)!
      const passing = isOwner(receiver) ? this.envelopes.pass(node, receiver, event, isOwn) : undefined
      sent = withLast(sent, passing ?? this.#unnotedEnvelope(node, to, event))
    }
    const observed = step.observed.length > 0 ? step.observed.map((event) => this.#ownedObservation(event)) : none
    return { sent, observed, observations: 0 }
  }

  #unnotedEnvelope(from: number, receiver: string, event: EventObject): number {
    return this.values.unnoted(() => this.#envelope(from, receiver, event))
  }

  #ownedObservation(event: EventObject): EventObject {
    this.#noteObservation(event)
    return strictCopyOf(event) ?? this.values.unnoted(() => this.#interned(event))
  }

  #noteObservation(event: EventObject): void {
    this.coverage.hasFailures ||= isFailedResponse(event)
    this.coverage.emitted.add(event.type)
  }

  #interned(observation: EventObject): EventObject {
    return this.values.of(observation, `observation "${observation.type}"`).value as EventObject
  }

  /** @throws ProtocolError for a `boot` or `retire` message if the protocol declares no `membership`, and for a forged notice */
  #envelope(from: number, receiver: string, event: EventObject): number {
    const to = this.#nodeNumbers.get(receiver) ?? -1
    const envelope = this.envelopes.intern(from, to, event)
    if (this.envelopes.all[envelope].isNotice) {
      throw new ProtocolError(
        `${this.nodes[from].id} sends "disconnected" to ${receiver}, but that event is reserved for a broken connection. Rename the message.`,
      )
    }
    if (this.envelopes.all[envelope].order && !this.nodes[to].isMobile) {
      throw new ProtocolError(
        `${this.nodes[from].id} boots or retires ${receiver}, but the protocol does not say that nodes come and go. ` +
          `Declare it, as in membership: { absent: ["${receiver}"] }, or membership: {} if all nodes are there at first.`,
      )
    }
    return envelope
  }

  /** The input index to store in a local state: 0 if the node never restarts, so that it does not split states. */
  #remembered(node: number, input: number): number {
    const { mayCrash, isMobile } = this.nodes[node]
    return mayCrash || isMobile || this.#isSimulation ? input : 0
  }

  /** What a step does to the durable keys that may survive a crash. */
  #writes(node: number, before: number | undefined, step: LocalStep, { input, durable }: Start): Writes {
    const { storage, stepper, inputs, onlyAtSyncs } = this.nodes[node]
    if (!storage && !mayTakeBack(step)) return noWrites
    // Rewind the recorded choices: a start computes its context first, so `freshContext` then repeats the same ones.
    if (before === undefined) beginRun()
    const { context, survivors } =
      before === undefined
        ? { context: stepper.freshContext(inputs[input], durable), survivors: undefined }
        : {
            context: aliasedContext(this.all[before].context, this.all[before].chart),
            survivors: this.all[before].survivors,
          }
    this.#checkDurable(node, context, step.snapshot)
    const disk = storage ?? internedStorage(this.values, this.nodes[node].durable, false, stepper.inPlace)
    return writesOf(disk, { isAutomatic: !storage, onlyAtSyncs }, { context, survivors }, step, step.snapshot.context)
  }

  #step(next: number, effects: Effects): Step {
    return new Step(next, this.effects.of(effects))
  }

  #clockOf(local: number): ClockReading {
    return this.all[local].timerList
  }

  /** Sets the time that the machine of a node reads. */
  setClock(node: number, reading: ClockReading): void {
    this.nodes[node].stepper.time = this.clocks ? this.clocks(node) + reading.clock / 1000 : this.table.timeAt(reading)
  }

  /** A clock after its machine has adjusted it. @param by microseconds */
  turned(reading: ClockReading, by: number): ClockReading {
    if (by === 0) return reading
    const clock = reading.clock + by
    if (!isTime(clockStart + clock / 1000)) {
      throw new Error(
        `it adjusts its clock too far, by ${number(by / 1000)} ms. A clock can show times within 115 days of its start.`,
      )
    }
    return { clock, turned: this.table.timerLists.clock?.drifts ? reading.turned + by : 0 }
  }

  /** Describes a node's state and the trigger of its step, for error messages. */
  where(node: number, before: number | undefined, { text, trigger }: StepPlace): StepPlace {
    const value = before === undefined ? undefined : this.all[before].chart?.value
    const state =
      value === undefined || JSON.stringify(value) === '{}'
        ? ''
        : ` in state ${typeof value === 'string' ? `"${value}"` : JSON.stringify(value)}`
    const { id, role } = this.nodes[node]
    return { text: `${id}${state} ${text}`, role, trigger, ...(typeof value === 'string' && { state: value }) }
  }

  /** Interns the pending timers. */
  arranged(node: number, pending: readonly Pending[], clock: ClockReading): Arranged {
    return this.table.timerLists.arranged(this.nodes[node], pending, clock)
  }

  /**
   * Id of the local state of a node that is down or absent.
   *
   * @param survivors durable keys with which it will start again
   * @param input index of the input with which it will start again
   */
  down(node: number, survivors: Canonical, input: number, clock: ClockReading, isAbsent = false): number {
    const { stepper, inputs } = this.nodes[node]
    // This context is only for display. It must not depend on the time of the crash.
    this.setClock(node, noTimers)
    const fresh = firstOutcome(() => stepper.freshContext(inputs[input], survivors.value as object))
    const context = this.#contextAfterCrash(node, fresh)
    return this.table.down(node, survivors, context, input, this.arranged(node, [], clock).list, isAbsent)
  }

  #checkDurable(node: number, context: object, snapshot: AnyMachineSnapshot | undefined) {
    const { id, durable } = this.nodes[node]
    const missing = durable.find((key) => !(key in context))
    if (missing === undefined) return
    if (Object.keys(context).length === 0 && snapshot?.status === 'error')
      throw new MachineError(this.where(node, undefined, { text: 'at its start' }), snapshot.error)
    throw missingDurable(id, missing, context)
  }

  /** The durable keys of a node that is up. */
  #saved(local: number): Canonical {
    const { node, context, chart } = this.all[local]
    const durable = this.durableOf(node, aliasedContext(context, chart))
    return savedWithAliases(durable, this.nodes[node].stepper.inPlace, this.values)
  }

  durableOf(node: number, context: object): object {
    const durable: Record<string, unknown> = {}
    for (const key of this.nodes[node].durable) durable[key] = (context as Record<string, unknown>)[key]
    return durable
  }

  #contextAfterCrash(node: number, value: unknown): Canonical {
    try {
      return this.values.of(value, 'context')
    } catch (error) {
      if (!(error instanceof NotPlainError)) throw error
      throw new MachineError(this.where(node, undefined, { text: 'after a crash' }), error)
    }
  }
}

const none: readonly never[] = []

const isIgnored = (chart: AnyMachineSnapshot | undefined, event: EventObject, source: Source): boolean =>
  typeof source !== 'number' && (chart?.status !== 'active' || ignores(chart, event))

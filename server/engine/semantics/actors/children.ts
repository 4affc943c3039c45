/**
 * The children of a node while a step runs. They are real XState actors, so they run in XState's own order. A step
 * restores them from the local state, runs until all mailboxes are empty, and stores them again (storing.ts).
 */

import type { AnyActorLogic, AnyMachineSnapshot, AnyStateMachine, EventObject } from 'xstate'
import type { NodeId } from '../../../../protocols/model/index.js'
import { bug } from '../../../../protocols/model/refusal.js'
import { number } from '../../../common/util/amounts.js'
import { withStackOf } from '../../../common/util/errors.js'
import { kindOf } from '../../code/nodeKind.js'
import { stateNodes } from '../../confinement/effects/stateNodes.js'
import { ImpureError } from '../../confinement/values/purity.js'
import { running } from '../../confinement/values/running.js'
import { timerName } from '../machine/delays.js'
import { origin } from '../machine/machineError.js'
import type { Action } from '../machine/runAction.js'
import type { Pending, Timer } from '../timers/timers.js'
import { type Child, freePath, type LiveActor, phaseOf, phases } from './child.js'
import type { Logic, Logics, Origin } from './logics.js'
import type { Names } from './names.js'
import { declaredBy, delayOf, outcomesOf, standInLogic, withGuardedOutput } from './outcomes.js'
import { exchanged, withoutFunctions } from './refs.js'
import { idAmongAll, type OutcomeEvent, type Relay } from './relays.js'
import { type ActorState, actorsBeyondBound, isStoredRef, type StoredChildren, type Tree } from './tree.js'

/** What child actors need from their node. */
export interface Host {
  /** The node's own machine as an actor. */
  readonly self: object
  readonly machine: AnyStateMachine
  readonly names: Names
  /** Passes an event to the node's own machine, to a child, or into the network. */
  relay(source: object, target: object, event: EventObject): void
  send(to: NodeId, event: EventObject): void
  observe(event: EventObject): void
  setTimer(timer: Timer): void
  /** Removes pending timers, and returns them. */
  takeTimers(which: (timer: Timer) => boolean): Timer[]
  /** Records that the event of the step has an effect. */
  handle(): void
  hasHandled(): boolean
  execute(action: Action, child: Child): void
  /** The error that aborts the check; `undefined` if the real program would throw too, so the model handles it. */
  refusalFor(error: unknown): unknown
}

/** Default of `ActorOptions.max` for spawned actors. */
const maxSpawned = 3
/** Limit on the events between the actors of a node in one step. */
const maxRelays = 10_000
/** Maximum number of actors that a node may have in one step, including those that end during the step. */
const maxActors = 1000

export class Children {
  /** All child actors of the node and their descendants, parents first. */
  readonly all: Child[] = []
  /** Actors that have a `systemId`, keyed by that id. */
  readonly registered = new Map<string, object>()
  readonly #byActor = new Map<object, Child>()
  readonly #byPath = new Map<string, Child>()
  /** What {@link live} has made of each object in this step. */
  readonly #live = new Map<object, unknown>()
  /** The stored child that is being restored right now. */
  #restoring: ActorState | undefined
  /** True if the event of the step has gone to a child. */
  isRouting = false
  /** True if the event of the step answers a promise that was stopped. */
  dropsAnswer = false
  /**
   * XState catches every error of an actor, so the first error that must abort the check is kept until the step ends.
   */
  #refused: { readonly error: unknown } | undefined
  /** The children that have failed in this step, with their errors. */
  #failed: (readonly [Child, unknown])[] = []
  /** The actors that have stopped in this step because they have no transition for the error of a child. */
  withoutHandler: object[] = []
  /** Number of events that have passed through the system in this step while there were children. */
  relays = 0

  constructor(
    readonly host: Host,
    readonly logics: Logics,
  ) {}

  clear(): void {
    this.#refused = undefined
    this.isRouting = false
    this.dropsAnswer = false
    if (this.#live.size > 0) this.#live.clear()
    if (this.all.length === 0) return
    this.#failed = []
    this.withoutHandler = []
    this.relays = 0
    this.all.length = 0
    this.registered.clear()
    this.#byActor.clear()
    this.#byPath.clear()
  }

  of(actor: unknown): Child | undefined {
    return this.#byActor.get(actor as object)
  }

  /** The child that a stored ref or a path names. */
  at(path: string): Child | undefined {
    return this.#byPath.get(path)
  }

  /** Ends the step with an error, even if a machine catches it. */
  refuse(error: unknown): never {
    if (running.isTentative) throw error
    this.#refused ??= { error }
    throw this.#refused.error
  }

  throwRefusal(): void {
    if (this.#refused) throw this.#refused.error
  }

  #examine(error: unknown): void {
    const cause = origin(error)
    // XState's own error for a guard does not say where the guard failed.
    if (cause !== error) (error as Error).stack = withStackOf(cause as Error, String(error))
    const refused = this.host.refusalFor(cause)
    if (refused) this.#refused ??= { error: refused }
  }

  /** The child whose unhandled error reached the node's machine. `hasRun` is true if its own code threw, not a stub. */
  sourceOf({
    status,
    error,
  }: AnyMachineSnapshot): { path: string; id: string; hasRun: boolean; isRethrown: boolean } | undefined {
    if (status !== 'error') return undefined
    const failed = this.#failed.filter(([, own]) => own === error)
    const child = failed.at(0)?.[0]
    const isRethrown = failed.some(([{ actor }]) => !this.withoutHandler.includes(actor._parent as object))
    return child && { path: child.ref.$actor, id: child.actor.id, hasRun: child.logic.runs !== undefined, isRethrown }
  }

  /**
   * Passes an event on if it goes to a child.
   *
   * @returns the event as it goes on to the node's own machine or to others; `undefined` if nothing is left to do
   */
  relayed(source: object | undefined, target: object, given: EventObject): EventObject | undefined {
    const sender = this.of(source)
    if (sender && given.type.startsWith('xstate.error.actor.')) {
      const { error } = given as EventObject & { readonly error: unknown }
      this.#examine(error)
      this.#failed.push([sender, error])
    }
    if (++this.relays > maxRelays) {
      this.#refused ??= {
        error: bug(new ImpureError(`it does not stop: its actors go on sending "${given.type}".`)),
      }
    }
    if (this.#refused) return undefined
    const isEnd = sender && given.type.startsWith('xstate.done.actor.')
    const event = isEnd ? withGuardedOutput(sender.logic, given, (error) => this.refuse(error)) : given
    const receiver = this.of(target)
    if (!receiver) return event
    if (phaseOf(receiver) !== 'stopped') receiver.actor._send(event)
    return undefined
  }

  /** Recreates live actors from a stored tree. @returns the snapshot of the node's own machine, with these actors */
  restore(snapshot: AnyMachineSnapshot, { actors, children, systemIds = [] }: Tree): AnyMachineSnapshot {
    const Actor = this.logics.Actor as NonNullable<Logics['Actor']>
    for (const state of actors) {
      this.#restoring = state
      const { source, src } = this.logics.at(state.logic)
      // The constructor calls `adopt`. The real snapshot is set below, once all refs can be resolved.
      new Actor(source, { id: state.ref.id, src, parent: this.at(state.parent)?.actor ?? this.host.self, snapshot: {} })
    }
    this.#restoring = undefined
    // A Map keeps the place of a key whose value is replaced.
    for (const systemId of systemIds) this.registered.set(systemId, this.host.self)
    const byId = (stored: StoredChildren) => Object.fromEntries(this.live(stored))
    for (const { ref, snapshot, chart, phase, systemId } of actors) {
      const { actor, logic } = this.at(ref.$actor) as Child
      const own = this.live(snapshot) as AnyMachineSnapshot
      actor._snapshot = chart ? { ...logic.charts.get(chart.key), ...own, children: byId(chart.children) } : own
      actor._processingStatus = phases.indexOf(phase)
      if (phase === 'running') actor.mailbox.start()
      actor.systemId = systemId
      if (systemId !== undefined) this.registered.set(systemId, actor)
    }
    const { context, output, error } = snapshot
    return { ...snapshot, ...this.live({ context, output, error }), children: byId(children) } as AnyMachineSnapshot
  }

  /** Not a handler, which gets only copies of data. That saves searching its long histories in each step. */
  get mayHoldRefs(): boolean {
    return !kindOf(this.host.machine).isReplayed
  }

  /** Replaces the refs in a stored value with live actors. */
  live<T>(value: T): T {
    if (!this.mayHoldRefs) return value
    const actorFor = (part: object): object | undefined => {
      if (!isStoredRef(part)) return undefined
      const actor = part.$actor === '' ? this.host.self : this.at(part.$actor)?.actor
      if (actor) return actor
      throw new ImpureError(`the ref of the actor "${part.$actor}" belongs to no child of this node: pass on its id.`)
    }
    return exchanged(value, actorFor, this.#live)
  }

  /** Like {@link live}, for timers whose events may share objects with a context. */
  liveTimers(timers: readonly Pending[]): Pending[] {
    return timers.map(({ timer, from }) => ({
      timer: timer.outcome ? timer : { ...timer, event: this.live(timer.event) },
      from,
    }))
  }

  /** Takes over an actor that is being constructed, before its logic has done anything. */
  adopt(actor: LiveActor): void {
    this.logics.Actor ??= actor.constructor as Logics['Actor']
    if (this.all.length === maxActors) {
      this.refuse(
        new ImpureError(
          `it does not stop, or has too many children: one step has more than ${number(maxActors)} actors.`,
        ),
      )
    }
    const parent = this.of(actor._parent)
    const child = this.#restoring ? this.#restored(actor, parent, this.#restoring) : this.#made(actor, parent)
    this.all.push(child)
    this.#byActor.set(actor, child)
    this.#byPath.set(child.ref.$actor, child)
    actor.logic = this.#runnable(child)
    this.#connect(child)
  }

  #restored(actor: LiveActor, parent: Child | undefined, state: ActorState): Child {
    const { ref, bound, sessionId, call, mayStillSend, syncsSnapshot = false } = state
    const logic = this.logics.at(state.logic)
    return { actor, logic, parent, ref, label: undefined, bound, syncsSnapshot, sessionId, call, mayStillSend }
  }

  #made(actor: LiveActor, parent: Child | undefined): Child {
    const started = originOf(actor, parent ? (parent.logic.runs as AnyStateMachine) : this.host.machine)
    const logic = this.logics.of(started, parent?.logic)
    const { max, sends } = logic.options ?? {}
    const sessionId = actor.options.id === undefined ? this.host.names.next('x:') : undefined
    if (sessionId !== undefined) actor.id = sessionId
    const name = logic.name.slice(parent ? parent.logic.name.length + 1 : 0)
    const label = started.id ?? (started.state === undefined ? `${name} ${actor.id}` : name)
    return {
      actor,
      logic,
      parent,
      ref: { $actor: freePath(parent, label, (path) => this.#byPath.has(path)), id: actor.id },
      label,
      bound: started.state === undefined ? (declaredMaxOf(logic) ?? maxSpawned) : undefined,
      syncsSnapshot: Boolean(actor._syncSnapshot),
      sessionId,
      call: undefined,
      mayStillSend: sends ? max : undefined,
    }
  }

  #runnable(child: Child): object {
    const { runs } = child.logic
    if (!runs) {
      const isActor = (part: object) => part === this.host.self || this.of(part) !== undefined
      const receive = (event: EventObject) => this.host.observe(withoutFunctions(event, isActor))
      return standInLogic(child.logic, { start: () => this.#start(child), receive })
    }
    return {
      config: runs.config,
      start: runs.start?.bind(runs),
      transition: runs.transition.bind(runs),
      getInitialSnapshot: (...args: Parameters<AnyActorLogic['getInitialSnapshot']>) => {
        const snapshot = runs.getInitialSnapshot(...args)
        if (snapshot.status === 'error') this.#examine(snapshot.error)
        return snapshot
      },
    }
  }

  /** Hooks an actor up to the node, so that the step records what the actor does. */
  #connect(child: Child): void {
    const { host } = this
    const { actor, ref } = child
    const scope = actor._actorScope
    const sessionId = { get: () => (child.sessionId ??= host.names.next('x:')), enumerable: true }
    Object.defineProperty(actor, 'sessionId', sessionId)
    Object.defineProperty(scope, 'sessionId', sessionId)
    scope.id = actor.id
    scope.emit = host.observe
    scope.actionExecutor = (action) => {
      const execute = () => host.execute(action as Action, child)
      if (phaseOf(child) === 'running') execute()
      else scope.defer(execute)
    }
    // Forward snapshots ourselves: XState subscribes when it starts an actor, and a restored actor is never started.
    actor._syncSnapshot = false
    if (child.syncsSnapshot) {
      const next = (snapshot: AnyMachineSnapshot) => {
        const event = { type: `xstate.snapshot.${actor.id}`, snapshot }
        try {
          if (snapshot.status === 'active') host.relay(actor, actor._parent, event)
        } catch (error) {
          // XState would throw the error of an observer later, outside the step.
          this.#refused ??= { error }
        }
      }
      actor.subscribe({ next, error() {} })
    }
    actor.getSnapshot = () => {
      const { _snapshot: snapshot } = actor
      return snapshot?.status === 'done'
        ? withGuardedOutput(child.logic, snapshot, (error) => this.refuse(error))
        : snapshot
    }
    actor.subscribe = actor.on = () => {
      throw new ImpureError(
        `a listener on the actor "${ref.$actor}" cannot be part of a state. Use onSnapshot, or let the actor send events.`,
      )
    }
  }

  /** Starts an actor whose body never runs. */
  #start(child: Child): void {
    const { actor, logic } = child
    const { input } = actor.options
    const calls = logic.options?.calls
    if (calls !== undefined) {
      const to = typeof calls === 'function' ? declaredBy(`actors.${logic.name}.calls`, () => calls({ input })) : calls
      child.call = { to, number: this.host.names.takeCallNumber() }
      const name = logic.callName.slice(logic.callName.lastIndexOf('.') + 1)
      const request = requestOf(name, input, child.call.number)
      const { type } = request
      if (type !== name) this.logics.renamedCalls.set(`${name} ${type} ${to}`, { name, type, to })
      this.host.send(to, request)
    }
    outcomesOf(logic, input).forEach((event, index) => {
      this.setOutcome(child, { type: 'xstate.relay', source: actor, target: actor, event, index })
    })
  }

  /** Schedules one possible outcome of an actor, such as "resolves", as a timer. */
  setOutcome({ ref: { $actor: owner }, logic }: Child, event: Relay<object>): void {
    const { outcome } = event.event as OutcomeEvent
    this.host.setTimer({
      id: idAmongAll(owner, `${event.index}`),
      owner,
      outcome,
      event,
      delay: delayOf(logic, outcome),
    })
  }

  /**
   * Timer for a delayed event that a child sends, or that goes to a child.
   *
   * @param target `undefined` for the parent outside the model
   */
  timerOf(source: object, target: object | undefined, timer: Timer): Timer {
    const child = this.of(source)
    const name = timerName(timer, (child?.logic.runs as AnyStateMachine | undefined) ?? this.host.machine)
    const owner = child?.ref.$actor
    const id = owner === undefined || timer.id === undefined ? timer.id : idAmongAll(owner, timer.id)
    if (timer.to !== undefined) return { ...timer, id, owner, name: `${child?.logic.name}: ${name}` }
    const event: Relay<object> = { type: 'xstate.relay', source, target, event: timer.event, name }
    return { ...timer, id, owner, event }
  }
}

/** With `sends`, the option `max` limits events instead of actors. */
const declaredMaxOf = ({ options }: Logic): number | undefined => (options?.sends ? undefined : options?.max)

/** Does a node have more live children than a `max` that the protocol itself declares? */
export const exceedsDeclaredMax = (snapshot: AnyMachineSnapshot | undefined, logics: Logics): boolean =>
  actorsBeyondBound(snapshot, ({ logic }) => declaredMaxOf(logics.at(logic)) !== undefined) !== undefined

/** The kind of spawned actor that exceeds a `max` which nobody has declared. */
export const actorsBeyondDefault = (snapshot: AnyMachineSnapshot | undefined, logics: Logics) =>
  actorsBeyondBound(snapshot, ({ logic }) => declaredMaxOf(logics.at(logic)) === undefined)

/** @param machine machine of the actor's parent */
function originOf({ logic, src, options }: LiveActor, machine: AnyStateMachine): Origin {
  const invokes = ({ src: invoked, id }: { src: unknown; id: string }) => invoked === src && id === options.id
  const state = stateNodes(machine.root).find(({ invoke }) => invoke.some(invokes))
  const isGenerated = state !== undefined && options.id === `${state.invoke.findIndex(invokes)}.${state.id}`
  return {
    logic: logic as AnyActorLogic,
    src: typeof src === 'string' && !src.startsWith('xstate.invoke.') ? src : undefined,
    id: isGenerated || options.id === undefined ? undefined : String(options.id),
    state: state?.key,
  }
}

/** The message with which a promise calls another node. */
function requestOf(type: string, input: unknown, $call: number): EventObject {
  const isRecord = typeof input === 'object' && input !== null && Object.getPrototypeOf(input) === Object.prototype
  const fields = isRecord ? input : input === undefined ? {} : { input }
  return { type, ...fields, $call } as EventObject
}

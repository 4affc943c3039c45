/**
 * The local step: everything that a node's machine does on one event until it has nothing more to do, with its effects
 * in order. XState's public function `transition()` builds a whole actor for each call. Here, one scope serves all
 * steps of a node. It does the same as XState's `Actor`: effects wait until the macrostep is over, and then the machine
 * takes the events in its mailbox. Its children are real actors: see children.ts.
 */

import type { AnyActorScope, AnyMachineSnapshot, AnyStateMachine, EventObject } from 'xstate'
import { about } from '../../../../protocols/model/errorSubject.js'
import { isSync, type NodeId, type NodeInput } from '../../../../protocols/model/index.js'
import {
  bug,
  countRefusals,
  endHeeding,
  firstRefusal,
  heedingRefusals,
  startHeeding,
  unlessRefused,
} from '../../../../protocols/model/refusal.js'
import { withLast } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { workDone } from '../../../common/util/workDone.js'
import { clockStart } from '../../../common/wording/times.js'
import { type EffectRules, rulesOf } from '../../confinement/effects/effectRules.js'
import { noteIfLate } from '../../confinement/effects/lateEvents.js'
import { isSkipped } from '../../confinement/effects/skipped.js'
import type { AnyTransition } from '../../confinement/effects/stateNodes.js'
import { itemsIn, withoutItems } from '../../confinement/effects/storedItems.js'
import { EndlessCall } from '../../confinement/endlessCalls.js'
import { takeWritesBack } from '../../confinement/outside/machines.js'
import { Substitutions } from '../../confinement/substitutions.js'
import { asUserCode } from '../../confinement/timeouts.js'
import { Changes } from '../../confinement/values/inPlace/changes.js'
import { faithfulCopyOf } from '../../confinement/values/inPlace/copies.js'
import { type InPlace, lendBytes } from '../../confinement/values/inPlace/inPlace.js'
import { checkWrites, takeWrite } from '../../confinement/values/inPlace/traps.js'
import { mayHoldBytes } from '../../confinement/values/instances/classes.js'
import { given } from '../../confinement/values/instances/opaque.js'
import { showClock } from '../../confinement/values/nodeClock.js'
import { ImpureError } from '../../confinement/values/purity.js'
import { nextRun, running } from '../../confinement/values/running.js'
import { noteSeparateOutcome, type StepInput, withAliasing, withCopies } from '../actors/changeable.js'
import { type Child, type LiveActor, phases } from '../actors/child.js'
import { Logics } from '../actors/logics.js'
import { floorsIn, Names, withoutFloors } from '../actors/names.js'
import { asNode, misaddressed, standIn } from '../actors/peers.js'
import { routed } from '../actors/routing.js'
import { stored } from '../actors/storing.js'
import { type Effect, NodeSystem } from '../actors/system.js'
import { treeOf } from '../actors/tree.js'
import { withSameChoices } from '../choices/tape.js'
import { durableAliasingIn, withoutAliasing } from '../environment/durableAliases.js'
import type { SavePoint } from '../environment/storage.js'
import { IdDecisions } from '../ids/idDecisions.js'
import type { Substitute } from '../ids/nodeIds.js'
import { type NodeOptions, NodeSources } from '../ids/nodeSources.js'
import type { OtherIds } from '../ids/otherIds.js'
import { afterTheEnd, type Pending, type Timer } from '../timers/timers.js'
import { isGuardTrue } from './chart/guards.js'
import { type Host, type Macrosteps, macrostepsOf } from './chart/macrosteps.js'
import { checkDelay } from './delays.js'
import { EndlessStep, endlessReason } from './endlessStep.js'
import { dataIn, unsortedResultOf, withIdFloor } from './idFloor.js'
import type { LocalStep } from './localStep.js'
import { isRefusal, onlyNodes, origin, repeatedFailure } from './machineError.js'
import { type Action, runAction } from './runAction.js'

/** Whoever lets a step change its data in place. */
export interface Owner {
  /** An object that stands for a context as it is now, although the step may go on to change it. */
  lasting(context: object): object
  /** Is called before the data is searched for actors. */
  mark(): void
}

/** The node as its own machine sees it. */
interface Self {
  readonly id: NodeId
  system: unknown
  /** Durable keys that survived a crash. The machine starts with them. */
  durable: object | undefined
  /** Gives the node its own copy of the initial context, if it needs one. */
  owned(fresh: object): object
  /** Receiver of `sendParent`. */
  _parent: object | undefined
  /** Read by XState's `stopChild`, which fails after the macrostep for a running actor, and at once for any other. */
  _processingStatus: number
  getSnapshot(): AnyMachineSnapshot
  send(event: EventObject): void
}

const [runningPhase, stoppedPhase] = [phases.indexOf('running'), phases.indexOf('stopped')]

/** Runs the steps of one node. It is not re-entrant, because no step runs inside another one. */
export class LocalStepper {
  readonly names: Names
  readonly substitutions = new Substitutions()
  readonly #scope: AnyActorScope
  readonly #self: Self
  readonly #system: NodeSystem
  readonly #rules: EffectRules
  /** Only for the nodes of a model. */
  readonly #compiled: Macrosteps | undefined
  readonly #host: Host
  readonly #sources: NodeSources | undefined
  #idDecisions: IdDecisions | undefined
  /** Last complete snapshot. The machine can read it through `self`. */
  #snapshot: AnyMachineSnapshot | undefined
  /** The node's data at the start of the step. */
  #held: unknown
  /** Effects that wait for the end of the macrostep. */
  #deferred: (Effect | (() => void))[] = []
  /** Events that wait for the machine: from itself, or from its children. */
  #mailbox: EventObject[] = []
  /** True while only children are running. The machine then processes an event immediately. */
  #isIdle = false
  #owner: Owner | undefined
  #synced: object | undefined
  #savePoints: SavePoint[] | undefined
  /** The time on the node's clock before a step, or a message that explains why it has no clock. */
  time: number | string = clockStart

  /**
   * @param machine machine from `prepareMachine`
   * @param ids ids of all nodes of the protocol, which `system.get(id)` can find
   * @param logics the actors of the node's role. Without them, the machine may have no children, and its errors are thrown.
   * @param inPlace without it, the machine may not change its context in place
   * @param role without it, the machine gets neither ids nor random numbers
   */
  constructor(
    readonly machine: AnyStateMachine,
    readonly node: NodeInput,
    readonly ids: readonly NodeId[],
    readonly logics?: Logics,
    readonly inPlace?: InPlace,
    role?: NodeOptions,
  ) {
    const self: Self = asNode({
      // Not after the spread: V8 would give each node's `self` a hidden class of its own.
      durable: undefined,
      ...standIn(node.id, 'a machine changes only by events, and ends in a final state'),
      // XState reads the system from `self` when a machine spawns an actor.
      system: undefined,
      owned: (fresh) => inPlace?.ownedContext(fresh) ?? fresh,
      _parent: undefined,
      getSnapshot: () => {
        if (!this.#snapshot) throw new Error("Snapshot can't be read while the actor initializes itself")
        return this.#snapshot
      },
      send: (event) => {
        if (!this.#isLate(event)) this.#receive(event)
      },
    })
    const own = logics ?? new Logics({}, undefined, (child) => child)
    this.#self = self
    this.names = new Names(own.prefixes, () => this.#held)
    this.#sources = role && new NodeSources(role, this.names, ids.indexOf(node.id), ids.length, this.substitutions)
    const root = {
      self,
      peers: node.peers,
      machine,
      names: this.names,
      substitutions: this.substitutions,
      // A placeholder: the child gets its real ids in `Children.adopt`.
      bookId: logics ? () => '' : refuseActor,
      execute: (action: Action, child: Child) => this.#executeIn(child, action),
      isLate: (event: EventObject) => this.#isLate(event),
      refusalFor: (error: unknown) => this.#refusalFor(error),
    }
    this.#system = new NodeSystem(root, ids, own)
    self.system = this.#system.system
    self._parent = this.#system.parent
    this.#rules = rulesOf(machine)
    this.#scope = {
      self,
      id: node.id,
      sessionId: node.id,
      logger() {},
      defer: (effect: () => void) => {
        this.#deferred = withLast(this.#deferred, effect)
      },
      emit: (event: EventObject) => this.#system.observed.push(event),
      system: self.system,
      stopChild: (child: LiveActor) => {
        if (child._parent === self) child._stop()
        else throw new Error(`Cannot stop child actor ${child.id} of ${node.id} because it is not a child`)
      },
      actionExecutor: (action: Action) => {
        const { type, params } = action
        if (type === 'xstate.raise' || type === 'xstate.sendTo') checkDelay(this.machine, params as never)
        // Actions of the initial state wait until the first snapshot is complete.
        if (this.#snapshot) this.#execute(action)
        else this.#deferred.push(() => this.#execute(action))
      },
    } as unknown as AnyActorScope
    this.#compiled = logics && macrostepsOf(machine)
    this.#host = { scope: this.#scope, system: this.#system, defer: this.#scope.defer as never }
  }

  /** Context with which the machine starts, before any entry action. */
  freshContext(input: unknown, survived: object | undefined): object {
    const { context } = this.machine.config
    this.#prepareStart(survived)
    showClock(this.time, this.#sources)
    // A fake `spawn` is enough, because this context is only displayed or compared with the durable keys.
    const spawn = (src: unknown, { id = typeof src === 'string' ? src : 'child' } = {}) => ({ $actor: id, id })
    try {
      return typeof context === 'function' ? context({ input: given(input), self: this.#self, spawn } as never) : {}
    } catch (error) {
      if (!this.logics || this.#refusalFor(error)) throw error
      // Starting the machine hits the same error, and reports it.
      return {}
    }
  }

  set clockFraction(fraction: () => number) {
    if (this.#sources) this.#sources.clockFraction = fraction
  }

  get generatedIds(): NodeSources['ids'] | undefined {
    return this.#sources?.ids
  }

  #prepareStart(survived: object | undefined): void {
    const durable = withoutItems(withoutFloors(survived))
    this.#self.durable =
      durable && this.inPlace?.isOn
        ? this.inPlace.copyOfDurable(withoutAliasing(durable), durableAliasingIn(durable))
        : durable
    const items = itemsIn(survived)
    this.#held = [durable, items]
    if (this.#sources) this.#sources.items = items
    this.names.begin(floorsIn(survived))
    this.#sources?.ids.begin()
  }

  /** Starts the machine. @param survived the context keys that survived a crash */
  start(input: unknown, survived?: object): LocalStep {
    const start = (durable: object | undefined) => {
      try {
        return this.#asUserCode(() => heedingRefusals(() => this.#start(input, durable)), undefined, [input, durable])
      } catch (error) {
        const before = () => this.machine.resolveState({ value: {}, context: this.freshContext(input, durable) })
        return this.#hung(error, before, [])
      }
    }
    return this.#probingIds(undefined, survived, start)
  }

  /**
   * Takes a step, and takes it again with other ids if it meets any.
   * @param before the context before the step; `undefined` if the node starts
   */
  #probingIds<Given>(before: object | undefined, given: Given, take: (given: Given) => LocalStep): LocalStep {
    const [sources, decisions] = [this.#sources, this.#idDecisions]
    const count = decisions?.ids.count
    const step = take(given)
    const again = (substitute: Substitute) => take(substitute(given))
    const result = sources?.ids.areInUse ? withIdFloor(step, before, sources, again) : step
    if (!decisions?.areSought || step.snapshot.status === 'error') return result
    if (decisions.ids.count === count && !decisions.ids.areIn(given)) return result
    decisions.seek(unsortedResultOf(step), (substitute) => {
      const run = () => withSameChoices(() => again(substitute))
      return unsortedResultOf(sources ? sources.ids.repeating(run) : run())
    })
    return result
  }

  /** Makes the steps notice whether they decide something by these ids. */
  watchIds(ids: OtherIds): void {
    this.#idDecisions = new IdDecisions(ids, () => this.substitutions)
  }

  #start(input: unknown, survived: object | undefined): LocalStep {
    workDone.xstateRuns++
    this.#reset([])
    this.#prepareStart(survived)
    const snapshot = this.machine.getInitialSnapshot(this.#scope, given(input) as never)
    this.#snapshot = snapshot
    // XState keeps an error of the initial transition in the snapshot instead of throwing it.
    if (snapshot.status === 'error') this.#fail(snapshot.error)
    else {
      // The entry actions have not run yet, and may sync an earlier context.
      if (this.#sources?.options.syncedKeys) this.#deferred.push(() => this.#noteSavePoint(snapshot.context, false))
      else this.#noteSavePoint(snapshot.context, false)
      if (snapshot.status === 'active') this.machine.start(snapshot)
      this.#settle()
      this.#flush()
    }
    return this.#end(false)
  }

  /**
   * Runs the machine on one event until it has nothing more to do.
   * @param timers timers that are pending before the step
   * @param fired the timer whose event this is, if any
   */
  step(snapshot: AnyMachineSnapshot, event: EventObject, timers: readonly Pending[], fired?: Timer): LocalStep {
    const given = [dataIn(snapshot), event, timers, fired] as const
    return this.#probingIds(snapshot.context, given, ([data, event, timers, fired]) =>
      this.#heedingStep({ snapshot: data === given[0] ? snapshot : { ...snapshot, ...data }, event, timers }, fired),
    )
  }

  /** Like {@link step}, without the reruns in which the user's code sees other ids. */
  stepOnce(snapshot: AnyMachineSnapshot, event: EventObject): LocalStep {
    return this.#heedingStep({ snapshot, event, timers: [] }, undefined)
  }

  /** Like {@link step}, on data that the node owns. Nothing is copied, so the step may change all that it is given. */
  stepInPlace(given: StepInput, owner: Owner): LocalStep {
    this.#owner = owner
    try {
      return this.#heedingStep(given, undefined)
    } finally {
      this.#owner = undefined
    }
  }

  /** Has an event from outside an effect? Only guards run. @returns `undefined` if they cannot tell */
  can(snapshot: AnyMachineSnapshot, event: EventObject): boolean | undefined {
    if (this.inPlace!.hasWritingGuards || this.#system.logics.listens) return undefined
    this.#reset([])
    const answer = () => {
      if (this.#compiled?.serves(snapshot, event) ? this.#compiled.can(snapshot, event) : snapshot.can(event))
        return true
      return treeOf(snapshot) || hasOpenAlways(snapshot, event) ? undefined : false
    }
    // A guard that reads a child needs the live actor.
    return treeOf(snapshot)?.actors.length ? undefined : unlessThrown(() => this.#asUserCode(answer, snapshot, event))
  }

  /**
   * Is it certain that no transition takes an event from outside? Only guards run. Only a step can tell if a
   * guard has an effect, or if the protocol has generated ids.
   *
   * @param snapshot has no children
   */
  refuses(snapshot: AnyMachineSnapshot, event: EventObject): boolean {
    const [sources, refusals] = [this.#sources!, countRefusals()]
    if (this.#system.logics.listens) return false
    this.#reset(none)
    this.names.begin()
    sources.items = undefined
    const isTaken = () =>
      (this.#compiled!.serves(snapshot, event)
        ? this.#compiled!.selects(snapshot, event)
        : this.machine.getTransitionData(snapshot as never, event).length > 0) || hasOpenAlways(snapshot, event)
    const isRefused = unlessThrown(() => this.#asUserCode(isTaken, snapshot, event)) === false
    const isPlain = !takeWrite() && countRefusals() === refusals && !sources.items && running.clockTurned === 0
    return isRefused && isPlain && !this.#idDecisions?.ids.count && this.names.areUnused
  }

  /** Not if ids or children are in use, because a step then looks for them in the whole context. */
  get mayRunOnDrafts(): boolean {
    const { recordsAliases, needsCopies } = this.inPlace!
    const hasIds = Boolean(this.#idDecisions?.ids.count) || this.names.prefixes.size > 0
    return recordsAliases && !needsCopies && !hasIds && !this.#system.logics.areUsed
  }

  /** @param more what the work depends on, besides the snapshot */
  #asUserCode<T>(work: () => T, snapshot: AnyMachineSnapshot | undefined, more: object): T {
    const inputs = () => [snapshot && [snapshot.value, dataIn(snapshot)], more, this.time]
    return asUserCode(work, { machine: this.machine, node: this.node.id, inputs })
  }

  #heedingStep(given: StepInput, fired: Timer | undefined): LocalStep {
    try {
      return this.#asUserCode(() => this.#heeding(given, fired), given.snapshot, [given.event, given.timers])
    } catch (error) {
      return this.#hung(error, () => given.snapshot, given.timers)
    }
  }

  #heeding(given: StepInput, fired: Timer | undefined): LocalStep {
    const level = startHeeding()
    try {
      return unlessRefused(this.#step(given, fired))
    } catch (error) {
      throw firstRefusal() ?? error
    } finally {
      endHeeding(level)
    }
  }

  #step(given: StepInput, fired: Timer | undefined): LocalStep {
    workDone.xstateRuns++
    this.#reset(given.timers)
    this.#held = [given.snapshot.context, treeOf(given.snapshot), given.event, given.timers]
    const changes = this.#isOnCopies ? new Changes() : undefined
    const { snapshot, event, timers } = changes ? withCopies(this.inPlace!, given, fired, changes) : given
    if (this.inPlace?.isOn) noteSeparateOutcome(event, this.substitutions)
    const { children, logics } = this.#system
    const tree = treeOf(snapshot)
    this.names.begin(tree?.floors)
    if (this.#sources) this.#sources.items = tree?.items
    this.#sources?.ids.begin()
    this.#snapshot = tree ? children.restore(snapshot, tree) : snapshot
    if (timers !== given.timers) this.#system.timers = tree ? children.liveTimers(timers) : [...timers]
    if (snapshot.status !== 'active') this.#self._processingStatus = stoppedPhase
    this.#system.event = event
    this.#isIdle = true
    const isRouted = logics.areUsed && routed(children, event, this.ids, this.#sources?.options.connected)
    this.#isIdle = false
    // A call that a broken connection has failed may have ended the machine.
    const hasEnded = snapshot.status === 'active' && this.#snapshot?.status !== 'active'
    if (!isRouted && !hasEnded) {
      this.#take(tree ? children.live(event) : event)
      this.#flush()
    }
    return this.#end(tree !== undefined, changes)
  }

  get #cannotReplay(): boolean {
    return this.#system.logics.areUsed || this.inPlace?.isOn === true
  }

  /**
   * Runs the user's functions of a step in the scope of the node, for advice.
   *
   * @param work runs the user's functions, and returns the context after the step
   * @returns false if there is none, or if the machine sends an event to itself or adjusts its clock
   * @throws Error if `work` reads the node's snapshot
   */
  retraces(event: EventObject, work: (scope: AnyActorScope) => object | undefined): boolean {
    const system = this.#system
    if (this.#cannotReplay) return false
    this.#reset([])
    system.event = event
    const refusals = countRefusals()
    if (!asUserCode(() => work(this.#scope))) return false
    this.#runDeferred()
    checkWrites()
    if (countRefusals() !== refusals) return false
    system.checkOutsiders()
    return this.#mailbox.length === 0 && running.clockTurned === 0 && !system.logics.areUsed
  }

  #reset(timers: readonly Pending[]) {
    // A model may outlive its check, as that of the explorer does.
    if (this.#sources?.options.protocol) takeWritesBack(this.#sources.options.protocol)
    nextRun()
    takeWrite()
    showClock(this.time, this.#sources)
    this.#system.reset(timers)
    this.#snapshot = undefined
    this.#isIdle = false
    this.#self._processingStatus = runningPhase
    if (this.#deferred.length > 0) this.#deferred = []
    if (this.#mailbox.length > 0) this.#mailbox = []
    this.#synced = undefined
    if (this.#sources?.options.notesSavePoints) this.#savePoints = []
  }

  #isLate(event: EventObject): boolean {
    return noteIfLate(event, this.#rules.protocol, this.#rules.role)
  }

  #receive(event: EventObject): void {
    this.#mailbox.push(event)
    if (!this.#isIdle) return
    this.#isIdle = false
    this.#flush()
    this.#isIdle = true
  }

  /** Runs a macrostep for each event in the mailbox, including events that arrive in the meantime. */
  #flush(): void {
    const { children } = this.#system
    for (let taken = 0; taken < this.#mailbox.length && this.#snapshot?.status === 'active'; taken++) {
      // Events between a machine and its children have a limit of their own.
      children.throwRefusal()
      if (taken >= this.#maxMicrosteps + children.relays)
        children.refuse(bug(new ImpureError(`it does not stop: ${this.#endlessReason()}`)))
      this.#take(this.#mailbox[taken])
    }
    if (this.#mailbox.length > 0) this.#mailbox = []
  }

  /** Runs a macrostep and its effects. */
  #take(event: EventObject): void {
    this.#system.event = event
    try {
      this.#snapshot = this.#compiled?.serves(this.#snapshot!, event)
        ? this.#compiled.take(this.#host, this.#snapshot!, event)
        : (this.machine.transition(this.#snapshot as never, event, this.#scope as never) as never)
    } catch (error) {
      this.#fail(error)
      return
    }
    this.#noteSavePoint((this.#snapshot as AnyMachineSnapshot).context, false)
    this.#settle()
  }

  #noteSavePoint(current: object, isSync: boolean): void {
    if (!this.#savePoints || (!isSync && this.#sources!.options.onlyAtSyncs)) return
    const { sent, observed } = this.#system
    const context = isSync ? this.#synced! : this.#lasting(current)
    this.#savePoints.push({ context, isSync, sent: sent.length, observed: observed.length })
  }

  #lasting(context: object): object {
    if (this.#owner) return this.#owner.lasting(context)
    return this.#isOnCopies ? faithfulCopyOf(context, (part) => this.inPlace!.isConstant(part)) : context
  }

  get #isOnCopies(): boolean {
    return this.inPlace?.isOn === true && !this.#owner
  }

  #sync(context: object): void {
    this.#synced = this.#lasting(context)
    this.#noteSavePoint(context, true)
    const { syncedKeys, survivingKeys, isGenerated } = this.#sources?.options ?? {}
    if (!syncedKeys || !survivingKeys?.length || isGenerated || this.#deferred.length === 0) return
    // The sends that are written before this sync are still deferred, so they have run when this effect does.
    const earlier = this.#system.sent.length
    this.#deferred.push(() => {
      for (const { event } of this.#system.sent.slice(earlier))
        this.substitutions.note({ kind: 'sentAfterSync', names: [event.type] })
    })
  }

  #settle(): void {
    try {
      this.#runDeferred()
    } catch (error) {
      this.#fail(error)
    }
    if (this.#snapshot?.status !== 'active') this.#stop()
  }

  #stop(): void {
    this.#system.timers = afterTheEnd(this.#system.timers)
    this.#self._processingStatus = stoppedPhase
  }

  /** The machine has thrown an error. As in XState, it keeps its last complete snapshot, and its children go on. */
  #fail(thrown: unknown): void {
    const system = this.#system
    const error = origin(thrown)
    const refused = this.#refusalFor(error)
    if (refused || !this.logics) system.children.refuse(refused ?? error)
    this.#snapshot = { ...this.#snapshot, status: 'error', error } as AnyMachineSnapshot
    this.#deferred = []
    this.#stop()
    system.handled = true
  }

  #end(hadTree: boolean, changes?: Changes): LocalStep {
    const step = this.#result(hadTree)
    if (!this.inPlace || !this.#isOnCopies) return step
    const { reads } = this.inPlace
    // The text of an error, the analysis of a skipped action, and children could all tell a draft from a copy.
    if (reads && (step.snapshot.status === 'error' || step.observed.some(isSkipped) || this.#system.logics.areUsed))
      reads.needsCopies = true
    if (reads?.needsCopies) throw new Error('The step needs a real copy of its context.')
    const snapshot = withAliasing(this.inPlace, step, changes)
    if (this.inPlace.getter) this.substitutions.note({ kind: 'fixedGetters', names: [this.inPlace.getter] })
    return { ...step, snapshot }
  }

  #result(hadTree: boolean): LocalStep {
    if (mayHoldBytes()) lendBytes(this.#held)
    checkWrites()
    this.#system.checkOutsiders()
    const {
      children,
      logics,
      sent,
      observed,
      timersSet,
      cancelled,
      timers,
      transitions,
      handled = false,
    } = this.#system
    children.throwRefusal()
    const snapshot = this.#snapshot as AnyMachineSnapshot
    const [synced, savePoints, turned] = [this.#synced, this.#savePoints, running.clockTurned]
    const step: LocalStep = {
      snapshot,
      sent,
      observed: kept(observed),
      timersSet: kept(timersSet),
      cancelled: kept(cancelled),
      timers: kept(timers),
      transitions,
      handled,
      synced,
      savePoints,
      turned,
    }
    if (!logics.areUsed) return step
    const { dropsAnswer } = children
    this.#owner?.mark()
    return {
      ...step,
      ...stored(children, step, hadTree, this.#sources?.items),
      failedChild: children.sourceOf(snapshot),
      dropsAnswer,
    }
  }

  #runDeferred(): void {
    // Effects can add further effects.
    for (let i = 0; i < this.#deferred.length; i++) {
      const effect = this.#deferred[i]
      if (typeof effect === 'function') effect()
      else this.#system.perform(effect)
    }
    if (this.#deferred.length > 0) this.#deferred = []
  }

  #execute(action: Action): void {
    if (isSync(action.exec)) this.#sync(action.info.context)
    runAction(action, this.#rules, this.#system.observed, this.substitutions)
  }

  #executeIn({ logic }: Child, action: Action): void {
    const { type, params, exec } = action
    if (type === 'xstate.raise' || type === 'xstate.sendTo') checkDelay(logic.runs as AnyStateMachine, params as never)
    if (isSync(exec))
      throw about(new ImpureError("sync() writes the context of the node's own machine: call it there."), {
        call: 'sync',
      })
    runAction(action, this.#rules, this.#system.observed, this.substitutions)
  }

  get #maxMicrosteps(): number {
    return this.machine.options.maxIterations as number
  }

  /** The error that aborts the check; `undefined` if the real program would throw too, so the model handles it. */
  #refusalFor(error: unknown): unknown {
    if (isRefusal(error)) return error
    if (!(error instanceof Error)) return undefined
    if (error.message.startsWith('Infinite loop detected')) return bug(new EndlessStep(this.#endlessReason()))
    return misaddressed(error, this.ids) ?? repeatedFailure(error)
  }

  #endlessReason(): string {
    return endlessReason(this.#maxMicrosteps, this.#system.transitions)
  }

  /**
   * Stops the node, if `error` is an endless step. That step never ends, so it has no effects.
   * @throws any other error
   */
  #hung(error: unknown, before: () => AnyMachineSnapshot, timers: readonly Pending[]): LocalStep {
    if (!(error instanceof EndlessStep || error instanceof EndlessCall) || !this.logics) throw error
    const transitions = [...new Set(this.#system.transitions)]
    this.#reset(timers)
    return {
      snapshot: { ...before(), status: 'error', error: error.failure } as AnyMachineSnapshot,
      sent: [],
      observed: [],
      timersSet: [],
      timers: kept(afterTheEnd(this.#system.timers)),
      transitions,
      handled: true,
      synced: undefined,
      savePoints: this.#savePoints,
      turned: 0,
    }
  }
}

const none: readonly never[] = []

/** The next step may fill an empty list of the system. */
const kept = <T>(list: readonly T[]): readonly T[] => (list.length > 0 ? list : none)

/** XState tries eventless transitions after every event. */
function hasOpenAlways(snapshot: AnyMachineSnapshot, event: EventObject): boolean {
  const isOpen = ({ guard }: AnyTransition) => !guard || isGuardTrue(guard, snapshot, event)
  return snapshot._nodes.some(({ always }) => always?.some(isOpen))
}

function refuseActor(): never {
  throw new ImpureError(`it spawns an actor. ${onlyNodes}`)
}

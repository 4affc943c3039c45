/**
 * The local step: everything that a node's machine does on one event until it has nothing more to do, with its effects
 * in order. XState's public function `transition()` builds a whole actor for each call. Here, one scope serves all
 * steps of a node. It does the same as XState's `Actor`: effects wait until the macrostep is over, and then the machine
 * takes the events that it has sent to itself.
 */

import type { AnyActorScope, AnyMachineSnapshot, AnyStateMachine, EventObject } from 'xstate'
import { isSync, type NodeId, type NodeInput, orderOf } from '../../../protocols/model/index.js'
import { number } from '../../wire/text/amounts.js'
import { clockStart } from '../../wire/text/times.js'
import { transitionText } from '../coverage.js'
import { clockTurned, showClock } from '../timers/nodeClock.js'
import { afterTheEnd, cancelTimer, type Pending, setTimer, type Timer } from '../timers/timers.js'
import { nextRun } from '../values/identity/lasting.js'
import { ImpureError } from '../values/purity.js'
import { checkDelay } from './delays.js'
import { type Action, runAction } from './runAction.js'
import type { AnyTransition } from './stateNode.js'

/** A message that a step sends. The network adds the sender. */
export interface Sending {
  readonly to: NodeId
  readonly event: EventObject
}

/** Effects of a local step, apart from the new snapshot. All lists are in order. */
export interface Effects {
  readonly sent: Sending[]
  readonly observed: EventObject[]
  readonly timersSet: Timer[]
  /** Timers that are pending after the step. */
  readonly timers: readonly Pending[]
  readonly transitions: AnyTransition[]
  /**
   * True if a transition was enabled for the event itself. As in XState's `can`, a transition without target and
   * actions does not count.
   */
  readonly handled: boolean
}

/** Result of a step. */
export interface LocalStep extends Effects {
  readonly snapshot: AnyMachineSnapshot
  /** Context at the last `sync()` of the step; `undefined` if the step has none. */
  readonly synced: object | undefined
  /** By how much the machine has turned its clock, in microseconds. */
  readonly turned: number
}

/** Parts of a step that depend on the functions of the author. Its course determines the other parts. */
export type Retraced = Pick<LocalStep, 'sent' | 'observed' | 'timersSet' | 'timers'> & { readonly context: object }

/** The node as its own machine sees it. */
interface Self {
  readonly id: NodeId
  system: unknown
  /** Durable keys that survived a crash. The machine starts with them. */
  durable: object | undefined
  getSnapshot(): AnyMachineSnapshot
  send(event: EventObject): void
}

/** Runs the steps of one node. It is not re-entrant, because no step runs inside another one. */
export class LocalStepper {
  readonly #scope: AnyActorScope
  readonly #self: Self
  /** Last complete snapshot. The machine can read it through `self`. */
  #snapshot: AnyMachineSnapshot | undefined
  /** Effects that wait for the end of the macrostep. */
  #deferred: (() => void)[] = []
  /** Events that the machine has sent to itself. */
  #mailbox: EventObject[] = []
  #event: EventObject | undefined
  #sent: Sending[] = []
  #observed: EventObject[] = []
  #timersSet: Timer[] = []
  #timers: Pending[] = []
  #transitions: AnyTransition[] = []
  #handled: boolean | undefined
  #synced: object | undefined
  /** Time on the clock of the node before a step; a text says why the machine has no clock. */
  time: number | string = clockStart

  /**
   * @param machine machine from `prepareMachine`
   * @param ids ids of all nodes of the protocol, which `system.get(id)` can find
   */
  constructor(
    readonly machine: AnyStateMachine,
    readonly node: NodeInput,
    readonly ids: readonly NodeId[],
  ) {
    const peers = new Map<NodeId, object>()
    const self: Self = {
      ...standIn(node.id, 'a machine changes only by events, and ends in a final state'),
      // XState reads the system from `self` when a machine spawns an actor. The system refuses it.
      system: undefined,
      durable: undefined,
      getSnapshot: () => {
        if (!this.#snapshot) throw new Error("Snapshot can't be read while the actor initializes itself")
        return this.#snapshot
      },
      send: (event) => {
        this.#mailbox.push(event)
      },
    }
    standIns.add(self)
    peers.set(node.id, self)
    // Created on demand, because each node uses only a few of its peers.
    const peer = (id: NodeId) => {
      if (!peers.has(id) && ids.includes(id)) peers.set(id, standIn(id))
      return peers.get(id)
    }
    const set = (_: unknown, target: { id: NodeId }, event: EventObject, delay: number, id?: string) => {
      const to = target === self ? undefined : this.#receiver(target, event)
      const timer = { id: id === undefined ? undefined : String(id), event, delay, ...(to && { to }) }
      this.#timersSet.push(timer)
      setTimer(this.#timers, timer, -this.#timersSet.length)
    }
    const system = {
      get: peer,
      getAll: () => Object.fromEntries(ids.map((id) => [id, peer(id)])),
      scheduler: {
        schedule: set,
        cancel: (_: unknown, id: string) => cancelTimer(this.#timers, String(id)),
        cancelAll() {},
      },
      _relay: (_: unknown, target: { id: NodeId }, event: EventObject) => {
        const isOwn = target === self
        if (isOwn && !orderOf(event)) {
          this.#mailbox.push(event)
          return
        }
        const to = this.#receiver(target, event)
        const sent = isOwn ? { type: event.type } : event
        this.#sent.push({ to, event: sent })
      },
      _sendInspectionEvent: (event: { type: string; _transitions?: AnyTransition[] }) => {
        if (event.type !== '@xstate.microstep' || !event._transitions) return
        this.#handled ??= event._transitions.some(({ target, actions }) => target !== undefined || actions.length > 0)
        this.#transitions.push(...event._transitions)
      },
      _bookId: refuseActor,
      _register: refuseActor,
      _set: refuseActor,
      _unregister() {},
      _logger() {},
    }
    self.system = system
    this.#self = self
    this.#scope = {
      self,
      id: node.id,
      sessionId: node.id,
      logger() {},
      defer: (effect: () => void) => this.#deferred.push(effect),
      emit: (event: EventObject) => this.#observed.push(event),
      system,
      stopChild: refuseActor,
      actionExecutor: (action: Action) => {
        const { type, params } = action
        if (type === 'xstate.raise' || type === 'xstate.sendTo') checkDelay(this.machine, params as never)
        // Actions of the initial state wait until the first snapshot is complete.
        if (this.#snapshot) this.#execute(action)
        else this.#deferred.push(() => this.#execute(action))
      },
    } as unknown as AnyActorScope
  }

  /** Context with which the machine starts, before any entry action. */
  freshContext(input: unknown, durable: object | undefined): object {
    const { context } = this.machine.config
    this.#self.durable = durable
    showClock(this.time)
    return typeof context === 'function' ? context({ input, self: this.#self, spawn: refuseActor } as never) : {}
  }

  /** Starts the machine. @param durable the context keys that survived a crash */
  start(input: unknown, durable?: object): LocalStep {
    this.#reset([])
    this.#self.durable = durable
    const snapshot = this.machine.getInitialSnapshot(this.#scope, input as never)
    // XState keeps an error of the initial transition in the snapshot instead of throwing it.
    if (snapshot.status === 'error') throw this.#fault(snapshot.error)
    return this.#untilRest(snapshot)
  }

  /** @param timers timers that are pending before the step */
  step(snapshot: AnyMachineSnapshot, event: EventObject, timers: readonly Pending[]): LocalStep {
    this.#reset(timers)
    return this.#untilRest(this.#transition(snapshot, event))
  }

  /**
   * Runs `work` in the scope of the node, and collects its messages and observations.
   *
   * @param work does what a step does, and returns the context after it
   * @throws Error if `work` sets a timer, sends an event to the node itself, or reads the node's snapshot
   */
  perform<C extends object | undefined>(
    work: (scope: AnyActorScope) => C,
  ): Pick<Effects, 'sent' | 'observed'> & { readonly context: C } {
    // This runs often. So only the lists that are returned are always new.
    this.#sent = []
    this.#observed = []
    this.#snapshot = undefined
    const left = [this.#timersSet, this.#transitions, this.#timers, this.#deferred, this.#mailbox]
    if (left.some(({ length }) => length > 0)) this.#reset([])
    showClock(this.time)
    const context = work(this.#scope)
    this.#runDeferred()
    if (this.#timersSet.length > 0) throw new Error('A timer is set.')
    if (this.#mailbox.length > 0) throw new Error('It has more to do.')
    return { context, sent: this.#sent, observed: this.#observed }
  }

  /**
   * As {@link perform}, for work that runs very often. The lists of the result are valid until the next step.
   *
   * @param work gets the three other parameters, because a closure for each step would cost time
   * @returns `undefined` if `work` does, or if it sets a timer, turns the clock or sends an event to the node itself
   */
  ask<Q>(
    work: (scope: AnyActorScope, questions: Q, context: object, event: EventObject) => object | undefined,
    questions: Q,
    before: object,
    event: EventObject,
  ): (Pick<Effects, 'sent' | 'observed'> & { readonly context: object }) | undefined {
    if (this.#hasMore()) this.#reset([])
    if (this.#sent.length > 0) this.#sent = []
    if (this.#observed.length > 0) this.#observed = []
    this.#snapshot = undefined
    this.#event = event
    nextRun()
    showClock(this.time)
    const context = work(this.#scope, questions, before, event)
    if (!context) return undefined
    this.#runDeferred()
    return this.#hasMore() ? undefined : { context, sent: this.#sent, observed: this.#observed }
  }

  #hasMore(): boolean {
    return this.#deferred.length > 0 || this.#mailbox.length > 0 || this.#timersSet.length > 0 || clockTurned() !== 0
  }

  /**
   * Runs a step whose course is known.
   *
   * @param work runs the functions of the author, and returns the context after the step; `undefined` if the step takes
   *   another course
   * @returns `undefined` if the step takes another course, or if the machine sends an event to itself or turns its clock
   * @throws Error if `work` reads the node's snapshot
   */
  retrace(
    event: EventObject,
    timers: readonly Pending[],
    work: (scope: AnyActorScope) => object | undefined,
  ): Retraced | undefined {
    this.#reset(timers)
    this.#event = event
    const context = work(this.#scope)
    if (!context) return undefined
    this.#runDeferred()
    if (this.#mailbox.length > 0 || clockTurned() !== 0) return undefined
    return {
      context,
      sent: this.#sent,
      observed: this.#observed,
      timersSet: this.#timersSet,
      timers: this.#timers,
    }
  }

  #reset(timers: readonly Pending[]) {
    nextRun()
    showClock(this.time)
    this.#snapshot = undefined
    this.#event = undefined
    if (this.#deferred.length > 0) this.#deferred = []
    if (this.#mailbox.length > 0) this.#mailbox = []
    this.#sent = []
    this.#observed = []
    this.#timersSet = []
    this.#timers = timers.slice()
    this.#transitions = []
    this.#handled = undefined
    this.#synced = undefined
  }

  #transition(snapshot: AnyMachineSnapshot, event: EventObject): AnyMachineSnapshot {
    this.#snapshot = snapshot
    this.#event = event
    try {
      return this.machine.transition(snapshot, event, this.#scope as never) as AnyMachineSnapshot
    } catch (error) {
      throw this.#fault(error)
    }
  }

  /** Runs the effects of a macrostep, then the macrosteps on the events that the machine has sent to itself. */
  #untilRest(first: AnyMachineSnapshot): LocalStep {
    let snapshot = first
    for (let taken = 0; ; taken++) {
      this.#snapshot = snapshot
      this.#runDeferred()
      const event = this.#mailbox[taken]
      if (event === undefined || snapshot.status !== 'active') break
      if (taken >= this.#most) throw this.#endless()
      snapshot = this.#transition(snapshot, event)
    }
    if (Object.keys(snapshot.children).length) refuseActor()
    return {
      snapshot,
      sent: this.#sent,
      observed: this.#observed,
      timersSet: this.#timersSet,
      timers: snapshot.status === 'active' ? this.#timers : afterTheEnd(this.#timers),
      transitions: this.#transitions,
      handled: this.#handled ?? false,
      synced: this.#synced,
      turned: clockTurned(),
    }
  }

  #runDeferred(): void {
    // Effects can add further effects.
    for (let i = 0; i < this.#deferred.length; i++) this.#deferred[i]()
    if (this.#deferred.length > 0) this.#deferred = []
  }

  #execute(action: Action): void {
    if (isSync(action.exec)) this.#synced = action.info.context
    runAction(action)
  }

  get #most(): number {
    return this.machine.options.maxIterations as number
  }

  /** Replaces errors of XState whose messages do not say what to do. */
  #fault(error: unknown): unknown {
    if (!(error instanceof Error)) return error
    if (error.message.startsWith('Infinite loop detected')) return this.#endless()
    const child = /^Unable to send event to actor '(.*?)'/.exec(error.message)?.[1]
    if (child === undefined) return error
    const node = this.ids.includes(child) ? child : 'server2'
    return new Error(
      `sendTo('${child}', ...) and sendParent reach only the children and the parent of an actor, and a node has ` +
        `none. To send to a node, write send('${node}', ...).`,
    )
  }

  #endless(): Error {
    const last = this.#transitions.at(-1)
    return new Error(
      `it does not stop: one event caused more than ${number(this.#most)} microsteps` +
        `${last ? `, the last of them "${transitionText(last)}"` : ''}. ` +
        'If they do end, allow more microsteps in the machine: options: { maxIterations: 1_000_000 }.',
    )
  }

  /**
   * Id of the node that receives an event.
   *
   * @throws Error if the target is no node, or if the event names another sender
   */
  #receiver(target: { id: NodeId } | undefined, event: EventObject): NodeId {
    if (typeof target?.id !== 'string' || !standIns.has(target)) {
      throw new Error(
        `"${event.type}" is sent to something that is not a node of the protocol; use system.get(id) or send(id, ...).`,
      )
    }
    if ('from' in event && event.from !== this.node.id) this.#checkSender(event as EventObject & { from: unknown })
    return target.id
  }

  /** Refuses a field `from` that the author wrote. A forwarded message may keep the `from` of its first sender. */
  #checkSender(event: EventObject & { from: unknown }): void {
    const isPassedOn = Object.isFrozen(event) || event.from === (this.#event as { from?: unknown } | undefined)?.from
    if (event.from === undefined || (isPassedOn && this.ids.includes(event.from as NodeId))) return
    throw new Error(
      `the message "${event.type}" has its own field "from". The network writes the sender there: give your field another name.`,
    )
  }
}

const standIns = new WeakSet<object>()

/** Object that stands for a node in machines. It can receive messages. Any other use of the node throws an error. */
function standIn(id: NodeId, why = 'nodes can only send messages to each other (send, reply, sendTo)') {
  const refuse = (use: string) => () => {
    throw new ImpureError(`${use} of ${id} is not available: ${why}.`)
  }
  const uses = ['send', 'getSnapshot', 'getPersistedSnapshot', 'subscribe', 'select', 'on', 'start', 'stop']
  const actor = { id, sessionId: id, ...Object.fromEntries(uses.map((use) => [use, refuse(`${use}()`)])) }
  standIns.add(actor)
  return Object.freeze(actor)
}

function refuseActor(): never {
  throw new ImpureError(
    'invoke and spawn start actors that cannot be checked. Make the actor a node of its own, ' +
      'or turn its result into an event (an input, or a timer with after).',
  )
}

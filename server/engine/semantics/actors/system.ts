/**
 * XState's actor system for one node, and the record of what a step does through it: messages, observations, timers and
 * transitions.
 */

import type { AnyMachineSnapshot, AnyStateMachine, EventObject } from 'xstate'
import { type NodeId, orderOf } from '../../../../protocols/model/index.js'
import { bug } from '../../../../protocols/model/refusal.js'
import { withLast } from '../../../common/util/collections.js'
import { memoize } from '../../code/syntax.js'
import type { AnyTransition } from '../../confinement/effects/stateNodes.js'
import type { Substitutions } from '../../confinement/substitutions.js'
import { ImpureError } from '../../confinement/values/purity.js'
import { AlwaysCycles } from '../machine/endlessStep.js'
import { countMicrostep } from '../machine/olderXState.js'
import { afterTheEnd, cancelTimer, type Pending, setTimer, type Timer } from '../timers/timers.js'
import type { LiveActor } from './child.js'
import { Children, type Host } from './children.js'
import type { Logics } from './logics.js'
import type { Names } from './names.js'
import { asNode, checkSender, createOutsideActor, isNode, noNode, standIn, watchSnapshot } from './peers.js'
import { idAmongAll } from './relays.js'

/** A message that a step sends. The network adds the sender. */
export interface Sending {
  readonly to: NodeId
  readonly event: EventObject
  /** True if the event is a plain object that nobody else has. Its parts may be shared. */
  readonly isOwn?: boolean
}

/** What a compiled step does when its macrostep is over. A send goes to another node. */
export type Effect =
  | ({ readonly kind: 'send' } & Sending)
  | { readonly kind: 'emit'; readonly event: EventObject }
  | { readonly kind: 'timer'; readonly id: unknown; readonly event: EventObject; readonly delay: number }
  | { readonly kind: 'cancel'; readonly id: unknown }

/** What the actor system needs from the node's root machine. */
interface Root extends Pick<Host, 'execute' | 'refusalFor'> {
  readonly self: { readonly id: NodeId; send(event: EventObject): void }
  /** The other nodes of its role: the default receivers of `broadcast`. */
  readonly peers: readonly NodeId[]
  readonly machine: AnyStateMachine
  readonly names: Names
  readonly substitutions: Substitutions
  /** Called when a machine is about to make a child. */
  bookId(): string
  /** Is the event sent when its step is over? */
  isLate(event: EventObject): boolean
}

/** The value of `Role.parent` that turns events sent to the parent into observations. */
const outside = 'outside'

/** Longer lists of receivers are not remembered, because each node would have its own. */
const maxKnownReceivers = 128

const standInsOf = memoize((_ids: readonly NodeId[]) => new Map<NodeId, object>())

export class NodeSystem {
  readonly children: Children
  /** What XState gets as `system`. */
  readonly system: object
  /** Receiver of `sendParent`; `undefined` if the role declares none. */
  readonly parent: object | undefined
  readonly #outsiders = new Map<string, object>()
  readonly #snapshotChecks: (() => void)[] = []
  readonly #cycles = new AlwaysCycles()
  /** What a node sees of the others. All nodes of a model share them. */
  readonly #standIns: Map<NodeId, object>
  #receivers: Map<string, readonly NodeId[]> | undefined
  sent: Sending[] = []
  observed: EventObject[] = []
  timersSet: Timer[] = []
  /** Ids of the timers that the step has cancelled before setting any with that id. */
  cancelled: string[] = []
  timers: Pending[] = []
  transitions: AnyTransition[] = []
  handled: boolean | undefined
  /** The event that the node's own machine is taking. */
  event: EventObject | undefined

  /** @param ids ids of all nodes of the protocol, which `system.get(id)` can find */
  constructor(
    readonly root: Root,
    readonly ids: readonly NodeId[],
    readonly logics: Logics,
  ) {
    this.#standIns = standInsOf(ids)
    this.children = new Children(this.#host(), logics)
    this.system = this.#system()
    for (const [id, snapshot] of Object.entries(logics.system ?? {})) {
      const actor: object = createOutsideActor(id, snapshot, (event) => this.#relay(root.self, actor, event))
      this.#outsiders.set(id, actor)
      this.#snapshotChecks.push(watchSnapshot(id, snapshot))
    }
    const send = (event: EventObject) => this.#relay(root.self, this.parent as object, event)
    this.parent = logics.parent === undefined ? undefined : Object.freeze({ ...standIn(logics.parent), send })
  }

  /** Begins a step. A list that is still empty serves again. @param timers those that are pending before it */
  reset(timers: readonly Pending[]): void {
    this.event = undefined
    this.sent = empty
    if (this.observed.length > 0) this.observed = []
    if (this.timersSet.length > 0) this.timersSet = []
    if (this.cancelled.length > 0) this.cancelled = []
    if (this.timers.length + timers.length > 0) this.timers = timers.slice()
    this.transitions = empty
    this.handled = undefined
    this.#cycles.reset()
    this.children.clear()
  }

  /** Call this at the end of a step. @throws ImpureError if the step has changed the data of an outside actor */
  checkOutsiders(): void {
    for (const check of this.#snapshotChecks) check()
  }

  /** Is this the id of another node? */
  isPeer(id: NodeId): boolean {
    return id !== this.root.self.id && this.#standInFor(id) !== undefined
  }

  /** The nodes that a broadcast has found for a name. A child may take any name, so this is only for nodes without. */
  knownReceivers(name: string): readonly NodeId[] | undefined {
    return this.logics.areUsed ? undefined : this.#receivers?.get(name)
  }

  noteReceivers(name: string, receivers: readonly NodeId[]): readonly NodeId[] {
    if (receivers.length <= maxKnownReceivers) (this.#receivers ??= new Map()).set(name, receivers)
    return receivers
  }

  perform(effect: Effect): void {
    const { self } = this.root
    if (effect.kind === 'send') this.#post(effect)
    else if (effect.kind === 'emit') this.observed.push(effect.event)
    else if (effect.kind === 'cancel') this.#cancel(String(effect.id))
    else this.#schedule(self, self, timerOf(effect.event, effect.delay, effect.id))
  }

  /** Records a microstep of the node's own machine, or of a child. */
  tookMicrostep(snapshot: AnyMachineSnapshot, transitions: readonly AnyTransition[], isHandled: boolean, isOwn = true) {
    if (this.children.isRouting) this.handled ||= isHandled
    else if (isOwn) this.handled ??= isHandled
    for (let at = 0; at < transitions.length; at++) this.transitions = withLast(this.transitions, transitions[at])
    countMicrostep()
    this.#cycles.note(snapshot, transitions)
  }

  #post({ to, event }: Sending): void {
    if (this.children.all.length > 0) this.#relay(this.root.self, this.#standInFor(to)!, event)
    else if (!this.root.isLate(event)) this.#send(to, event, true)
  }

  #standInFor(id: NodeId): object | undefined {
    const known = this.#standIns
    // A real program appends the ids of its clients.
    if (known.size < this.ids.length)
      for (const each of this.ids.slice(known.size))
        if (!known.has(each)) known.set(each, Object.freeze(asNode(standIn(each))))
    return known.get(id)
  }

  #cancel(id: string): void {
    if (this.timersSet.every((timer) => timer.id !== id)) this.cancelled.push(id)
    cancelTimer(this.timers, id)
  }

  #system(): object {
    const { children, root } = this
    const { self } = root
    const peer = (id: NodeId) => (id === self.id ? self : this.#standInFor(id))
    const inModel = (id: string) => peer(id) ?? children.registered.get(id)
    // The library asks for `server` and `server4` to find the nodes of a role.
    const isLikeNode = (id: string) => peer(`${id}1`) ?? peer(id.replace(/\d+$/, '1')) ?? this.logics.isLeftOut(id)
    const get = (id: string) => {
      const actor = inModel(id) ?? this.#outsiders.get(id)
      if (!actor && typeof id === 'string' && !isLikeNode(id))
        root.substitutions.note({ kind: 'absentActors', names: [id] })
      return actor
    }
    return {
      get,
      getAll: () =>
        Object.fromEntries(
          [...this.ids, ...children.registered.keys(), ...this.#outsiders.keys()].map((id) => [id, get(id)]),
        ),
      scheduler: {
        schedule: (source: object, target: object, event: EventObject, delay: number, id?: string) =>
          this.#schedule(source, target, timerOf(event, delay, id)),
        cancel: (source: object, id: string) => {
          const owner = source === self ? undefined : children.of(source)?.ref.$actor
          this.#cancel(owner === undefined ? String(id) : idAmongAll(owner, String(id)))
        },
        cancelAll: (source: object) => {
          this.timers = afterTheEnd(this.timers, children.of(source)?.ref.$actor)
        },
      },
      _relay: (source: object, target: object, event: EventObject) => this.#relay(source, target, event),
      _sendInspectionEvent: (event: {
        type: string
        actorRef: object
        snapshot: AnyMachineSnapshot
        _transitions?: AnyTransition[]
      }) => {
        if (event.type === '@xstate.actor') children.adopt(event.actorRef as LiveActor)
        if (event.type !== '@xstate.microstep' || !event._transitions) return
        // A microstep that throws is not reported.
        if (event.snapshot.status === 'error') children.withoutHandler.push(event.actorRef)
        const isHandled = event._transitions.some(({ target, actions }) => target !== undefined || actions.length > 0)
        this.tookMicrostep(event.snapshot, event._transitions, isHandled, event.actorRef === self)
      },
      _peers: root.peers,
      _leftOut: (name: string) => (this.logics.isLeftOut(name) ? nobody : undefined),
      _bookId: root.bookId,
      _register() {},
      _set: (systemId: string, actor: object) => {
        if ((inModel(systemId) ?? actor) !== actor)
          throw new Error(`Actor with system ID '${systemId}' already exists.`)
        children.registered.set(systemId, actor)
      },
      _unregister: (actor: object) => {
        for (const [systemId, own] of children.registered) if (own === actor) children.registered.delete(systemId)
      },
      _logger() {},
    }
  }

  #host(): Host {
    return {
      ...this.root,
      relay: (source, target, event) => this.#relay(source, target, event),
      send: (to, event) => {
        if (!this.ids.includes(to))
          throw bug(new ImpureError(`"${event.type}" calls "${to}", but there is no such node.`))
        if (to === this.root.self.id) throw new ImpureError(`"${event.type}" calls its own node. Call another one.`)
        this.#send(to, event)
      },
      observe: (event) => this.observed.push(event),
      setTimer: (timer) => this.#setTimer(timer),
      takeTimers: (which) => {
        const taken = this.timers.map(({ timer }) => timer).filter(which)
        this.timers = this.timers.filter(({ timer }) => !which(timer))
        return taken
      },
      handle: () => {
        this.handled = true
      },
      hasHandled: () => this.handled === true,
    }
  }

  #relay(source: object | undefined, target: object, given: EventObject): void {
    const { children, root } = this
    if (root.isLate(given) || target === nobody) return
    const event = children.all.length > 0 ? children.relayed(source, target, given) : given
    if (!event) return
    if (target !== root.self) {
      const to = this.#receiver(target, event)
      if (to === outside) this.observed.push(event)
      else this.#send(to, event)
    } else if (orderOf(event)) this.#send(root.self.id, { type: event.type })
    else root.self.send(event)
  }

  #send(to: NodeId, event: EventObject, isOwn = false): void {
    this.sent = withLast(this.sent, { to, event: this.#outgoing(event), isOwn })
  }

  /** Prepares a message for the network. Drops `from` if the library set it to a child's `systemId`, not a node id. */
  #outgoing(event: EventObject): EventObject {
    if (!('from' in event) || event.from === this.root.self.id) return event
    const { from, ...rest } = event
    if (from !== undefined && this.children.all.some(({ actor }) => actor.systemId === from)) return rest
    checkSender(event, this.event, this.ids)
    return event
  }

  /** The node that receives an event, or `outside`. Any actor that is not part of the model counts as the parent. */
  #receiver(target: object, event: EventObject): NodeId {
    if (isNode(target)) return target.id
    if ([...this.#outsiders.values()].includes(target)) return outside
    if (this.logics.parent === undefined) throw noNode(event)
    return this.logics.parent
  }

  #schedule(source: object, target: object, timer: Timer): void {
    const { children } = this
    const { self } = this.root
    const to = target === self || children.of(target) ? undefined : this.#receiver(target, timer.event)
    if (to === outside) this.#setTimer(children.timerOf(source, undefined, timer))
    else {
      const own = to === undefined ? timer : { ...timer, event: this.#outgoing(timer.event), to }
      // If the node receives messages only through a listening actor, a timer's event must not be mistaken for a
      // message.
      const isPlain = source === self && (to !== undefined || (target === self && !this.logics.listens))
      this.#setTimer(isPlain ? own : children.timerOf(source, target, own))
    }
  }

  #setTimer(timer: Timer): void {
    this.timersSet.push(timer)
    setTimer(this.timers, timer, -this.timersSet.length)
  }
}

/** Stands for every node of a role that is left out. */
const nobody = Object.freeze(standIn('a node that is left out'))

/** Only for lists that grow by {@link withLast}. */
const empty: never[] = []

const timerOf = (event: EventObject, delay: number, id: unknown): Timer => ({
  id: id === undefined ? undefined : String(id),
  event,
  delay,
})

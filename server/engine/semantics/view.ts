/** Global states as properties see them. */
import { type AnyMachineSnapshot, type AnyStateMachine, type EventObject, matchesState, type StateValue } from 'xstate'
import { hiddenField } from '../../../protocols/model/hiddenField.js'
import type { ChildView, EnvelopeView, NodeView } from '../../../protocols/model/index.js'
import { refusal } from '../../../protocols/model/refusal.js'
import { getOrMake } from '../../common/util/collections.js'
import { clockReads, lackingClocks, showClock } from '../confinement/values/nodeClock.js'
import { type ActorState, actorsBeyondBound, type StoredChildren, type Tree, treeOf } from './actors/tree.js'
import { everyOutcome } from './choices/everyOutcome.js'
import { Questions } from './coverage.js'
import { slot } from './environment/environmentStates.js'
import { messagesView } from './environment/messagesView.js'
import { heldIn } from './environment/midStep.js'
import type { LocalState } from './locals/localStateTable.js'
import { hiddenStabilised, hidesStabilised, refuseMessages } from './loosened.js'
import { isRefusal, origin } from './machine/machineError.js'
import type { Model } from './model.js'

/** A node as properties see it, with the facts that only the engines read. */
export type InnerNodeView = NodeView<AnyStateMachine> & {
  /** Its `children` as plain data, so that they can be compared. */
  readonly tree?: Tree
  /** Does the node have more live children than its limit allows? */
  readonly hasExcess?: boolean
}

/** Reads the clock of a node view. In a simulation the clock goes on while the local state stays the same. */
const clocks = hiddenField<() => number>()

/** Is this a node view whose facts are plain data? Subclasses of {@link Views} may wrap it to record what is read. */
export const isPlainView = (node: object): boolean => clocks.get(node) !== undefined

/** Property `clock` of node views. All of them share one getter, so that V8 gives them one hidden class. */
const clock = {
  get(this: object) {
    return clocks.get(this)?.()
  },
}

/** Makes views of global states, and notices whether a property looks at the network. */
export class Views {
  /**
   * `networkRead` is true once a property has read a message or the number of messages; `contentsRead`, once it has
   * read a message. {@link forget} resets both.
   */
  networkRead = false
  contentsRead = false
  readonly #nodeViews: (NodeView<AnyStateMachine> | undefined)[] = []
  /** By node, because the ids of live local states come again. */
  readonly #liveViews: { readonly state: LocalState; readonly view: InnerNodeView }[] = []
  /** Local states with the same active states share their answers. Those that are down do so by role. */
  readonly #questions = new Map<number | string, Pick<InnerNodeView, 'matches' | 'hasTag'>>()
  readonly #envelopeViews: (EnvelopeView | undefined)[] = []

  readonly #mayHold: boolean
  readonly #hidesStabilised: boolean
  /** The roles without nodes. */
  readonly #leftOut: readonly string[]

  constructor(readonly model: Model) {
    this.#mayHold = model.nodes.some(({ breaksOff }) => breaksOff)
    this.#hidesStabilised = hidesStabilised(model.protocol)
    this.#leftOut = Object.entries(model.protocol.nodes).flatMap(([role, { count }]) => (count === 0 ? role : []))
  }

  /** Resets `networkRead` and `contentsRead`. Every evaluation of a property begins with this call. */
  forget(): void {
    this.networkRead = false
    this.contentsRead = false
  }

  /**
   * View of a global state. It must be read while `network` is unchanged, because messages are looked up only when a
   * property reads them.
   *
   * @param configuration ids of the local states by node, then the id of the environment state
   * @param network ids of the mailboxes by node
   */
  of(configuration: Int32Array, network: Int32Array): object {
    const { nodes } = this.model
    const stabilised = this.stabilised(configuration[nodes.length])
    const view = new GlobalView(this, network, this.#sendingIn(configuration), stabilised) as unknown as Record<
      string,
      NodeView<AnyStateMachine>[]
    >
    if (this.#hidesStabilised) Object.defineProperty(view, 'stabilised', hiddenStabilised)
    for (let node = 0; node < nodes.length; node++) {
      const { role } = nodes[node]
      const nodeView = this.node(configuration[node])
      const peers = view[role]
      if (peers === undefined) view[role] = [nodeView]
      else peers.push(nodeView)
    }
    for (const role of this.#leftOut) view[role] = []
    return view
  }

  /**
   * Value of a predicate in a state. Subclasses can watch its evaluation.
   *
   * @param _predicate object that identifies the predicate
   * @param _locals local states of the state, by node
   * @param run evaluates the predicate
   */
  valueOf(_predicate: object, _locals: Int32Array, run: () => boolean): boolean {
    return run()
  }

  /** Messages in flight, for {@link GlobalView}. */
  messages(network: Int32Array): EnvelopeView[] {
    return messagesView(
      () => this.countInFlight(network),
      () => this.inFlight(network).map((envelope) => this.envelope(envelope)),
      (what) => {
        this.#noteRead(what)
        if (what === 'contents') this.contentsRead = true
      },
    )
  }

  /**
   * Like {@link messages}, but includes messages held back in the middle of a step: see midStep.ts. Nothing is interned
   * in the model's tables, because checkpoints rely on their ids.
   *
   * @param sending local states of the nodes that hold messages back
   */
  messagesWithHeld(network: Int32Array, sending: readonly number[]): EnvelopeView[] {
    const { localStates, envelopes, mailboxes, nodes, values } = this.model
    const { ids } = envelopes
    const isSet = mailboxes.discipline === 'set'
    const inFlight = this.inFlight(network)
    const all = inFlight.map((envelope) => this.envelope(envelope))
    const isEqual = (one: EnvelopeView, other: EnvelopeView) =>
      one.from === other.from && one.to === other.to && values.of(one.message).name === values.of(other.message).name
    /** Messages in flight with which an equal message would merge, if the network is a set. */
    const absorbing = isSet ? all.filter((_, at) => envelopes.absorbs(inFlight[at])) : []
    for (const local of sending) {
      const { node, timers } = localStates.all[local]
      for (const { to, event } of heldIn(timers)) {
        const held = Object.freeze({ from: nodes[node].id, to, message: event }) as EnvelopeView
        if (!envelopes.arrives(node, ids.indexOf(held.to)) || absorbing.some((other) => isEqual(other, held))) continue
        all.push(held)
        if (isSet) absorbing.push(held)
      }
    }
    const linkOf = ({ from, to }: EnvelopeView) =>
      ids.indexOf(to) * ids.length + (mailboxes.discipline === 'fifo' ? ids.indexOf(from) : 0)
    return messagesView(
      () => all.length,
      () => all.sort((a, b) => linkOf(a) - linkOf(b)),
      (what) => {
        this.#noteRead(what)
        // In a set network, equal messages merge, so even the count depends on their contents.
        if (what === 'contents' || isSet) this.contentsRead = true
      },
    )
  }

  #noteRead(what: 'count' | 'contents'): void {
    this.networkRead = true
    refuseMessages(this.model.protocol, what)
    this.model.coverage.hasReadMessages = true
  }

  /** The messages of {@link of}, without the views of the nodes. */
  messagesAt(configuration: Int32Array, network: Int32Array): EnvelopeView[] {
    const sending = this.#sendingIn(configuration)
    return sending ? this.messagesWithHeld(network, sending) : this.messages(network)
  }

  /** Local states of the nodes that are in the middle of a step; `undefined` if there are none. */
  #sendingIn(configuration: Int32Array): readonly number[] | undefined {
    if (!this.#mayHold) return undefined
    const { nodes, localStates } = this.model
    const sending = [...configuration.subarray(0, nodes.length)].filter((local) => localStates.all[local].isSending)
    return sending.length > 0 ? sending : undefined
  }

  /** Is the network stable? Always false in an asynchronous model. @param environment id of the environment state */
  protected stabilised(environment: number): boolean {
    return this.model.clock !== undefined && this.model.environment.at(environment, slot.stabilise) === 0
  }

  /** A node as properties see it. @param local id of its local state */
  node(local: number): InnerNodeView {
    const known = this.#nodeViews[local]
    if (known) return known
    const state = this.model.localStates.all[local]
    if (!state.isLive) return (this.#nodeViews[local] = this.#makeNode(local))
    if (this.#liveViews[state.node]?.state !== state)
      this.#liveViews[state.node] = { state, view: this.#makeNode(local) }
    return this.#liveViews[state.node].view
  }

  #makeNode(local: number): InnerNodeView {
    const { node, up, isAbsent, chart, context, shape } = this.model.localStates.all[local]
    const { role } = this.model.nodes[node]
    const { questions } = this.model.coverage
    const tree = this.shown(treeOf(chart))
    const { matches, hasTag } = getOrMake(this.#questions, chart ? shape.timeless : role, () => ({
      matches: questions.noting('matches', role, (value: StateValue) => chart?.matches(value as never) ?? false),
      hasTag: questions.noting('hasTag', role, (tag: string) => chart?.hasTag(tag as never) ?? false),
    }))
    const facts = {
      id: this.model.nodes[node].id,
      up,
      present: !isAbsent,
      byzantine: this.model.nodes[node].byzantine,
      value: chart?.value ?? {},
      context: this.shown(context),
      status: chart?.status ?? 'stopped',
      error: chart?.error,
      children: childViews(tree, questions),
      tree,
      hasExcess: tree !== undefined && actorsBeyondBound(chart) !== undefined,
      can: (event: EventObject) => this.#can(local, event),
      matches,
      hasTag,
    }
    Object.defineProperty(facts, 'clock', clock)
    clocks.set(facts, () => this.clockOf(local))
    return Object.freeze(facts) as Omit<InnerNodeView, 'clock'> as InnerNodeView
  }

  /** A context or a message as properties see it. */
  shown<T>(value: T): T {
    return value
  }

  #can(local: number, event: EventObject): boolean {
    const { localStates } = this.model
    const reads = clockReads()
    showClock(localStates.timeOf(local))
    const can = canTake(localStates.all[local], event)
    showClock(undefined)
    // Call `clockOf` so that a subclass can notice that the answer depends on the time.
    if (clockReads() !== reads) this.clockOf(local)
    return can
  }

  /** Time on the clock of a node. @throws Error if the model has no clocks */
  protected clockOf(local: number): number {
    const time = this.model.localStates.timeOf(local)
    if (typeof time === 'string') throw refusal(lackingClocks(new Error(time)))
    return time
  }

  protected countInFlight(network: Int32Array): number {
    let count = 0
    for (const mailbox of network) count += this.model.mailboxes.count(mailbox)
    return count
  }

  /** Envelopes of the messages in flight. */
  protected inFlight(network: Int32Array): number[] {
    const { mailboxes } = this.model
    const all: number[] = []
    for (const mailbox of network) {
      for (let position = 0; position < mailboxes.count(mailbox); position++) all.push(mailboxes.at(mailbox, position))
    }
    return all
  }

  /** A message as properties see it. */
  protected envelope(envelope: number): EnvelopeView {
    const { envelopes, nodes } = this.model
    const { from, to, sent } = envelopes.all[envelope]
    this.#envelopeViews[envelope] ??= Object.freeze({
      from: nodes[from].id,
      to: nodes[to].id,
      message: this.shown(sent),
    })
    return this.#envelopeViews[envelope]
  }
}

/**
 * A global state as properties see it. {@link Views.of} adds one property for each role. Messages are looked up only
 * when a property reads them.
 */
class GlobalView {
  readonly #views: Views
  readonly #network: Int32Array
  readonly #sending: readonly number[] | undefined

  constructor(
    views: Views,
    network: Int32Array,
    sending: readonly number[] | undefined,
    readonly stabilised: boolean,
  ) {
    this.#views = views
    this.#network = network
    this.#sending = sending
  }

  get messages(): EnvelopeView[] {
    const views = this.#views
    return this.#sending ? views.messagesWithHeld(this.#network, this.#sending) : views.messages(this.#network)
  }
}

/**
 * XState's `can`, for a node in a local state. A node that is down or has stopped takes no event. If guards call
 * `choose()`, one outcome that takes the event is enough.
 */
function canTake({ snapshot }: LocalState, event: EventObject): boolean {
  if (snapshot?.status !== 'active') return false
  for (const { result } of everyOutcome(() => hasEffect(snapshot, event))) if (result) return true
  return false
}

function hasEffect(snapshot: AnyMachineSnapshot, event: EventObject): boolean {
  try {
    return snapshot.can(event)
  } catch (thrown) {
    const error = origin(thrown)
    if (isRefusal(error)) throw error
    // A guard that throws stops the node, so the event does have an effect.
    return true
  }
}

type ChildViews = Readonly<Record<string, ChildView | undefined>>

const none: ChildViews = Object.freeze({})

/** Children of a node's own machine, by id. */
export const childViews = (tree: Tree | undefined, questions?: Questions): ChildViews =>
  tree ? viewsOf(tree.children, tree, questions ?? new Questions()) : none

function viewsOf(children: StoredChildren, tree: Tree, questions: Questions): ChildViews {
  const entries = children.flatMap(([id, ref]) => {
    const state = tree.actors.find((actor) => actor.ref.$actor === ref?.$actor)
    if (!state) return []
    // XState's id for an `invoke` without one is "0.(machine).saving".
    const isGenerated = state.bound === undefined && /^\d+\./.test(id)
    const name = state.name.slice(state.name.lastIndexOf('.') + 1)
    return [[isGenerated ? name : id, viewOf(state, tree, questions)] as const]
  })
  return Object.freeze(Object.fromEntries(entries))
}

function viewOf({ ref, snapshot, chart }: ActorState, tree: Tree, questions: Questions): ChildView {
  const { status, context, output, error } = snapshot
  const value = chart?.value ?? {}
  return Object.freeze({
    id: ref.id,
    status,
    value,
    context,
    output,
    error,
    matches: questions.noting('matches', undefined, (state: StateValue) => !!chart && matchesState(state, value)),
    hasTag: questions.noting('hasTag', undefined, (tag: string) => chart?.tags.includes(tag) ?? false),
    children: viewsOf(chart?.children ?? [], tree, questions),
  })
}

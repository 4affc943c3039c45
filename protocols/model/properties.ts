/** The kinds of properties, and the state that a property sees. */
import type { AnyStateMachine, EmittedFrom, EventFrom, EventObject, SnapshotFrom, StateValue } from 'xstate'
import type { SequentialSpec } from './actions/linearizability.js'
import type { NodeId } from './actions/messages.js'
import { agree } from './agreement.js'
import type { Fairness } from './fairness.js'
import { truthOf } from './results.js'
import { failedNodes } from './roles/failedNodes.js'
import { serialProperty } from './roles/serialProperty.js'

/** A node as a property sees it: its state, its context and its tags. Read-only. */
export type NodeView<M extends AnyStateMachine> = {
  /** Name of the node, such as `server2`. */
  readonly id: NodeId
  /**
   * False from a crash until the restart, and while the node is absent. Such a node matches no state and has no tags.
   */
  readonly up: boolean
  /** False before the node joins and after it leaves. A crashed node is still present. */
  readonly present: boolean
  /** True for a node in `faults.byzantine`. Properties usually constrain only the correct nodes. */
  readonly byzantine: boolean
  /** The time that `readClock()` returns to this node at this moment, in milliseconds. */
  readonly clock: number
  /** The error that stopped the machine, if its status is `error`. */
  readonly error: unknown
  /** The actors that the machine has invoked or spawned, by id. An `invoke` without an id has the name of its `src`. */
  readonly children: { readonly [id: string]: ChildView | undefined }
  /** Would the machine take a transition on this event? False if the node is down or has stopped. */
  can<E extends EventObject>(event: E): boolean
} & Readonly<Pick<SnapshotFrom<M>, 'value' | 'context' | 'matches' | 'hasTag' | 'status'>>

/** A child of a node's machine as a property sees it. Only a machine has states and tags. */
export interface ChildView {
  readonly id: string
  readonly status: 'active' | 'done' | 'error' | 'stopped'
  readonly value: StateValue
  // biome-ignore lint/suspicious/noExplicitAny: ids of spawned children have no types.
  readonly context: any
  readonly output: unknown
  readonly error: unknown
  matches(state: StateValue): boolean
  hasTag(tag: string): boolean
  readonly children: { readonly [id: string]: ChildView | undefined }
}

/**
 * One of the events `E` as it is sent, without `from`. A test of its `type` gives access to the declared fields. Nodes
 * may also send what no machine declares, so every `type` is allowed.
 */
export type SentEvent<E> = (EventObject & (E extends DeclaredEvent<E> ? Omit<E, 'from'> : never)) | AnyEvent

/** A message in flight, with its sender and its receiver. */
export interface EnvelopeView<E = EventObject> {
  /** The sender. */
  readonly from: NodeId
  /** The receiver. */
  readonly to: NodeId
  /** The event that was sent. */
  readonly message: E
}

/** A state of the whole protocol as a property sees it: the nodes by role, and the messages in flight. */
export type View<R extends Record<string, AnyStateMachine>> = {
  readonly [K in keyof R]: readonly NodeView<R[K]>[]
} & {
  readonly messages: readonly EnvelopeView<SentEvent<EventFrom<R[keyof R]>>>[]
  /**
   * True if messages and timers respect their time bounds: always in a synchronous model, never in an asynchronous
   * model, and in a partially synchronous model from its stabilisation on.
   */
  readonly stabilised: boolean
}

/** An action: the step from one state to the next. */
export type Action<E = EventObject> =
  | {
      readonly type: 'deliver' | 'duplicate'
      readonly node: NodeId
      readonly from: NodeId
      readonly message: E
      /** True if time could not pass before this delivery. Only in timed models. */
      readonly due?: true
    }
  | {
      readonly type: 'lose'
      readonly from: NodeId
      readonly to: NodeId
      readonly message: E
      /** True if the receiver has turned the message away, because its queue was full. */
      readonly turnedAway?: true
    }
  | { readonly type: 'timer'; readonly node: NodeId; readonly timer: string }
  | { readonly type: 'input'; readonly node: NodeId; readonly event: E }
  | { readonly type: 'crash' | 'restart' | 'join' | 'leave'; readonly node: NodeId }
  | { readonly type: 'partition'; readonly blocked: readonly (readonly [NodeId, NodeId])[] }
  | { readonly type: 'heal' }
  /** The connection between two running nodes breaks. */
  | { readonly type: 'disconnect'; readonly between: readonly [NodeId, NodeId] }
  /** Time passes by one tick, or jumps to the next timer. Only in timed models. A check of `step` does not jump. */
  | { readonly type: 'tick'; readonly milliseconds: number; readonly isJump?: true }
  /**
   * The network stabilises: after this action, messages and timers respect their time bounds. Only in partially
   * synchronous models.
   */
  | { readonly type: 'stabilise' }
  /** A Byzantine node sends one of the messages that the protocol allows it. */
  | { readonly type: 'byzantine'; readonly node: NodeId; readonly to: NodeId; readonly message: E }

/**
 * An event that a machine emitted, with the name of its node. If no machine declares `types.emitted`, every field is
 * allowed.
 */
export type Observation<M extends AnyStateMachine = AnyStateMachine> = { readonly from: NodeId } & ([
  DeclaredEvent<EmittedFrom<M>>,
] extends [never]
  ? AnyEvent
  : DeclaredEvent<EmittedFrom<M>>)

/** Leaves out the events that machines without `types.emitted` have. */
type DeclaredEvent<E> = E extends { readonly type: infer Type } ? (string extends Type ? never : E) : never
// biome-ignore lint/suspicious/noExplicitAny: nothing is known of the fields
type AnyEvent = EventObject & { readonly [field: string]: any }

/** Options of a liveness property. */
export interface PathOptions<Type extends string = string> {
  /**
   * Fairness assumptions for this property only. Omitted fields default to the protocol's `fairness`.
   *
   * @example leadsTo(asked, answered, { fairness: { deliveries: { question: 'strong' } } })
   */
  readonly fairness?: Fairness<Type>
}

/** Option of every kind of property. `Given` are the arguments of the property's own function. */
export interface ReasonOptions<Given extends readonly unknown[]> {
  /**
   * The sentence that a counterexample or a witness leads with, in place of the derived one. Put names of code in
   * backticks. A function is called only when a trace is shown, and has no influence on the verdict.
   *
   * @example always(isBalanced, { because: ({ bank: [bank] }) => `The books are off by ${bank.context.balance}.` })
   */
  readonly because?: string | ((...given: Given) => string)
}

/** Options of `noUnhandledError`. */
export interface ErrorOptions {
  /**
   * The messages of the acceptable errors, each as the report prints it; or a function that returns true if the error
   * that stopped a node is acceptable. Default: no error is. An endless step never is.
   *
   * @example noUnhandledError({ except: ({ id, error }) => id === 'worker1' && error instanceof RangeError })
   */
  readonly except?: readonly string[] | ((node: NodeView<AnyStateMachine>) => boolean)
}

/** Options of `noUnreachableState`. */
export interface StateOptions {
  /**
   * Paths of the states that the property leaves out, such as `'checkout.failed'`. The verdict names them. A path that
   * several roles have needs its role: `'client: failed'`.
   */
  readonly except?: readonly string[]
}

/** Options of `noDeadEnd`. A state in `except` counts as final. */
export interface DeadEndOptions extends StateOptions {
  /** True if each machine with final states must also always be able to reach one. Default: false. */
  readonly finishes?: boolean
}

/** Consistency models and isolation levels weaker than `linearizable`. */
export type WeakPromise =
  | 'sequentiallyConsistent'
  | 'causallyConsistent'
  | 'monotonicReads'
  | 'readYourWrites'
  | 'serializable'
  | 'snapshotIsolation'

/** Isolation levels of transactions, from the weakest to the strongest. */
export type IsolationLevel = 'readCommitted' | 'snapshotIsolation' | 'serializable' | 'strictlySerializable'

/** What `forEach` demands of one node or value. */
export interface Instance<S> {
  /** The node's id, or the value in backticks. */
  readonly label: string
  readonly property: Property<S>
}

/** A property of a protocol with states of type `S`. The functions of {@link PropertyKinds} make properties. */
export type Property<S> = ReasonOptions<never[]> & {
  /** The properties that it consists of, if `forEach` has made it. */
  readonly instances?: readonly Instance<S>[] | undefined
} & (
    | {
        readonly kind: 'always' | 'reachable' | 'quiescent'
        readonly predicate: (state: S) => boolean
        /** Set if `asIfSerial` has made it. */
        readonly serial?: object
        /** The two functions of `always(p, q)`. `undefined` for `always(p)`. */
        readonly implication?: {
          readonly antecedent: (state: S) => boolean
          readonly consequent: (state: S) => boolean
        }
      }
    | { readonly kind: 'step'; readonly predicate: (before: S, after: S, action: Action) => boolean }
    | { readonly kind: 'alwaysPossible'; readonly predicate: (state: S) => boolean }
    | { readonly kind: 'noDeadlock' }
    | { readonly kind: 'noDeadEnd'; readonly states: DeadEndOptions }
    | { readonly kind: 'noUnreachableState'; readonly states: StateOptions }
    | { readonly kind: 'noUnhandledError'; readonly predicate: (state: S) => boolean; readonly errors?: ErrorOptions }
    | { readonly kind: 'monitor'; readonly machine: AnyStateMachine; readonly options?: PathOptions | undefined }
    | {
        readonly kind: 'eventually' | 'infinitelyOften' | 'stabilizes'
        readonly predicate: (state: S) => boolean
        readonly options?: PathOptions | undefined
      }
    | {
        readonly kind: 'converges'
        readonly values: (state: S) => readonly unknown[]
        /** Are the values the same? */
        readonly predicate: (state: S) => boolean
        readonly options?: PathOptions | undefined
      }
    | {
        readonly kind: 'eventuallyConsistent'
        readonly spec: SequentialSpec
        readonly options?: PathOptions | undefined
      }
    | { readonly kind: 'settles'; readonly value: (state: S) => unknown; readonly options?: PathOptions | undefined }
    | {
        readonly kind: 'leadsTo'
        readonly antecedent: (state: S) => boolean
        readonly predicate: (state: S) => boolean
        readonly options?: PathOptions | undefined
      }
    | { readonly kind: 'causally'; readonly relation: (earlier: never, later: never) => boolean }
    | { readonly kind: 'linearizable' | WeakPromise | IsolationLevel; readonly spec: SequentialSpec }
    | ({ readonly kind: 'refines'; readonly spec: AnyStateMachine } & RefinementMapping<
        S,
        StateValue,
        object,
        EventObject
      >)
  )

/**
 * The functions that make properties, typed for one protocol. `protocol({ properties })` passes them to its function.
 * `S` is the type of a state, `Sent` are the machines' events, `Type` their types, and `Observed` is what they emit.
 */
export interface PropertyKinds<S, Type extends string = string, Observed = Observation, Sent = EventObject> {
  /** An invariant: `p` holds in every reachable state. */
  always(p: (state: S) => boolean, options?: ReasonOptions<[state: S]>): Property<S>
  /**
   * A conditional invariant: `q` holds in every reachable state in which `p` holds. If `p` is never true, the property
   * holds vacuously, and the report says so.
   */
  always(p: (state: S) => boolean, q: (state: S) => boolean, options?: ReasonOptions<[state: S]>): Property<S>
  /** A safety property of steps: `p(before, after, action)` holds on every transition. */
  step(
    p: (before: S, after: S, action: Action<Sent>) => boolean,
    options?: ReasonOptions<[before: S, after: S, action: Action<Sent>]>,
  ): Property<S>
  /** Reachability: `p` holds in some reachable state. The report shows a witness, a run that leads there. */
  reachable(p: (state: S) => boolean, options?: ReasonOptions<[state: S]>): Property<S>
  /**
   * Deadlock freedom: every reachable state enables a delivery, a timer, an input, a restart, a heal or a tick.
   * Crashes, partitions, losses and duplications do not count, because faults need not happen.
   */
  noDeadlock(options?: ReasonOptions<[state: S]>): Property<S>
  /**
   * Like `noDeadlock`, but a state in which nothing can happen is allowed if `p` holds there. The value of a key
   * is also judged before that key expires.
   */
  quiescent(p: (state: S) => boolean, options?: ReasonOptions<[state: S]>): Property<S>
  /**
   * No run of a handler hangs, and the outcome is that of the same runs one after the other, in some order: what each
   * returns, and what the services hold, up to generated ids. A run may fail or answer "busy", if it changes nothing.
   */
  asIfSerial(options?: ReasonOptions<[state: S]>): Property<S>
  /**
   * No node stops with the status `error`: no guard or action throws, and no actor fails without an `onError` that
   * handles the error. A protocol has this property even if it does not declare it; reports then show it only if it is
   * violated.
   */
  noUnhandledError(options?: ErrorOptions & ReasonOptions<[state: S]>): Property<S>
  /**
   * A monitor: a machine that observes the nodes. It receives every event that the nodes' machines `emit`, in the order
   * in which they emit them, with the name of the node in `from`. It takes no time and cannot influence the protocol.
   * The property is violated if the machine reaches a state tagged `violation`, which it then never leaves, or if it
   * stays forever in states tagged `pending`. Its input is a {@link MonitorInput}.
   *
   * @example
   * monitor(createMachine({
   *   initial: 'free',
   *   states: {
   *     free: { on: { entered: 'taken' } },
   *     taken: { on: { left: 'free', entered: 'twice' } },
   *     twice: { tags: 'violation' },
   *   },
   * }))
   */
  monitor(machine: AnyStateMachine, options?: PathOptions<Type> & ReasonOptions<[state: S]>): Property<S>
  /**
   * `p(earlier, later)` holds for every two observations of which the first happened before the second. Observations
   * are the events that machines `emit`, with the name of the node in `from`. One happened before the other if the same
   * node emitted it earlier, or if a chain of messages leads from the one to the other (Lamport, 1978). Observations
   * that no such chain connects are concurrent, and are not compared. A crash does not interrupt the chain.
   *
   * A step emits before it sends, whatever the order of its actions. Equal observations of one node count as one. So a
   * check terminates only if the nodes emit finitely many distinct events.
   *
   * @example causally((earlier, later) => earlier.clock < later.clock)
   */
  causally(
    p: (earlier: Observed, later: Observed) => boolean,
    options?: ReasonOptions<[earlier: Observed, later: Observed]>,
  ): Property<S>
  /**
   * Liveness: `p` eventually holds on every fair path, as defined by the protocol's `fairness`. A counterexample is a
   * lasso: a stem followed by a loop that repeats forever.
   */
  eventually(p: (state: S) => boolean, options?: PathOptions<Type> & ReasonOptions<[state: S]>): Property<S>
  /**
   * From every reachable state, a state with `p` can still be reached, without the help of another fault. Unlike
   * `eventually`, it accepts a retry that may fail every time. A counterexample ends with the step after which `p` is
   * out of reach.
   *
   * @example alwaysPossible(({ saga }) => saga[0].matches('done'))
   */
  alwaysPossible(p: (state: S) => boolean, options?: ReasonOptions<[state: S]>): Property<S>
  /**
   * Whenever a node is in a state of its machine that is not final, some run without faults leaves that state. Unlike
   * `noDeadlock`, it also finds a machine that still takes events, but gets nowhere.
   *
   * @example noDeadEnd({ finishes: true, except: ['blocked'] })
   */
  noDeadEnd(options?: DeadEndOptions & ReasonOptions<[state: S]>): Property<S>
  /** Each state of each role's machine is entered in some run that `within` and the budgets allow. */
  noUnreachableState(options?: StateOptions): Property<S>
  /** Liveness: whenever `p` holds on a fair path, `q` holds then or later. */
  leadsTo(
    p: (state: S) => boolean,
    q: (state: S) => boolean,
    options?: PathOptions<Type> & ReasonOptions<[state: S]>,
  ): Property<S>
  /** Liveness: `p` holds infinitely often on every fair path ("always eventually"). */
  infinitelyOften(p: (state: S) => boolean, options?: PathOptions<Type> & ReasonOptions<[state: S]>): Property<S>
  /** Liveness: on every fair path, `p` eventually holds forever ("eventually always"). */
  stabilizes(p: (state: S) => boolean, options?: PathOptions<Type> & ReasonOptions<[state: S]>): Property<S>
  /**
   * Liveness: on every fair path, `value` eventually stops changing. `undefined`, `null` and `false` count as no value:
   * the property is violated if they occur infinitely often.
   *
   * @param value returns plain data, such as the id of a node
   * @example settles(({ server }) => server.find((node) => node.matches('leader'))?.id)
   */
  settles(value: (state: S) => unknown, options?: PathOptions<Type> & ReasonOptions<[state: S]>): Property<S>
  /**
   * Liveness: on every fair path, the values eventually become equal and stay equal. This is eventual consistency: if
   * the clients stop writing, all replicas become equal. The number of writes must therefore be bounded.
   *
   * @param values returns a list of plain data, such as the value of each replica. If the replicas must end with one
   *   particular value, put this value into the list, too.
   * @example converges(({ replica }) => replica.map(({ context }) => context.value))
   */
  converges(
    values: (state: S) => readonly unknown[],
    options?: PathOptions<Type> & ReasonOptions<[state: S]>,
  ): Property<S>
  /**
   * Every history of operations is linearizable. The nodes record the operations with `invoke` and `respond`. A history
   * is linearizable if a sequential execution could give the same results, each operation taking effect at some moment
   * between its invocation and its response. An operation without a response may have taken effect or not.
   *
   * @param spec specification of the object: `register(0)`, `kvMap()`, `queue()`, `compareAndSet(0)`, or one of your
   *   own
   */
  linearizable(spec: SequentialSpec, options?: ReasonOptions<[state: S]>): Property<S>
  /**
   * Every history of operations is sequentially consistent (Lamport, 1979): some sequential execution that respects
   * each process's program order gives the same results. Unlike with `linearizable`, an operation may take effect
   * before its invocation or after its response.
   *
   * @param spec see `linearizable`
   */
  sequentiallyConsistent(spec: SequentialSpec, options?: ReasonOptions<[state: S]>): Property<S>
  /**
   * Causal consistency: no process sees an effect before its cause (causal memory; Ahamad et al., 1995). A write
   * depends on everything that its process has read or written before. Processes may see concurrent writes in different
   * orders. Every operation must be a pure read or write, and written values must be unique.
   *
   * @param spec `register(0)`, `kvMap()`, or one of your own with `accessOf`
   */
  causallyConsistent(spec: SequentialSpec, options?: ReasonOptions<[state: S]>): Property<S>
  /**
   * Session guarantee: a read returns what the same process has written before, or a value that may have replaced it
   * (Terry et al., 1994). Every operation must be a pure read or write, and written values must be unique.
   *
   * @param spec `register(0)`, `kvMap()`, or one of your own with `accessOf`
   */
  readYourWrites(spec: SequentialSpec, options?: ReasonOptions<[state: S]>): Property<S>
  /**
   * Session guarantee: a process never reads an older value after a newer one (Terry et al., 1994). Every operation
   * must be a pure read or write, and written values must be unique.
   *
   * @param spec `register(0)`, `kvMap()`, or one of your own with `accessOf`
   */
  monotonicReads(spec: SequentialSpec, options?: ReasonOptions<[state: S]>): Property<S>
  /**
   * Eventual consistency: once the clients stop writing, all reads eventually come from one state of the object, the
   * result of applying all writes in an order that respects each process's program order. Only clients that keep
   * reading can observe a violation. Every operation must be a pure read or write.
   *
   * @param spec `register(0)`, `kvMap()`, or one of your own with `accessOf`
   */
  eventuallyConsistent(spec: SequentialSpec, options?: PathOptions<Type> & ReasonOptions<[state: S]>): Property<S>
  /**
   * Every history of transactions is serializable: some serial order of the transactions gives the same results. A
   * transaction is recorded as a list of operations, and its answer as the list of their results.
   *
   * @param spec specification of the object for single operations, such as `kvMap()`
   * @example invoke([{ type: 'get', key: 'x' }, { type: 'put', key: 'y', value: 1 }])
   */
  serializable(spec: SequentialSpec, options?: ReasonOptions<[state: S]>): Property<S>
  /**
   * Strict serializability: like `serializable`, and a transaction that ended before another one began comes first in
   * the serial order.
   *
   * @param spec see `serializable`
   */
  strictlySerializable(spec: SequentialSpec, options?: ReasonOptions<[state: S]>): Property<S>
  /**
   * Read committed: the writes of the transactions take effect in one serial order, and each read sees the state after
   * some of the earlier transactions, or what its own transaction has written (Adya's PL-2). So updates may be lost,
   * and two reads of one transaction may see different states.
   *
   * @param spec see `serializable`; it needs `accessOf`
   */
  readCommitted(spec: SequentialSpec, options?: ReasonOptions<[state: S]>): Property<S>
  /**
   * Snapshot isolation: every transaction reads from a snapshot: the state after some of the earlier transactions. If
   * it writes a value, no other transaction has written that value since the snapshot (Berenson et al., 1995). So each
   * of two transactions may miss what the other writes (write skew).
   *
   * @param spec see `serializable`; its operations must only read, only write or only append
   */
  snapshotIsolation(spec: SequentialSpec, options?: ReasonOptions<[state: S]>): Property<S>
  /**
   * Refinement: the protocol implements an abstract machine. The initial state of the protocol maps to the initial
   * state of the machine. Each step of the protocol maps to one step of the machine, by one of the given events, or
   * leaves the mapped state unchanged (a stutter).
   *
   * @example
   * refines(lock, {
   *   events: [{ type: 'acquire' }, { type: 'release' }],
   *   map: ({ client }) => ({ value: 'open', context: { holders: client.filter((node) => node.matches('inside')).length } }),
   * })
   */
  refines<const V extends StateValue, C extends object, M extends AnyStateMachine>(
    spec: M & Abstract<V, C>,
    mapping: RefinementMapping<S, NoInfer<V>, NoInfer<C>, EventFrom<NoInfer<M>>> & ReasonOptions<[state: S]>,
  ): Property<S>
  /**
   * One property that demands something of each node of a role. Its counterexample names the node. It takes `always`,
   * `step`, `quiescent`, `alwaysPossible`, the liveness properties of states, and another `forEach`.
   *
   * @param make gets the node's index in its role, and its id
   * @example
   * forEach('client', (i) => leadsTo(
   *   ({ client }) => client[i].matches('waiting'),
   *   ({ client }) => client[i].matches('served'),
   * ))
   */
  forEach(
    role: Exclude<keyof S, 'messages' | 'stabilised'> & string,
    make: (index: number, id: NodeId) => Property<S>,
  ): Property<S>
  /**
   * One property that demands something of each value in a list. Its counterexample names the value.
   *
   * @example forEach(['a', 'b'], (job) => eventually(({ queue }) => queue[0].context.done.includes(job)))
   */
  forEach<const T>(values: readonly T[], make: (value: T) => Property<S>): Property<S>
}

/** A machine with state values of type `V` and contexts of type `C`. */
interface Abstract<V, C> {
  getInitialSnapshot(...args: never[]): { readonly value: V; readonly context: C }
}

/**
 * A state of an abstract machine: its state value and its context. The context may be left out if the machine has none.
 */
export type AbstractState<V, C> = { readonly value: V } & (object extends C
  ? { readonly context?: C }
  : { readonly context: C })

/** Mapping from the states of a protocol, of type `S`, to the states of an abstract machine. */
export interface RefinementMapping<S, V, C, E> {
  /** Events that the abstract machine may take, each with its payload. */
  readonly events: readonly E[]
  /** Returns the state of the abstract machine that corresponds to a state of the protocol. */
  readonly map: (state: S) => AbstractState<V, C>
}

/** Input of a monitor's machine. */
export interface MonitorInput {
  /** All nodes by role. */
  nodes: { readonly [role: string]: readonly NodeId[] }
}

const optional = (options: PathOptions | undefined): { readonly options?: PathOptions } => (options ? { options } : {})

const isEmpty = (options: unknown): boolean =>
  typeof options === 'object' && options !== null && Object.keys(options).length === 0

/** The kinds of properties, without the option `because`. */
const plainKinds: Omit<PropertyKinds<never>, 'forEach'> = {
  always: (p: (state: never) => boolean, second?: unknown) => {
    // Other options than `because` are taken for `q`, and refused with the property.
    const q = (isEmpty(second) ? undefined : second) as typeof p | undefined
    if (!q) return { kind: 'always', predicate: p }
    const implication = { antecedent: p, consequent: q }
    return { kind: 'always', predicate: (state) => !truthOf(p(state)) || q(state), implication }
  },
  step: (predicate) => ({ kind: 'step', predicate }),
  reachable: (predicate) => ({ kind: 'reachable', predicate }),
  noDeadlock: () => ({ kind: 'noDeadlock' }),
  noDeadEnd: (states = {}) => ({ kind: 'noDeadEnd', states }),
  noUnreachableState: (states = {}) => ({ kind: 'noUnreachableState', states }),
  quiescent: (predicate) => ({ kind: 'quiescent', predicate }),
  asIfSerial: serialProperty,
  noUnhandledError: (errors) => ({
    kind: 'noUnhandledError',
    predicate: (state) => failedNodes(state, errors?.except).length === 0,
    ...(errors !== undefined && { errors }),
  }),
  monitor: (machine, options) => ({ kind: 'monitor', machine, ...optional(options) }),
  eventually: (predicate, options) => ({ kind: 'eventually', predicate, ...optional(options) }),
  leadsTo: (antecedent, predicate, options) => ({ kind: 'leadsTo', antecedent, predicate, ...optional(options) }),
  alwaysPossible: (predicate) => ({ kind: 'alwaysPossible', predicate }),
  infinitelyOften: (predicate, options) => ({ kind: 'infinitelyOften', predicate, ...optional(options) }),
  stabilizes: (predicate, options) => ({ kind: 'stabilizes', predicate, ...optional(options) }),
  converges: (values, options) => ({
    kind: 'converges',
    values,
    predicate: (state) => agree(values(state)),
    ...optional(options),
  }),
  settles: (value, options) => ({ kind: 'settles', value, ...optional(options) }),
  causally: (relation: (earlier: never, later: never) => boolean) => ({ kind: 'causally', relation }),
  linearizable: (spec) => ({ kind: 'linearizable', spec }),
  sequentiallyConsistent: (spec) => ({ kind: 'sequentiallyConsistent', spec }),
  causallyConsistent: (spec) => ({ kind: 'causallyConsistent', spec }),
  eventuallyConsistent: (spec, options) => ({ kind: 'eventuallyConsistent', spec, ...optional(options) }),
  readYourWrites: (spec) => ({ kind: 'readYourWrites', spec }),
  monotonicReads: (spec) => ({ kind: 'monotonicReads', spec }),
  serializable: (spec) => ({ kind: 'serializable', spec }),
  strictlySerializable: (spec) => ({ kind: 'strictlySerializable', spec }),
  readCommitted: (spec) => ({ kind: 'readCommitted', spec }),
  snapshotIsolation: (spec) => ({ kind: 'snapshotIsolation', spec }),
  refines: (spec, mapping) => ({ kind: 'refines', spec, events: mapping?.events, map: mapping?.map }),
}

/** Wraps a property constructor so that its last argument accepts `because`. */
const withBecause =
  (make: (...given: unknown[]) => Property<never>) =>
  (...given: unknown[]): Property<never> => {
    const last = given.at(-1)
    if (typeof last !== 'object' || last === null || !('because' in last)) return make(...given)
    const { because, ...others } = last
    const property = make(...given.slice(0, -1), isEmpty(others) ? undefined : others)
    // Not enumerable, so that it is no part of what identifies a search, as the other members of a property are.
    return Object.defineProperty(property, 'because', { value: because })
  }

/** Implementation of {@link PropertyKinds}, for states of any type. `forEach` needs the protocol's nodes. */
export const propertyKinds = Object.fromEntries(
  Object.entries(plainKinds).map(([kind, make]) => [kind, withBecause(make as () => Property<never>)]),
) as unknown as typeof plainKinds

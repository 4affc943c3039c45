/** The argument of `protocol(...)`, and its types. */

import type { AnyStateMachine, ContextFrom, EventFrom, InputFrom } from 'xstate'
import type { NodeId } from './actions/messages.js'
import type { Capacity } from './capacity.js'
import type { Budget, Faults, Input, Membership, Network } from './environment.js'
import type { Fairness } from './fairness.js'
import type { FigureKinds, Picture } from './pictures.js'
import type { NodeView, Observation, Property, PropertyKinds, SentEvent, View } from './properties.js'
import type { ActorOptions, Meaning } from './roles/actors.js'
import type { OneOf } from './roles/oneOf.js'
import type { Delay, Timing } from './timing.js'

/** The machines of a protocol by role. */
export type Machines = Record<string, AnyStateMachine>

/** The nodes of one role: instances of one machine. */
export interface Role<M extends AnyStateMachine = AnyStateMachine> {
  /** The XState machine. Each node of the role runs its own instance. */
  readonly machine: M
  /**
   * Number of nodes. The nodes of role `server` with `count: 3` are `server1`, `server2` and `server3`. `count: 0` leaves
   * the role out: properties see an empty list, and messages to its nodes vanish. Default: 1.
   */
  readonly count?: number
  /** Keys of the context that survive a crash. Default: none. */
  readonly durable?: readonly (keyof ContextFrom<M> & string)[]
  /**
   * Function that returns the machine's input for each node. Default: `{ id, peers, nodes }`, see `NodeInput`. With
   * `oneOf(...)`, the node may start with any of several inputs.
   */
  readonly input?: (
    id: NodeId,
    peers: readonly NodeId[],
    nodes: { readonly [role: string]: readonly NodeId[] },
  ) => InputFrom<M> | OneOf<InputFrom<M>>
  /**
   * What the machine's promises, callbacks and observables may do, by their `src` or `id`. Actors of a child are named
   * by their path, as in `'job.step'`. Default: a promise resolves with `undefined` or rejects with an `Error`.
   *
   * @example actors: { price: { resolves: [0, 100] }, charge: { calls: 'bank1' }, socket: { sends: [{ type: 'closed' }] } }
   */
  readonly actors?: { readonly [name: string]: ActorOptions | undefined }
  /**
   * Receiver of what the machine sends to its parent, or to another actor that is not part of the model: a node, or
   * `'outside'`, which makes these events observations. Default: such a send is refused.
   */
  readonly parent?: NodeId
  /**
   * Actors of the application that `system.get` finds, each with a snapshot that never changes. Events that are sent to
   * them become observations. Reading a field of the snapshot or its context that is not listed is refused. Default: none.
   *
   * @example system: { toasts: {}, session: { context: { user: 'ann' } } }
   */
  readonly system?: { readonly [systemId: string]: { readonly context?: object; readonly [field: string]: unknown } }
  /**
   * Replacements for actions with side effects, by name: another action, a list of actions, or `null` for no effect. An
   * action that may have real side effects is never run, so it needs a replacement if it may also send messages or
   * change the context. Default: none.
   *
   * An inline function is named by its place, such as `paying.entry` or `idle.on.PAY`. A name also applies in child
   * machines; `job.notify` applies only in the child `job`.
   *
   * @example effects: { charge: send('bank1', { type: 'charge' }), toast: null }
   */
  readonly effects?: { readonly [name: string]: Meaning<NoInfer<M>> | undefined }
  /**
   * Actions to run for real, possibly many times, although they may have side effects. Named as in `effects`.
   * `'addon:bcrypt'` lets guards and assigners call that native addon. Default: none.
   */
  readonly runs?: readonly string[]
  /**
   * What `Date.now()` and `new Date()` always return, in milliseconds. It suits a machine that only stores times.
   * Default: they read the node's clock, which needs a timing with `skew`.
   */
  readonly now?: number
  /**
   * What `Math.random()` may return: a check tries each number of the list at each call. With `'distinct'`, no number
   * comes twice, which suits ids. Default: a check refuses `Math.random()`. Without a list, a simulation draws from its seed.
   *
   * @example random: [0, 0.99]
   */
  readonly random?: readonly number[] | 'distinct'
}

/** Name of a role or of a node. */
type NameOfNodes<Role extends string> = Role | `${Role}${number}`

/** An event from outside the protocol. `from` may be left out, because such an event has no sender. */
export type OutsideEvent<E> = E extends unknown ? Omit<E, 'from'> : never

/** Monotonic counters, such as terms and ballots. */
export interface Growing {
  /**
   * Keys that hold such numbers, alone or in collections: keys of contexts, of messages, and of objects inside them.
   * The numbers start at 1. 0 stands for none.
   */
  readonly keys: readonly string[]
  /**
   * Bound of the model: largest difference between any two of these numbers, including those in messages and logs. A
   * state beyond it is counted as cut, as with `within`. Default: no bound.
   */
  readonly apart?: number
  /**
   * Allows code that takes these numbers modulo `period`, as a rotating leader does with `round % 3`. States then count
   * as one only if their numbers differ by a multiple of it. Default: 1.
   */
  readonly period?: number
}

/** The argument of `protocol(...)`. `MaxCrashes` is the type of `faults.crash.max`, and may include `'unbounded'`. */
export interface Definition<R extends Machines, P extends string, MaxCrashes = number> {
  /** Name of the protocol in reports. */
  readonly name: string
  /** Nodes by role: `{ server: { machine: server, count: 3 } }`. */
  readonly nodes: { readonly [K in keyof R]: Role<R[K]> }
  /**
   * Condition on the initial states. If machines may start with several inputs (see `oneOf`), the protocol begins only
   * in the combinations for which this function returns true. Default: in all combinations.
   *
   * @example initially: ({ member }) => member.filter(({ context }) => context.hasToken).length === 1
   */
  readonly initially?: (state: View<NoInfer<R>>) => boolean
  /** Ordering, loss and duplication of messages. Default: messages arrive in any order, and each arrives once. */
  readonly network?: Network<keyof NoInfer<R> & string>
  /**
   * How long messages and timers may take: `asynchronous`, `synchronous(...)` or `partiallySynchronous(...)`. Default:
   * `asynchronous`, any time.
   */
  readonly timing?: Timing
  /** Faults that may happen, such as crashes, partitions and Byzantine nodes. Default: none. */
  readonly faults?: Faults<keyof NoInfer<R> & string, OutsideEvent<EventFrom<NoInfer<R>[keyof R]>>, MaxCrashes>
  /**
   * Which nodes are absent at first, and how often nodes join and leave. Default: all nodes are always present.
   *
   * @example membership: { absent: ['server4'], join: { max: 1 }, leave: { max: 1 } }
   */
  readonly membership?: Membership<keyof NoInfer<R> & string>
  /**
   * Queue limits, by role or node. When more messages are in flight to a node than fit, a check tries shedding each of
   * them. Checks do not model service time, so `concurrency` only adds to the number that fit. Default: unbounded
   * queues.
   *
   * @example capacity: { worker: { queue: 2, refuse: 'full' } }
   */
  readonly capacity?: { readonly [name in NameOfNodes<keyof NoInfer<R> & string>]?: Capacity }
  /** Events from outside the protocol, by the role that receives them. Default: none. */
  readonly inputs?: {
    readonly [K in keyof NoInfer<R>]?: readonly Input<
      OutsideEvent<EventFrom<R[K]>>,
      View<NoInfer<R>>,
      NodeView<NoInfer<R>[K]>
    >[]
  }
  /**
   * How often timers may fire in a run, by the name of the timer and counted over all nodes. A check leaves out the runs
   * in which one fires more often. If its goal is still pending in such a run, a liveness property cannot hold.
   * Simulations ignore these budgets. All timers that are not named share the budget `'*'`. Default: no limit.
   *
   * @example timers: { electionTimeout: { max: 2 } }
   */
  readonly timers?: { readonly [name: string]: Budget | undefined }
  /**
   * How many timers may fire prematurely in a run: while a message can still be delivered, or before a shorter timer
   * would reset them, unless that timer's messages have been lost. Other timers fire any number of times, so this budget
   * also serves liveness. Only for asynchronous timing. Simulations ignore it. Default: any number.
   *
   * @example prematureTimeouts: 2
   */
  readonly prematureTimeouts?: number
  /**
   * Fairness assumptions: which enabled actions must eventually happen. Only liveness properties depend on them.
   * Default: weak fairness of deliveries and timers.
   */
  readonly fairness?: Fairness<EventFrom<NoInfer<R>[keyof R]>['type']>
  /**
   * Durations of the machines' named delays. They replace the durations that the machines declare. Only timed models,
   * simulations and `prematureTimeouts` use them.
   *
   * @example delays: { electionTimeout: uniform(150, 300) }
   */
  readonly delays?: { readonly [name: string]: Delay }
  /**
   * State constraint that bounds an infinite model. A state for which this function returns false is generated and
   * counted as cut, but not explored. A property that holds then holds within this bound, and the verdict says so.
   * A check also tries safety properties with any number of messages, and reports a violation that it finds there.
   * Default: no bound.
   */
  readonly within?: (state: View<NoInfer<R>>) => boolean
  /**
   * Monotonic counters, such as terms and ballots, that machines only increase and compare with one another. States
   * that differ by a constant offset in all of them count as one, so a check needs no bound on their size. The check
   * fails with an error if a machine or a property uses them in any other way. Default: none.
   *
   * @example growing: { keys: ['term', 'lastTerm'], apart: 2 }
   */
  readonly growing?: Growing
  /**
   * Function that draws a state. Traces, walks and simulated runs show the picture beside the space-time diagram. It
   * changes no verdict. The second argument has the figures: `ring`, `table`, `boxes`, `queue` and `log`. Default: no
   * picture.
   *
   * @example picture: ({ server }, { boxes }) => boxes(server, ({ context }) => context.keys)
   */
  readonly picture?: (state: View<NoInfer<R>>, figures: FigureKinds) => Picture
  /**
   * Function that returns the properties by name. Its argument provides the constructors (`always`, `eventually`, ...),
   * typed for the nodes of this protocol. Default: only the implicit `noUnhandledError`.
   */
  readonly properties?: (
    kinds: PropertyKinds<
      View<NoInfer<R>>,
      EventFrom<NoInfer<R>[keyof R]>['type'],
      Observation<NoInfer<R>[keyof R]>,
      SentEvent<EventFrom<NoInfer<R>[keyof R]>>
    >,
  ) => Record<P, Property<View<NoInfer<R>>>>
}

/** The environment of the nodes: network, faults, inputs, and deliberate changes of membership. */

/** Limit on how often something may happen in one run: at most `max` times, or any number of times. */
export type Budget = { readonly max: number } | 'unbounded'

/** A link from one node to another, or links from or to all nodes of a role. */
export interface NetworkLink<Role extends string = string> {
  /** Node or role that sends over the link. Default: any node. */
  // Any string is allowed. Unlike `string`, this type keeps the completion of roles and nodes.
  readonly from?: Role | `${Role}${number}` | (string & {})
  /** Node or role that receives over the link. Default: any node. */
  readonly to?: Role | `${Role}${number}` | (string & {})
  /** Adds the link in the opposite direction as well. Default: false. */
  readonly both?: boolean
}

/** The network between the nodes. */
export interface Network<Role extends string = string> {
  /**
   * `unordered`: messages can overtake each other. `fifo`: each ordered pair of nodes has a queue. Default:
   * `unordered`.
   */
  readonly order?: 'unordered' | 'fifo'
  /** How many messages may be lost in a run, besides those that crashes and partitions lose. Default: none. */
  readonly loss?: Budget
  /**
   * How many deliveries may leave a copy of the message in the network. Default: none. With `unbounded`, an unordered
   * network is a set: a message can be delivered any number of times until it is lost, and sending it twice is the same
   * as sending it once.
   */
  readonly duplication?: Budget
  /**
   * What happens to a message that its receiver does not handle. `consume`: the delivery removes it, and the trace
   * shows it as ignored. `keep`: the message waits, because a delivery that changes nothing, sends nothing and emits
   * nothing is not an action. Default: `consume`.
   */
  readonly unhandled?: 'consume' | 'keep'
  /**
   * The links between the nodes. A message to a node without a link from its sender is lost. Default: every node can
   * send to every other node.
   *
   * @example links: [{ from: 'client', to: 'server1', both: true }, { from: 'server1', to: 'server2' }]
   */
  readonly links?: readonly NetworkLink<Role>[]
  /**
   * Connections, as in TCP. A connection delivers in order until it breaks, or until one of its ends crashes. Then any
   * suffix of the messages in each direction is lost, and each end receives {@link Disconnected}, at its own time. What
   * an end sends before that is lost; what it sends afterwards uses a new connection. Needs `order: 'fifo'`. Default:
   * none.
   *
   * @example connections: { between: [['client', 'server']], breaks: { max: 1 } }
   */
  readonly connections?: {
    /** Pairs of roles or nodes. Any two nodes that fit a pair have one connection. Default: any two nodes. */
    readonly between?: readonly (readonly [
      NonNullable<NetworkLink<Role>['from']>,
      NonNullable<NetworkLink<Role>['to']>,
    ])[]
    /** How often a connection between running nodes may break in a run. Default: never. */
    readonly breaks?: Budget
    /**
     * Nodes that may accept a new connection before they have learnt that the old one broke, as real servers do; `true`
     * for all. Such a node then sends on the new one. The rest of the old one may arrive later, or never, and its
     * `disconnected` has `replaced: true`. Connections to a {@link service} never overlap. Default: none.
     *
     * @example overlap: ['server']
     */
    readonly overlap?: boolean | readonly NonNullable<NetworkLink<Role>['to']>[]
  }
}

/** Nodes that a fault may hit, as names of roles or of single nodes. */
export type Targets<Role extends string> = readonly (Role | `${Role}${number}`)[]

/**
 * Shape of a partition. `halves`: two groups that cannot hear each other; every way to split the nodes is tried.
 * `isolate`: one node is cut off from all others. `one-way`: one link is cut in one direction. `bridge`: two groups reach
 * each other only through one node, which reaches everybody; every such way is tried.
 */
export type PartitionShape = 'halves' | 'isolate' | 'one-way' | 'bridge'

/** The fault model. Faults may happen but never have to, and most have a budget per run. */
export interface Faults<Role extends string = string, Sent = { readonly type: string }, MaxCrashes = number> {
  /**
   * Crashes. A crashed node loses its state and its timers, but not the durable keys of its context. It may start again
   * at any later moment, in the initial state of its machine, unless `restart` is false.
   *
   * By default, a crash comes between two steps, or between two calls of {@link sync} in one step. With `midStep: true`,
   * the messages of a step also leave one by one, each in a step of its own, and a crash may come before any of them.
   * The node does nothing else until the step is over. With `midStep: false`, every step is atomic.
   */
  readonly crash?: {
    /** Maximum number of crashes in a run. A definition may say `'unbounded'`, which its protocol holds as `Infinity`. */
    readonly max: MaxCrashes
    /** Maximum number of nodes that are down at the same time. Default: no limit. */
    readonly maxDown?: number
    /** Roles or nodes that may crash. Default: all. */
    readonly nodes?: Targets<Role>
    /** Whether a crashed node may restart. Default: true. */
    readonly restart?: boolean
    /** Whether a crash may fall between the messages and the syncs of one step. Default: only between its syncs. */
    readonly midStep?: boolean
    /**
     * Whether a crash may lose messages, without spending `network.loss`: any that is on its way to the node while the
     * node is down, and any that the node has in flight when it crashes. On a FIFO link, the latter are a suffix. With
     * `false`, every message arrives, and those to a crashed node wait for its restart. Default: true.
     */
    readonly losesMessages?: boolean
  }
  /**
   * Partitions. A partition cuts links until it heals, which may happen at any moment. No message arrives on a cut link.
   * There is one partition at a time. Default of `shape`: `halves`. `nodes` are the nodes that are separated (default:
   * all). `isolate` cuts one of them off from every other node; the other shapes cut only links between two of them.
   * `halves` can split at most 16 nodes, and `bridge` 13.
   */
  readonly partition?: {
    /** Maximum number of partitions in a run. */
    readonly max: number
    /** Roles or nodes that a partition separates. Default: all. */
    readonly nodes?: Targets<Role>
    /** The shapes to try. Default: `halves`. */
    readonly shape?: PartitionShape | readonly PartitionShape[]
    /**
     * Whether any message on a cut link may be lost, without spending `network.loss`. With `false`, they all wait until
     * the partition heals. Default: true.
     */
    readonly losesMessages?: boolean
  }
  /**
   * Storage of the durable keys. With `sync: 'automatic'`, every change is safe at once. With `sync: 'explicit'`, a
   * crash leaves what the machine's last `sync()` saved, followed by any prefix of the writes since; see {@link sync}
   * for the rules. With `torn: true`, the first lost write may survive in part, key by key. `nodes` are the nodes that
   * have this storage. Default: `automatic`, for all nodes.
   */
  readonly storage?: {
    /** Whether writes are durable at once, or only after `sync()`. */
    readonly sync: 'automatic' | 'explicit'
    /** Whether the first lost write may survive in part. Default: false. */
    readonly torn?: boolean
    /** Roles or nodes that have this storage. Default: all. */
    readonly nodes?: Targets<Role>
  }
  /**
   * Byzantine nodes. Their machines do not run. Each of them may send any of `messages` to any other node at any
   * moment, but it cannot forge the sender, because the network writes the sender into the message. `max` limits how
   * many messages these nodes send in total. Default: unbounded. A node does not send a message that equals one of its
   * own still on its way to the same receiver, because that would add nothing. Messages to Byzantine nodes vanish;
   * these nodes get no inputs and do not crash. Properties see them with `byzantine: true`, in the initial state of
   * their machines.
   */
  readonly byzantine?: {
    /** Roles or nodes that are Byzantine. */
    readonly nodes: Targets<Role>
    /** The messages that they may send. */
    readonly messages: readonly Sent[]
    /** Maximum number of messages that they send in a run. Default: unbounded. */
    readonly max?: number
  }
  /**
   * Nodes whose clocks may be wrong by more than `timing` allows. For these nodes, the larger of this `drift` and that of
   * `timing` applies to their timers and to `readClock()`. A `skew` of the timing bounds their clocks, too.
   */
  readonly clockSkew?: { readonly drift: number; readonly nodes?: Targets<Role> }
}

/** The fields of all events of a union. TypeScript cannot tell which of them an input has declared. */
type FieldsOf<E> = {
  readonly [K in E extends unknown ? keyof E : never]: E extends unknown ? (K extends keyof E ? E[K] : never) : never
}

/**
 * An event from outside the protocol. It happens only while the machine has a transition for it, or where it makes an
 * `always` transition possible.
 */
export interface Input<E, State = never, Node = never> {
  /** The event that the machine gets. It has no `from`. With `anyNode(role)`, its payload ranges over nodes. */
  readonly event: E
  /** How often the event may happen in a run, counted over all nodes of the role. */
  readonly max: number | 'unbounded'
  /**
   * Condition on the state of the protocol, and on the `node` that would get the `event`. The event happens there only
   * while it is true. In `event`, each `anyNode` is replaced by a node's id. Default: none.
   *
   * @example when: ({ server }, { node }) => server.every((other) => other.context.term <= node.context.term)
   */
  when?(state: State, input: { readonly node: Node; readonly event: E & FieldsOf<E> }): boolean
  /**
   * Makes this input fair by itself, at each node and for each event that `anyNode` stands for. Other inputs of its type
   * cannot stand in for it, as they can under `fairness.inputs`, which applies as well. Default: none.
   */
  readonly fairness?: 'weak' | 'strong'
}

/**
 * Which nodes may join and leave. A node that joins starts its machine in the initial state. An absent node does
 * nothing, and a message that arrives there is lost.
 *
 * `join` and `leave` limit the changes that happen spontaneously, at any moment. Like faults, they may happen but need
 * not. The actions `boot` and `retire` have no limit.
 */
export interface Membership<Role extends string = string> {
  /** Nodes that are absent at first, by name or role. Default: none. */
  readonly absent?: Targets<Role>
  /** How often nodes may join spontaneously in a run. Default: never. */
  readonly join?: { readonly max: number; readonly nodes?: Targets<Role> }
  /** How often nodes may leave spontaneously in a run. A crashed node may leave, too. Default: never. */
  readonly leave?: { readonly max: number; readonly nodes?: Targets<Role> }
  /**
   * Storage of a node that rejoins. `kept`: the durable keys that it had when it left. `new`: nothing, because another
   * computer takes its place. Default: `kept`.
   */
  readonly storage?: 'kept' | 'new'
}

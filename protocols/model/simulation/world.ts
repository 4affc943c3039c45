/** Options of the simulated world: links, nodes and their clocks. */
import type { AnyEventObject, EventObject } from 'xstate'
import type { Capacity } from '../capacity.js'
import type { Distribution } from './distribution.js'

/** Options of a link between two nodes. Probabilities are numbers from 0 to 1. */
export interface LinkOptions {
  /**
   * How long a message takes, in milliseconds. Default: `uniform(1, 5)`; in a protocol with `synchronous` or
   * `partiallySynchronous` timing, any time up to `delta`.
   */
  readonly latency?: Distribution
  /** Random time that is added to the latency, in milliseconds. Default: 0. */
  readonly jitter?: Distribution
  /**
   * Bytes per second from one node to one other. Messages queue behind each other. For a limit that all links of a node
   * share, see `bandwidth` in `nodes`. Default: no limit.
   */
  readonly bandwidth?: number
  /** Probability that a message is lost. Default: 0. */
  readonly loss?: number
  /** Probability that a message arrives twice. The copy has a latency of its own. Default: 0. */
  readonly duplication?: number
  /** Probability that a message takes two to five times as long, so that later messages overtake it. Default: 0. */
  readonly reordering?: number
}

/** The simulated network: defaults for all links, and overrides for some. */
export interface NetworkOptions<Role extends string = string> extends LinkOptions {
  /**
   * Overrides for particular links, selected by the role, node or place at each end. An omitted `from` or `to` matches
   * any node. If several overrides set an option for a link, the last one wins.
   */
  readonly links?: readonly (LinkOptions & {
    // Any name of a place is allowed. Unlike `string`, this type keeps the completion of roles and nodes.
    readonly from?: Role | `${Role}${number}` | (string & {})
    readonly to?: Role | `${Role}${number}` | (string & {})
    /** Applies the override in the opposite direction as well. Default: false. */
    readonly both?: boolean
  })[]
  /**
   * What happens to a message that arrives while its receiver is down or the link is cut. `wait`: it arrives later,
   * when the receiver is up and the link is open. `lose`: it is lost. Default: it is lost if the protocol declares
   * that kind of fault, crashes or partitions, without `losesMessages: false`. Otherwise as many are lost as the `loss`
   * of the protocol's network allows, and the others wait. A message to an absent node is always lost.
   *
   * A declared crash also loses some of the messages that its node has in flight, unless this option is `wait`.
   */
  readonly unreachable?: 'wait' | 'lose'
  /** Returns the size of a message in bytes. Default: the length of its JSON text. */
  readonly bytes?: (message: EventObject) => number
}

/**
 * Offset and drift of a node's clock. Its timers run on this clock, and its machine reads it with `readClock()`. For
 * timers an offset has an effect only when it changes.
 */
export interface ClockOptions {
  /**
   * How far the clock is ahead at the start, in milliseconds; behind if negative. Default: 0; in a protocol whose
   * timing has a `skew`, any time up to it.
   */
  readonly offset?: Distribution
  /**
   * Drift rate of the clock: 0.01 is 1% fast, -0.01 is 1% slow. Default: 0; in a protocol with `synchronous` or
   * `partiallySynchronous` timing, any error up to its `drift`, as long as the clocks stay within its `skew`.
   */
  readonly drift?: number | { readonly min: number; readonly max: number }
}

/** Options of a node, or of all nodes of a role. They have priority over the `capacity` of the protocol. */
export interface NodeOptions extends Capacity {
  /**
   * Service time of a message or an input, in milliseconds: for all types, by type (`'*'` for all others), or as a
   * function of the event. Other messages wait in a queue during that time. The effects come at the end of it. Timers
   * take no time. Default: 0.
   *
   * @example service: (event) => 0.1 + 0.01 * (event.entries?.length ?? 0)
   */
  readonly service?:
    | Distribution
    | { readonly [type: string]: Distribution }
    | ((event: AnyEventObject) => Distribution)
  /**
   * Bytes per second that a node can send, and as many that it can receive, over all its links together. A message
   * passes the sender's limit, the link and the receiver's limit, one after the other. Default: no limit.
   */
  readonly bandwidth?: number
  /** Offset and drift of the nodes' clocks. */
  readonly clock?: ClockOptions
}

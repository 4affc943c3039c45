/** Workloads: the requests that a simulated protocol gets from outside. */
import type { EventObject } from 'xstate'
import type { NodeId } from '../actions/messages.js'
import type { Distribution } from './distribution.js'
import type { Milliseconds } from './duration.js'

/** The arrival process of an open-loop workload. */
export type Arrivals =
  | { readonly kind: 'poisson'; readonly perSecond: number }
  | { readonly kind: 'constant'; readonly perSecond: number }
  | {
      readonly kind: 'bursts'
      readonly every: Distribution
      readonly size: Distribution
      readonly spread: Milliseconds
    }
  | { readonly kind: 'diurnal'; readonly low: number; readonly high: number; readonly period: Milliseconds }
  | { readonly kind: 'trace'; readonly times: readonly Milliseconds[] }

/** Requests at random times, independent of each other (a Poisson process). */
export const poisson = (perSecond: number): Arrivals => ({ kind: 'poisson', perSecond })

/** Requests at equal intervals. */
export const steady = (perSecond: number): Arrivals => ({ kind: 'constant', perSecond })

/**
 * Requests in bursts.
 *
 * @param every milliseconds from one burst to the next
 * @param size number of requests in a burst
 * @param spread duration of a burst, in milliseconds. Default: 0, all requests come at once.
 */
export const bursts = (options: {
  readonly every: Distribution
  readonly size: Distribution
  readonly spread?: Milliseconds
}): Arrivals => ({ kind: 'bursts', spread: 0, ...options })

/**
 * A daily load cycle: random requests whose rate rises from `low` to `high` and falls again in each `period`.
 *
 * @param low, high requests per second
 */
export const diurnal = (options: {
  readonly low: number
  readonly high: number
  readonly period: Milliseconds
}): Arrivals => ({ kind: 'diurnal', ...options })

/** Requests at recorded times, in milliseconds from the start of the workload. */
export const traceDriven = (times: readonly Milliseconds[]): Arrivals => ({ kind: 'trace', times })

/** Distribution of the keys of requests. */
export type Keys =
  | { readonly kind: 'zipf'; readonly count: number; readonly exponent: number }
  | { readonly kind: 'equal'; readonly count: number }

/**
 * Zipf-distributed keys from 0 to `count` - 1. The k-th key is chosen with a probability proportional to 1 / k to the
 * power of `exponent`. Default of `exponent`: 0.99, as in YCSB.
 */
export const zipf = (count: number, exponent = 0.99): Keys => ({ kind: 'zipf', count, exponent })

/** Keys from 0 to `count` - 1, all equally likely. */
export const equalKeys = (count: number): Keys => ({ kind: 'equal', count })

/** Data of a request, from which a function can make its event. */
export interface Request {
  /** Number of earlier requests of this workload. (In a closed workload: of this client.) */
  readonly number: number
  /** Key of the request, chosen by `keys`. 0 if the workload has no `keys`. */
  readonly key: number
  /** A random number in [0, 1), for your own random choices. */
  readonly chance: number
  /** Node that gets the request. */
  readonly to: NodeId
}

/** The event of a request, or a function that makes it. */
type RequestEvent<E> = E | ((request: Request) => E)

/**
 * Nodes that get the requests: a role, a node, a place, or the name of a state or of a tag (each request goes to one of
 * these nodes that is up, chosen at random); or a function of the state that returns a node.
 */
type Asked<Target extends string, S> = Target | (string & {}) | ((state: S) => NodeId | undefined)

/** An open-loop workload: requests arrive whether or not earlier ones have been answered. */
export interface OpenWorkload<Target extends string = string, S = never, E = EventObject> {
  readonly kind: 'open'
  /** Nodes that get the requests: a role, a node, a place, the name of a state or tag, or a function of the state. */
  readonly to: Asked<Target, S>
  /** Times of the requests, such as `poisson(50)` for 50 per second on average. */
  readonly arrivals: Arrivals
  /** Event of each request, or a function that makes it. */
  readonly event: RequestEvent<E>
  /** Distribution of the `key` that the function `event` gets. Default: always 0. */
  readonly keys?: Keys
  /** Start of the workload, in milliseconds from the start of the run. Default: 0. */
  readonly from?: Milliseconds
  /** End of the workload, in milliseconds from the start of the run. Default: the end of the run. */
  readonly until?: Milliseconds
}

/**
 * A closed-loop workload: clients wait for the answer, think, and send the next request. Each node of the role is one
 * client. A client has its answer when its machine runs the action `respond`.
 */
export interface ClosedWorkload<Target extends string = string, E = EventObject> {
  readonly kind: 'closed'
  /** Role of the clients, or a single node. */
  readonly to: Target
  /** Think time between an answer and the next request, in milliseconds. Default: 0. */
  readonly think?: Distribution
  /** Event of each request, or a function that makes it. */
  readonly event: RequestEvent<E>
  /** Distribution of the `key` that the function `event` gets. Default: always 0. */
  readonly keys?: Keys
  /** Number of nodes that send requests. Default: all. */
  readonly clients?: number
  /** Request timeout, in milliseconds, after which the client moves on to its next request. Default: no timeout. */
  readonly patience?: Milliseconds
  /** Start of the workload, in milliseconds from the start of the run. Default: 0. */
  readonly from?: Milliseconds
  /** End of the workload, in milliseconds from the start of the run. Default: the end of the run. */
  readonly until?: Milliseconds
}

/** Requests from outside. See {@link workload}. */
export type Workload<Target extends string = string, S = never, E = EventObject> =
  OpenWorkload<Target, S, E> | ClosedWorkload<Target, E>

/** Constructors of open-loop and closed-loop workloads. */
export const workload = {
  /**
   * An open-loop workload: requests arrive whether or not earlier ones have been answered.
   *
   * @example workload.open({ to: 'server', arrivals: poisson(100), event: { type: 'propose', value: 'x' } })
   */
  open: <const Target extends string, S, const E extends EventObject>(
    options: Omit<OpenWorkload<Target, S, E>, 'kind'>,
  ): OpenWorkload<Target, S, E> => ({ kind: 'open', ...options }),
  /**
   * A closed-loop workload: each client waits for a response before it sends its next request.
   *
   * @example workload.closed({ to: 'client', think: exponential(10), event: { type: 'ask' } })
   */
  closed: <const Target extends string, const E extends EventObject>(
    options: Omit<ClosedWorkload<Target, E>, 'kind'>,
  ): ClosedWorkload<Target, E> => ({ kind: 'closed', ...options }),
} as const

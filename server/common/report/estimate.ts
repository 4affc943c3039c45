/**
 * Estimate of the rest of a search, from the growth of its levels. It is a range or missing, but never a percentage.
 */

import type { SourcePosition } from './sourcePosition.js'

/** A range of values, both ends included. */
export type Range = readonly [lowest: number, highest: number]

/** Estimate of the rest of a search. */
export interface Estimate {
  /** Size of the last complete level divided by the size of the level before it. */
  readonly growth: number
  /**
   * Number of states that are still to be found. `undefined` if the growth is not slowing, because then no estimate is
   * possible.
   */
  readonly states?: Range
  /** Time for these states at the current speed, in seconds. */
  readonly seconds?: Range
}

/** A value in the protocol that grew during the whole search. */
export interface Growing {
  /**
   * Key of the context and role, such as `dead of broker`; for messages only the role that receives them, such as
   * `broker`.
   */
  readonly of: string
  /** The parts of `of`. `path` is empty for messages. Stored reports of earlier releases lack it. */
  readonly site?: { readonly role: string; readonly path: string }
  readonly unit: 'value' | 'entries' | 'characters' | 'messages' | 'age'
  /** Largest size or value so far. */
  readonly largest: number
  /**
   * Proof that the value is unbounded: some steps lead back to the same state with a larger value, and can be repeated.
   * `undefined` if unbounded growth is a guess.
   */
  readonly endless?: {
    /** Growth from one repetition to the next. */
    readonly by: number
    /** Type of the event, or name of the timer, with which the value grows. */
    readonly with: string
  }
  /** For messages: the timer that sends them again and again. */
  readonly timer?: string
  /** What else has kept growing in long runs. */
  readonly others?: readonly Growing[]
  /** Why time itself makes new states, although a horizon is given or would not help. A clause. */
  readonly reason?: string
  /** True if nothing reads the value, so that the protocol does the same without it. */
  readonly isUnread?: true
  /** True if only liveness properties are open. A bound would cut the very runs that decide them. */
  readonly hidesLiveness?: true
  /** Place in the source where the value grows, such as `raft.protocol.md:44`. */
  readonly place?: string
  /** Source position where the value grows, for links. */
  readonly at?: SourcePosition
}

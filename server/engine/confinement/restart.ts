/**
 * A search rests on assumptions, and begins again when one fails. Most restarts pass through the user's code, which is
 * why they are defined here. `checker/attempts/restarts.ts` turns a reason into the next attempt.
 */
import { ProtocolError } from '../../../protocols/model/index.js'

/** Plain data, because it crosses to other computers. */
export type RestartReason =
  | OrderMatters
  /** A machine or property does more with times than add, subtract and compare them. Or an age exceeds the horizon. */
  | { readonly kind: 'dates'; readonly shortHorizon?: ShortHorizon }
  /** A search of message sets has noted in its task that it must count more types of messages. */
  | { readonly kind: 'copies' }
  /** The whole check begins again, prepared for all these incidents. */
  | { readonly kind: 'incident'; readonly incidents: readonly Incident[] }
  /** Partial order postpones too few actions to be worth its effort; see `dropReduction`. */
  | { readonly kind: 'savesTooLittle' }
  /** A reduction has revised its assumptions. The runner begins again by itself, with a new store and the same model. */
  | { readonly kind: 'round' }

/** The search has ignored an order that matters. */
export interface OrderMatters {
  readonly kind: 'order'
  /** What turned up in a second order: Sets and Maps, or these object keys. Missing if a result depends on an order. */
  readonly moved?: 'collections' | readonly string[]
  readonly read?: OrderRead
  /** Has a function cached something about an order? Then running it again cannot show whether the order matters. */
  readonly isRemembered?: true
}

/** The read of an order that makes a search keep orders. */
export interface OrderRead {
  readonly stack: string | undefined
  /** True if no result differed, but not all orders could be tried. */
  readonly areTooMany: boolean
}

/** Plain JSON, because a checkpoint holds it. */
export interface ShortHorizon {
  /** Names the step or the property, as the subject of a sentence. */
  readonly subject: string
  /** The age that the code compares, or else that of the time with which it computes. In milliseconds. */
  readonly age: number
  readonly isCompared: boolean
  /** Where the code uses the old time as a number. */
  readonly stacks: readonly string[]
  /** Number of states that the search had found. */
  readonly states: number
}

/**
 * - `error`: a node stops with an error.
 * - `excess`: a node has more live children than it may.
 * - `failure`: an operation fails, so `readYourWrites` has to remember which open writes were read.
 * - `manyIds`: a node seems to make ids in a loop, so they are reused.
 * - `freshIds`: they must not be reused, however many they are.
 * - `manyCalls`: a node seems to call in a loop, so the numbers of calls are reused.
 * - `longWait`: no timer is due for a long time, so idle time jumps.
 * - `messagesRead`: a function reads `messages`, and so can tell a lost message from a late one.
 * - a number: a timer needs a tick of this many milliseconds, which is finer than the default.
 */
export type Incident =
  'error' | 'excess' | 'failure' | 'manyIds' | 'freshIds' | 'manyCalls' | 'longWait' | 'messagesRead' | number

const messages: Partial<Record<RestartReason['kind'], string>> = {
  order: 'A result depends on the order of a Set, a Map or the keys of an object.',
  incident: 'a node does what only the usual search can prepare for, such as making ids in a loop',
}

export class Restart extends Error {
  /** @param message for a report that says why a search was dropped */
  constructor(
    readonly reason: RestartReason,
    message = messages[reason.kind],
  ) {
    super(message)
    // The frames of the stack would keep the failed search in memory during the next one.
    if (reason.kind === 'incident') this.stack = undefined
  }
}

/** @returns the reason, if the error is a restart of one of these kinds */
export function restartFor<Kind extends RestartReason['kind']>(
  error: unknown,
  ...kinds: readonly Kind[]
): Extract<RestartReason, { kind: Kind }> | undefined {
  const isWanted = error instanceof Restart && kinds.includes(error.reason.kind as Kind)
  return isWanted ? (error.reason as Extract<RestartReason, { kind: Kind }>) : undefined
}

/** For states that the verdicts do not need, such as those beyond a bound: the user's code may fail or read an order there. */
export function unlessFailing<T>(work: () => T): T | undefined {
  try {
    return work()
  } catch (error) {
    if (error instanceof ProtocolError || restartFor(error, 'order')) return undefined
    throw error
  }
}

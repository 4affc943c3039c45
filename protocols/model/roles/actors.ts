/** What the actors and actions of a machine may do. A check runs no body of a promise, a callback or an observable. */

import type { ActionFunction, AnyStateMachine, ContextFrom, ParameterizedObject, ProvidedActor } from 'xstate'
import type { NodeId } from '../actions/messages.js'
import type { Delay } from '../timing.js'

/** Values that an actor may give: a list, or a function of the actor's input that returns one. */
// biome-ignore lint/suspicious/noExplicitAny: nested actors are named by a path, which has no type.
export type Possible = readonly unknown[] | ((args: { readonly input: any }) => readonly unknown[])

/**
 * The possible behaviours of one actor. A child machine with `resolves`, `rejects`, `calls` or `sends` is replaced by
 * these outcomes and does not run.
 */
export interface ActorOptions {
  /** Outputs with which a promise may resolve. Default: `undefined`, and the machine may not read it. */
  readonly resolves?: Possible
  /** Errors with which a promise or an observable may fail; `[]` if it never does. Default: an `Error`. */
  readonly rejects?: Possible
  /** Whether a promise may never settle. Default: false. */
  readonly hangs?: boolean
  /**
   * Time until a promise settles, or between two events, in milliseconds. Only timed models and simulations use it. In
   * those, the event must occur once this time has elapsed. Default: any time in a check; in a simulation, up to 100 ms
   * for a promise, and up to a second between events.
   */
  readonly takes?: Delay
  /**
   * Node that a promise calls. Its input travels as a message, whose type is the name of the actor unless the input has
   * one. The node's `reply` resolves the promise, or rejects it if the reply has a field `error` other than `null` or
   * `false`. The answer to a promise that was stopped is dropped.
   */
  // biome-ignore lint/suspicious/noExplicitAny: see above.
  readonly calls?: NodeId | ((args: { readonly input: any }) => NodeId)
  /** Events that a callback or an event observable may send while it lives, or values of an observable. Default: none. */
  readonly sends?: Possible
  /** Whether messages reach the node only through this actor, and so only while it lives. Default: false. */
  readonly listens?: boolean
  /**
   * With `sends`: how many events one actor may send; default: any number. Otherwise: how many spawned actors of this
   * kind may live at once; default: 3. A state with more is outside the bound of the model, as with `within`. If the
   * default truncates a run, no property holds until you declare a `max`.
   */
  readonly max?: number
}

// biome-ignore lint/suspicious/noExplicitAny: only the machine knows which events and parameters an action gets
type Any = any

type MeantAction<M extends AnyStateMachine> =
  | ActionFunction<ContextFrom<M>, Any, Any, Any, ProvidedActor, ParameterizedObject, ParameterizedObject, string, Any>
  | string
  | ParameterizedObject

/** What replaces an action in the model: other actions, or `null` for no effect. */
export type Meaning<M extends AnyStateMachine> = MeantAction<M> | readonly MeantAction<M>[] | null

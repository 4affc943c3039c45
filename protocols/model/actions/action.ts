/**
 * Types that the library's actions share. `C` is the type of the machine's context, `X` of the event that the action
 * handles, `E` of all events of the machine, and `P` of the action's parameters. The compiler takes them from
 * the machine around the action. An action in a constant has none, and gets defaults that fit every machine.
 */
import type { ActionArgs, EventObject, MachineContext, ParameterizedObject } from 'xstate'
import { hiddenField } from '../hiddenField.js'
import { refusal } from '../refusal.js'
import { isLight } from './letters.js'

/** Parameters of an action, if it has any. */
export type Params = ParameterizedObject['params'] | undefined

/** XState's phantom type fields. Our actions start no actors and need no guards or delays. */
export interface Needs<E extends EventObject> {
  _out_TEvent?: E
  _out_TActor?: never
  _out_TAction?: never
  _out_TGuard?: never
  _out_TDelay?: never
  _out_TEmitted?: never
}

/** A library action. It can be used in any machine whose context and event have the fields that it reads. */
export interface KitAction<C extends MachineContext, X extends EventObject, P extends Params, E extends EventObject>
  extends Needs<E> {
  (args: { context: C; event: X }, params: P): void
}

/** A value, or a function that computes it from the action's arguments. */
export type Expression<C extends MachineContext, X extends EventObject, E extends EventObject, R, P = unknown> =
  R | ((args: ActionArgs<C, X, E>, params: P) => R)

/** Arguments of an action without XState's generic types, which only type inference needs. */
export type Args = ActionArgs<MachineContext, EventObject, EventObject>

/** Returns the value of an expression. */
export const evaluated = <R>(expression: R | ((args: Args, params: unknown) => R), args: Args, params?: unknown): R =>
  typeof expression === 'function' ? (expression as (args: Args, params: unknown) => R)(args, params) : expression

/** The call that created a library action. Statecharts use it as a label: `send vote`. */
export interface Origin {
  /** Name of the function that was called. */
  readonly creator: string
  /** The message that the action sends, or the function that returns it. */
  readonly message?: unknown
}

/** Key of an action's {@link Origin}. It is global, so that another copy of the library finds it. */
const origin = Symbol.for('protocol-notebook.origin')

/** Tags an action with the call that created it, and returns the action. */
export function madeBy<A extends object>(creator: string, action: A, message?: unknown): A {
  if (isLight(action)) return action
  // Only the engine has the runtime.
  if (Reflect.get(globalThis, runtimeOfEngine)?.isInUserCode()) {
    const advice = 'A handler reaches another node by calling a service, and a method only by its result.'
    throw refusal(new Error(`${creator}() makes an action of a machine, which does nothing here. ${advice}`))
  }
  ;(action as { [origin]?: Origin })[origin] = { creator, message }
  return action
}

/** Arguments of the call that created a library action, by name. */
type Given = Readonly<Record<string, unknown>>

const given = hiddenField<Given>()

/** Records all that the functions in an action have from the author, so that no check has to read their closures. */
export function closingOver<A extends object>(values: Given, action: A): A {
  if (isLight(action)) return action
  const { to, event, collect } = action as Record<string, object | undefined>
  for (const code of [to, event, collect]) if (code) given.set(code, values)
  return action
}

/** Like {@link closingOver}, for a single function. */
export function withClosure<F extends object>(values: Given, code: F): F {
  given.set(code, values)
  return code
}

/** What {@link closingOver} has recorded for a function. */
export const givenTo = (code: object): Given | undefined => given.get(code)

/** The call that created a library action; `undefined` for any other action. */
export const originOf = (action: object): Origin | undefined => (action as { [origin]?: Origin })[origin]

/** A program may have two copies of the library. The clock of the running node leads to the copy that checks. */
export const runtimeOfEngine = Symbol.for('protocol-notebook.asyncRuntime')

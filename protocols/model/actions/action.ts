/**
 * Types that the kit's actions share. `C` is the type of the machine's context, `X` of the event that the action
 * handles, `E` of all events of the machine, and `P` of the action's parameters.
 */
import type { ActionArgs, ActionFunction, EventObject, MachineContext, ParameterizedObject } from 'xstate'

/** An action of the kit. It starts no other actor, and needs no named guard or delay. */
export type KitAction<
  C extends MachineContext,
  X extends EventObject,
  P extends ParameterizedObject['params'] | undefined,
  E extends EventObject,
> = ActionFunction<C, X, E, P, never, never, never, never, never>

/** A value, or a function that computes it from the action's arguments. */
export type Expression<C extends MachineContext, X extends EventObject, E extends EventObject, R, P = unknown> =
  | R
  | ((args: ActionArgs<C, X, E>, params: P) => R)

/** Arguments of an action without XState's generic types, which only type inference needs. */
export type Args = ActionArgs<MachineContext, EventObject, EventObject>

/** Returns the value of an expression. */
export const evaluated = <R>(expression: R | ((args: Args, params: unknown) => R), args: Args, params?: unknown): R =>
  typeof expression === 'function' ? (expression as (args: Args, params: unknown) => R)(args, params) : expression

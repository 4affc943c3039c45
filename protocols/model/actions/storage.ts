/** `sync()`: the action that saves the durable keys. */
import type { AnyEventObject, EventObject, MachineContext } from 'xstate'
import type { KitAction, Params } from './action.js'

/** Marks the actions that {@link sync} makes, so that another copy of the library recognises them. */
const mark = Symbol.for('protocol-notebook.sync')

/**
 * An action that saves the current values of the durable keys, so that they survive a crash. It has an effect only if
 * `faults.storage` has `sync: 'explicit'`. Elsewhere, and under `createActor`, it does nothing. To flush a real disk,
 * name the action in `setup({ actions: { persist: sync() } })` and `provide` another action in production.
 *
 * The rules of explicit storage:
 *
 * - A **write** is everything that one local step changes in the durable keys. The first step of a machine, at its
 *   start or restart, writes what its entry actions change in the initial context.
 * - A crash leaves the state of the last `sync()`, followed by **any prefix of the writes** since: none, some, or all
 *   of them. Assignments after the last `sync()` of a step are a new write.
 * - A crash may come between two syncs of one step, or tear the write that a `sync()` is saving. What the step sends
 *   after that `sync()` has not left yet. `faults.crash.midStep: false` rules this out.
 * - Before its first `sync()`, a node has in its storage what it started with: the durable keys of its initial context,
 *   or after a restart the values that survived the crash.
 * - With `torn: true`, the first lost write may survive in part: any of the keys that it changed may have their new
 *   value.
 * - Two local states are equal if their contexts are equal and a crash may leave the same values. The order of the
 *   writes does not matter.
 */
export function sync<
  C extends MachineContext = MachineContext,
  X extends EventObject = AnyEventObject,
  P extends Params = Params,
  E extends EventObject = never,
>(): KitAction<C, X, P, E> {
  // The function has a name because machines are compared by the source text of their actions.
  return Object.assign(function sync() {}, { [mark]: true })
}

/** Is this value an action that {@link sync} made? */
export const isSync = (action: unknown): boolean => typeof action === 'function' && mark in action

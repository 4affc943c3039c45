/** Notices what a method of a service expects of its state in vain, since the state is copied between calls. */

import { isDeepStrictEqual } from 'node:util'
import { promiseHooks } from 'node:v8'
import type { MethodCall, UserCode } from '../../../protocols/model/roles/asyncRuntime.js'
import { type AnyFunction, sourceOf } from '../../code/functions.js'
import { isPlainObject } from '../../code/objects.js'
import { memoize } from '../../code/syntax.js'
import { withStackOf } from '../machine/machineError.js'
import { makerOf, pointingTo } from '../outside/uses.js'
import { swap } from '../patches.js'
import type { Substitutions } from '../substitutions.js'
import { isObject } from '../values/identity/parts.js'
import { entanglementsOf, getterText } from '../values/losses.js'
import { keysIn } from '../values/orders.js'
import { ImpureError } from '../values/purity.js'
import { equalsStored } from './data.js'

let isRunning = false

export const isInMethod = (): boolean => isRunning

/** Runs a method. @throws ImpureError if it leaves work for later, which would change a discarded copy of the state */
export function atOnce({ functions }: UserCode, method: () => unknown): unknown {
  if (functions.length === 0) return method()
  let deferred: Error | undefined
  const defer = (): void => void (deferred ??= new Error())
  const { nextTick } = process
  // Printing schedules ticks, too.
  const restoreTicks = swap(process, 'nextTick', (callback: AnyFunction, ...args: unknown[]) =>
    makerOf(callback).kind === 'user' ? defer() : nextTick(callback, ...args),
  )
  const stopNoticing = promiseHooks.onInit(defer)
  isRunning = true
  let result: unknown
  try {
    result = method()
  } finally {
    isRunning = false
    stopNoticing()
    restoreTicks()
  }
  // The service has a better message for a method that returns the promise.
  if (!deferred || result instanceof Promise) return result
  const error = new ImpureError(
    'a method makes a promise or a tick, but it is one atomic step, so later changes of the state would be lost. Remove ' +
      '`async` from what it calls, or move that code into the option `client`.',
  )
  throw Object.assign(error, { stack: withStackOf(deferred, String(error)) })
}

const ofInitial = memoize(entanglementsOf)

/** @throws ImpureError if the state has a getter */
export function inspectState(node: Substitutions | undefined, call: MethodCall): void {
  for (const { getter, aliases } of [ofInitial(call.initial), entanglementsOf(call.after)]) {
    if (getter) throw pointingTo({ variable: '', user: call.method }, new ImpureError(getterText(`state${getter}`)))
    // Without the keys of tables, which may be ids.
    const names = [...new Set(aliases.map((path) => path.split(/[.[]/)[1]))].sort()
    if (names.length > 0) node?.note({ kind: 'separatedObjects', names })
  }
  if (returnsNewState(call)) node?.note({ kind: 'returnedState', names: [call.name] })
}

/** Does it return `{ ...state, changes }`, as a reducer would? */
function returnsNewState({ method, before, after, result }: MethodCall): boolean {
  if (!isObject(result) || !isPlainObject(result)) return false
  if (!isDeepStrictEqual(keysIn(result).sort(), keysIn(after).sort())) return false
  return /\{\s*\.\.\./.test(sourceOf(method)) && equalsStored(after, before) && !equalsStored(result, before)
}

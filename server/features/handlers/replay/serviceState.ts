/** Notices what a method of a service expects of its state in vain, since the state is copied between calls. */

import { isDeepStrictEqual } from 'node:util'
import { promiseHooks } from 'node:v8'
import { withCleanup } from '../../../../protocols/model/cleanups.js'
import type { MethodCall, UserCode } from '../../../../protocols/model/roles/asyncRuntime.js'
import { type AnyFunction, sourceOf } from '../../../engine/code/functions.js'
import { makerOf } from '../../../engine/code/graph/makers.js'
import { isPlainObject } from '../../../engine/code/objects.js'
import { swap } from '../../../engine/confinement/patches.js'
import { isObject } from '../../../engine/confinement/values/identity/parts.js'
import { getterIn } from '../../../engine/confinement/values/losses.js'
import { keysIn } from '../../../engine/confinement/values/orders.js'
import { guard } from '../../../engine/confinement/values/purity.js'
import { sourcesOfNode } from '../../../engine/confinement/values/running.js'
import { equalsStored } from './data.js'

let isRunning = false

export const isInMethod = (): boolean => isRunning

/** Runs a method, and notes if it leaves work for later, which could only change a discarded copy of the state. */
export function atOnce({ functions }: UserCode, method: () => unknown): unknown {
  if (functions.length === 0) return method()
  const noteLate = (): void => sourcesOfNode()?.substitutions.note({ kind: 'lateChanges' })
  const { nextTick } = process
  // Printing schedules ticks, too.
  const restoreTicks = swap(process, 'nextTick', (callback: AnyFunction, ...args: unknown[]) =>
    makerOf(callback).kind === 'user' ? noteLate() : nextTick(callback, ...args),
  )
  // Only `then` and `await` leave work, and their promises have a parent. The guard adds a `then` of its own.
  const stopNoticing = promiseHooks.onInit((_, parent) => parent !== undefined && guard.isOfModel && noteLate())
  isRunning = true
  return withCleanup(method, () => {
    isRunning = false
    stopNoticing()
    restoreTicks()
  })
}

export function inspectState(call: MethodCall): void {
  const node = sourcesOfNode()?.substitutions
  const getter = getterIn(call.after)
  if (getter) node?.note({ kind: 'fixedGetters', names: [getter] })
  if (returnsNewState(call)) node?.note({ kind: 'returnedState', names: [call.name] })
}

/** Does it return `{ ...state, changes }`, as a reducer would? */
function returnsNewState({ method, before, after, result }: MethodCall): boolean {
  if (!isObject(result) || !isPlainObject(result)) return false
  if (!isDeepStrictEqual(keysIn(result).sort(), keysIn(after).sort())) return false
  // A result with one field may have the name of the state's only key by chance.
  const isLikeState = keysIn(after).length > 1 || /\{\s*\.\.\./.test(sourceOf(method))
  return isLikeState && equalsStored(after, before) && !equalsStored(result, before)
}

/** What a call on an `EventTarget` or an `AbortController` reaches. Their methods are not analysed. */
import { getEventListeners } from 'node:events'
import { types } from 'node:util'
import { type AnyFunction, isFunction } from '../../code/functions.js'

/** The objects, and the signals of the controllers among them. */
export const withSignals = (objects: Iterable<object>): object[] =>
  [...objects].flatMap((each) =>
    !types.isProxy(each) && each instanceof AbortController ? [each, each.signal] : [each],
  )

/** The listeners of all events. Node.js has no public way to list those events. */
export function listenersOf(target: object): AnyFunction[] {
  if (types.isProxy(target) || !(target instanceof EventTarget)) return []
  const key = Object.getOwnPropertySymbols(target).find(({ description }) => description === 'kEvents')
  const names: string[] = key ? [...Reflect.get(target, key).keys()] : []
  return names.flatMap((name): unknown[] => getEventListeners(target, name)).filter(isFunction)
}

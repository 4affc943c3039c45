/**
 * Finds the outside objects that steps get as data: in a first context, an input, an event or parameters. A check works
 * on copies of them, whereas a real actor sees every later change.
 */
import { readsOf } from '../../code/effects/reader.js'
import { isFunction } from '../../code/functions.js'
import { isObject, partsOf } from '../../code/objects.js'
import { objectsIn } from './readObjects.js'

/**
 * Maps each such object to the field that leads there, or else to the name of its source.
 *
 * @param sources values, and functions that compute one, by a name such as `context`
 */
export function objectsGivenBy(sources: Record<string, readonly unknown[]>): ReadonlyMap<string | object, string> {
  const named = Object.entries(sources).flatMap(([name, values]) => values.flatMap((value) => rootsOf(value, name)))
  return objectsIn(new Map(named))
}

function rootsOf(source: unknown, name: string): [object, string][] {
  if (isFunction(source)) return [...readsOf([source]).returned]
  return isObject(source) ? [[source, name], ...partsOf(source)] : []
}

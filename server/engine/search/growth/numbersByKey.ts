import { getOrMake } from '../../../common/util/collections.js'
import { fieldsOf, hasItems, isObject, keysIn, partsOf } from '../../confinement/index.js'
import type { Model } from '../../semantics/index.js'
import { eachEntry, pathSegmentsOf } from './sites.js'

/** Calls `visit` for each integer in a value, with the innermost key that could name a counter in `growing`. */
export function visitNumbers(
  model: Model,
  value: unknown,
  visit: (key: string, number: number) => void,
  key?: string,
): void {
  if (key !== undefined && Number.isInteger(value)) visit(key, value as number)
  if (!isObject(value)) return
  if (hasItems(value)) {
    for (const part of partsOf(value)) visitNumbers(model, part, visit, key)
    return
  }
  const fields = fieldsOf(value) ?? value
  for (const name of keysIn(fields)) {
    // Keys that start with `$` are internal to the library.
    if (name.startsWith('$')) continue
    visitNumbers(model, fields[name as never], visit, isIdOrIndex(model, name) ? key : name)
  }
}

/** The key that {@link visitNumbers} reports for a path such as `log[].term`, as a list of at most one. */
export function keyOf(model: Model, path: string): string[] {
  const names = pathSegmentsOf(path).filter((step) => step !== eachEntry && !isIdOrIndex(model, step))
  return names.some((name) => name.startsWith('$')) ? [] : names.slice(-1)
}

/** Whether a key is a node id or an index. A number under such a key is named after the enclosing object. */
const isIdOrIndex = ({ nodes }: Model, name: string): boolean => /^\d/.test(name) || nodes.some(({ id }) => id === name)

/** Whether the search has seen two different integers under one key. If not, no counter can be rising. */
export function hasCounters(model: Model): boolean {
  const first = new Map<string, number>()
  let varies = false
  const visit = (key: string, number: number) => {
    varies ||= getOrMake(first, key, () => number) !== number
  }
  const isFoundIn = (value: unknown) => {
    visitNumbers(model, value, visit)
    return varies
  }
  return (
    model.localStates.all.some(({ context }) => isFoundIn(context)) ||
    model.envelopes.all.some(({ event }) => isFoundIn(event))
  )
}

export function largestByKey(model: Model, value: unknown): Map<string, number> {
  const largest = new Map<string, number>()
  visitNumbers(model, value, (key, number) => largest.set(key, Math.max(number, largest.get(key) ?? number)))
  return largest
}

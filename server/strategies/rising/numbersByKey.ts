import { fieldsOf, hasItems, isObject, keysIn, partsOf } from '../../engine/confinement/index.js'
import type { Model } from '../../engine/semantics/index.js'

/** Calls `visit` for each whole number in a value, with the innermost key that could name a counter in `growing`. */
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
    // Keys with a `$` are the library's own. Ids and numbers are those of a table, which its own key names.
    if (name.startsWith('$')) continue
    const isOfTable = /^\d/.test(name) || model.nodes.some(({ id }) => id === name)
    visitNumbers(model, fields[name as never], visit, isOfTable ? key : name)
  }
}

export function largestByKey(model: Model, value: unknown): Map<string, number> {
  const largest = new Map<string, number>()
  visitNumbers(model, value, (key, number) => largest.set(key, Math.max(number, largest.get(key) ?? number)))
  return largest
}

/** What a trace shows of a value in a node's memory. It is a copy, which is made without running the user's code. */
import { types } from 'node:util'
import { hidesState } from '../../../engine/code/graph/contents.js'
import { internalsOf, privateFieldsOf } from '../../../engine/code/inspector.js'
import { entriesIn, itemsIn } from '../../../engine/code/items.js'

/** A client that memory holds may lead to much else. */
const maxDepth = 5

export function shownValue(value: unknown, above: readonly unknown[] = []): unknown {
  if (typeof value === 'function') return '[function]'
  if (typeof value === 'symbol') return String(value)
  if (typeof value !== 'object' || value === null) return value
  if (above.includes(value)) return '[circular]'
  if (types.isProxy(value) || above.length === maxDepth || ArrayBuffer.isView(value)) return '[object]'
  if (Object.hasOwn(value, '_idleNext')) return '[timer]'
  const inner = (part: unknown): unknown => shownValue(part, [...above, value])
  if (types.isPromise(value)) {
    const [state, result] = internalsOf(value)
    return state === 'pending' ? '[pending promise]' : { [state as string]: inner(result) }
  }
  if (types.isDate(value)) return new Date(value.getTime())
  if (value instanceof Error) return `${value.name}: ${value.message}`
  if (types.isMap(value)) return new Map([...entriesIn(value)].map(([key, item]) => [inner(key), inner(item)]))
  if (types.isSet(value)) return new Set([...itemsIn(value)].map(inner))
  if (Array.isArray(value)) return Array.from(value, inner)
  const own = Object.entries(Object.getOwnPropertyDescriptors(value)).filter(([, each]) => each.enumerable && !each.get)
  const hidden = hidesState(Object.getPrototypeOf(value)) ? privateFieldsOf(value) : []
  const fields = [...own.map(([key, each]) => [key, each.value] as const), ...hidden]
  return Object.fromEntries(fields.map(([key, field]) => [key, inner(field)]))
}

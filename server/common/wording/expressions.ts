/** Values as JavaScript expressions, for the cells that we write. */

import { opaqueName, shownInstance } from '../util/instances.js'
import type { JsonValue } from '../util/json.js'
import { fromJson, toJson } from '../util/json.js'
import { keyText, quotedText } from './source.js'

/** A value of a report as an expression. */
export const literal = (value: JsonValue): string => sourceOf(fromJson(value))

/** An expression for a plain value. An instance or an opaque constant is written as its JSON, which `replay` matches. */
export function sourceOf(value: unknown): string {
  if (typeof value === 'string') return quotedText(value)
  if (typeof value === 'bigint') return `${value}n`
  if (Object.is(value, -0)) return '-0'
  const $opaque = opaqueName(value)
  if ($opaque !== undefined) return sourceOf({ $opaque })
  if (typeof value !== 'object' || value === null) return String(value)
  // `map` keeps holes. One at the end needs a comma of its own.
  if (Array.isArray(value))
    return `[${value.map(sourceOf).join(', ')}${value.length === 0 || value.length - 1 in value ? '' : ','}]`
  if (value instanceof Set) return setSource(value)
  if (value instanceof Map) return mapSource(value)
  const instance = shownInstance(value)
  const fields = Object.entries(instance ? { $class: instance.name, ...instance.fields } : value)
  return fields.length > 0
    ? `{ ${fields.map(([key, item]) => `${keyText(key)}: ${sourceOf(item)}`).join(', ')} }`
    : '{}'
}

/** The expression for a value that its JSON in a file would not give back, such as `-0`; `undefined` for other values. */
export function sourceUnlessJson(value: unknown): string | undefined {
  const source = sourceOf(value)
  return source === literal(JSON.parse(JSON.stringify(toJson(value)))) ? undefined : source
}

/** Does {@link sourceOf} write an expression that makes an equal value? */
export function isPlain(value: unknown): boolean {
  if (opaqueName(value) !== undefined) return false
  if (typeof value !== 'object' || value === null) return true
  if (value instanceof Set || value instanceof Map) return [...value].every(isPlain)
  return !shownInstance(value) && Object.values(value).every(isPlain)
}

/** TypeScript may refuse to infer the type of a collection from other values than primitives of one type. */
const areAlike = ([...all]: Iterable<unknown>): boolean =>
  all.every((each) => typeof each === typeof all[0] && typeof each !== 'object')

function setSource(set: ReadonlySet<unknown>): string {
  if (areAlike(set)) return `new Set(${sourceOf([...set])})`
  return `new Set()${[...set].map((item) => `.add(${sourceOf(item)})`).join('')}`
}

function mapSource(map: ReadonlyMap<unknown, unknown>): string {
  if (areAlike(map.keys()) && areAlike(map.values())) return `new Map(${sourceOf([...map])})`
  return `new Map()${[...map].map(([key, item]) => `.set(${sourceOf(key)}, ${sourceOf(item)})`).join('')}`
}

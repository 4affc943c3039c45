/** Conversion between plain values and JSON. */
import { opaqueName, shownInstance } from './instances.js'

/** Converts a plain value to JSON. Values that JSON does not have are tagged, see {@link JsonValue}. */
export function toJson(value: unknown): JsonValue {
  switch (typeof value) {
    case 'undefined':
      return { $undefined: true }
    case 'bigint':
      return { $bigint: String(value) }
    case 'number':
      return Number.isFinite(value) ? value : String(value)
    case 'string':
    case 'boolean':
      return value
  }
  if (value === null) return null
  const $opaque = opaqueName(value)
  if ($opaque !== undefined) return { $opaque }
  // JSON has no holes, and would write them as `null`.
  if (Array.isArray(value)) return Array.from(value, toJson)
  if (value instanceof Map) return { $map: [...value].map(([key, item]) => [toJson(key), toJson(item)]) }
  if (value instanceof Set) return { $set: [...value].map(toJson) }
  const instance = shownInstance(value as object)
  if (instance) return { $class: instance.name, ...(toJson(instance.fields) as object) }
  return Object.fromEntries(Object.entries(value as object).map(([key, item]) => [key, toJson(item)]))
}

/** The inverse of {@link toJson}. Instances and opaque constants keep their tags. */
export function fromJson(value: JsonValue): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(fromJson)
  const { $undefined, $bigint, $map, $set } = value as { readonly [key: string]: JsonValue }
  if ($undefined === true) return undefined
  if (typeof $bigint === 'string' && /^-?\d+$/.test($bigint)) return BigInt($bigint)
  if (Array.isArray($set)) return new Set($set.map(fromJson))
  if (Array.isArray($map) && $map.every(Array.isArray))
    return new Map($map.map((entry) => fromJson(entry) as [unknown, unknown]))
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, fromJson(item)]))
}

/**
 * A plain value as JSON. Values that JSON does not have are tagged: `{ $undefined: true }`, `{ $bigint: "12" }`,
 * `{ $map: [[key, value], ...] }`, `{ $set: [value, ...] }`, an instance `{ $class: "Error", message: "boom" }`, and a
 * function or a client `{ $opaque: "function save" }`.
 */
export type JsonValue = null | boolean | number | string | readonly JsonValue[] | { readonly [key: string]: JsonValue }

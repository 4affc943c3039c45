/** Renames and erases node ids in plain values. Any string can be an id: a value, a list item or a key. */
import { type Fields, instanceOf, isOpaque, opaqueName } from '../../../common/util/instances.js'
import { withFields } from '../../confinement/index.js'

/** Returns a copy of the value in which `rename` has replaced every string. */
export function renameIds(value: unknown, rename: (text: string) => string): unknown {
  if (typeof value === 'string') return rename(value)
  if (typeof value !== 'object' || value === null || isOpaque(value)) return value
  const instance = instanceOf(value)
  if (instance) return withFields(value, renameIds(instance.fields, rename) as Fields)
  if (Array.isArray(value)) return value.map((item) => renameIds(item, rename))
  if (value instanceof Map) {
    return new Map([...value].map(([key, item]) => [renameIds(key, rename), renameIds(item, rename)]))
  }
  if (value instanceof Set) return new Set([...value].map((item) => renameIds(item, rename)))
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [rename(key), renameIds(item, rename)]))
}

/**
 * Serialises a value with placeholders for ids. Two values give the same text if and only if they are equal, or differ
 * only in ids with the same placeholder.
 *
 * @param erase returns an id's placeholder, which must not begin like a JSON value; `undefined` for other strings
 */
export function keyWithIdsErased(value: unknown, erase: (text: string) => string | undefined): string {
  const text = (string: string) => erase(string) ?? JSON.stringify(string)
  switch (typeof value) {
    case 'string':
      return text(value)
    case 'bigint':
      return `${value}n`
    case 'number':
      return String(value === 0 ? 0 : value)
    case 'boolean':
      return value ? 't' : 'f'
    case 'undefined':
      return 'u'
  }
  if (value === null) return 'null'
  const opaque = opaqueName(value)
  if (opaque !== undefined) return `<${JSON.stringify(opaque)}${identityIdOf(value)}>`
  const instance = instanceOf(value as object)
  if (instance) return `<${identityIdOf(Object.getPrototypeOf(value))}>${keyWithIdsErased(instance.fields, erase)}`
  if (Array.isArray(value))
    return `[${Array.from(value, (item, at) => (at in value ? keyWithIdsErased(item, erase) : 'hole')).join()}]`
  if (value instanceof Map) {
    const entries = [...value].map(([key, item]) => `${keyWithIdsErased(key, erase)}:${keyWithIdsErased(item, erase)}`)
    return `M[${entries.sort().join()}]`
  }
  if (value instanceof Set) {
    const items = [...value].map((item) => keyWithIdsErased(item, erase))
    return `S[${items.sort().join()}]`
  }
  const entries = Object.entries(value as object).map(([key, item]) => `${text(key)}:${keyWithIdsErased(item, erase)}`)
  return `{${entries.sort().join()}}`
}

const objectIds = new WeakMap<object, number>()
const symbols: unknown[] = []
let objectCount = 0

/** Id of an object or symbol that is compared by identity. */
function identityIdOf(unique: unknown): number {
  if (typeof unique === 'symbol') return symbols.includes(unique) ? symbols.indexOf(unique) : symbols.push(unique) - 1
  if (!objectIds.has(unique as object)) objectIds.set(unique as object, objectCount++)
  return objectIds.get(unique as object) as number
}

/** Returns a copy of the value in which each list that contains only node ids is sorted, so its order is ignored. */
export function sortIdLists(value: unknown, isId: (text: string) => boolean): unknown {
  if (typeof value !== 'object' || value === null || isOpaque(value) || instanceOf(value)) return value
  if (Array.isArray(value)) {
    const items = value.map((item) => sortIdLists(item, isId))
    return items.every((item) => typeof item === 'string' && isId(item)) ? items.sort() : items
  }
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, sortIdLists(item, isId)]))
  if (value instanceof Set) return value
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, sortIdLists(item, isId)]))
}

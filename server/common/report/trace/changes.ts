/** Differences between two values, for readers. */

import { aligned, getOrMake } from '../../util/collections.js'
import type { JsonValue } from '../../util/json.js'
import type { Change, NodeState } from './trace.js'

/**
 * Returns the differences between two values, each with the deepest path that contains it: `context.log[2].term`, or
 * `context.stock[apple].count` in a Map. A change of a machine's `value` is always one difference, even if its states
 * are nested. For a list or Set that lost or gained items, the difference names these items.
 */
export function changesBetween(before: JsonValue | undefined, after: JsonValue | undefined, path = ''): Change[] {
  if (JSON.stringify(before) === JSON.stringify(after)) return []
  const [was, is] = path === 'value' ? [] : [partsOf(before), partsOf(after)]
  if (before !== undefined && after !== undefined && was && is && was.kind === is.kind) {
    if (is.kind === 'set') return [setChange(path, before, after, was.items, is.items)]
    const moved = is.kind === 'list' && listChange(path, before, after, was.items, is.items)
    if (moved) return [moved]
    const places = [...new Set([...was.byPlace.keys(), ...is.byPlace.keys()])]
    return places.flatMap((place) =>
      changesBetween(was.byPlace.get(place), is.byPlace.get(place), path ? path + place : place.replace(/^\./, '')),
    )
  }
  return [{ path, ...(before !== undefined && { before }), ...(after !== undefined && { after }) }]
}

/** The parts of a value. */
export interface Parts {
  readonly kind: 'set' | 'list' | 'map' | 'object'
  /** Items of a list or set. */
  readonly items: readonly JsonValue[]
  /** Members by their path suffix, such as `.term` or `[2]`. Empty for a set. */
  readonly byPlace: ReadonlyMap<string, JsonValue>
}

const nothing = new Map<string, JsonValue>()

export function partsOf(value: JsonValue | undefined): Parts | undefined {
  if (typeof value !== 'object' || value === null) return undefined
  if (Array.isArray(value)) {
    return { kind: 'list', items: value, byPlace: new Map(value.map((item, index) => [`[${index}]`, item])) }
  }
  const { $set, $map } = value as { readonly [key: string]: JsonValue }
  if (Array.isArray($set)) return { kind: 'set', items: $set, byPlace: nothing }
  if (Array.isArray($map) && $map.every(Array.isArray)) {
    const entries = ($map as readonly JsonValue[][]).map(
      ([key, inner]) => [`[${typeof key === 'object' ? JSON.stringify(key) : key}]`, inner] as const,
    )
    const byPlace = new Map(entries)
    // The Map keys 1 and "1" can give the same path suffix. If suffixes collide, the Map changes as a whole.
    return byPlace.size === entries.length ? { kind: 'map', items: [], byPlace } : undefined
  }
  // Other tagged values (undefined, bigint, instances) change as a whole.
  if (Object.keys(value).some((key) => key.startsWith('$'))) return undefined
  return {
    kind: 'object',
    items: [],
    byPlace: new Map(Object.entries(value).map(([key, inner]) => [`.${key}`, inner])),
  }
}

const knownPlaces = new WeakMap<object, ReadonlyMap<string, JsonValue>>()

/** All parts of a value by their paths, such as `log`, `log[2]`, `log[2].term` and `log.length`. */
export function placesOf(whole: JsonValue): ReadonlyMap<string, JsonValue> {
  const inside = (value: JsonValue, outer: string): [string, JsonValue][] => [
    ...[...(partsOf(value)?.byPlace ?? [])].flatMap(([place, part]): [string, JsonValue][] => {
      const path = outer ? outer + place : place.slice(1)
      return [[path, part], ...inside(part, path)]
    }),
    ...(Array.isArray(value) ? [[`${outer}.length`, value.length] as [string, JsonValue]] : []),
  ]
  return getOrMake(knownPlaces, Object(whole), () => new Map(inside(whole, '')))
}

// Changes of lists and sets as items that were removed and inserted.

/**
 * Largest length of the changed part of a list. Longer parts are compared index by index, because the time for finding
 * moved items grows with the square of the length.
 */
const maxDiffedItems = 500

/** Returns the items that a Set lost and gained. */
function setChange(
  path: string,
  before: JsonValue,
  after: JsonValue,
  was: readonly JsonValue[],
  is: readonly JsonValue[],
): Change {
  const [had, has] = [was, is].map((items) => new Set(items.map((item) => JSON.stringify(item))))
  const taken = was.filter((item) => !has.has(JSON.stringify(item)))
  const put = is.filter((item) => !had.has(JSON.stringify(item)))
  return { path, before, after, taken, put }
}

/** Returns the items that a list lost and gained; `undefined` if a comparison index by index is shorter. */
function listChange(
  path: string,
  before: JsonValue,
  after: JsonValue,
  was: readonly JsonValue[],
  is: readonly JsonValue[],
): Change | undefined {
  const [left, right] = [was, is].map((items) => items.map((item) => JSON.stringify(item)))
  let start = 0
  while (start < left.length && start < right.length && left[start] === right[start]) start++
  // A pure append is clearer when shown by index.
  if (start === left.length) return undefined
  let end = 0
  while (end < Math.min(left.length, right.length) - start && left.at(-1 - end) === right.at(-1 - end)) end++
  const [gone, come] = [left, right].map((items) => items.slice(start, items.length - end))
  if (Math.max(gone.length, come.length) > maxDiffedItems) return undefined
  const rows = [...aligned(gone, come)]
  const onlyOn = (side: 'left' | 'right', items: readonly JsonValue[]) =>
    rows.filter((row) => row === side || row === 'both').flatMap((row, at) => (row === side ? [items[start + at]] : []))
  const taken = onlyOn('left', was)
  const put = onlyOn('right', is)
  const places = Math.max(left.length, right.length)
  let different = 0
  for (let place = start; place < places; place++) if (left[place] !== right[place]) different++
  const isShorter = put.length === 0 || taken.length + put.length < different
  return isShorter ? { path, before, after, taken, put } : undefined
}

/** The key of the node's own context that a change is in; `undefined` for any other change. */
export const keyOfChange = ({ path }: Change): string | undefined => /^context\.([^.[]*)/.exec(path)?.[1]

/** Returns the differences between two states of a node, for readers. */
export const nodeChanges = (before: NodeState, after: NodeState): Change[] => [
  ...changesBetween(shown(before), shown(after)),
  ...childChanges(before, after),
  ...changesBetween(before.error, after.error, 'error'),
]

function childChanges({ children: before = {} }: NodeState, { children: after = {} }: NodeState): Change[] {
  return Object.keys({ ...before, ...after }).flatMap((name): Change[] => {
    const [was, is, path] = [before[name], after[name], `actor ${name}`]
    if (!was || !is) return [was ? { path, before: was.kind } : { path, after: is.kind }]
    return changesBetween({ ...was }, { ...is }).map((change) => ({ ...change, path: `${path}: ${change.path}` }))
  })
}

const shown = ({ up, value, context, timers }: NodeState) => ({
  up,
  value,
  context,
  timers: timers.join(', ') || 'none',
})

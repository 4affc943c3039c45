/**
 * Which objects of a value are one object. Interning makes all equal objects one, so a local state records this beside
 * its values. After `log.push(entry); pending.set(7, entry)`, the record has one group with two paths:
 * `{ log: { 0: null } }` and `{ pending: ['value', 7, null] }`.
 *
 * A path is plain data with the keys of the value itself. So whatever renames ids or shifts numbers in a state does the
 * same to its paths.
 */

import { appendTo, getOrMake } from '../../../../common/util/collections.js'
import type { Canonical } from '../canonical.js'
import { partsOf } from '../identity/parts.js'
import { keysIn } from '../orders.js'
import type { CanonicalValues } from '../values.js'
import type { Changes } from './changes.js'
import { addDeeply, copyOf, forEachObjectIn, type Slot } from './copies.js'
import { Likenesses } from './likenesses.js'

type Path = null | { readonly [key: string]: Path } | readonly [kind: 'value' | 'item', of: unknown, rest: Path]

export interface Aliasing {
  /** For each object that is held more than once, all paths to it. */
  readonly $shared: ReadonlySet<ReadonlySet<Path>>
  /** Paths to the objects that no step may change, because something outside the value may hold them. */
  readonly $fixed: ReadonlySet<Path>
}

/** @returns `undefined` if the value is a tree of objects that may all be changed, which is the usual case */
export function aliasingOf(value: object, { shared, fixed, sets }: Changes): Aliasing | undefined {
  if (shared.size + fixed.size === 0) return undefined
  const likenesses = new Likenesses()
  for (const set of sets) fixAmbiguous(set, shared, fixed, likenesses)
  return pathsTo(value, shared, fixed)
}

/** One path leads to all equal items of a Set, such as two equal timers. So they must all share the same objects. */
function fixAmbiguous(set: object, shared: Set<object>, fixed: Set<object>, likenesses: Likenesses): void {
  const items: object[] = []
  forEachObjectIn(set, (item) => items.push(item))
  for (const equal of Map.groupBy(items, (item) => likenesses.of(item)).values()) {
    if (equal.length === 1) continue
    const inside = equal.map((item) => [...addDeeply(new Set(), item)])
    const isEverywhere = (part: object, at: number) => !shared.has(part) || inside.every((parts) => parts[at] === part)
    if (inside.every((parts) => parts.every(isEverywhere))) continue
    for (const part of inside.flat()) if (shared.has(part)) addDeeply(fixed, part)
  }
}

function pathsTo(value: object, shared: ReadonlySet<object>, fixed: ReadonlySet<object>): Aliasing {
  const groups = new Map<object, Path[]>()
  const $fixed = new Set<Path>()
  const slots: Slot[] = []
  const above = new Set<object>()
  const path = () =>
    slots.reduceRight<Path>((rest, slot) => (typeof slot === 'object' ? [...slot, rest] : { [slot]: rest }), null)
  const visit = (object: object, slot: Slot): void => {
    // Cyclic values are rejected later, when they are interned.
    if (above.has(object)) return
    above.add(object)
    slots.push(slot)
    if (fixed.has(object)) $fixed.add(path())
    else {
      if (shared.has(object)) appendTo(groups, object, path())
      forEachObjectIn(object, visit)
    }
    slots.pop()
    above.delete(object)
  }
  forEachObjectIn(value, visit)
  return { $shared: new Set(Array.from(groups.values(), (paths) => new Set(paths))), $fixed }
}

/** The canonical form, which does not depend on the order in which the paths were found. */
export function canonicalAliasing({ $shared, $fixed }: Aliasing, values: CanonicalValues): Canonical {
  const sorted = (items: readonly unknown[]): Set<unknown> => {
    const distinct = new Map(items.map((item) => values.of(item)).map(({ key, value }) => [key, value]))
    return new Set([...distinct.keys()].sort().map((key) => distinct.get(key)))
  }
  const groups = partsOf($shared).map((paths) => sorted(partsOf(paths)))
  return values.of({ $shared: sorted(groups), $fixed: sorted(partsOf($fixed)) })
}

/** A node in the trie of all paths. */
interface Place {
  field?: Map<unknown, Place>
  value?: Map<unknown, Place>
  item?: Map<unknown, Place>
  group?: { copy?: object }
  isFixed?: true
}

/**
 * A deep copy that has exactly the recorded aliases.
 *
 * @param isKept decides whether an object stays as it is. `isFixed` is what the record says.
 * @param changes is told of each copy
 */
export function aliasedCopyOf<T extends object>(
  value: T,
  aliasing: Aliasing | undefined,
  isKept?: (object: object, isFixed: boolean) => boolean,
  changes?: Changes,
): T {
  const places = aliasing && placesOf(aliasing)
  const copyPart = (part: object, place: Place | undefined): object => {
    const made = copy(part, place)
    changes?.noteCopy(made, part)
    return made
  }
  const copy = (object: object, around: Place | undefined): object =>
    copyOf(object, (part, slot) => {
      const place = around && places!.inside(around, slot)
      if (isKept?.(part, place?.isFixed === true)) return part
      return place?.group ? (place.group.copy ??= copyPart(part, place)) : copyPart(part, place)
    })
  return copy(value, places?.root) as T
}

function placesOf({ $fixed, $shared }: Aliasing): {
  readonly root: Place
  inside(around: Place, slot: Slot): Place | undefined
} {
  const likenesses = new Likenesses()
  const enter = (place: Place, path: unknown): Place => {
    if (path === null) return place
    const [kind, key, rest] = Array.isArray(path) ? path : ['field', keysIn(path as object)[0], partsOf(path)[0]]
    const inner = (place[kind as 'field' | 'value' | 'item'] ??= new Map())
    const next = getOrMake(inner, likenesses.of(key), () => ({}))
    return enter(next, rest)
  }
  const root: Place = {}
  for (const path of partsOf($fixed)) enter(root, path).isFixed = true
  for (const paths of partsOf($shared)) {
    const group = {}
    for (const path of partsOf(paths)) enter(root, path).group = group
  }
  return {
    root,
    inside: (around, slot) =>
      typeof slot === 'object' ? around[slot[0]]?.get(likenesses.of(slot[1])) : around.field?.get(String(slot)),
  }
}

/** Compares data with an earlier moment of its journal, mostly at the cost of what has changed. It is valid after a mark. */
import { isObject, partsOf } from '../identity/parts.js'
import { isActor } from '../instances/opaque.js'
import { contentsAt, firstSince, Past } from './past.js'
import { isKeyed, keysOf, valueAt } from './slots.js'
import { proxyOf, type Watched, watchedOf } from './watched.js'

type IsSame = (one: unknown, other: unknown) => boolean

/** Do two containers have the same keys in the same order, and values that count as the same? */
export function hasSameSlots(one: object, other: object, isSame: IsSame = Object.is): boolean {
  const areSame = (some: readonly unknown[], others: readonly unknown[]) =>
    some.length === others.length && some.every((part, at) => isSame(part, others[at]))
  return areSame(partsOf(one), partsOf(other)) && (isKeyed(one) || areSame(keysOf(one), keysOf(other)))
}

/** Is the value that `old` had at a moment equal to the one that `value` has now? */
export const wasEqual = (old: unknown, moment: number, value: unknown): boolean =>
  new Comparison(moment).isEqual(old, value)

/** Like {@link wasEqual} for each pair of values, which must also have the same aliases. */
export function wasSame(olds: readonly unknown[], moment: number, values: readonly unknown[]): boolean {
  const comparison = new Comparison(moment)
  if (!hasSameSlots(olds, values, comparison.isEqual)) return false
  return !comparison.hasReplacedAlias || haveSameAliases(olds.map(new Past(moment).of), values)
}

class Comparison {
  /** Has one object taken the place of another, although one of them may be an alias? */
  hasReplacedAlias = false

  constructor(readonly moment: number) {}

  readonly isEqual: IsSame = (old, value) => {
    if (!isObject(old) || !isObject(value) || isActor(old)) return Object.is(old, value)
    const watched = watchedOf(old)
    const hasChanged = watched !== undefined && watched.changedAt > this.moment
    if (proxyOf(old) === proxyOf(value)) {
      const answer = hasChanged ? this.#byChanges(watched) : true
      if (answer !== undefined) return answer
    } else this.hasReplacedAlias ||= mayBeAlias(old) || mayBeAlias(value)
    if (Object.getPrototypeOf(old) !== Object.getPrototypeOf(value)) return false
    const contents = hasChanged ? contentsAt(watched, this.moment) : old
    return sizeOf(contents) === sizeOf(value) && hasSameSlots(contents, value, this.isEqual)
  }

  /** @returns `undefined` if the changes alone are inconclusive */
  #byChanges(watched: Watched): boolean | undefined {
    if (watched.isDropped) return undefined
    const { changes, object } = watched
    const keys = new Set<unknown>()
    const parts = new Set<object>()
    let isReordered = false
    for (let place = firstSince(watched, this.moment); place < changes.length; place++) {
      const change = changes[place]
      if ('contents' in change) return undefined
      if ('part' in change) parts.add(change.part.object)
      else {
        if (!keys.has(change.key) && !this.isEqual(change.old, valueAt(object, change.key))) return false
        keys.add(change.key)
        isReordered ||= change.rank !== undefined
      }
    }
    if ([...parts].every((part) => this.isEqual(part, part))) return isReordered ? undefined : true
    // A part that has changed may have come or gone.
    return keys.size === 0 ? false : undefined
  }
}

/** The journal knows nothing about other objects, such as the versions that a disk had before it began. */
const mayBeAlias = (object: object): boolean => watchedOf(object)?.mayBeAlias ?? true

const sizeOf = (object: object): number | undefined =>
  Array.isArray(object) ? object.length : isKeyed(object) ? object.size : undefined

/** Do two equal values share objects in the same places? The comparison reads both values in full. */
function haveSameAliases(value: object, other: object): boolean {
  const partners = new Map<unknown, unknown>()
  const taken = new Set<unknown>()
  const isPaired: IsSame = (one, partner) => {
    if (!isObject(one) || isActor(one)) return true
    if (partners.has(one) || taken.has(partner)) return partners.get(one) === partner
    partners.set(one, partner)
    taken.add(partner)
    return hasSameSlots(one, partner as object, isPaired)
  }
  return isPaired(value, other)
}

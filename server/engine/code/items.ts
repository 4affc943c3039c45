/** Reads and replaces the items of a Set or a Map. Neither asks the object's own methods, which may refuse or record. */
import { types } from 'node:util'

/** They are taken before any patch is in place. */
const { values } = Set.prototype
const { entries } = Map.prototype

/** Items of a Set in their stored order. This does not count as seeing the order. */
export const itemsIn = (set: Set<unknown>): Iterable<unknown> => values.call(set)

/** Like {@link itemsIn}, for the entries of a Map. */
export const entriesIn = (map: Map<unknown, unknown>): Iterable<[unknown, unknown]> => entries.call(map)

/** The items of a Set, or the keys and values of a Map in turn. Nothing for any other object. */
export function itemsHeldBy(object: object): unknown[] {
  if (types.isSet(object)) return [...itemsIn(object)]
  return types.isMap(object) ? [...entriesIn(object)].flat() : []
}

/** @param items result of {@link itemsHeldBy} */
export function refill(object: object, items: readonly unknown[]): void {
  if (types.isSet(object)) {
    Set.prototype.clear.call(object)
    for (const item of items) Set.prototype.add.call(object, item)
  } else if (types.isMap(object)) {
    Map.prototype.clear.call(object)
    for (let at = 0; at < items.length; at += 2) Map.prototype.set.call(object, items[at], items[at + 1])
  }
}

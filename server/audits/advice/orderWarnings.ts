import { number } from '../../common/wire/text/amounts.js'
import type { Model } from '../../engine/semantics/index.js'
import { placeIn } from '../../engine/traces/index.js'

/** Names the lines that have slowed a search, because they had to run in every order of a collection. */
export function orderWarnings({ values }: Model): string[] {
  const byPlace = new Map<string, number>()
  for (const [stack, orders] of values.forgotten?.costs.orders ?? []) {
    const place = placeIn(stack)
    byPlace.set(place, Math.max(orders, byPlace.get(place) ?? 0))
  }
  return [...byPlace].map(
    ([place, orders]) =>
      `Code that iterates over a Set, a Map or an object${place} slows the check: ` +
      `it runs ${number(orders)} times instead of once, to try every order. ` +
      'Sort the items first, as in `[...set].sort().filter(test)`.',
  )
}

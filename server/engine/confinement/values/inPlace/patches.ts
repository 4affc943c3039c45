/** What a step has written, in a form that applies to each context in which the step reads the same values. */
import type { Canonical } from '../canonical.js'
import { keysIn } from '../orders.js'
import type { CanonicalValues } from '../values.js'
import type { Reads } from './drafts.js'
import { isContainer, type Place, shallowCopyOf, valueAt } from './places.js'

/** Changes some keys of a container. */
export class Patch {
  /** @param parts for each key, its new canonical value, or a patch for the container that it holds */
  constructor(readonly parts: readonly { readonly key: string; readonly part: unknown }[]) {}

  appliedTo(container: object, values: CanonicalValues): Canonical {
    const copy = shallowCopyOf(container)
    for (const { key, part } of this.parts)
      copy[key] = part instanceof Patch ? part.appliedTo(copy[key] as object, values).value : part
    return values.ofParts(copy)
  }
}

/**
 * @param place that of a container which the step has not read as a whole, so that it has kept its keys
 * @param after the canonical container after the step
 * @returns `undefined` if it is unchanged
 */
export function patchBetween(place: Place, after: object, reads: Reads): Patch | undefined {
  const before = place.valueIn(reads.context) as object
  if (before === after) return undefined
  const parts = keysIn(before).flatMap((key) => {
    const [old, value] = [valueAt(before, key), valueAt(after, key)]
    if (Object.is(old, value)) return []
    const isReplaced = !isContainer(old) || reads.has(place.at(key).whole)
    return [{ key, part: isReplaced ? value : patchBetween(place.at(key), value as object, reads) }]
  })
  return new Patch(parts)
}

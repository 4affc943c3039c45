/** A *sharing* says which of the equal objects in the context and the event of a step are one object. */
import { isStoredRef, type Tree } from '../../actors/tree.js'
import { replaced } from './parts.js'

/**
 * Copies of a context and an event, in every sharing but the two extremes: all equal objects are one, or none are.
 *
 * @param constantsLike the user's constants that an object may be
 * @param ones objects whose occurrences in the context are known to be one object
 */
export function* sharingsOf(
  context: object,
  event: object,
  constantsLike: (object: object) => readonly object[],
  ones: readonly object[],
): Generator<[context: object, event: object]> {
  // For each occurrence: which of the instances so far it is. The last option is a new one.
  const picks: { index: number; readonly last: number }[] = []
  for (;;) {
    const instances = new Map<object, object[]>()
    const fixed = new Map<object, object | undefined>(ones.map((object) => [object, undefined]))
    let place = 0
    const copy = (object: object): object => {
      const known = isStoredRef(object) ? object : fixed.get(object)
      if (known) return known
      const options = instances.get(object) ?? [...constantsLike(object)]
      instances.set(object, options)
      picks[place] ??= { index: 0, last: options.length }
      const { index } = picks[place++]
      options[index] ??= replaced(object, copy, true)
      if (fixed.has(object)) fixed.set(object, options[index])
      return options[index]
    }
    const { $tree } = context as { $tree?: Tree }
    const ownContext = replaced(context, (part) => (part === $tree ? copyData($tree, copy) : copy(part)))
    fixed.clear()
    const ownEvent = copy(event)
    const next = picks.findLastIndex(({ index, last }) => index < last)
    if (next < 0) return
    if (picks.some(({ index }) => index > 0)) yield [ownContext, ownEvent]
    picks.length = next + 1
    picks[next].index++
  }
}

/** Of the children, a machine can only compare the data. */
const copyData = (tree: Tree, copy: (object: object) => object): Tree => ({
  ...tree,
  actors: tree.actors.map((actor) => ({ ...actor, snapshot: replaced(actor.snapshot, copy) as never })),
})

/** What a state or a message cannot keep of a collection or a plain object. It is never dropped silently. */
import { classNameOf } from '../../../common/util/instances.js'
import { isPlainObject } from '../../code/objects.js'
import { hasItems, isObject, partsOf } from './identity/parts.js'
import { isActor } from './instances/opaque.js'
import { keysIn } from './orders.js'

/** Says what an array, a Set or a Map has besides its items, as the rest of a sentence about it. */
export function lossOf(collection: object): string | undefined {
  // The prototypes of another realm count, too.
  const prototype = Object.getPrototypeOf(collection)
  if (prototype && !isPlainObject(prototype)) {
    const name = classNameOf(collection)
    return `is a ${name}, and would lose this class; keep a plain array, Set or Map, and move the methods into functions`
  }
  // Indices come first among the keys.
  const key = keysIn(collection).at(-1)
  if (key === undefined || (Array.isArray(collection) && key === String(Number(key) >>> 0))) return undefined
  return `has the property "${key}" beside its items, and would lose it; use an object for both, or copy only the items`
}

/** Calls `visit` once for each object in a value. */
function visitObjects(root: object, visit: (object: object) => void): void {
  const seen = new Set<object>()
  const enter = (value: unknown): void => {
    if (!isObject(value) || isActor(value) || seen.has(value)) return
    seen.add(value)
    visit(value)
    if (hasItems(value)) for (const item of partsOf(value)) enter(item)
    else for (const key of keysIn(value)) enter(Object.getOwnPropertyDescriptor(value, key)?.value)
  }
  enter(root)
}

/** Like {@link lossOf}, for the collections in a machine's own `context`, which is copied before a state has it. */
export function lossIn(context: object): string | undefined {
  let loss: string | undefined
  visitObjects(context, (object) => {
    if (hasItems(object)) loss ??= lossOf(object)
  })
  return loss
}

/** The key of a getter of a plain object in a value, which a copy turns into a constant. */
export function getterIn(value: object): string | undefined {
  let getter: string | undefined
  visitObjects(value, (object) => {
    if (isPlainObject(object))
      getter ??= keysIn(object).find((key) => Object.getOwnPropertyDescriptor(object, key)?.get)
  })
  return getter
}

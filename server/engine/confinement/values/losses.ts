/** What a state or a message cannot keep of a collection or a plain object. It is never dropped silently. */
import { classNameOf } from '../../../common/wire/text/instances.js'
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

/** Calls `visit` for each object in a value, with its path. It looks inside an object only the first time. */
function visitObjects(root: object, visit: (object: object, path: string, earlier?: string) => void): void {
  const paths = new Map<object, string>()
  const enter = (value: unknown, path: string): void => {
    if (!isObject(value) || isActor(value)) return
    const earlier = paths.get(value)
    visit(value, path, earlier)
    if (earlier !== undefined) return
    paths.set(value, path)
    if (hasItems(value)) for (const item of partsOf(value)) enter(item, `${path}[]`)
    else for (const key of keysIn(value)) enter(Object.getOwnPropertyDescriptor(value, key)?.value, `${path}.${key}`)
  }
  enter(root, '')
}

/** Like {@link lossOf}, for the collections in a machine's own `context`, which is copied before a state has it. */
export function lossIn(context: object): string | undefined {
  let loss: string | undefined
  visitObjects(context, (object) => {
    if (hasItems(object)) loss ??= lossOf(object)
  })
  return loss
}

/** The parts of a value that behave otherwise in a copy, once that is changed in place. */
export interface Entanglements {
  /** The key of a getter of a plain object, which a copy turns into a constant. */
  getter?: string
  /** The paths of the objects that are also at another place. */
  readonly aliases: string[]
}

export function entanglementsOf(value: object): Entanglements {
  const found: Entanglements = { aliases: [] }
  visitObjects(value, (object, path, earlier) => {
    if (earlier !== undefined) found.aliases.push(earlier, path)
    else if (isPlainObject(object))
      found.getter ??= keysIn(object).find((key) => Object.getOwnPropertyDescriptor(object, key)?.get)
  })
  return found
}

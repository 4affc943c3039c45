/** Copies that a machine may change. */
import { isPlainObject } from '../../../code/objects.js'
import { changeableWith, hasItems } from '../identity/parts.js'
import { changeable, fieldsOf, isBytes } from '../instances/classes.js'
import { isData } from './places.js'

/** Decides which object replaces `part` in a copy. `make` creates a fresh copy of the part. */
type Policy = (part: object, place: string, make: () => object) => object

/** Iteration over a copy is not tracked, so copying counts as observing the order of the original. */
export function copyOf(object: object, policy: Policy, place = ''): object {
  const copy = (part: unknown, step: string): unknown =>
    isData(part) && !isBytes(part) ? policy(part, place + step, () => copyOf(part, policy, place + step)) : part
  if (hasItems(object)) {
    const items = object instanceof Map ? [...object].flat() : (object as Iterable<unknown>)
    const copies = Array.from(items, (item) => copy(item, '[]'))
    return changeableWith(object, copies)
  }
  const isPlain = isPlainObject(object)
  const entries = Object.entries(isPlain ? object : (fieldsOf(object) as object))
  const fields = Object.fromEntries(entries.map(([key, part]) => [key, copy(part, `.${key}`)]))
  return isPlain ? fields : changeable(object, fields)
}

/** A deep copy that preserves aliasing. @param isKept which objects are not copied? */
export function faithfulCopyOf(object: object, isKept: (part: object) => boolean = () => false): object {
  const copies = new Map<object, object>()
  return copyOf(object, (part, _, make) => {
    if (!copies.has(part)) {
      copies.set(part, part)
      if (!isKept(part)) copies.set(part, make())
    }
    return copies.get(part) as object
  })
}

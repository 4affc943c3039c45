/** Which objects a function reads, given the values of its variables. */
import { types } from 'node:util'
import { isFunction } from '../../code/functions.js'
import { max } from '../../code/graph/graph.js'
import { computed } from '../../code/graph/summary.js'
import { privateFieldsOf } from '../../code/inspector.js'
import { isCollection, isModule, itemsOf, propertyOf } from '../../code/objects.js'
import { type Follow, walk } from '../../code/walk.js'

/** The objects that a function can reach from one, following only the members that it names and collection items. */
export function objectsReadIn(root: unknown, members: readonly string[], followMethod: Follow<object>): object[] {
  const isPrivate = members.some((name) => name.startsWith('#'))
  const visit = (object: object, follow: Follow): void => {
    if (types.isProxy(object) || isModule('', object)) return
    const hidden = new Map(isPrivate ? privateFieldsOf(object) : [])
    for (const name of members) {
      const { get, value = get } = propertyOf(object, name) ?? {}
      const part = hidden.get(name) ?? value
      if (isFunction(part)) followMethod(part, object)
      else follow(part)
    }
    if (isCollection(object) || members.includes(computed)) for (const item of itemsOf(object)) follow(item)
  }
  return walk([root], visit, max.values)
}

/** Maps all objects within some named objects to their name. */
export const objectsIn = (named: ReadonlyMap<object, string>): ReadonlyMap<string | object, string> =>
  new Map([...named].flatMap(([root, name]) => objectsReadIn(root, [computed], () => {}).map((each) => [each, name])))

/** Which objects a function reads, given the values of its variables. */
import { types } from 'node:util'
import { type AnyFunction, isFunction, nodesIn } from '../../code/functions.js'
import { graphOfCheck, max } from '../../code/graph/graph.js'
import { computed, membersIn, parentsIn } from '../../code/graph/summary.js'
import { type NamedValue, privateFieldsOf } from '../../code/inspector.js'
import { isCollection, isModule, isObject, itemsOf, propertyOf } from '../../code/objects.js'
import { type AnyNode, nameOf, textOf } from '../../code/syntax.js'
import { type Follow, walk } from '../../code/walk.js'

/** The members that a function names, or one of the user's helpers, to which it may pass an object. */
export function membersWithHelpers(root: AnyFunction): readonly string[] {
  const members = new Set(membersIn(root))
  graphOfCheck().query([root], {
    visit(vertex, follow) {
      // A function without outside variables has no known maker.
      if (!isFunction(vertex.value) || (vertex.maker && vertex.maker.kind !== 'user')) return
      for (const name of membersIn(vertex.value)) members.add(name)
      for (const { value } of vertex.code.uses) if (isFunction(value)) follow(value)
    },
  })
  return [...members]
}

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

/** What a function passes to calls whose result it uses, such as `app.log` in `JSON.stringify(app.log)`. */
export function argumentsIn(user: AnyFunction, variables: readonly NamedValue[]): NamedValue[] {
  const valuesOf = (node: AnyNode): unknown[] => {
    const own = variables.filter(([name]) => name === textOf(node)).map(([, value]) => value)
    if (own.length > 0 || node.type !== 'MemberExpression') return own
    return valuesOf(node.object).flatMap((object) => {
      if (!isObject(object) || types.isProxy(object) || isModule('', object)) return []
      return node.computed ? itemsOf(object) : [propertyOf(object, nameOf(node))?.value]
    })
  }
  const isUsed = (node: AnyNode) => parentsIn(user).get(node)?.type !== 'ExpressionStatement'
  return nodesIn(user)
    .flatMap((node) => ('arguments' in node && isUsed(node) ? node.arguments : []))
    .flatMap((node) => valuesOf(node).map((value): NamedValue => [textOf(node), value]))
}

/** Maps all objects within the values to the name of their value. */
export const objectsIn = (values: readonly NamedValue[]): ReadonlyMap<string | object, string> =>
  new Map(values.flatMap(([name, value]) => objectsReadIn(value, [computed], () => {}).map((each) => [each, name])))

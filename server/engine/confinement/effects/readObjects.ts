/** Which objects a function reads, given the values of its variables. */
import { types } from 'node:util'
import { type AnyFunction, isFunction, nodesIn } from '../../code/functions.js'
import { graphOfCheck, max } from '../../code/graph/graph.js'
import { computed, membersIn, parentsIn } from '../../code/graph/summary.js'
import { type NamedValue, privateFieldsOf } from '../../code/inspector.js'
import { isCollection, isModule, isObject, itemsOf, propertyOf } from '../../code/objects.js'
import { type AnyNode, childrenOf, nameOf, textOf } from '../../code/syntax.js'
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

/** An object that a function passes to a call, such as `app.log` in `JSON.stringify(app.log)`. */
export interface Argument {
  readonly name: string
  readonly object: object
  /** Is the result of the call used? That of `console.log(app)` is not. */
  readonly isUsed: boolean
}

export function argumentsIn(user: AnyFunction, variables: readonly NamedValue[]): Argument[] {
  if (!variables.some(([, value]) => isObject(value))) return []
  const nodes = nodesIn(user)
  return nodes.flatMap((call) => {
    if (!('arguments' in call)) return []
    const isUsed = parentsIn(user).get(call)?.type !== 'ExpressionStatement'
    return call.arguments.flatMap(itemsIn).flatMap((node) =>
      valuesOf(node, variables, nodes)
        .filter(isObject)
        .flatMap((object) => (isFunction(object) ? [] : { name: textOf(node), object, isUsed })),
    )
  })
}

/** The expressions in a literal, or the expression itself. */
function itemsIn(node: AnyNode): AnyNode[] {
  if (node.type === 'Property') return itemsIn(node.value)
  return /^(ObjectExpression|ArrayExpression|SpreadElement)$/.test(node.type)
    ? childrenOf(node).flatMap(itemsIn)
    : [node]
}

/** The values of a variable, of its members, or of a local name for one of these. @param nodes may declare such names */
function valuesOf(node: AnyNode, variables: readonly NamedValue[], nodes: readonly AnyNode[]): unknown[] {
  const own = variables.filter(([name]) => name === textOf(node)).map(([, value]) => value)
  if (own.length > 0) return own
  if (node.type === 'ChainExpression') return valuesOf(node.expression, variables, nodes)
  if (node.type === 'MemberExpression') {
    return valuesOf(node.object, variables, nodes).flatMap((object) => {
      if (!isObject(object) || types.isProxy(object) || isModule('', object)) return []
      return node.computed ? itemsOf(object) : [propertyOf(object, nameOf(node))?.value]
    })
  }
  if (node.type !== 'Identifier') return []
  return nodes.flatMap((each, at) => {
    if (each.type !== 'VariableDeclarator' || !each.init || nameOf(each.id) !== node.name) return []
    return valuesOf(each.init, variables, nodes.toSpliced(at, 1))
  })
}

/** Maps all objects within the arguments to the name of their argument. */
export const objectsIn = (all: readonly Argument[]): ReadonlyMap<string | object, string> =>
  new Map(all.flatMap(({ name, object }) => objectsReadIn(object, [computed], () => {}).map((each) => [each, name])))

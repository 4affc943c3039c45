/** Finds the members that some code reads, as in `row.owner` or `const { owner } = row`. */

import { type AnyFunction, nodesIn, referencesOf } from '../../code/functions.js'
import { makerOf } from '../../code/graph/makers.js'
import { type AnyNode, memberOf, nameOf } from '../../code/syntax.js'
import { ClientSearch } from './realClients.js'

/** As in `Array.from`. */
const isOfGlobalClass = (node: AnyNode): boolean =>
  node.type === 'MemberExpression' && /^[A-Z]/.test(nameOf(node.object)) && nameOf(node.object) in globalThis

function namesReadBy(node: AnyNode): string[] {
  if (node.type === 'ObjectPattern') return node.properties.map(nameOf)
  return isOfGlobalClass(node) ? [] : [memberOf(node)]
}

function searched(roots: readonly unknown[]): AnyFunction[] {
  const search = new ClientSearch()
  search.find(roots)
  return [...search.functions]
}

/** The functions of the user that the roots lead to. */
export const functionsReachedBy = (roots: readonly unknown[]): AnyFunction[] =>
  searched(roots).filter((each) => makerOf(each).kind === 'user')

/** A function that reads only its arguments counts whoever has made it, which is slow to ask. */
export function membersReadBy(roots: readonly unknown[]): Set<string> {
  const own = searched(roots).filter((each) => referencesOf(each).length === 0 || makerOf(each).kind === 'user')
  return new Set(own.flatMap((user) => nodesIn(user).flatMap(namesReadBy)))
}

/** Finds the members that some code reads, as in `row.owner` or `const { owner } = row`. */

import { type AnyFunction, nodesIn } from '../../code/functions.js'
import { makerOf } from '../../code/graph/makers.js'
import { type AnyNode, memberOf, nameOf } from '../../code/syntax.js'
import { ClientSearch } from '../outside/realClients.js'

/** As in `Array.from`. */
const isOfGlobalClass = (node: AnyNode): boolean =>
  node.type === 'MemberExpression' && /^[A-Z]/.test(nameOf(node.object)) && nameOf(node.object) in globalThis

function namesReadBy(node: AnyNode): string[] {
  if (node.type === 'ObjectPattern') return node.properties.map(nameOf)
  return isOfGlobalClass(node) ? [] : [memberOf(node)]
}

/** The functions of the user that the roots lead to. */
export function functionsReachedBy(roots: readonly unknown[]): AnyFunction[] {
  const search = new ClientSearch()
  search.find(roots)
  return [...search.functions].filter((each) => makerOf(each).kind === 'user')
}

export const membersReadBy = (roots: readonly unknown[]): Set<string> =>
  new Set(functionsReachedBy(roots).flatMap((user) => nodesIn(user).flatMap(namesReadBy)))

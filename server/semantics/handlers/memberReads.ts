/** Finds the members that some code reads, as in `row.owner` or `const { owner } = row`. */
import { nodesIn } from '../../code/functions.js'
import { type AnyNode, memberOf, nameOf } from '../../code/syntax.js'
import { ClientSearch } from '../outside/realClients.js'

/** As in `Array.from`. */
const isOfGlobalClass = (node: AnyNode): boolean =>
  node.type === 'MemberExpression' && /^[A-Z]/.test(nameOf(node.object)) && nameOf(node.object) in globalThis

function namesReadBy(node: AnyNode): string[] {
  if (node.type === 'ObjectPattern') return node.properties.map(nameOf)
  return isOfGlobalClass(node) ? [] : [memberOf(node)]
}

/** It looks at all functions of the user that the roots lead to. */
export function membersReadBy(roots: readonly unknown[]): Set<string> {
  const search = new ClientSearch()
  search.find(roots)
  return new Set(search.functions.flatMap((user) => nodesIn(user).flatMap(namesReadBy)))
}

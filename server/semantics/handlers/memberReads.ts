/** Finds the members that some code reads, as in `row.owner` or `const { owner } = row`. */
import { nodesIn } from '../../code/functions.js'
import { type AnyNode, memberOf, nameOf } from '../../code/syntax.js'
import { ClientSearch } from '../outside/realClients.js'

const namesReadBy = (node: AnyNode): string[] =>
  node.type === 'ObjectPattern' ? node.properties.map(nameOf) : [memberOf(node)]

/** It looks at all functions of the user that the roots lead to. */
export function membersReadBy(roots: readonly unknown[]): Set<string> {
  const search = new ClientSearch()
  search.find(roots)
  return new Set(search.functions.flatMap((user) => nodesIn(user).flatMap(namesReadBy)))
}

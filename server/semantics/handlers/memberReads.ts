/** Tells whether the code of a protocol reads a member, as in `row.owner` or `const { owner } = row`. */
import type { Protocol } from '../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../protocols/model/roles/asyncRoles.js'
import { nodesIn } from '../../code/functions.js'
import { type AnyNode, memberOf, nameOf } from '../../code/syntax.js'
import { ClientSearch } from '../outside/realClients.js'

const namesReadBy = (node: AnyNode): string[] =>
  node.type === 'ObjectPattern' ? node.properties.map(nameOf) : [memberOf(node)]

/** It looks at the handlers, the properties, and the user's functions that these can reach. */
export function readsMember({ nodes, properties }: Protocol, name: string): boolean {
  const search = new ClientSearch()
  search.find([...Object.values(nodes).map(({ machine }) => asyncTraitsOf(machine)?.handler?.run), properties])
  return search.functions.some((user) => nodesIn(user).some((node) => namesReadBy(node).includes(name)))
}

import type { Protocol } from '../../../protocols/model/index.js'
import { kindOf } from '../../engine/code/nodeKind.js'
import { visitReached } from '../../engine/semantics/index.js'
import { actingCodeOf, literalsAt } from './literals.js'

/** The types of events that no action or actor of these roles names, so that none could send them. */
export function unnamedAmong(events: readonly string[], nodes: Protocol['nodes']): Set<string> {
  const missing = new Set(events)
  const roles = Object.values(nodes)
  // A handler holds a list of all methods of its services, whether or not it calls them.
  const hasListsOfMethods = roles.some(({ machine }) => kindOf(machine).isGenerated)
  if (missing.size === 0) return missing
  const senders = roles.map(({ machine, actors, effects }) => [actingCodeOf(machine), actors, effects])
  visitReached(senders, (vertex) => {
    if (hasListsOfMethods && Array.isArray(vertex.value)) return undefined
    for (const each of literalsAt(vertex)) missing.delete(each as string)
    return missing.size === 0 ? 'stop' : undefined
  })
  return missing
}

import type { Protocol } from '../../../protocols/model/index.js'
import { actingCodeOf, literalsIn } from './literals.js'

/** The types of events that no action or actor of these roles names, so that none could send them. */
export function unnamedAmong(events: readonly string[], nodes: Protocol['nodes']): Set<string> {
  if (events.length === 0) return new Set()
  const senders = Object.values(nodes).map(({ machine, actors, effects }) => [actingCodeOf(machine), actors, effects])
  return new Set(events).difference(literalsIn(senders))
}

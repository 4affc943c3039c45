import { types } from 'node:util'
import type { Protocol } from '../../../protocols/model/index.js'
import { isFunction, nodesIn } from '../../engine/code/functions.js'
import { stringOf } from '../../engine/code/syntax.js'
import { actionsOf } from '../../engine/confinement/index.js'
import { visitReached } from '../../engine/semantics/index.js'

/** The types of events that no action or actor of any role names, so that none could send them. */
export function unnamedAmong(events: readonly string[], nodes: Protocol['nodes']): Set<string> {
  const missing = new Set(events)
  if (missing.size === 0) return missing
  const senders = Object.values(nodes).map(({ machine, actors, effects }) => {
    const { implementations } = machine
    return [actionsOf(machine), implementations.actions, implementations.actors, actors, effects]
  })
  visitReached(senders, ({ value, parts, code: { maker } }) => {
    const literals = isFunction(value) && maker?.kind !== 'host' ? nodesIn(value).map(stringOf) : []
    const type = types.isProxy(value) ? undefined : Object.getOwnPropertyDescriptor(value, 'type')?.value
    for (const each of [...parts.map((part) => part.value), ...literals, type])
      if (typeof each === 'string') missing.delete(each)
    return missing.size === 0 ? 'stop' : undefined
  })
  return missing
}

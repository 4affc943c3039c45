/** The values that code has at hand. It makes no difference whether a function returns one, or an object holds it. */
import { types } from 'node:util'
import type { AnyStateMachine } from 'xstate'
import { isFunction, nodesIn } from '../../engine/code/functions.js'
import type { Vertex } from '../../engine/code/graph/vertex.js'
import { itemsHeldBy } from '../../engine/code/items.js'
import { actionsOf } from '../../engine/confinement/index.js'
import type { KnownProperty } from '../../engine/properties/index.js'
import { visitReached } from '../../engine/semantics/index.js'
import { functionsOf } from '../../engine/traces/index.js'

export function literalsAt({ value, parts, code: { maker } }: Vertex): unknown[] {
  if (types.isProxy(value) || ArrayBuffer.isView(value)) return []
  if (!isFunction(value)) {
    const members = Object.values(Object.getOwnPropertyDescriptors(value)).map((each) => each.value)
    // The event of a timer has the name of its state.
    return [...members, ...itemsHeldBy(value)].filter((each) => typeof each !== 'string' || !each.startsWith('xstate.'))
  }
  const written = (maker?.kind === 'host' ? [] : nodesIn(value)).flatMap((node): unknown[] =>
    node.type === 'Literal' ? [node.value] : node.type === 'TemplateElement' ? [node.value.raw] : [],
  )
  return [...parts.map((part) => part.value), ...written]
}

export function literalsOf(property: KnownProperty): Set<unknown> {
  const roots = functionsOf(property).map(([, own]) => own)
  const found = new Set<unknown>()
  visitReached(roots, (vertex) => {
    for (const each of literalsAt(vertex)) found.add(each)
    return undefined
  })
  return found
}

/** The code by which a machine writes and sends, whether it is inline or named. The name of an action is no value. */
export const actingCodeOf = (machine: AnyStateMachine): unknown[] => [
  actionsOf(machine).map((action) => (isFunction(action) ? action : Object(action).params)),
  machine.implementations.actions,
  machine.implementations.actors,
]

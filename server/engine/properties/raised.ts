/** Finds events that machines raise for themselves, or send as children. Otherwise they look like messages that no node sends. */

import type { AnyStateMachine } from 'xstate'
import { isFunction, nodesIn } from '../code/functions.js'
import { type AnyNode, childrenOf, nameOf, stringOf } from '../code/syntax.js'
import { actionsOf } from '../confinement/index.js'

/** Types of the events that a machine raises, as far as the source text of its actions shows them. */
export const raisedBy = (machine: AnyStateMachine): Set<string> => typesIn(machine, 'xstate.raise', ['raise'])

/** Types of the events that a machine sends to its parent or another actor, as far as its source shows. */
export const sentBy = (machine: AnyStateMachine): Set<string> =>
  typesIn(machine, 'xstate.sendTo', ['sendParent', 'sendTo'])

/**
 * @param creator `type` of the built-in actions to look for, such as `xstate.raise`
 * @param calls their names inside `enqueueActions`
 */
function typesIn(machine: AnyStateMachine, creator: string, calls: readonly string[]): Set<string> {
  const named = Object.values(machine.implementations.actions ?? {})
  return new Set([...actionsOf(machine), ...named].flatMap((action) => typesOf(action, creator, calls)))
}

/** Fields that XState's creators set on their actions. */
interface Created {
  readonly type?: string
  readonly event?: unknown
  /** Set by `enqueueActions`. */
  readonly collect?: unknown
}

function typesOf(action: unknown, creator: string, calls: readonly string[]): string[] {
  if (typeof action !== 'function') return []
  const { type, event, collect } = action as Created
  if (type === creator) return isFunction(event) ? nodesIn(event).flatMap(typeIn) : [(event as { type: string }).type]
  return (isFunction(collect) ? nodesIn(collect) : [])
    .flatMap((node) => (node.type === 'CallExpression' && calls.includes(nameOf(node.callee)) ? node.arguments : []))
    .flatMap(childrenOf)
    .flatMap(typeIn)
}

/** The string in `type: 'vote'`. */
const typeIn = (node: AnyNode): string | never[] =>
  node.type === 'Property' && nameOf(node) === 'type' ? (stringOf(node.value) ?? []) : []

/** The actions that a property of steps may get. */
import type { Protocol } from '../../../protocols/model/index.js'
import { type ActionName, actionNames, actionTraits } from '../../common/report/actionKinds.js'
import { distinctBy } from '../../common/util/collections.js'
import { ActionKind, actionOf, declaredLosses, type Model } from '../../engine/semantics/index.js'

/** An action, of which some fields may be unknown. */
export interface SomeAction {
  readonly type: ActionName
}

/** The kinds of actions that a protocol's declaration allows. */
export function kindsOfActions(protocol: Protocol): ActionName[] {
  const { network, faults, timing, membership, capacity } = protocol
  const isDeclared = (type: ActionName): boolean => {
    const budget = (actionTraits(type).option ?? []).reduce<unknown>((owner, key) => Object(owner)[key], protocol)
    return budget !== undefined && Object(budget).max !== 0
  }
  const { byCrash, byPartition } = declaredLosses(protocol)
  const exceptions: Partial<Record<ActionName, unknown>> = {
    lose: isDeclared('lose') || byCrash || byPartition || capacity || network.connections,
    // In a network that is a set, every copy is a delivery.
    duplicate: isDeclared('duplicate') && !(network.duplication === 'unbounded' && network.order === 'unordered'),
    restart: isDeclared('crash') && faults.crash?.restart !== false,
    tick: timing.kind !== 'asynchronous',
    stabilise: timing.kind !== 'asynchronous',
    join: membership,
    leave: membership,
  }
  return actionNames.filter((type) => (type in exceptions ? exceptions[type] : isDeclared(type)))
}

/** At least all actions that a search has taken. Of a fault or a tick, only the kind is known. */
export function* actionsIn(model: Model): Generator<SomeAction> {
  const { protocol, nodes, envelopes, localStates, inputs } = model
  // The kinds with few actions come first.
  for (const type of kindsOfActions(protocol).toReversed()) {
    if (actionTraits(type).subject === 'message')
      for (const a of envelopes.all.keys()) yield actionOf(model, { kind: ActionKind[type], a, b: 0 })
    else if (type === 'input')
      for (const { role, event } of inputs)
        for (const node of nodes.filter((each) => each.role === role))
          yield { type, node: node.id, event } as SomeAction
    else if (type === 'timer') {
      const set = localStates.all.flatMap(({ node, timers }) => timers.map(({ name }) => ({ node, name })))
      for (const { node, name } of distinctBy(set, ({ node, name }) => `${node} ${name}`))
        yield { type, node: nodes[node].id, timer: name } as SomeAction
    } else if (actionTraits(type).subject === 'node') for (const { id } of nodes) yield { type, node: id } as SomeAction
    else yield { type }
  }
}

/** One action for each kind, node and event. */
export function sampleActions(model: Model): SomeAction[] {
  const nameOf = (action: SomeAction): string => {
    const { type, node, message, event, timer } = Object(action)
    return `${type} ${node} ${(message ?? event)?.type ?? timer}`
  }
  return distinctBy([...actionsIn(model), { type: 'timer' }], nameOf)
}

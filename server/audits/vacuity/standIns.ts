/** What the stand-ins for the world, and the handlers and services of a protocol, leave untested. */
import { nodesOf, type Protocol } from '../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../protocols/model/roles/asyncRoles.js'
import { serialOf } from '../../../protocols/model/roles/serialProperty.js'
import type { Assumption } from '../../common/wire/assumptions.js'
import { rowOf } from '../../common/wire/caveats.js'
import { sumOf } from '../../common/wire/collections.js'
import type { Untested } from '../../common/wire/untested.js'
import { kindOf } from '../../engine/code/nodeKind.js'
import { lossIn } from '../../engine/confinement/index.js'
import type { Model } from '../../engine/semantics/index.js'

/** Those assumptions that may have removed the very behaviour that a property is about. */
export function untestedByAssumptions({ nodes }: Protocol, all: readonly Assumption[]): Untested[] {
  const roles: Record<string, 'handler' | 'service'> = {}
  for (const [role, { machine }] of Object.entries(nodes)) {
    const kind = kindOf(machine)
    if (kind.isGenerated) roles[role] = kind.isReplayed ? 'handler' : 'service'
  }
  return all.flatMap((each) => rowOf(each).implies?.(each, { all, roles }) ?? [])
}

/** A run knows only which runs of its own node had ended. Of two runs, one that begins after the other's end is serial. */
export function unorderedNodesIn({ nodes, inputs }: Protocol, property: object): Untested[] {
  if (!serialOf(property)) return []
  const handlers = nodesOf({ nodes }).flatMap(({ role }) => asyncTraitsOf(nodes[role].machine)?.handler ?? [])
  const requests = sumOf(Object.values(inputs).flat(), (input) => Number(input?.max))
  const runs = requests + handlers.filter(({ atStart }) => atStart).length
  return handlers.length > 1 && requests > 0 && runs > 2 ? [{ kind: 'unorderedNodes' }] : []
}

export const untestedByServices = ({ protocol, values }: Model): Untested[] => [
  ...Object.keys(protocol.nodes).flatMap((role) => untestedByDeclaration(protocol, role)),
  ...[
    ...new Set([values.loss, ...Object.values(protocol.nodes).map(({ machine }) => lossIn(machine.config.context))]),
  ].flatMap((text) => (text ? ({ kind: 'lostParts', text } as const) : [])),
  ...(values.hasFilledHoles ? [{ kind: 'filledHoles' } as const] : []),
]

function untestedByDeclaration({ nodes, network, faults }: Protocol, role: string): Untested[] {
  const { handler, service, store } = asyncTraitsOf(nodes[role].machine) ?? {}
  const found: Untested[] = []
  if (!store && service?.methods.includes('disconnected') && faults.crash?.max && !network.connections)
    found.push({ kind: 'unconnectedService', role })
  for (const [name, { client }] of Object.entries(handler?.services ?? {})) {
    const node = nodesOf({ nodes }).find((each) => each.id === name || each.role === name)
    const traits = node && asyncTraitsOf(nodes[node.role].machine)
    if (!traits?.store && traits?.service?.client && traits.service.client !== client)
      found.push({ kind: 'otherClient', name })
  }
  return found
}

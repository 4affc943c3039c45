/** What the stand-ins for the world, and the handlers and services of a protocol, leave untested. */
import { nodesOf, type Protocol } from '../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../protocols/model/roles/asyncRoles.js'
import { alwaysThrowing, lossIn, type Model, mayHit, reachOf, throwingInputs } from '../../semantics/index.js'
import type { Assumption } from '../../wire/assumptions.js'
import { rowOf } from '../../wire/caveats.js'
import type { Untested } from '../../wire/untested.js'

/** Those assumptions that may have removed the very behaviour that a property is about. */
export function untestedByAssumptions({ nodes, timing }: Protocol, assumed: readonly Assumption[]): Untested[] {
  const isHandler = (role: string) => Boolean(asyncTraitsOf(nodes[role]?.machine)?.handler)
  const mayRestart = assumed.some((each) => 'restart' in each && each.restart)
  const mayLose = assumed.some((each) => each.kind === 'messageFault' && each.fault === 'loss')
  return assumed.flatMap((each): Untested | Untested[] => {
    switch (each.kind) {
      // An idempotency key is often made of these, and a retry then seems to keep its key.
      case 'fixedDate':
        return isHandler(each.role) || ('skew' in timing && timing.skew !== undefined)
          ? { kind: 'fixedDate', role: each.role }
          : []
      case 'random':
        return isHandler(each.role) && each.values.length === 1 ? { kind: 'fixedRandom', role: each.role } : []
      case 'idCounters':
        return mayRestart ? each.names.map((name) => ({ kind: 'lastingCounter', name })) : []
      case 'reliableCalls':
        return mayLose ? { kind: 'endlessCall', role: each.role } : []
      case 'initialInputs':
        return asyncTraitsOf(nodes[each.role].machine) ? { kind: 'ignoredInput', role: each.role } : []
      case 'timing':
        return [
          ...(each.partial && each.skew !== undefined ? [{ kind: 'earlyClocks' } as const] : []),
          ...(each.drift > 0 && each.skew === 0 ? [{ kind: 'idleDrift' } as const] : []),
        ]
      case 'optionalColumns':
      case 'richColumns':
        return each.names.map((name) => ({ kind: 'undeclaredColumn', name }))
      default:
        return rowOf(each).implies?.(each) ?? []
    }
  })
}

export const untestedByServices = ({ nodes, protocol, values }: Model): Untested[] => [
  ...alwaysThrowing(nodes).map((role) => ({ kind: 'throwingHandler', role }) as const),
  ...Object.entries(reachOf(nodes)).flatMap(([role, reach]): Untested[] =>
    reach === true ? [] : [{ kind: 'idleHandler', roles: [role] }],
  ),
  ...throwingInputs(nodes).map((name) => ({ kind: 'throwingInput', name }) as const),
  ...Object.keys(protocol.nodes).flatMap((role) => untestedByDeclaration(protocol, role)),
  ...[
    ...new Set([values.loss, ...Object.values(protocol.nodes).map(({ machine }) => lossIn(machine.config.context))]),
  ].flatMap((text) => (text ? ({ kind: 'lostParts', text } as const) : [])),
  ...(values.hasFilledHoles ? [{ kind: 'filledHoles' } as const] : []),
]

function untestedByDeclaration({ nodes, network, faults, timing }: Protocol, role: string): Untested[] {
  const { handler, service, startsOnce, store } = asyncTraitsOf(nodes[role].machine) ?? {}
  const found: Untested[] = []
  if (!store && service?.methods.includes('disconnected') && faults.crash?.max && !network.connections)
    found.push({ kind: 'unconnectedService', role })
  if (handler?.maxFailures && timing.kind !== 'asynchronous') found.push({ kind: 'slowFailures', role })
  for (const [name, { client }] of Object.entries(handler?.services ?? {})) {
    const node = nodesOf({ nodes }).find((each) => each.id === name || each.role === name)
    // The first call is in flight in the initial state, so a crash of the service breaks its connection.
    const restarts = node && faults.crash?.max && faults.crash.restart !== false && mayHit(faults.crash.nodes, node)
    if (startsOnce && restarts && network.connections) found.push({ kind: 'earlyStart', role, name })
    const traits = node && asyncTraitsOf(nodes[node.role].machine)
    if (!traits?.store && traits?.service?.client && traits.service.client !== client)
      found.push({ kind: 'otherClient', name })
  }
  return found
}

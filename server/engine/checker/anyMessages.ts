/** The checks and properties that can get a verdict for any number of messages: by message sets, links or proofs. */
import type { Protocol } from '../../../protocols/model/index.js'
import type { AnyMessagesObstacle } from '../../common/report/assumptions.js'
import { kindOf } from '../code/nodeKind.js'
import type { Incident } from '../confinement/index.js'
import { baselineOf, propertiesOf } from '../properties/index.js'
import { type CheckOptions, incidentsOf, mayPend } from '../search/index.js'
import { callCarriersOf, Model, prefixOf } from '../semantics/index.js'

/** Why the link search does not apply: extra messages may disable a step, or an option needs real runs. */
export function obstacleToLinks(protocol: Protocol, options: CheckOptions): AnyMessagesObstacle | undefined {
  if (protocol.timing.kind !== 'asynchronous') return 'timing'
  if (protocol.prematureTimeouts !== undefined) return 'prematureTimeouts'
  if (protocol.capacity) return 'capacity'
  if (protocol.growing) return 'growing'
  if (callCarriersOf(protocol)) return 'calls'
  if (options.depth !== undefined) return 'depth'
  return options.inFlight === undefined ? undefined : 'inFlight'
}

export const obstacleToSets = (protocol: Protocol, options: CheckOptions): AnyMessagesObstacle | undefined =>
  protocol.network.order === 'fifo' ? 'fifo' : obstacleToLinks(protocol, options)

/** The properties that a finite run can violate or witness, regardless of the messages still in flight. */
export function scopeOfSets(protocol: Protocol): string[] {
  const model = new Model(protocol)
  return propertiesOf(protocol).flatMap(([name, { decidedBy, judges }]) =>
    decidedBy === 'path' || decidedBy === 'deadlock' || judges === 'pairs' || mayPend(model, name) ? [] : [name],
  )
}

/** The properties that an over-approximation can prove, except those that track single messages or compare runs. */
export function scopeOfLinks(protocol: Protocol): string[] {
  const { order, duplication } = protocol.network
  // An unordered network with unbounded duplication is already a set: a delivery consumes nothing.
  if (order !== 'fifo' && duplication === 'unbounded') return []
  const hasLifetimes = Object.values(protocol.nodes).some(({ machine }) => kindOf(machine).expiryEvent)
  return propertiesOf(protocol).flatMap(([name, property]) => {
    const { demand, judges, kind } = property
    const needsRealEnds = kind === 'quiescent' && (hasLifetimes || baselineOf([property]))
    return demand === 'possible' || judges === 'pairs' || needsRealEnds ? [] : [name]
  })
}

/** The names of the properties that the message-set search or the link search can check. */
export const propertiesForSetsOrLinks = (protocol: Protocol): string[] => [
  ...new Set([...(protocol.network.order === 'fifo' ? [] : scopeOfSets(protocol)), ...scopeOfLinks(protocol)]),
]

const harmlessIncidents: readonly Incident[] = ['error', 'longWait', 'messagesRead']

/**
 * Why proofs do not apply to a protocol, although message sets do. Obstacles that only show at run time are thrown as
 * `ProofAbandoned`.
 */
export function obstacleToProofs(protocol: Protocol): string | undefined {
  const { network, faults, membership } = protocol
  // The transition tables start from the initial local states and full budgets, so a scripted prefix cannot apply.
  if (prefixOf(protocol)) return '`from` is set'
  // Observers and refinements depend on how nodes interleave, and deadlocks on an empty network.
  if (propertiesOf(protocol).some(([, { decidedBy, judges }]) => decidedBy !== 'state' && judges !== 'steps'))
    return 'proofs cover only `always`, `reachable` and `step`'
  // A default bound on children excuses no violation, and reused ids have to be verified in global states.
  if (incidentsOf(protocol).some((incident) => !harmlessIncidents.includes(incident)))
    return 'nodes make many ids, calls or children, or operations fail'
  // With connections, or Byzantine nodes plus membership, an action can change more than its own node.
  if (network.connections) return 'the network has connections'
  return faults.byzantine && membership ? 'the protocol has both byzantine nodes and `membership`' : undefined
}

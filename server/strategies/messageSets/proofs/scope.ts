import type { Protocol } from '../../../../protocols/model/index.js'
import { withOnlyProperties } from '../../../engine/checker/attempts/attempt.js'
import type { Obstacles } from '../../../engine/checker/attempts/evidence.js'
import type { Incident } from '../../../engine/confinement/index.js'
import { propertiesOf } from '../../../engine/properties/index.js'
import { incidentsOf } from '../../../engine/search/incidents.js'
import { prefixOf } from '../../../engine/semantics/index.js'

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

export function noteObstaclesToProofs(protocol: Protocol, obstacles: Obstacles): void {
  for (const name of Object.keys(protocol.properties)) {
    const obstacle = obstacleToProofs(withOnlyProperties(protocol, [name]))
    if (obstacle) obstacles.note('proofs', obstacle, [name])
  }
}

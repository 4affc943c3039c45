/** Which checks and properties a search of message sets can decide. */
import type { Protocol } from '../../../protocols/model/index.js'
import type { AnyMessagesObstacle } from '../../common/wire/assumptions.js'
import { propertiesOf } from '../../engine/properties/index.js'
import { type CheckOptions, mayPend } from '../../engine/search/index.js'
import { callCarriersOf, Model } from '../../engine/semantics/index.js'

/** More messages must never forbid a step. Limits on depth and messages ask about real runs, which sets do not show. */
export function obstacleToSets(protocol: Protocol, options: CheckOptions): AnyMessagesObstacle | undefined {
  if (protocol.network.order === 'fifo') return 'fifo'
  if (protocol.timing.kind !== 'asynchronous') return 'timing'
  if (protocol.capacity) return 'capacity'
  if (protocol.growing) return 'growing'
  if (callCarriersOf(protocol)) return 'calls'
  if (options.depth !== undefined) return 'depth'
  return options.inFlight === undefined ? undefined : 'inFlight'
}

/** The option that asks for a search of all states, so that no other search may take its place. */
export function optionForAllStates({ reductions, checkpoint, storage, cluster }: CheckOptions): string | undefined {
  if (reductions === 'none' || reductions === 'verify') return `reductions: '${reductions}'`
  if (storage === 'fingerprints') return `storage: '${storage}'`
  if (checkpoint !== undefined) return 'checkpoint'
  return cluster ? 'cluster' : undefined
}

/** The properties that a finite run decides, whatever is still in flight. */
export function scopeOf(protocol: Protocol): string[] {
  const model = new Model(protocol)
  return propertiesOf(protocol).flatMap(([name, { decidedBy, judges }]) =>
    decidedBy === 'path' || decidedBy === 'deadlock' || judges === 'pairs' || mayPend(model, name) ? [] : [name],
  )
}

/** The states of message sets grow exponentially with the nodes of a role, while the tables of proofs do not. */
export const hasManyNodes = ({ nodes }: Protocol): boolean => Object.values(nodes).some(({ count = 1 }) => count > 3)

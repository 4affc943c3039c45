/** Which checks and properties a search of message sets can decide. */
import type { Protocol } from '../../../protocols/model/index.js'
import type { AnyMessagesObstacle } from '../../common/wire/assumptions.js'
import type { Attempt } from '../../engine/checker/attempts/attempt.js'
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

/** The properties that a finite run decides, whatever is still in flight. */
export function scopeOf(protocol: Protocol): string[] {
  const model = new Model(protocol)
  return propertiesOf(protocol).flatMap(([name, { decidedBy, judges }]) =>
    decidedBy === 'path' || decidedBy === 'deadlock' || judges === 'pairs' || mayPend(model, name) ? [] : [name],
  )
}

/** Proofs are tried only beside message sets. */
export function noteForBoth({ evidence }: Attempt, reason: string, names?: readonly string[]): void {
  for (const search of ['messageSets', 'proofs'] as const) evidence.obstacles.note(search, reason, names)
}

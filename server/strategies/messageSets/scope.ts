/** The checks and properties to which the message-set search and the link search apply. */
import type { Protocol } from '../../../protocols/model/index.js'
import type { AnyMessagesObstacle } from '../../common/report/assumptions.js'
import type { Attempt } from '../../engine/checker/attempts/attempt.js'
import { areNodesFinite, doMessagesGrow, type ModelProfile } from '../../engine/checker/attempts/portfolio/profile.js'
import { kindOf } from '../../engine/code/nodeKind.js'
import { baselineOf, propertiesOf } from '../../engine/properties/index.js'
import { type CheckOptions, mayPend, optionForAllStates } from '../../engine/search/index.js'
import { callCarriersOf, Model } from '../../engine/semantics/index.js'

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

/**
 * Whether a search for any number of messages is worth running alongside the full search. A bound on messages often
 * leaves few states, so wait until the full search has taken noticeable time, or used part of its state limit.
 */
export function needsUnboundedNetworkSearch(attempt: Attempt, profile: ModelProfile): boolean {
  const { options, thresholds } = attempt
  if (optionForAllStates(options) || !areNodesFinite(profile, attempt)) return false
  const isLong = profile.states > Math.min(thresholds.some / 2, (options.states ?? Number.POSITIVE_INFINITY) / 8)
  return doMessagesGrow(profile) || (!options.complete && isLong && profile.network === 'cut')
}

export const needsSetSearch = (attempt: Attempt, profile: ModelProfile): boolean =>
  needsUnboundedNetworkSearch(attempt, profile) ||
  (profile.differsMostlyInMessages &&
    areNodesFinite(profile, attempt) &&
    !attempt.options.complete &&
    !optionForAllStates(attempt.options))

/** Records why the message-set search does not apply. The same reason also rules out inductive proofs. */
export function noteSharedObstacle({ evidence }: Attempt, reason: string, names?: readonly string[]): void {
  for (const search of ['messageSets', 'proofs'] as const) evidence.obstacles.note(search, reason, names)
}

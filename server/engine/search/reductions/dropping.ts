/** Determines when a search may drop messages that can never have an effect. */
import type { Fairness, Protocol } from '../../../../protocols/model/index.js'
import { fairnessFor, type KnownProperty, propertiesOf } from '../../properties/index.js'
import { callCarriersOf, maySplitSteps } from '../../semantics/index.js'

export const areCrashesFinal = (protocol: Protocol): boolean =>
  !protocol.membership && protocol.faults.crash?.restart === false

/** True if a search with `growing` counters may ignore undeliverable messages. A `step` property rules that out. */
export const mayIgnoreDeadLetters = (protocol: Protocol): boolean =>
  areCrashesFinal(protocol) &&
  obstacleToDropping({ ...protocol, growing: undefined }) === undefined &&
  propertiesOf(protocol).every(([, property]) => property.decidedBy !== 'step' && !livenessObstacle(protocol, property))

/** Why undeliverable messages must be kept, if so. `capacity` is no reason, as a crashed node rejects nothing. */
export function obstacleToDropping(protocol: Protocol): string | undefined {
  if (protocol.growing) return '`growing` rewrites all nodes after each step'
  if (protocol.network.connections) return 'whether a connection loses a message depends on both of its ends'
  if (protocol.prematureTimeouts !== undefined) return 'a message in flight makes timeouts premature'
  if (protocol.faults.byzantine) return 'what a Byzantine node may send depends on the messages in flight'
  if (callCarriersOf(protocol)) return 'the numbers of calls are reused, and which are free depends on every node'
  return undefined
}

/** Why a liveness property needs even the messages that have no effect, as a clause; `undefined` if it does not. */
export function livenessObstacle(protocol: Protocol, property: KnownProperty): string | undefined {
  const { kind, demand } = property
  if (demand === 'possible') return kind === 'alwaysPossible' ? undefined : `\`${kind}\` asks for all states`
  const levels = fairnessLevelsOf(fairnessFor(protocol, property).deliveries)
  if (protocol.network.order === 'fifo' && levels.some((level) => level !== 'weak'))
    return 'under `fifo`, an ignored message may hold up others forever, unless all deliveries are weakly fair'
  if (levels.includes('strong') && maySplitSteps(protocol))
    return 'unless `midStep` is false, strong fairness may require an ignored message before it is sent'
  return undefined
}

const fairnessLevelsOf = (deliveries: Fairness['deliveries'] = 'weak') =>
  typeof deliveries === 'object' ? Object.values(deliveries).map((level) => level ?? 'weak') : [deliveries]

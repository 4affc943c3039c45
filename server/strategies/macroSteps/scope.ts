/** Which protocols and properties a search in macro steps can decide, whatever the machines do. */
import type { Fairness, Protocol } from '../../../protocols/model/index.js'
import { fairnessFor, type KnownProperty, propertiesOf } from '../../engine/properties/index.js'
import { callCarriersOf, prefixOf } from '../../engine/semantics/index.js'

/** A step must concern one node, and no step of another node may forbid it. @returns the reason, as a clause */
export function obstacleToMacroSteps(protocol: Protocol): string | undefined {
  if (protocol.timing.kind !== 'asynchronous') return 'with a `timing`, no step can wait'
  if (protocol.capacity) return 'with `capacity`, a message that waits may fill a queue'
  // They know no partitions, and take a node's lazy steps only from its start or from its last macro step.
  return obstacleToDropping(protocol) ?? (prefixOf(protocol) && '`from` is set')
}

const areCrashesFinal = (protocol: Protocol): boolean =>
  !protocol.membership && protocol.faults.crash?.restart === false

/** Do a timing, `capacity` or `from` rule out macro steps, but leave a search that drops the messages to crashed nodes? */
export const dropsOnlyDeadLetters = (protocol: Protocol): boolean =>
  areCrashesFinal(protocol) &&
  obstacleToMacroSteps(protocol) !== undefined &&
  obstacleToDropping(protocol) === undefined

/** May a search with counters ignore dead letters, as far as the declaration tells? A `step` property sees their loss. */
export const mayIgnoreDeadLetters = (protocol: Protocol): boolean =>
  areCrashesFinal(protocol) &&
  obstacleToDropping({ ...protocol, growing: undefined }) === undefined &&
  propertiesOf(protocol).every(([, property]) => property.decidedBy !== 'step' && !obstacleToPaths(protocol, property))

/** Why even a message that is never delivered may matter. The queue of a node that is down rejects nothing. */
function obstacleToDropping(protocol: Protocol): string | undefined {
  if (protocol.growing) return '`growing` rewrites all nodes after each step'
  if (protocol.network.connections) return 'whether a connection loses a message depends on both of its ends'
  if (protocol.faults.byzantine) return 'what a Byzantine node may send depends on the messages in flight'
  if (callCarriersOf(protocol)) return 'the numbers of calls are reused, and which are free depends on every node'
  return undefined
}

/** Can a finite run decide the property by what nodes show and emit? A monitor must not be able to pend, either. */
export const fitsMacroSteps = ({ decidedBy, judges }: KnownProperty): boolean =>
  decidedBy === 'state' || judges === 'steps' || (decidedBy === 'observations' && judges !== 'pairs')

/** Why dead letters cannot be dropped for a property, as a clause. All that can happen to one is that it is lost. */
export function obstacleToDeadLetters({ network, faults }: Protocol, { judges }: KnownProperty): string | undefined {
  if (judges === 'pairs') return '`causally` follows every message'
  const mayBeLost = network.loss || faults.crash?.losesMessages
  return judges === 'steps' && mayBeLost ? 'a `step` property sees the loss of a message to a crashed node' : undefined
}

/** Why dead messages cannot be dropped for a liveness property, as a clause. */
export function obstacleToPaths(protocol: Protocol, property: KnownProperty): string | undefined {
  const { kind, demand } = property
  if (demand === 'possible') return kind === 'alwaysPossible' ? undefined : `\`${kind}\` asks for all states`
  const levels = levelsOf(fairnessFor(protocol, property).deliveries)
  if (protocol.network.order === 'fifo' && levels.some((level) => level !== 'weak'))
    return 'under `fifo`, an ignored message may hold up others for ever, unless all deliveries are weakly fair'
  if (protocol.faults.crash?.midStep && levels.includes('strong'))
    return 'with `midStep`, strong fairness owes an ignored message before it is sent'
  return undefined
}

const levelsOf = (deliveries: Fairness['deliveries'] = 'weak') =>
  typeof deliveries === 'object' ? Object.values(deliveries).map((level) => level ?? 'weak') : [deliveries]

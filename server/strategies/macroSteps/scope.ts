/** Which protocols and properties a search in macro steps can decide, whatever the machines do. */

import type { Protocol } from '../../../protocols/model/index.js'
import type { Attempt } from '../../engine/checker/attempts/attempt.js'
import type { KnownProperty } from '../../engine/properties/index.js'
import { areCrashesFinal, obstacleToDropping } from '../../engine/search/reductions/dropping.js'
import { declaredLosses, prefixOf } from '../../engine/semantics/index.js'

/** Why macro steps do not apply, as a clause. Each step must concern one node, and no other may disable it. */
export function obstacleToMacroSteps(protocol: Protocol): string | undefined {
  if (protocol.timing.kind !== 'asynchronous') return 'with a `timing`, no step can wait'
  if (protocol.capacity) return 'with `capacity`, a message that waits may fill a queue'
  if (protocol.network.order === 'fifo' && declaredLosses(protocol).byPartition)
    return 'on a `fifo` link, a partition that loses a message lets the next one through'
  // Macro steps ignore partitions, and begin a node's lazy steps only at its start or after its last macro step.
  return obstacleToDropping(protocol) ?? (prefixOf(protocol) && '`from` is set')
}

/** Whether a timing, `capacity` or `from` rules out macro steps, but still allows dropping dead letters. */
export const dropsOnlyDeadLetters = (protocol: Protocol): boolean =>
  areCrashesFinal(protocol) &&
  obstacleToMacroSteps(protocol) !== undefined &&
  obstacleToDropping(protocol) === undefined

/** Whether a finite run decides the property from node states and observations. Monitors must also never pend. */
export const fitsMacroSteps = ({ decidedBy, judges }: KnownProperty): boolean =>
  decidedBy === 'state' || judges === 'steps' || (decidedBy === 'observations' && judges !== 'pairs')

/** Why dead letters cannot be dropped for a property, as a clause. */
export const obstacleToDeadLetters = (_: Protocol, { judges }: KnownProperty): string | undefined =>
  judges === 'pairs' ? '`causally` follows every message' : undefined

/** The number of states from which the options ask for a reduction like macro steps; `undefined` if they do not. */
export function requestedFromStates({ options: { reductions, askedFor }, thresholds }: Attempt): number | undefined {
  if (reductions === 'auto') return thresholds.some
  const isPartialOrderDropped = askedFor?.partialOrder && !(typeof reductions === 'object' && reductions.partialOrder)
  return isPartialOrderDropped ? thresholds.few : undefined
}

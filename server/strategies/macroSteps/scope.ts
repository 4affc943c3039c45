/** Which protocols and properties a search in macro steps can decide, whatever the machines do. */

import type { Protocol } from '../../../protocols/model/index.js'
import type { Attempt } from '../../engine/checker/attempts/attempt.js'
import type { KnownProperty } from '../../engine/properties/index.js'
import { areCrashesFinal, obstacleToDropping } from '../../engine/search/reductions/dropping.js'
import { declaredLosses, prefixOf } from '../../engine/semantics/index.js'

/** A step must concern one node, and no step of another node may forbid it. @returns the reason, as a clause */
export function obstacleToMacroSteps(protocol: Protocol): string | undefined {
  if (protocol.timing.kind !== 'asynchronous') return 'with a `timing`, no step can wait'
  if (protocol.capacity) return 'with `capacity`, a message that waits may fill a queue'
  if (protocol.network.order === 'fifo' && declaredLosses(protocol).byPartition)
    return 'on a `fifo` link, a partition that loses a message lets the next one through'
  // Macro steps know no partitions, and take a node's lazy steps only from its start or from its last macro step.
  return obstacleToDropping(protocol) ?? (prefixOf(protocol) && '`from` is set')
}

/** Do a timing, `capacity` or `from` rule out macro steps, but leave a search that drops the messages to crashed nodes? */
export const dropsOnlyDeadLetters = (protocol: Protocol): boolean =>
  areCrashesFinal(protocol) &&
  obstacleToMacroSteps(protocol) !== undefined &&
  obstacleToDropping(protocol) === undefined

/** Can a finite run decide the property by what nodes show and emit? A monitor must not be able to pend, either. */
export const fitsMacroSteps = ({ decidedBy, judges }: KnownProperty): boolean =>
  decidedBy === 'state' || judges === 'steps' || (decidedBy === 'observations' && judges !== 'pairs')

/** Why dead letters cannot be dropped for a property, as a clause. */
export const obstacleToDeadLetters = (_: Protocol, { judges }: KnownProperty): string | undefined =>
  judges === 'pairs' ? '`causally` follows every message' : undefined

/** Number of states from which the author wants a reduction like macro steps; `undefined` without such a wish. */
export function wishedFrom({ options: { reductions, askedFor }, thresholds }: Attempt): number | undefined {
  if (reductions === 'auto') return thresholds.some
  const isDropped = askedFor?.partialOrder && !(typeof reductions === 'object' && reductions.partialOrder)
  return isDropped ? thresholds.few : undefined
}

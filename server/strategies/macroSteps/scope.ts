/** Which protocols and properties a search in macro steps supports, judging by their declarations alone. */

import type { Protocol } from '../../../protocols/model/index.js'
import type { Attempt } from '../../engine/checker/attempts/attempt.js'
import type { KnownProperty } from '../../engine/properties/index.js'
import { areCrashesFinal, obstacleToDropping } from '../../engine/search/reductions/dropping.js'
import { declaredLosses, prefixOf } from '../../engine/semantics/index.js'

/** Why macro steps do not apply, as a clause. They need steps that involve one node, and no other node can disable. */
export function obstacleToMacroSteps(protocol: Protocol): string | undefined {
  if (protocol.timing.kind !== 'asynchronous') return 'with a `timing`, no step can wait'
  if (protocol.capacity) return 'with `capacity`, a message that waits may fill a queue'
  if (protocol.network.order === 'fifo' && declaredLosses(protocol).byPartition)
    return 'on a `fifo` link, a partition that loses a message lets the next one through'
  // `from` is unsupported: macro steps ignore partitions, and start only where a node's last macro step ended.
  return obstacleToDropping(protocol) ?? (prefixOf(protocol) && '`from` is set')
}

/** Whether `timing`, `capacity` or `from` rules out macro steps, but messages to dead nodes can still be dropped. */
export const dropsOnlyDeadLetters = (protocol: Protocol): boolean =>
  areCrashesFinal(protocol) &&
  obstacleToMacroSteps(protocol) !== undefined &&
  obstacleToDropping(protocol) === undefined

/** Whether macro steps can check a property: a finite run, with its node states and observations, must suffice. */
export const fitsMacroSteps = ({ decidedBy, judges }: KnownProperty): boolean =>
  decidedBy === 'state' || judges === 'steps' || (decidedBy === 'observations' && judges !== 'pairs')

/** Why a property prevents dropping messages to permanently crashed nodes, as a clause; `undefined` if it does not. */
export const obstacleToDeadLetters = (_: Protocol, { judges }: KnownProperty): string | undefined =>
  judges === 'pairs' ? '`causally` follows every message' : undefined

/** The state count above which the user's `reductions` option calls for macro steps; `undefined` if it never does. */
export function minStatesRequested({ options: { reductions, askedFor }, thresholds }: Attempt): number | undefined {
  if (reductions === 'auto') return thresholds.some
  const isPartialOrderDropped = askedFor?.partialOrder && !(typeof reductions === 'object' && reductions.partialOrder)
  return isPartialOrderDropped ? thresholds.few : undefined
}

/** Limits and order of a search. */

import { type Fields, limit } from '../../../protocols/model/validation/shape.js'
import type { Model } from '../semantics/index.js'

/** Limits of a search. Default of each: none. */
export interface Limits {
  /** Levels of the search; the initial state is level 1. */
  readonly depth?: number
  /** Distinct states. */
  readonly states?: number
  /** Messages in flight. */
  readonly inFlight?: number
}

export const limitFields: Fields<Limits> = { depth: limit, states: limit, inFlight: limit }

/** Order in which a search visits states. Default of a check: `breadth-first`. */
export type SearchOrder = 'breadth-first' | 'depth-first' | 'random' | 'priority' | 'hunt'

export const exceedsInFlight = ({ model, limits }: { model: Model; limits: Limits }, network: Int32Array): boolean =>
  limits.inFlight !== undefined && messagesIn(model, network) > limits.inFlight

export function messagesIn({ mailboxes }: Model, network: Int32Array): number {
  let count = 0
  for (let node = 0; node < network.length; node++) count += mailboxes.count(network[node])
  return count
}

/** Limits and order of a search. */

import { type Fields, limit } from '../../protocols/model/validation/shape.js'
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

/** Limits that cut each successor whose network measures more. Checkpoints hold the names of their counters. */
export const networkLimits = [{ name: 'inFlight', counter: 'cutByInFlight', measure: messagesIn }] as const

/** Number of successors that each limit on the network has cut. */
export type NetworkCuts = Record<(typeof networkLimits)[number]['counter'], number>

export const noCuts: Readonly<NetworkCuts> = { cutByInFlight: 0 }

export const limitsNetwork = (limits: Limits): boolean => networkLimits.some(({ name }) => limits[name] !== undefined)

export const isNetworkCut = (cuts: NetworkCuts): boolean => networkLimits.some(({ counter }) => cuts[counter] > 0)

/** The first limit that a network exceeds. */
export const exceededLimit = ({ model, limits }: { model: Model; limits: Limits }, network: Int32Array) =>
  networkLimits.find(({ name, measure }) => limits[name] !== undefined && measure(model, network) > limits[name])

export function messagesIn({ mailboxes }: Model, network: Int32Array): number {
  let count = 0
  for (let node = 0; node < network.length; node++) count += mailboxes.count(network[node])
  return count
}

/** Drift, for checks and simulations alike: a clock with a drift of d runs at a rate between 1 - d and 1 + d. */
import type { NodeOfRole, Protocol } from '../../../../protocols/model/index.js'
import { mayHit } from '../environment/topology.js'

export type Range = readonly [least: number, most: number]

/** Drift of a node's clock, in [0, 1). The fault `clockSkew` can only increase the drift that the timing declares. */
export function driftOf({ timing, faults: { clockSkew } }: Protocol, node: NodeOfRole): number {
  const promised = timing.kind === 'asynchronous' ? 0 : (timing.drift ?? 0)
  return clockSkew && mayHit(clockSkew.nodes, node) ? Math.max(promised, clockSkew.drift) : promised
}

/** How far a clock may advance in a span of real time. */
export const clockTimes = (real: number, drift: number): Range => [real * (1 - drift), real * (1 + drift)]

/** How much real time a clock needs to advance by `least` to `most`. */
export const realTimes = ([least, most]: Range, drift: number): Range => [least / (1 + drift), most / (1 - drift)]

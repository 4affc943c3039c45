/** The clocks of a run: as the scenario says, and otherwise within the drift and the skew that the protocol declares. */
import type { NodeOfRole } from '../../../../protocols/model/index.js'
import type { Random } from '../../../search/index.js'
import { clockOf, clockTimes, driftOf } from '../../../semantics/index.js'
import { sumOf } from '../../../wire/collections.js'
import { samplerOf } from '../../chance/sampling.js'
import type { Setting } from '../../setting.js'
import { toMicros } from '../time.js'

/** A clock that has drifted as far from the others as the skew allows, and keeps pace with them from then on. */
interface Correction {
  readonly node: number
  /** Virtual time at which the clock's rate is corrected, in microseconds. */
  readonly at: number
  readonly rate: number
}

export interface DrawnClocks {
  /** For each node: how far its clock is ahead at the start, in microseconds. */
  readonly offsets: readonly number[]
  /** For each node: rate of its clock at the start. */
  readonly rates: readonly number[]
  readonly corrections: readonly Correction[]
  /** Does the timing say that machines read the clocks? */
  readonly areRead: boolean
}

/**
 * @param attempt number of earlier draws that `initially` has rejected. After the first, default offsets are whole ticks,
 *   as in a check, and lie closer and closer together, because the condition usually asks for clocks that agree
 */
export function drawnClocks(
  setting: Setting,
  nodes: readonly NodeOfRole[],
  random: Random,
  attempt: number,
): DrawnClocks {
  const { protocol, skew } = setting
  const options = nodes.map((node) => setting.nodeOptions(node).clock ?? {})
  const tick = attempt > 0 ? clockOf(protocol)?.tick : undefined
  const anyOffset = (): number => {
    if (!skew) return 0
    return tick ? tick * random.below(1 + ((skew / tick) >> ((attempt - 1) % 32))) : skew * random.unit()
  }
  const drawn = options.map(({ offset }) => toMicros(offset === undefined ? anyOffset() : samplerOf(offset)(random)))
  // In a check, the slowest clock starts at 0.
  const least = options.every(({ offset }) => offset === undefined) ? Math.min(...drawn) : 0
  const offsets = drawn.map((offset) => offset - least)
  const drifts = nodes.map((node) => driftOf(protocol, node))
  const rates = options.map(({ drift }, node) => {
    if (typeof drift === 'number') return 1 + drift
    const { min, max } = drift ?? { min: -drifts[node], max: drifts[node] }
    return 1 + (min === max ? min : min + (max - min) * random.unit())
  })
  const bound = options.flatMap(({ drift }, node) => (drift === undefined ? [node] : []))
  const areRead = skew !== undefined
  if (!areRead || bound.length === 0) return { offsets, rates, corrections: [], areRead }

  // Keep the clocks within a band as wide as the skew. The band advances at a rate that every clock's drift allows.
  const [slowest, fastest] = clockTimes(1, Math.min(...bound.map((node) => drifts[node])))
  const mean = sumOf(bound, (node) => rates[node]) / bound.length
  const rate = Math.min(fastest, Math.max(slowest, mean))
  const [behind, ahead] = [Math.min, Math.max].map((end) => end(...bound.map((node) => offsets[node])))
  const room = Math.max(0, toMicros(skew) - (ahead - behind)) / 2
  const corrections = bound.flatMap((node): Correction[] => {
    const gain = rates[node] - rate
    if (gain === 0) return []
    const edge = gain > 0 ? ahead + room : behind - room
    return [{ node, at: Math.floor((edge - offsets[node]) / gain), rate }]
  })
  return { offsets, rates, corrections, areRead }
}

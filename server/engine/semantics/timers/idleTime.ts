/**
 * Jumps over idle time. Where a tick is the only action, and only counts timers down, one step takes all ticks until the
 * first timer may fire. docs/internals/meaning.md says why no verdict changes.
 */

import { kindOf } from '../../code/nodeKind.js'
import type { Model } from '../model.js'
import { knownDelays } from './defaultTick.js'

/** In ticks. Tests lower them, so that small protocols jump, too. */
export const worthJumping = {
  /** A shorter stretch is taken tick by tick. */
  stretch: 10,
  /** The core does not jump, but is the faster engine until no timer is due for so long. */
  delay: 1000,
}

/**
 * May a model have long idle stretches, in which nothing can tell the time? The delays of handlers and services
 * are known only once they run.
 */
export function mayJump({ protocol, clock, times }: Pick<Model, 'protocol' | 'clock' | 'times'>): boolean {
  if (!clock || times) return false
  return (
    Object.values(protocol.nodes).some(({ machine }) => kindOf(machine).isGenerated) ||
    knownDelays(protocol).some((delay) => delay >= worthJumping.delay * clock.tick)
  )
}

/** Ticks until the first timer may fire; 0 if none is pending. */
export function ticksToNextTimer({ nodes, localStates }: Model, configuration: Int32Array): number {
  let ticks = Number.POSITIVE_INFINITY
  for (let node = 0; node < nodes.length; node++) {
    for (const { left } of localStates.all[configuration[node]].timers) ticks = Math.min(ticks, left!.earliest)
  }
  return Number.isFinite(ticks) ? ticks : 0
}

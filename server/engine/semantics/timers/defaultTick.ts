/** The tick of a timed model whose user has not chosen one, and finer ticks. */

import type { Asynchronous, Machines, Protocol, Timing } from '../../../../protocols/model/index.js'
import { withDescendants } from '../../../../protocols/model/validation/machineNames.js'
import { greatestCommonDivisor } from '../../../common/util/divisors.js'
import { stateNodes } from '../../confinement/effects/stateNodes.js'

/** Tolerance for inexact products such as 100 * 1.1. Without it they would be rounded outward by a whole tick. */
export const tolerance = 1e-6

/** Largest factor by which the default tick becomes finer for drifting clocks. A finer tick makes a check longer. */
const maxRefinementFactor = 10

/** A protocol whose default tick may have been too long for a delay that a step has set. */
export interface Fitted extends Protocol {
  /** Replaces the default tick, and divides it. */
  readonly fittedTick?: number
}

/**
 * Default length of a tick: the greatest common divisor of delta, the skew and all known delays. If clocks drift, the
 * error of each delay is included, so that rounding adds little, provided that these errors are whole milliseconds and
 * make the tick at most {@link maxRefinementFactor} times finer.
 */
export function defaultTick(protocol: Fitted, timing: Exclude<Timing, Asynchronous>): number {
  if (protocol.fittedTick) return coarsestTick(protocol, timing)
  const { drift = 0 } = timing
  const delays = knownDelays(protocol)
  const coarse = coarsestTick(protocol, timing) || 1
  const drifts = [drift, protocol.faults.clockSkew?.drift ?? 0]
  const moments = delays.flatMap((delay) => drifts.flatMap((wrong) => [delay * (1 - wrong), delay * (1 + wrong)]))
  if (moments.some((moment) => Math.abs(moment - Math.round(moment)) > tolerance)) return coarse
  const fine = moments.map(Math.round).reduce(greatestCommonDivisor, coarse)
  return coarse > maxRefinementFactor * fine ? coarse : fine
}

/** Greatest common divisor of delta, the skew and all known delays; 0 if they are all 0. */
export const coarsestTick = (protocol: Fitted, { delta, skew = 0 }: Exclude<Timing, Asynchronous>): number =>
  [delta, skew, ...knownDelays(protocol)].reduce(greatestCommonDivisor, protocol.fittedTick ?? 0)

/**
 * The protocol with a finer tick, under the same name. Returned unchanged if it is asynchronous, or if `tick` does not
 * divide its current tick.
 */
export function withTick(protocol: Protocol, tick: number | undefined): Protocol {
  const { timing } = protocol
  if (!tick || timing.kind === 'asynchronous' || (timing.tick ?? defaultTick(protocol, timing)) % tick !== 0)
    return protocol
  return {
    ...protocol,
    timing: { ...timing, tick },
    with: (changes) => withTick(protocol.with(changes), tick) as never,
  }
}

/** Delays of timers that are known before machines run, in whole milliseconds. */
export function knownDelays(protocol: Protocol): number[] {
  const roles = Object.values((protocol as Protocol<Machines>).nodes)
  const machines = roles.flatMap(({ machine }) => withDescendants(machine))
  const taken = roles.flatMap(({ actors = {} }) => Object.values(actors).flatMap((options) => options?.takes ?? []))
  const declared = [...Object.values(protocol.delays), ...taken].flatMap((delay) =>
    typeof delay === 'number' ? [delay] : [delay.min, delay.max],
  )
  const named = machines.flatMap((machine) =>
    Object.entries((machine.implementations.delays ?? {}) as Record<string, unknown>).flatMap(([name, delay]) =>
      name in protocol.delays ? [] : [delay],
    ),
  )
  const written = machines
    .flatMap(({ root }) => stateNodes(root))
    .flatMap(({ after }) => (after as readonly { delay: unknown }[]).map(({ delay }) => delay))
  return [...declared, ...named, ...written]
    .map((delay) => (typeof delay === 'string' && delay.trim() !== '' ? Number(delay) : delay))
    .filter((delay) => Number.isInteger(delay) && (delay as number) > 0) as number[]
}

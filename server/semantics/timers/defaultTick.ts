/** The tick of a timed model whose author has not chosen one. */
import type { Asynchronous, Machines, Protocol, Timing } from '../../../protocols/model/index.js'
import { stateNodes } from '../coverage.js'

/** Tolerance for inexact products such as 100 * 1.1. Without it they would be rounded outward by a whole tick. */
export const tolerance = 1e-6

/** Largest factor by which the default tick becomes finer for drifting clocks. A finer tick makes a check longer. */
const finest = 10

/**
 * Default length of a tick: the greatest common divisor of delta, the skew and all known delays. If clocks drift, the
 * moments at which timers then fire are included, provided that they are whole milliseconds and make the tick at most
 * {@link finest} times finer.
 */
export function defaultTick(protocol: Protocol, { delta, drift = 0, skew = 0 }: Exclude<Timing, Asynchronous>): number {
  const delays = knownDelays(protocol)
  const coarse = [delta, skew, ...delays].reduce(greatestCommonDivisor, 0) || 1
  const drifts = [drift, protocol.faults.clockSkew?.drift ?? 0]
  const moments = delays.flatMap((delay) => drifts.flatMap((wrong) => [delay * (1 - wrong), delay * (1 + wrong)]))
  if (moments.some((moment) => Math.abs(moment - Math.round(moment)) > tolerance)) return coarse
  const fine = moments.map(Math.round).reduce(greatestCommonDivisor, coarse)
  return coarse > finest * fine ? coarse : fine
}

/** Delays of timers that are known before machines run, in whole milliseconds. */
function knownDelays(protocol: Protocol): number[] {
  const machines = Object.values((protocol as Protocol<Machines>).nodes).map(({ machine }) => machine)
  const declared = Object.values(protocol.delays).flatMap((delay) =>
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

const greatestCommonDivisor = (a: number, b: number): number => (b === 0 ? a : greatestCommonDivisor(b, a % b))

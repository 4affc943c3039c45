/** Clock of a timed model: it converts delays to ticks. The rules are at `Timing` in the library. */
import { type NodeOfRole, type Protocol, ProtocolError, type Timing } from '../../../../protocols/model/index.js'
import { greatestCommonDivisor } from '../../../common/util/divisors.js'
import { defaultTick, tolerance } from './defaultTick.js'
import { anyTime, computedRange } from './randomDelays.js'
import { driftOf, type Range, realTimes, Ways } from './ways.js'

/** Time that a pending timer has left, in ticks. If machines read clocks, it is time on the clock of its node. */
export interface Left {
  /** Ticks until the timer may fire. */
  readonly earliest: number
  /** Ticks until the timer must fire. At 0, time does not pass before the timer fires. */
  readonly latest: number
  /**
   * Number of timers of the node that are due at the same moment and were set earlier. They fire first. `undefined` if
   * the moment is not known exactly, because then the order is free.
   */
  readonly turn?: number
}

/** `turn` of a timer that was set in the current step: after all others. */
export const lastTurn = Number.MAX_SAFE_INTEGER

/** Rounding of a timer to whole ticks. Each range goes from the earliest to the latest moment, in milliseconds. */
export interface Rounding {
  readonly delay: Range
  readonly exact: Range
  readonly rounded: Range
}

const roundedBy = ({ exact, rounded }: Rounding): number => exact[0] - rounded[0] + rounded[1] - exact[1]

/** Delays from this number up encode ranges, because XState resolves every named delay to a single number. */
export const firstRange = 2 ** 52

/** Named delays as numbers for the machines. A range becomes a number that only {@link Clock} understands. */
export const namedDelays = ({ delays }: Protocol): Record<string, number> =>
  Object.fromEntries(
    Object.entries(delays).map(([name, delay], index) => [
      name,
      typeof delay === 'number' ? delay : firstRange + index,
    ]),
  )

/** The least and the greatest duration of a timer. @param delay from XState: milliseconds, or a number that stands for a range */
export function durationsOf({ delays }: Protocol, delay: number): { readonly min: number; readonly max: number } {
  if (delay < firstRange || delay === anyTime) return { min: delay, max: delay }
  const declared = computedRange(delay) ?? Object.values(delays)[delay - firstRange]
  return typeof declared === 'number' ? { min: declared, max: declared } : declared
}

/** A step sets a delay that the default tick does not divide. Whoever can begin again does so with `tick`. */
export class TickTooLong extends ProtocolError {
  constructor(
    message: string,
    readonly tick: number,
  ) {
    super(message)
  }
}

export class Clock {
  /** Length of a tick, in milliseconds. */
  readonly tick: number
  /** Ticks within which a message arrives. */
  readonly delta: number
  readonly ways: Ways
  /** Largest rounding of a timer so far; `undefined` if all moments are whole ticks. */
  rounded: Rounding | undefined

  constructor(
    readonly protocol: Protocol,
    readonly timing: Exclude<Timing, { kind: 'asynchronous' }>,
  ) {
    this.tick = timing.tick ?? defaultTick(protocol, timing)
    this.delta = timing.delta / this.tick
    this.ways = new Ways(protocol, 1000 * this.tick)
  }

  /** Do some clocks go faster or slower than others? */
  get drifts(): boolean {
    return (this.timing.drift ?? 0) > 0 || this.protocol.faults.clockSkew !== undefined
  }

  /** Clocks advance by multiples of this many milliseconds, unless machines adjust them. */
  get unit(): number {
    return this.drifts ? 1 : this.tick
  }

  /**
   * Time that a timer has left when it is set.
   *
   * @param timer name of the timer, for the error
   * @param delay delay from XState: milliseconds, or a number that stands for a range
   * @param hasNoTurn true if it has no turn among the timers, like the outcome of an actor
   * @throws ProtocolError if the delay is negative, or no whole number of ticks
   */
  left(node: NodeOfRole, timer: string, delay: number, hasNoTurn = false): Left {
    if (delay === anyTime) return { earliest: 0, latest: anyTime }
    const { min, max } = durationsOf(this.protocol, delay)
    if (max === anyTime) return { earliest: this.left(node, timer, min).earliest, latest: anyTime }
    for (const end of [min, max]) this.#check(node, timer, end)
    // If machines can read clocks, drift is applied tick by tick, so it is not added to the delay here.
    const exact = realTimes([min, max], this.timing.skew === undefined ? driftOf(this.protocol, node) : 0)
    const earliest = Math.floor(exact[0] / this.tick + tolerance)
    const latest = Math.ceil(exact[1] / this.tick - tolerance)
    this.#round({ delay: [min, max], exact, rounded: [earliest * this.tick, latest * this.tick] })
    return { earliest, latest, ...(earliest === latest && !hasNoTurn && { turn: lastTurn }) }
  }

  #round(rounding: Rounding): void {
    const by = roundedBy(rounding)
    if (by > tolerance * this.tick && by > (this.rounded ? roundedBy(this.rounded) : 0)) this.rounded = rounding
  }

  #check({ id }: NodeOfRole, timer: string, delay: number): void {
    if (delay >= 0 && delay % this.tick === 0) return
    const setting = `${id} sets timer "${timer}" to ${delay} ms`
    if (!(delay >= 0)) throw new ProtocolError(`${setting}, which is not a delay: use 0 or more milliseconds.`)
    if (!Number.isInteger(delay))
      throw new ProtocolError(`${setting}, but ticks are whole milliseconds: round the delay.`)
    const message = `${setting}, which is not a multiple of the tick of ${this.tick} ms: choose a tick that divides it.`
    if (this.timing.tick !== undefined) throw new ProtocolError(message)
    throw new TickTooLong(message, greatestCommonDivisor(this.tick, delay))
  }
}

/** Clock of a protocol; `undefined` if its model is asynchronous. */
export const clockOf = (protocol: Protocol): Clock | undefined =>
  protocol.timing.kind === 'asynchronous' ? undefined : new Clock(protocol, protocol.timing)

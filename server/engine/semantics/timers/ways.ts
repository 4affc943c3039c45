/**
 * Enumerates the *ways* in which drifting clocks may advance during one tick. Timers run on those clocks, so a timer
 * may be due in the middle of a tick. The tick then ends early, as it does when a message is due. The rules are at
 * `Timing` in the library. All times here are microseconds.
 */
import { type NodeOfRole, nodesOf, type Protocol } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import { greatestCommonDivisor } from '../../../common/util/divisors.js'
import { mayHit } from '../environment/topology.js'
import { tolerance } from './defaultTick.js'

export interface Way {
  /** Id of this way to advance the clocks, used as the operand of the action `tick`. 0: a whole tick on every clock. */
  readonly number: number
  /** Real time that passes in the tick, in microseconds. */
  readonly length: number
  /** For each node: how far its clock advances. */
  readonly clocks: readonly number[]
  /** Set if it stands for several whole ticks; see idleTime.ts. */
  readonly isJump?: true
}

/** Upcoming points of interest on a node's clock, as distances from now. */
export interface Stops {
  /** Time until a timer must fire; Infinity if none is pending. */
  readonly due: number
  /** Times until a timer may fire. */
  readonly timers: readonly number[]
  /** Times until a timestamp in the node's state is a whole number of ticks away, where a comparison may flip. */
  readonly marks: readonly number[]
}

/** Clock rates between the slowest and the fastest are sampled at this many subdivisions of a tick. */
const tickSubdivisions = 10

export class Ways {
  readonly all: Way[] = []
  /** Granularity to which times are rounded in a tick that ends early. */
  readonly resolution: number
  /** Has rounding added a clock advance that is impossible in real time? */
  isRounded = false
  /** Clock drift of each node; `undefined` for a Byzantine node, whose clock nobody reads. */
  readonly #drifts: readonly (number | undefined)[]
  /** Spacing of the sampled clock advances: whole milliseconds. */
  readonly #spacing: number
  readonly #byKey = new Map<string, Way>()
  readonly #lists = new Map<string, readonly Way[]>()

  constructor(
    protocol: Protocol,
    readonly tick: number,
  ) {
    const byzantine = protocol.faults.byzantine?.nodes ?? []
    this.#drifts = nodesOf(protocol).map((node) => (mayHit(byzantine, node) ? undefined : driftOf(protocol, node)))
    let spacing = 1000 * Math.max(1, Math.floor(tick / 1000 / tickSubdivisions))
    while (spacing > 1000 && tick % spacing !== 0) spacing -= 1000
    this.#spacing = spacing
    const errors = this.#drifts.map((drift = 0) => Math.ceil(tick * drift - tolerance))
    this.resolution = errors.reduce(greatestCommonDivisor, spacing)
    const exact = this.#drifts.map((drift) => (drift === undefined ? 0 : tick))
    this.#way(tick, exact)
  }

  /** The way in which several ticks pass at once, in a model without clocks. */
  jump(ticks: number): Way {
    const clocks = this.all[0].clocks.map((time) => ticks * time)
    return this.#way(ticks * this.tick, clocks, true)
  }

  /** Subtracts `by` microseconds from `left` ticks. @returns the remaining ticks, possibly fractional */
  less(left: number, by: number): number {
    return (this.timeOf(left) - by) / this.tick
  }

  timeOf(ticks: number): number {
    return Math.round(ticks * this.tick)
  }

  /**
   * All ways in which the clocks may advance in the next tick.
   *
   * @param longest maximum length of the tick, in real time
   * @param stops the upcoming stops on each node's clock
   */
  from(longest: number, stops: readonly Stops[]): readonly Way[] {
    // Ignore stops that this tick cannot reach: no clock runs twice as fast as real time.
    const isNear = (distance: number) => distance < 2 * longest + this.resolution
    const near = stops.map(({ due, timers, marks }) => ({
      due: isNear(due) ? due : Number.POSITIVE_INFINITY,
      timers: timers.filter((distance) => distance <= due && isNear(distance)),
      marks: marks.filter((distance) => distance < due && distance % this.resolution === 0),
    }))
    const key = JSON.stringify([longest, near])
    return getOrMake(this.#lists, key, () => [...new Set(this.#find(longest, near))])
  }

  *#find(longest: number, stops: readonly Stops[]): Iterable<Way> {
    const whole = stops.map(({ due }, node) => this.#paces(node, longest, longest, due, 'outward'))
    for (const clocks of combinations(whole)) yield this.#way(longest, clocks)
    for (const [node, { timers, marks }] of stops.entries()) {
      for (const distance of timers) yield* this.#upTo(node, distance, longest, stops, 'outward')
      // Time need not stop at `Stops.marks`, so rounding inward loses no run that whole ticks allow.
      for (const distance of marks) yield* this.#upTo(node, distance, longest, stops, 'inward')
    }
  }

  /** Ticks that end early, when a node's clock has advanced by the given distance. */
  *#upTo(node: number, distance: number, longest: number, stops: readonly Stops[], rounding: Rounding): Iterable<Way> {
    const [soonest, latest] = realTimes([distance, distance], this.#drifts[node] ?? 0)
    for (const real of this.#tried([soonest, Math.min(latest, longest)], distance)) {
      const choices = stops.map(({ due }, other) =>
        other === node ? [distance] : this.#paces(other, real, distance, due, rounding),
      )
      // Take the lower bound of the elapsed time, which leaves messages the most time to arrive.
      const [length] = this.#rounded([real, real], rounding)
      for (const clocks of combinations(choices)) yield this.#way(length, clocks)
    }
  }

  /** How far a node's clock may advance in a span of real time. @param usual what is tried first */
  #paces(node: number, real: number, usual: number, due: number, rounding: Rounding): number[] {
    const drift = this.#drifts[node]
    if (drift === undefined) return [0]
    const [least, most] = this.#rounded(clockTimes(real, drift), rounding)
    return this.#tried([least, Math.min(most, due)], usual)
  }

  #rounded([least, most]: Range, rounding: Rounding): Range {
    const { resolution } = this
    const down = (time: number) => Math.floor(time / resolution + tolerance) * resolution
    const up = (time: number) => Math.ceil(time / resolution - tolerance) * resolution
    if (rounding === 'inward') return [up(least), down(most)]
    this.isRounded ||= up(least) !== down(least) || up(most) !== down(most)
    return [down(least), up(most)]
  }

  /** The times of a range that are tried: the usual one first, both ends, and evenly spaced ones between them. */
  #tried([least, most]: Range, usual: number): number[] {
    const times = new Set([usual, least, most])
    const spacing = this.#spacing
    for (let time = Math.ceil(least / spacing) * spacing; time < most; time += spacing) times.add(time)
    return [...times].filter((time) => least <= time && time <= most)
  }

  #way(length: number, clocks: readonly number[], isJump = false): Way {
    const key = `${length} ${clocks}`
    return getOrMake(this.#byKey, key, () => {
      const way = { number: this.all.length, length, clocks, ...(isJump && { isJump }) }
      this.all.push(way)
      return way
    })
  }
}

/** `outward` loses no run of real time, and `inward` adds none. */
type Rounding = 'outward' | 'inward'

/** Cartesian product of the choices. The first position varies fastest. */
const combinations = (choices: readonly (readonly number[])[]): number[][] =>
  choices.reduce<number[][]>((lists, own) => own.flatMap((choice) => lists.map((list) => [...list, choice])), [[]])

export type Range = readonly [least: number, most: number]

/**
 * Drift, for checks and simulations alike: a clock with a drift of d runs at a rate between 1 - d and 1 + d.
 * Drift of a node's clock, in [0, 1). The fault `clockSkew` can only increase the drift that the timing declares.
 */
export function driftOf({ timing, faults: { clockSkew } }: Protocol, node: NodeOfRole): number {
  const promised = timing.kind === 'asynchronous' ? 0 : (timing.drift ?? 0)
  return clockSkew && mayHit(clockSkew.nodes, node) ? Math.max(promised, clockSkew.drift) : promised
}

/** How far a clock may advance in a span of real time. */
export const clockTimes = (real: number, drift: number): Range => [real * (1 - drift), real * (1 + drift)]

/** How much real time a clock needs to advance by `least` to `most`. */
export const realTimes = ([least, most]: Range, drift: number): Range => [least / (1 + drift), most / (1 - drift)]

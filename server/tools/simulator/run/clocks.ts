/** The nodes' clocks, and the timers that run on them. */

import type { NodeOfRole } from '../../../../protocols/model/index.js'
import { sumOf } from '../../../common/util/collections.js'
import { clockStart } from '../../../common/wording/times.js'
import type { Random } from '../../../engine/search/index.js'
import {
  anyTime,
  changeTimers,
  clockOf,
  clockTimes,
  driftOf,
  noChange,
  type TimerChange,
} from '../../../engine/semantics/index.js'
import { samplerOf } from '../chance/sampling.js'
import type { Setting } from '../setting.js'
import { toMicros, toMillis } from './time.js'
import type { World } from './world.js'

interface Timer {
  /** True time at which it was set. */
  readonly since: number
  /** Time that the node's clock shows when the timer fires. */
  readonly due: number
  /** Sequence number, which breaks ties between timers that are due at the same time. */
  readonly order: number
  /** Changes when the timer is removed or moved, so that outdated events can be ignored. */
  version: number
}

/** The pending timers of all nodes. */
export class Timers {
  #count = 0
  /** Each node's timers, in the order of the local state's timers. */
  readonly #pending: Timer[][] = []
  /** The clocks that machines read. */
  readonly clocks: Clocks
  /** The same clocks as timers see them: they fall behind while their nodes are slow. */
  readonly #paced: Clocks

  /**
   * @param delay converts a delay that XState reports into microseconds of the node's clock
   * @param fire gets the index of a due timer among the timers of its node
   */
  constructor(
    readonly run: World,
    drawn: DrawnClocks,
    readonly delay: (node: number, given: number) => number,
    readonly fire: (node: number, place: number) => void,
  ) {
    this.clocks = new Clocks(drawn)
    this.#paced = new Clocks(drawn)
  }

  /** Applies the changes that a step makes to the timers of its node. */
  change(node: number, change: TimerChange, now: number): void {
    if (change === noChange) return
    this.#pending[node] ??= []
    // Timers that are due at the same time fire in the order in which they were set.
    const removed = changeTimers(this.#pending[node], change, (given) => this.#set(node, this.delay(node, given), now))
    for (const timer of removed) timer.version++
  }

  /** When each timer of a node was set and runs out, in milliseconds; `undefined` for one that is never due. */
  spansOf(node: number): (readonly [set: number, due: number] | undefined)[] {
    return (this.#pending[node] ?? []).map(({ since, due }) =>
      due === anyTime ? undefined : [toMillis(since), toMillis(this.#paced.when(node, due, this.run.now))],
    )
  }

  /** Removes all timers of a node. */
  clear(node: number): void {
    for (const timer of this.#pending[node] ?? []) timer.version++
    this.#pending[node] = []
  }

  /** Changes the time or the rate of a node's clock, and moves its timers accordingly. */
  adjust(node: number, change: (clocks: Clocks, now: number) => void): void {
    for (const clocks of [this.clocks, this.#paced]) change(clocks, this.run.now)
    this.#move(node)
  }

  /** Makes a node's timers take `factor` times as long. */
  slow(node: number, factor: number): void {
    this.#paced.pace(node, factor, this.run.now)
    this.#move(node)
  }

  #move(node: number): void {
    const { now } = this.run
    const inTime = (a: Timer, b: Timer) => a.due - b.due || a.order - b.order
    for (const timer of (this.#pending[node] ?? []).toSorted(inTime)) this.#alarm(node, timer, now)
  }

  #set(node: number, delay: number, now: number): Timer {
    const timer = { since: now, due: this.#paced.shows(node, now) + delay, order: this.#count++, version: 0 }
    this.#alarm(node, timer, now)
    return timer
  }

  #alarm(node: number, timer: Timer, now: number): void {
    if (timer.due === anyTime) return
    const version = ++timer.version
    this.run.later(this.#paced.when(node, timer.due, now), () => {
      if (timer.version === version) this.fire(node, this.#pending[node].indexOf(timer))
    })
  }
}

/** The nodes' clocks. A clock shows its offset plus the true time multiplied by its rate. */
export class Clocks {
  readonly #offset: Float64Array
  readonly #rate: Float64Array
  /** Rates without the fault `slow`. */
  readonly #ownRate: Float64Array
  /** Slowdown factors from the fault `slow`. */
  readonly #factor: Float64Array
  readonly #areRead: boolean

  constructor({ offsets, rates, areRead }: DrawnClocks) {
    this.#areRead = areRead
    this.#offset = Float64Array.from(offsets)
    this.#rate = Float64Array.from(rates)
    this.#ownRate = this.#rate.slice()
    this.#factor = this.#rate.map(() => 1)
  }

  /** Time that a node's clock shows. @param now true time */
  shows(node: number, now: number): number {
    return this.#offset[node] + now * this.#rate[node]
  }

  /** Time that a node's machine reads, in whole milliseconds since the start. */
  reads(node: number, now: number): number {
    return readingOf(this.shows(node, now))
  }

  /** Lets the machines and properties of a run read these clocks. */
  showIn(run: World): void {
    const { localStates, nodes } = run.memory.model
    localStates.clocks = (node) => clockStart + this.reads(node, run.now)
    for (const [node, { stepper }] of nodes.entries())
      stepper.clockFraction = () => toMillis(Math.round(this.shows(node, run.now))) - this.reads(node, run.now)
  }

  /** True time at which a node's clock reaches its next whole millisecond. */
  nextReading(node: number, now: number): number {
    return Math.max(now + 1, this.when(node, toMicros(this.reads(node, now) + 1), now))
  }

  /** True time at which a node's clock shows a given time; `now` if the clock has already passed it. */
  when(node: number, shows: number, now: number): number {
    const time = Math.round((shows - this.#offset[node]) / this.#rate[node])
    // Rounding to a microsecond must not change the millisecond that the machine reads.
    const amendment = this.#areRead ? Math.sign(readingOf(shows) - this.reads(node, time)) : 0
    return Math.max(now, time + amendment)
  }

  /** A node's clock jumps. @param by microseconds */
  jump(node: number, by: number): void {
    this.#offset[node] += by
  }

  /** Makes a node's clock `factor` times slower than its base rate. */
  pace(node: number, factor: number, now: number): void {
    this.#factor[node] = factor
    this.correct(node, this.#ownRate[node], now)
  }

  /** Sets the base rate of a node's clock. */
  correct(node: number, rate: number, now: number): void {
    const shown = this.shows(node, now)
    this.#ownRate[node] = rate
    this.#rate[node] = rate / this.#factor[node]
    this.#offset[node] = shown - now * this.#rate[node]
  }
}

/**
 * Converts a clock time in microseconds to the whole milliseconds that a machine reads. One microsecond is added so
 * that floating-point error does not round an exact millisecond down.
 */
const readingOf = (shows: number): number => Math.floor((shows + 1) / 1000)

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
 * The clocks of a run: as the scenario says, and otherwise within the drift and the skew that the protocol declares.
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

/**
 * Delay-bounded search: explores all runs with 0, 1, 2 ... deviations from the fault-free schedule. A fault-free run is
 * cheap however long it is, and most bugs need few deviations.
 */

import {
  type DeviationCounts,
  type DeviationScope,
  deviationCounts,
  type Horizon,
  joinScopes,
} from '../../../common/report/established.js'
import { propertyOf } from '../../../engine/properties/index.js'
import type { DirectExpander } from '../../../engine/search/directExpander.js'
import type { Schedule } from '../../../engine/search/parts.js'
import { doubleRunSteps, maxValuesPerStep, newStepWork, workPerSlice } from '../../../engine/search/schedules/slices.js'
import type { Search } from '../../../engine/search/search.js'
import { IterativeDeepening } from './iterativeDeepening.js'
import { LongRuns } from './longRuns.js'
import { Moments } from './moments.js'
import { StuckRuns } from './stuckRuns.js'

/** Work that the fault-free run may do before the other subsearches get a turn. */
const headStart = 4000 * newStepWork

/** Run duration, in multiples of the longest timer. It doubles whenever all runs with one deviation are explored. */
const timesLongestTimer = { first: 2, most: 8 }

/**
 * Scheduling weights; the default is 1. A fixed-duration search is `urgent` until it has covered one deviation, and
 * `later` afterwards, when it would only delay those that find bugs. The `faults` search is the first to cover two.
 */
const shares = { urgent: 3, later: 1 / 6, faults: 2 }

/** One of the searches that share the turns of a {@link DeviationSearch}. */
interface Part {
  readonly steps: Iterator<void>
  readonly ladder?: IterativeDeepening
  work: number
}

export class DeviationSearch implements Schedule {
  readonly kind = 'sample'
  readonly takesTurns = true
  readonly queue = 0
  readonly depth = 1
  readonly stuck: StuckRuns
  #open: Part[] = []
  readonly #longRuns: LongRuns
  #latest: Part
  #scope: DeviationScope = {}
  /** The fixed-duration searches, whose runs outlast the timers, by the kind of deviation that they count. */
  readonly #timed: Partial<Record<keyof DeviationCounts, Part>> = {}
  /** Whether all runs without a deviation have been explored, so that their timers are known. */
  #hasGoodWeather = false
  #loads = 0
  /** The work count when the current turn began; `undefined` between turns. */
  #turnStart: number | undefined

  constructor(
    readonly search: Search,
    expander: DirectExpander,
  ) {
    search.model.localStates.runs.twice = doubleRunSteps
    const moments = new Moments({
      expander,
      load: (state) => {
        this.#loads++
        expander.load(state)
      },
      admit(kind, a, b) {
        search.generated++
        return expander.admit(kind, a, b)
      },
    })
    this.stuck = new StuckRuns(moments)
    for (const counted of deviationCounts) this.#begin(new IterativeDeepening(this.stuck, counted))
    this.#longRuns = new LongRuns(this.stuck)
    this.#latest = { steps: this.#takeLongRuns(), work: -headStart }
    this.#open.push(this.#latest)
  }

  get work(): number {
    return this.#work - this.stuck.excusedWork
  }

  get #work(): number {
    const { generated, model } = this.search
    return generated + this.#loads + this.stuck.work + newStepWork * model.localStates.computed
  }

  get ownBytes(): number {
    return this.#open.reduce((sum, { ladder }) => sum + (ladder?.bytes ?? 0), this.stuck.bytes)
  }

  get scope(): Schedule['scope'] {
    return { ...this.#scope, randomRuns: 0 }
  }

  get isConcluding(): boolean {
    return this.stuck.isConcluding
  }

  get #hasViolation(): boolean {
    const { findings, model } = this.search
    return findings.some(({ property }) => !propertyOf(model.protocol, property)!.isGoal)
  }

  get isMidway(): boolean {
    return this.#turnStart !== undefined
  }

  advance(isDue: () => boolean): void {
    const { search, stuck } = this
    // A recovery phase serves all subsearches, so none may complete a level until it has ended.
    if (!stuck.isInCalm && !this.isMidway)
      this.#latest = this.#open.reduce((least, each) => (each.work < least.work ? each : least))
    const [next, work] = [this.#latest, (this.#turnStart ??= this.#work)]
    let isDone: boolean | undefined
    while (!isDone && (stuck.moments.isMidway || (!search.stopped && this.#work < work + workPerSlice(search)))) {
      const { visits } = search.model.values
      isDone = next.steps.next().done
      if (search.model.values.visits > visits + maxValuesPerStep && !stuck.isConcluding) {
        search.stopped = true
        break
      }
      if (!isDone && isDue()) return
    }
    this.#turnStart = undefined
    const { ladder } = next
    next.work += (this.#work - work) / this.#shareOf(ladder)
    if (
      !this.#timed.mishaps &&
      this.#hasGoodWeather &&
      ladder?.counted === 'mishaps' &&
      ladder.hasCutOffRuns &&
      ladder.longestTimer > 0
    )
      this.#beginTimed('mishaps', timesLongestTimer.first * ladder.longestTimer)
    if (isDone) this.#open = this.#open.filter((each) => each !== next)
    search.stopped ||= this.#open.length === 0 || this.#hasViolation
  }

  #shareOf(ladder: IterativeDeepening | undefined): number {
    if (!ladder?.duration) return ladder?.counted === 'faults' ? shares.faults : 1
    if ((this.#scope[ladder.counted] ?? 0) >= 1) return shares.later
    return ladder.counted === 'mishaps' ? shares.urgent : 1
  }

  *#takeLongRuns(): Generator<void, void> {
    yield* this.#longRuns.inGoodWeather()
    this.#open.push({ steps: this.#longRuns.afterFaults(), work: Math.max(0, this.#latest.work) })
  }

  #begin(ladder: IterativeDeepening, work = 0): Part {
    const steps = ladder.climb((count, horizon) => this.#complete(ladder, count, horizon))
    const part = { ladder, steps, work }
    this.#open.push(part)
    return part
  }

  /**
   * Runs that end a few waits after their last disturbance find most bugs, but may end before a timer expires, and each
   * free event multiplies them. So the reported scope comes from a search whose runs have a fixed duration.
   */
  #beginTimed(counted: keyof DeviationCounts, duration: number): void {
    this.#open = this.#open.filter((each) => each !== this.#timed[counted])
    this.#timed[counted] = this.#begin(new IterativeDeepening(this.stuck, counted, duration), this.#latest.work)
  }

  #complete(ladder: IterativeDeepening, count: number, horizon: Horizon | undefined): void {
    const { stuck } = this
    const { counted, duration, longestTimer, longestDeadline } = ladder
    if (duration > 0 && horizon && horizon.milliseconds >= duration) {
      const missesTimer = (longestTimer > duration && horizon.timers.length > 0) || longestDeadline > duration
      const mayGrow = count > 0 && duration < timesLongestTimer.most * longestTimer
      if (missesTimer || mayGrow) this.#beginTimed(counted, 2 * Math.max(duration, longestTimer))
    }
    if (counted === 'mishaps') this.#hasGoodWeather = true
    const isClean = !this.#hasViolation && stuck.violations.size + stuck.inDoubt.size === 0
    const isTooShort = horizon && horizon.milliseconds < Math.max(1, duration > 0 ? longestDeadline : longestTimer)
    // A search that has not yet covered one deviation would never finish with longer runs.
    if (isTooShort && count > 0 && longestTimer > 0 && !this.#timed[counted])
      this.#beginTimed(counted, timesLongestTimer.first * longestTimer)
    // Runs without a deviation are the same for every kind, so they are reported only once.
    if (isClean && !isTooShort && (count > 0 || counted === 'mishaps'))
      this.#scope = joinScopes([
        this.#scope,
        { [counted]: count, ...(horizon && { horizons: { [counted]: horizon } }) },
      ])
  }
}

/**
 * Searches all runs with 0, 1, 2 ... mishaps. This is delay-bounded search: a run in good weather is cheap however long
 * it is, and most bugs need few deviations from it.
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

/** The run in good weather has the search to itself for this much work. */
const headStart = 4000 * newStepWork

/** The duration of runs doubles whenever those with one mishap are complete. */
const timesLongestTimer = { first: 2, most: 8 }

/**
 * The shares of ladders, if each other search has one. A timed one is `urgent` while it works on the first scope with a
 * mishap, and once it has a scope, `later`, it would only take turns from those that find bugs. The other ladder of
 * `faults` is the first to get to two.
 */
const shares = { urgent: 3, later: 1 / 6, faults: 2 }

/** One of the searches that take turns. */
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
  /** The ladders whose runs outlast the timers, by what they count. */
  readonly #timed: Partial<Record<keyof DeviationCounts, Part>> = {}
  /** Have all runs without a mishap shown their timers? */
  #hasGoodWeather = false
  #loads = 0
  /** The work before the turn of the latest part, until that turn has ended. */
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
    // A calm answers for all ladders, so none may complete a level before it has ended.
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
   * Runs that end a few waits after each disturbance get to the most bugs. But they may end before a timer can run out,
   * and each free event multiplies them. So the scope comes from a ladder whose runs all have one duration.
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
    // A ladder that has not completed one mishap would not get there with longer runs.
    if (isTooShort && count > 0 && longestTimer > 0 && !this.#timed[counted])
      this.#beginTimed(counted, timesLongestTimer.first * longestTimer)
    // Good weather alone is the same for all kinds.
    if (isClean && !isTooShort && (count > 0 || counted === 'mishaps'))
      this.#scope = joinScopes([
        this.#scope,
        { [counted]: count, ...(horizon && { horizons: { [counted]: horizon } }) },
      ])
  }
}

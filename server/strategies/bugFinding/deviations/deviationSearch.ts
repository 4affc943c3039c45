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
import { RunStepper } from './runStepper.js'
import { StuckRuns } from './stuckRuns.js'

/** Work that the fault-free run may do before the other subsearches get a turn. */
const headStartWork = 4000 * newStepWork

/** Run duration, in multiples of the longest timer. It doubles whenever all runs with one deviation are explored. */
const durationInLongestTimers = { first: 2, most: 8 }

/**
 * Scheduling weights; the default is 1. A fixed-duration search is `urgent` until it has covered one deviation, and
 * `later` afterwards, when it would only delay those that find bugs. The `faults` search is the first to cover two.
 */
const weights = { urgent: 3, later: 1 / 6, faults: 2 }

/** One of the searches that share the turns of a {@link DeviationSearch}. */
interface Subsearch {
  readonly steps: Iterator<void>
  readonly deepening?: IterativeDeepening
  work: number
}

export class DeviationSearch implements Schedule {
  readonly kind = 'sample'
  readonly takesTurns = true
  readonly queue = 0
  readonly depth = 1
  readonly stuck: StuckRuns
  #subsearches: Subsearch[] = []
  readonly #longRuns: LongRuns
  #current: Subsearch
  #scope: DeviationScope = {}
  /** The fixed-duration searches, whose runs outlast the timers, by the kind of deviation that they count. */
  readonly #fixedDuration: Partial<Record<keyof DeviationCounts, Subsearch>> = {}
  /** Whether all runs without a deviation have been explored, so that their timers are known. */
  #hasCoveredFaultFree = false
  #loads = 0
  /** The work count when the current turn began; `undefined` between turns. */
  #turnStart: number | undefined

  constructor(
    readonly search: Search,
    expander: DirectExpander,
  ) {
    search.model.localStates.runs.twice = doubleRunSteps
    const stepper = new RunStepper({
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
    this.stuck = new StuckRuns(stepper)
    for (const counted of deviationCounts) this.#begin(new IterativeDeepening(this.stuck, counted))
    this.#longRuns = new LongRuns(this.stuck)
    this.#current = { steps: this.#takeLongRuns(), work: -headStartWork }
    this.#subsearches.push(this.#current)
  }

  get work(): number {
    return this.#work - this.stuck.excusedWork
  }

  get #work(): number {
    const { generated, model } = this.search
    return generated + this.#loads + this.stuck.work + newStepWork * model.localStates.computed
  }

  get ownBytes(): number {
    return this.#subsearches.reduce((sum, { deepening }) => sum + (deepening?.bytes ?? 0), this.stuck.bytes)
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
    if (!stuck.isRecovering && !this.isMidway)
      this.#current = this.#subsearches.reduce((least, each) => (each.work < least.work ? each : least))
    const [next, work] = [this.#current, (this.#turnStart ??= this.#work)]
    let isDone: boolean | undefined
    while (!isDone && (stuck.stepper.isMidway || (!search.stopped && this.#work < work + workPerSlice(search)))) {
      const { visits } = search.model.values
      isDone = next.steps.next().done
      if (search.model.values.visits > visits + maxValuesPerStep && !stuck.isConcluding) {
        search.stopped = true
        break
      }
      if (!isDone && isDue()) return
    }
    this.#turnStart = undefined
    const { deepening } = next
    next.work += (this.#work - work) / this.#weightOf(deepening)
    if (
      !this.#fixedDuration.mishaps &&
      this.#hasCoveredFaultFree &&
      deepening?.counted === 'mishaps' &&
      deepening.hasTruncatedRuns &&
      deepening.longestTimerMs > 0
    )
      this.#beginFixedDuration('mishaps', durationInLongestTimers.first * deepening.longestTimerMs)
    if (isDone) this.#subsearches = this.#subsearches.filter((each) => each !== next)
    search.stopped ||= this.#subsearches.length === 0 || this.#hasViolation
  }

  #weightOf(deepening: IterativeDeepening | undefined): number {
    if (!deepening?.durationMs) return deepening?.counted === 'faults' ? weights.faults : 1
    if ((this.#scope[deepening.counted] ?? 0) >= 1) return weights.later
    return deepening.counted === 'mishaps' ? weights.urgent : 1
  }

  *#takeLongRuns(): Generator<void, void> {
    yield* this.#longRuns.faultFree()
    this.#subsearches.push({ steps: this.#longRuns.afterFaults(), work: Math.max(0, this.#current.work) })
  }

  #begin(deepening: IterativeDeepening, work = 0): Subsearch {
    const steps = deepening.deepen((count, horizon) => this.#onLevelComplete(deepening, count, horizon))
    const part = { deepening, steps, work }
    this.#subsearches.push(part)
    return part
  }

  /**
   * Runs that end a few waits after their last disturbance find most bugs, but may end before a timer expires, and each
   * free event multiplies them. So the reported scope comes from a search whose runs have a fixed duration.
   */
  #beginFixedDuration(counted: keyof DeviationCounts, durationMs: number): void {
    this.#subsearches = this.#subsearches.filter((each) => each !== this.#fixedDuration[counted])
    this.#fixedDuration[counted] = this.#begin(
      new IterativeDeepening(this.stuck, counted, durationMs),
      this.#current.work,
    )
  }

  #onLevelComplete(deepening: IterativeDeepening, count: number, horizon: Horizon | undefined): void {
    const { stuck } = this
    const { counted, durationMs, longestTimerMs, longestDeadlineMs } = deepening
    if (durationMs > 0 && horizon && horizon.milliseconds >= durationMs) {
      const missesTimer = (longestTimerMs > durationMs && horizon.timers.length > 0) || longestDeadlineMs > durationMs
      const mayGrow = count > 0 && durationMs < durationInLongestTimers.most * longestTimerMs
      if (missesTimer || mayGrow) this.#beginFixedDuration(counted, 2 * Math.max(durationMs, longestTimerMs))
    }
    if (counted === 'mishaps') this.#hasCoveredFaultFree = true
    const isClean = !this.#hasViolation && stuck.violations.size + stuck.inDoubt.size === 0
    const isTooShort =
      horizon && horizon.milliseconds < Math.max(1, durationMs > 0 ? longestDeadlineMs : longestTimerMs)
    // A search that has not yet covered one deviation would never finish with longer runs.
    if (isTooShort && count > 0 && longestTimerMs > 0 && !this.#fixedDuration[counted])
      this.#beginFixedDuration(counted, durationInLongestTimers.first * longestTimerMs)
    // Runs without a deviation are the same for every kind, so they are reported only once.
    if (isClean && !isTooShort && (count > 0 || counted === 'mishaps'))
      this.#scope = joinScopes([
        this.#scope,
        { [counted]: count, ...(horizon && { horizons: { [counted]: horizon } }) },
      ])
  }
}

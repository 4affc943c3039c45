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

/** Work that the fault-free run may do before any search with deviations gets a turn. */
const headStartWork = 4000 * newStepWork

/** Duration of a run, as a multiple of the longest timer. It doubles once all runs with one deviation are explored. */
const durationInLongestTimers = { first: 2, most: 8 }

/**
 * Scheduling weights (default 1). A fixed-duration search has weight `urgent` until it has covered all runs with one
 * deviation, then `later`. The `faults` search is favoured because it is the first to cover two deviations.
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
  #currentSubsearch: Subsearch
  #coveredScope: DeviationScope = {}
  /** The searches whose runs have a fixed duration that outlasts the timers, by the kind of deviation they count. */
  readonly #fixedDurationSearches: Partial<Record<keyof DeviationCounts, Subsearch>> = {}
  /** Whether all fault-free runs have been explored, so that the durations of their timers are known. */
  #hasCoveredFaultFree = false
  #stateLoadCount = 0
  /** The work count when the current turn began; `undefined` between turns. */
  #workAtTurnStart: number | undefined

  constructor(
    readonly search: Search,
    expander: DirectExpander,
  ) {
    search.model.localStates.runs.twice = doubleRunSteps
    const stepper = new RunStepper({
      expander,
      load: (state) => {
        this.#stateLoadCount++
        expander.load(state)
      },
      admit(kind, a, b) {
        search.generated++
        return expander.admit(kind, a, b)
      },
    })
    this.stuck = new StuckRuns(stepper)
    for (const counted of deviationCounts) this.#addSubsearch(new IterativeDeepening(this.stuck, counted))
    this.#longRuns = new LongRuns(this.stuck)
    this.#currentSubsearch = { steps: this.#takeLongRuns(), work: -headStartWork }
    this.#subsearches.push(this.#currentSubsearch)
  }

  get work(): number {
    return this.#totalWork - this.stuck.excusedWork
  }

  get #totalWork(): number {
    const { generated, model } = this.search
    return generated + this.#stateLoadCount + this.stuck.work + newStepWork * model.localStates.computed
  }

  get ownBytes(): number {
    return this.#subsearches.reduce((sum, { deepening }) => sum + (deepening?.bytes ?? 0), this.stuck.bytes)
  }

  get scope(): Schedule['scope'] {
    return { ...this.#coveredScope, randomRuns: 0 }
  }

  get isConcluding(): boolean {
    return this.stuck.isConcluding
  }

  get #hasViolation(): boolean {
    const { findings, model } = this.search
    return findings.some(({ property }) => !propertyOf(model.protocol, property)!.isGoal)
  }

  get isMidway(): boolean {
    return this.#workAtTurnStart !== undefined
  }

  advance(isDue: () => boolean): void {
    const { search, stuck } = this
    // Do not switch subsearches during a recovery phase: all rely on its result before they complete a level.
    if (!stuck.isRecovering && !this.isMidway)
      this.#currentSubsearch = this.#subsearches.reduce((least, each) => (each.work < least.work ? each : least))
    const [next, work] = [this.#currentSubsearch, (this.#workAtTurnStart ??= this.#totalWork)]
    let isDone: boolean | undefined
    while (!isDone && (stuck.stepper.isMidway || (!search.stopped && this.#totalWork < work + workPerSlice(search)))) {
      const { visits } = search.model.values
      isDone = next.steps.next().done
      if (search.model.values.visits > visits + maxValuesPerStep && !stuck.isConcluding) {
        search.stopped = true
        break
      }
      if (!isDone && isDue()) return
    }
    this.#workAtTurnStart = undefined
    const { deepening } = next
    next.work += (this.#totalWork - work) / this.#weightOf(deepening)
    if (
      !this.#fixedDurationSearches.mishaps &&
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
    if ((this.#coveredScope[deepening.counted] ?? 0) >= 1) return weights.later
    return deepening.counted === 'mishaps' ? weights.urgent : 1
  }

  *#takeLongRuns(): Generator<void, void> {
    yield* this.#longRuns.faultFree()
    this.#subsearches.push({ steps: this.#longRuns.afterFaults(), work: Math.max(0, this.#currentSubsearch.work) })
  }

  #addSubsearch(deepening: IterativeDeepening, work = 0): Subsearch {
    const steps = deepening.deepen((count, horizon) => this.#onLevelComplete(deepening, count, horizon))
    const part = { deepening, steps, work }
    this.#subsearches.push(part)
    return part
  }

  /**
   * Starts a search whose runs have a fixed duration, from which the reported coverage comes. The other searches end a
   * run soon after its last disturbance, which finds most bugs but may be before a timer expires.
   */
  #beginFixedDuration(counted: keyof DeviationCounts, durationMs: number): void {
    this.#subsearches = this.#subsearches.filter((each) => each !== this.#fixedDurationSearches[counted])
    this.#fixedDurationSearches[counted] = this.#addSubsearch(
      new IterativeDeepening(this.stuck, counted, durationMs),
      this.#currentSubsearch.work,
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
    // Try longer runs only after all runs with one deviation are covered; otherwise the search would never finish.
    if (isTooShort && count > 0 && longestTimerMs > 0 && !this.#fixedDurationSearches[counted])
      this.#beginFixedDuration(counted, durationInLongestTimers.first * longestTimerMs)
    // Every subsearch explores the same fault-free runs, so only the `mishaps` subsearch reports them.
    if (isClean && !isTooShort && (count > 0 || counted === 'mishaps'))
      this.#coveredScope = joinScopes([
        this.#coveredScope,
        { [counted]: count, ...(horizon && { horizons: { [counted]: horizon } }) },
      ])
  }
}

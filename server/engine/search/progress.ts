/** Reports the progress of a check, a few times a second. */

import type { Estimate, Growing, Range } from '../../common/report/estimate.js'
import type { LargeParts } from '../../common/report/largeParts.js'
import type { CheckProgress } from '../../common/report/report.js'
import { now } from '../confinement/index.js'
import type { Search } from './search.js'

export const progressIntervalMs = 250
/** Delay before looking for values that grow without bound. Most checks finish sooner. */
const growthDetectionDelayMs = 1000
/** Explains why a search is large. The advice affects no verdict, and is implemented in `audits/advice`. */
export interface Advisor {
  /** The latest advice, which is cached and so costs nothing to read. */
  readonly latest: { readonly growing: Growing | undefined; readonly large: LargeParts | undefined }
  /** Finds a value in the model that seems to grow without bound; `undefined` if there is none. */
  findGrowth(search: Search): Growing | undefined
  /** Measures which parts of the protocol multiply the state count, unless the last measurement is recent. */
  measureIfDue(search: Search, growing: Growing | undefined): void
  /** Computes the advice for a finished search. @param isLate tests whether the time for measuring is up */
  conclude(search: Search, isLate: () => boolean): Advisor['latest']
}

/** The progress counts of a search that is paused or finished. */
export const progressOf = ({ model, states, generated, schedule, bytes }: Search): CheckProgress => ({
  protocol: model.protocol.name,
  distinct: states.size,
  generated,
  depth: schedule.depth,
  queue: schedule.queue,
  statesPerSecond: 0,
  memoryBytes: bytes,
})

export class Progress {
  readonly #startedAtMs = now()
  #lastReportAtMs = this.#startedAtMs
  #stateCountAtLastReport = 0

  constructor(
    readonly progress: ((progress: CheckProgress) => void) | undefined,
    public advisor?: Advisor,
  ) {}

  /** True once the search has lasted long enough to send a progress report, which may include advice. */
  get isLong(): boolean {
    return now() - this.#startedAtMs >= progressIntervalMs
  }

  /**
   * Reports the progress, if the last report is old enough.
   *
   * @param stage describes the post-processing that is under way, if the search itself has ended
   */
  report(search: Search, stage?: () => CheckProgress['stage']): void {
    const elapsed = now() - this.#lastReportAtMs
    if (elapsed < progressIntervalMs) return
    const growing =
      stage || now() - this.#startedAtMs < growthDetectionDelayMs ? undefined : this.advisor?.findGrowth(search)
    if (!this.progress) {
      this.#lastReportAtMs = now()
      return
    }
    if (!stage) this.advisor?.measureIfDue(search, growing)
    this.#send(search, elapsed, growing, stage)
  }

  /**
   * Reports progress as soon as the search notices an interrupt. The final report may take another second, and a cell
   * that stays silent for that long is terminated.
   */
  reportInterrupt(search: Search): void {
    this.#send(search, Math.max(1, now() - this.#lastReportAtMs), this.advisor?.latest.growing)
  }

  /** @param elapsed time since the last report, in milliseconds */
  #send(search: Search, elapsed: number, growing: Growing | undefined, stage?: () => CheckProgress['stage']): void {
    const { states, levelEnds } = search
    const large = this.advisor?.latest.large
    const statesPerSecond = Math.round((Math.max(0, states.size - this.#stateCountAtLastReport) / elapsed) * 1000)
    const estimate =
      search.shortest && !stage && !growing ? estimateOf([0, ...levelEnds], states.size, statesPerSecond) : undefined
    this.progress?.({
      ...progressOf(search),
      statesPerSecond,
      ...(estimate && { estimate }),
      ...(growing && { growing }),
      ...(large && { large }),
      ...(stage && { stage: stage() }),
    })
    this.#lastReportAtMs = now()
    this.#stateCountAtLastReport = states.size
  }
}

/** Number of most recent levels from which the growth trend is estimated. */
const trendLevels = 8
/** Minimum number of growth ratios needed to fit a trend. */
const minTrendPoints = 4
/** BFS levels with fewer states are ignored in the estimate, because their growth is mostly noise. */
const minLevelStates = 20
/** The remaining states are estimated only if growth slows this many times faster than polynomial growth would. */
const minSlowdownFactor = 2
/** A fall or a rise of the levels by less than this factor is noise. */
const minWaveFactor = 1.05
/** Larger estimates are not reported, because they would help nobody. */
const maxEstimateStates = 1e12

/**
 * Estimate of the remaining part of a breadth-first search, from the sizes of its levels. "Growth" is the size of a
 * level divided by the size of the level before.
 *
 * In a finite state space the level sizes form a bell, and the logarithm of the growth falls about linearly. A line
 * through the last logarithms, with a slope that is steeper or flatter by two standard errors, gives the lowest and the
 * highest estimate. If even the flatter line does not fall, there is no estimate.
 *
 * Counters give levels whose size is a power of the depth. Their growth slows, too, although the space may be infinite:
 * the logarithm falls like 1/depth. So there is no estimate until it falls clearly faster.
 *
 * Nor is there one if the levels come in waves, as they do with a periodic timer: the end of a wave looks like a bell's.
 * @param levelStarts number of the first state of each level
 * @param size number of states found so far, including those of the level after the last one
 * @param statesPerSecond number of new states in a second; 0 if unknown
 */
export function estimateOf(
  levelStarts: readonly number[],
  size: number,
  statesPerSecond: number,
): Estimate | undefined {
  const sizes = levelStarts.slice(1).map((start, level) => start - levelStarts[level])
  const last = sizes.length
  const known = sizes.slice(-trendLevels - 1).filter((level) => level >= minLevelStates)
  if (known.length < 2) return undefined
  const logs = known.slice(1).map((level, index) => Math.log(level / known[index]))
  const now = logs[logs.length - 1]
  const growth = Math.exp(now)
  if (logs.length < minTrendPoints || hasWaves(sizes)) return { growth }
  const { slope, error, mean } = leastSquaresLine(logs)
  const depth = last - logs.length / 2
  if (growth >= 1 && slope + 2 * error > (-minSlowdownFactor * mean) / depth) return { growth }
  const steep = remainingStates(known[known.length - 1], now, slope - 2 * error)
  const flat = remainingStates(
    known[known.length - 1],
    now,
    Math.min(slope + 2 * error, growth < 1 ? 0 : Number.POSITIVE_INFINITY),
  )
  if (steep === undefined || flat === undefined) return { growth }
  // The states already discovered beyond the last complete level.
  const found = size - levelStarts[last]
  const states: Range = [Math.max(0, steep - found), Math.max(0, flat - found)]
  if (statesPerSecond <= 0) return { growth, states }
  return { growth, states, seconds: [states[0] / statesPerSecond, states[1] / statesPerSecond] }
}

/** Have the levels grown again after they had shrunk? */
function hasWaves(sizes: readonly number[]): boolean {
  let [peak, trough] = [0, Number.POSITIVE_INFINITY]
  return sizes.some((size) => {
    peak = Math.max(peak, size)
    if (peak >= minLevelStates && minWaveFactor * size < peak) trough = Math.min(trough, size)
    return size > minWaveFactor * trough
  })
}

/**
 * Number of states in all levels to come; `undefined` if the levels do not shrink.
 *
 * @param level size of the last level
 * @param log logarithm of the growth to the last level
 * @param slope change of the logarithm from one level to the next
 */
function remainingStates(level: number, log: number, slope: number): number | undefined {
  if (slope > 0 || (slope === 0 && log >= 0)) return undefined
  let sum = 0
  let size = level
  let growth = log
  while (size >= 1) {
    growth += slope
    size *= Math.exp(growth)
    sum += size
    if (sum > maxEstimateStates) return undefined
  }
  return sum
}

/** Line through equally spaced values by least squares. `error` is the standard error of the slope. */
function leastSquaresLine(values: readonly number[]): { slope: number; error: number; mean: number } {
  const count = values.length
  const middle = (count - 1) / 2
  const mean = values.reduce((sum, value) => sum + value, 0) / count
  const spread = values.reduce((sum, _, index) => sum + (index - middle) ** 2, 0)
  const slope = values.reduce((sum, value, index) => sum + (index - middle) * (value - mean), 0) / spread
  const rest = values.reduce((sum, value, index) => sum + (value - mean - slope * (index - middle)) ** 2, 0)
  return { slope, error: Math.sqrt(rest / Math.max(1, count - 2) / spread), mean }
}

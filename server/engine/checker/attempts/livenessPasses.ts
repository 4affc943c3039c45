/**
 * Judges the liveness properties of one search: in its first levels while it goes on, and in all states at its end. The
 * early passes only add violations, so a `holds` rests on the last pass alone.
 */

import { guaranteesOf } from '../../../common/report/guarantees.js'
import type { CheckReport, PropertyReport } from '../../../common/report/report.js'
import { invariant } from '../../../common/util/invariant.js'
import { hurriedBy } from '../../confinement/index.js'
import {
  defaultMemory,
  type Ended,
  isOutOfMemory,
  Liveness,
  type Search,
  type SearchRunner,
  workOf,
} from '../../search/index.js'
import { loadTraceWriter } from '../../traces/index.js'
import { violationsIn } from '../report.js'
import type { Attempt } from './attempt.js'
import { mergeVerdicts } from './merge.js'
import { pauseFactor } from './turns.js'

/** All early passes together judge at most this share of the states that the search is expected to have. */
const earlyPassShare = 1 / 3
/** A pass begins anew, so it waits until it can afford this many times the states of the last one. */
const minGrowthBetweenPasses = 1.5
/** A search with less work than this many portions is left to end: then its counterexamples are the shortest. */
const shortSearchPortions = 50

export class LivenessPasses {
  /** The next early pass waits for more states than this. */
  #dueAbove: number
  /** Number of the first states that the latest early pass has judged. */
  judgedStates = 0
  /** The same, summed over all early passes. */
  #spentStates = 0
  /** With their traces, because those cannot be made once the states have moved to disk. */
  readonly violations: Record<string, Omit<PropertyReport, 'asExpected'>> = {}

  constructor(
    readonly runner: SearchRunner,
    readonly attempt: Pick<Attempt, 'thresholds' | 'evidence'>,
  ) {
    this.#dueAbove = this.#mayJudgeEarly ? attempt.thresholds.first : Number.POSITIVE_INFINITY
  }

  /** See {@link Search.pauseAbove}. A search that pauses by its work does so often enough. */
  get pauseAbove(): number {
    return this.runner.search.schedule.work === undefined ? this.#dueAbove : Number.POSITIVE_INFINITY
  }

  /** Judging may number values, and a checkpoint has to repeat all calls that do. */
  get #mayJudgeEarly(): boolean {
    const { search, options, checkpoint } = this.runner
    const hasRoom = search.store.isIndexed && search.bytes < (options.memory ?? defaultMemory) / 2
    const hasPaths = search.shortest || guaranteesOf(search).keepsPaths
    return hasPaths && hasRoom && !checkpoint && !search.complete && new Liveness(search).isNeeded
  }

  /** Makes an early pass if one is due. The search must be paused. @returns the limit that has ended the pass */
  async judgeFirstLevels(): Promise<Ended | undefined> {
    const { search } = this.runner
    if (search.states.size <= this.#dueAbove) return undefined
    const mayJudge = this.#mayJudgeEarly
    this.#dueAbove = mayJudge ? search.states.size * pauseFactor : Number.POSITIVE_INFINITY
    const { thresholds, evidence } = this.attempt
    const isShort = workOf(search.countsNow()) < shortSearchPortions * thresholds.portion
    if (!mayJudge || (isShort && !evidence.hasSuspectedViolation)) return undefined
    // Only whole levels are the same for any number of threads. The last one is not expanded yet.
    const affordable = earlyPassShare * expectedStates(search) - this.#spentStates
    const size = search.levelEnds.slice(0, -1).findLast((end) => end <= affordable)
    if (size === undefined || size < minGrowthBetweenPasses * this.judgedStates) return undefined
    const liveness = new Liveness(search, size)
    const cut = await this.judge(liveness)
    if (cut) return cut
    this.judgedStates = size
    this.#spentStates += size
    const found = await hurriedBy(this.runner.options.signal, violationsIn(liveness))
    Object.assign(this.violations, found)
    for (const name of Object.keys(found)) search.decideOnPaths(name)
    return undefined
  }

  /** Works in slices. @returns the limit that has ended the pass; `undefined` if it is finished */
  async judge(liveness: Liveness): Promise<Ended | undefined> {
    const { runner } = this
    // A search drops its state index when memory is full, and the liveness check needs that index to build its graph.
    if (!runner.search.store.isIndexed) return liveness.isNeeded ? 'memory' : undefined
    if (liveness.isNeeded) await loadTraceWriter()
    try {
      return await runner.complete(
        liveness.run(),
        () => ({ doing: 'paths' }),
        () => runner.isGraceOver,
      )
    } catch (error) {
      if (isOutOfMemory(error)) return 'memory'
      throw error
    }
  }

  /** The report with the violations that only an early pass has found. */
  addEarlyVerdicts(report: CheckReport): CheckReport {
    const early = Object.entries(this.violations).filter(([name]) => !report.properties[name].trace)
    invariant(
      early.every(([name]) => report.properties[name].verdict !== 'holds'),
      'a violation in the first states is also one in all states',
    )
    return early.length > 0 ? mergeVerdicts(report, Object.fromEntries(early)) : report
  }
}

/** The sizes of the levels form a bell. So while they still grow, about half of the states or more are yet to come. */
function expectedStates({ levelEnds, states }: Search): number {
  const [first, second, third] = levelEnds.slice(-3)
  return third - second > second - first ? 2 * states.size : states.size
}

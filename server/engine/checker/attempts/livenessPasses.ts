/**
 * Checks the liveness properties of one search: in early passes over its first levels while it runs, and in a final
 * pass over all states. Early passes can only find violations, so a `holds` depends on the final pass alone.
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
import type { Draft } from '../gate/draft.js'
import { violationsIn } from '../report.js'
import type { Attempt } from './attempt.js'
import { stateGrowthBetweenPauses } from './turns.js'

/** All early liveness passes together cover at most this fraction of the search's expected number of states. */
const maxStateShareOfEarlyPasses = 1 / 3
/** Each liveness pass starts from scratch, so it must cover this many times the states of the previous pass. */
const minGrowthBetweenPasses = 1.5
/** Turns of work before the first liveness pass. A search that completes sooner gives shorter counterexamples. */
const minTurnsBeforeEarlyPass = 50

export class LivenessPasses {
  #nextPassStateCount: number
  /** Number of states, from the start of the search, that the latest early pass covered. */
  judgedStates = 0
  #statesInAllPasses = 0
  /** The violations found early. Traces are built at once, since that is impossible after states move to disk. */
  readonly violations: Record<string, Omit<PropertyReport, 'asExpected'>> = {}

  constructor(
    readonly runner: SearchRunner,
    readonly attempt: Pick<Attempt, 'thresholds' | 'observations'>,
  ) {
    this.#nextPassStateCount = this.#mayRunEarlyPass ? attempt.thresholds.first : Number.POSITIVE_INFINITY
  }

  /** See {@link Search.pauseAbove}. Infinite if the search pauses by work done, which is frequent enough. */
  get pauseAbove(): number {
    return this.runner.search.schedule.work === undefined ? this.#nextPassStateCount : Number.POSITIVE_INFINITY
  }

  /** False with a checkpoint, because a liveness pass may intern values, which resuming would have to replay. */
  get #mayRunEarlyPass(): boolean {
    const { search, options, checkpoint } = this.runner
    const hasRoom = search.store.isIndexed && search.bytes < (options.memory ?? defaultMemory) / 2
    const hasPaths = search.shortest || guaranteesOf(search).keepsPaths
    return hasPaths && hasRoom && !checkpoint && !search.complete && new Liveness(search).isNeeded
  }

  /** Runs an early pass if one is due. The search must be paused. @returns the limit that stopped the pass */
  async runEarlyPassIfDue(): Promise<Ended | undefined> {
    const { search } = this.runner
    if (search.states.size <= this.#nextPassStateCount) return undefined
    const mayJudge = this.#mayRunEarlyPass
    this.#nextPassStateCount = mayJudge ? search.states.size * stateGrowthBetweenPauses : Number.POSITIVE_INFINITY
    const { thresholds, observations } = this.attempt
    const isShort = workOf(search.countsNow()) < minTurnsBeforeEarlyPass * thresholds.portion
    if (!mayJudge || (isShort && !observations.hasSuspectedViolation)) return undefined
    // Only complete BFS levels are independent of the number of threads. The last level is not expanded yet.
    const affordable = maxStateShareOfEarlyPasses * expectedStateCount(search) - this.#statesInAllPasses
    const size = search.levelEnds.slice(0, -1).findLast((end) => end <= affordable)
    if (size === undefined || size < minGrowthBetweenPasses * this.judgedStates) return undefined
    const liveness = new Liveness(search, size)
    const cut = await this.judge(liveness)
    if (cut) return cut
    this.judgedStates = size
    this.#statesInAllPasses += size
    const found = await hurriedBy(this.runner.options.signal, violationsIn(liveness))
    Object.assign(this.violations, found)
    for (const name of Object.keys(found)) search.recordLivenessViolation(name)
    return undefined
  }

  /** Runs a liveness pass in slices. @returns the limit that stopped it; `undefined` if it finished */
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

  /** Adds to the report the violations that only an early pass found. */
  addEarlyVerdicts(report: CheckReport): Draft {
    const early = Object.entries(this.violations).filter(([name]) => !report.properties[name].trace)
    invariant(
      early.every(([name]) => report.properties[name].verdict !== 'holds'),
      'a violation in the first states is also one in all states',
    )
    return { ...report, properties: { ...report.properties, ...Object.fromEntries(early) } }
  }
}

/** Estimates the final state count. Level sizes follow a bell curve, so while they grow, half the states remain. */
function expectedStateCount({ levelEnds, states }: Search): number {
  const [first, second, third] = levelEnds.slice(-3)
  return third - second > second - first ? 2 * states.size : states.size
}

import { clamp } from 'es-toolkit'
import type { Growing } from '../common/report/estimate.js'
import type { CheckReport } from '../common/report/report.js'
import type { Attempt } from '../engine/checker/attempts/attempt.js'
import { maxGrowthProbeTurns } from '../engine/checker/attempts/growthProbe.js'
import { type CheckStatus, type Measurements, Strategy } from '../engine/checker/attempts/portfolio/strategy.js'
import { portionsOf } from '../engine/checker/attempts/thresholds.js'
import { isResourceLimit } from '../engine/checker/limits.js'
import { isUnlimited, withoutCopies, workOf } from '../engine/search/index.js'

/** After the full search hits a limit, the growth probe may match its work, clamped to this range of portions. */
const portionsAfterLimit = { min: 4, max: 32 }

/**
 * While a value seems to rise, the full search gets only a tenth of the time. So the probe first looks for a cap that
 * the code may have, until it has raised the value this often, or has had this many turns.
 */
const urgency = { records: 64, turns: 24 }

/** Runs the growth probe, which gives no verdicts but tells the other strategies which values keep growing. */
export class GrowthProbing extends Strategy {
  #isUrgent = false

  static override isRuledOut({ turns }: Attempt): boolean {
    return turns !== undefined
  }

  override get work(): number {
    return this.attempt.observations.probe.work
  }

  /**
   * The probe is urgent while it looks for a cap. It also becomes so well before the time limit for infinite
   * models, as a long search seldom pauses.
   */
  override get isUrgent(): boolean {
    return this.#isUrgent
  }

  appliesTo({ search, awaits }: CheckStatus): boolean {
    const { observations, thresholds, clock, options, protocol } = this.attempt
    const { values, hasLevelledOff, records } = observations.probe.rises
    const isEarly = records < urgency.records && this.work < urgency.turns * thresholds.portion
    const mayBeCapped = values === 'rising' && !hasLevelledOff && isEarly
    const isLate = clock.isMain && clock.checkSeconds >= thresholds.endlessSeconds / 3 && isUnlimited(search, options)
    this.#isUrgent = mayBeCapped || isLate
    const isDone = observations.probe.isDone || this.work >= maxGrowthProbeTurns * thresholds.portion
    return !isDone && awaits(Object.keys(protocol.properties))
  }

  step(): Promise<void> {
    const { observations, clock, thresholds } = this.attempt
    return observations.probe.step(clock, thresholds.portion)
  }

  /** The growing values that have caused a report's limit, unless the limit was simply very low. */
  override async finish(report: CheckReport): Promise<Measurements | undefined> {
    const { observations, clock, thresholds, options, isMain, isSpeculative } = this.attempt
    const { limits, statistics } = report
    const hitLimit = report.growing
      ? limits.length > 0
      : limits.some(isResourceLimit) && statistics.distinct >= thresholds.first
    const isShownToUser = isMain && !isSpeculative && !options.untilViolation
    if (!isShownToUser || !(hitLimit || (options.signal?.aborted && limits.length > 0))) return undefined
    const { probe } = observations
    const portions = clamp(portionsOf(workOf(statistics), thresholds), portionsAfterLimit.min, portionsAfterLimit.max)
    await probe.catchUp(clock, portions * thresholds.portion, thresholds.portion)
    await probe.run(clock, (finder) => finder.findBacklog())
    const probed = [...probe.rises.growing, ...(probe.finder?.backlog ? [probe.finder.backlog] : [])]
    const [first, ...others] = withoutCopies(mergeGrowth(report.growing, probed), probe.rises.copies)
    return first && { growing: { ...first, ...(others.length > 0 && { others }) } }
  }
}

/** Merges the growth that the search and the probe found. The search's comes first, as it may include a proof. */
function mergeGrowth(found: Growing | undefined, probed: readonly Growing[]): readonly Growing[] {
  if (!found) return probed
  const same = probed.find(({ of, unit }) => unit === found.unit && (of === found.of || unit === 'messages'))
  const { others, ...first } = found
  const rest = probed.filter((each) => each !== same)
  return [{ ...same, ...first }, ...mergeGrowth(others?.[0], rest)]
}

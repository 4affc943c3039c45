/**
 * Decides when to stop a check that has no limit but seems to have infinitely many states: after a long time, or soon
 * after an unexpected violation, which the author will want to fix first.
 */
import { traitsOf } from '../../../../common/report/propertyKinds.js'
import type { CheckReport, PropertyReport } from '../../../../common/report/report.js'
import { quotedText } from '../../../../common/wording/source.js'
import {
  doValuesRise,
  incidentsOf,
  isUnlimited,
  minRecordsForGrowth,
  obstacleInOptions,
  type Search,
} from '../../../search/index.js'
import type { Attempt } from '../attempt.js'
import { areTracesFinal } from '../finality.js'
import { maxGrowthProbeTurns } from '../growthProbe.js'
import { isFound } from './profile.js'
import type { PortfolioEntry } from './schedule.js'
import type { PausedSearch } from './settling.js'
import type { CheckStatus } from './strategy.js'

/** One bug often violates several properties, so after each verdict the total work may still grow by this factor. */
const workFactorAfterVerdict = 2

/** Turns of the growth probe if the BFS levels keep widening. Such a search never reaches high values anyway. */
const probeTurnsForWideSearch = 25

/** The parts of the portfolio that the cutoff uses. */
interface PortfolioView {
  readonly status: CheckStatus
  readonly open: readonly string[]
  readonly finalVerdicts: CheckReport['properties']
  applicable(): Promise<PortfolioEntry[]>
  giveTurn(entry: PortfolioEntry): Promise<boolean>
}

export const mayProve = ({ strategy }: PortfolioEntry): boolean => strategy.proves && strategy.mayFinish

export class InfiniteModelCutoff {
  /** True if the check will stop at a certain amount of work, provided that its state space seems infinite. */
  mayGiveUp = false
  #isOverdue = false
  #undecidedPropertyCount = Number.POSITIVE_INFINITY
  #workAtWhichToStop = Number.POSITIVE_INFINITY

  constructor(readonly attempt: Attempt) {}

  /** True once `endlessSeconds` have passed and some value has had more new maxima than the search has levels. */
  isOverdue(search: Search): boolean {
    const { clock, thresholds, options, observations } = this.attempt
    if (clock.checkSeconds < thresholds.endlessSeconds || !isUnlimited(search, options)) return false
    const { rises, isDone, work } = observations.probe
    const isProbed = isDone || work >= maxGrowthProbeTurns * thresholds.portion
    this.#isOverdue ||= isProbed && rises.records > Math.max(minRecordsForGrowth, search.levelEnds.length)
    return this.#isOverdue
  }

  /** Decides whether to stop the check after an unexpected violation. The strategies first get a few more turns. */
  async givesUp(pause: PausedSearch, portfolio: PortfolioView): Promise<boolean> {
    const { search, attempt } = pause
    const { open } = portfolio
    if (!this.#isTimeToStop(search, portfolio) || !areTracesFinal(attempt, search)) return false
    const applicable = await portfolio.applicable()
    const hopeful = applicable.filter(mayProve)
    if (hopeful.some(({ strategy }) => strategy.shiftsCounters)) return false
    if ((hopeful.length > 0 || pause.profile.network !== 'piling') && !(await this.#doValuesGrow(pause))) return false
    // Some strategies may not have had a turn yet.
    for (const entry of applicable.filter((each) => each.strategy.coverage || mayProve(each))) {
      const { strategy } = entry
      const maxWork = strategy.work + attempt.thresholds.afterViolation
      while ((strategy.work < maxWork || strategy.isUrgent) && (await portfolio.giveTurn(entry)));
    }
    return attempt.clock.hasTime && portfolio.open.length === open.length
  }

  async #doValuesGrow({ search, attempt, profile: { keepsWidening } }: PausedSearch): Promise<boolean> {
    const { protocol, clock, thresholds, observations } = attempt
    const { probe } = observations
    // The probe's random runs say nothing here: a `within` bound, or merging shifted states, may make the search
    // finite.
    if (protocol.within || search.isRelative) return false
    const maxWork = thresholds.portion * (keepsWidening ? probeTurnsForWideSearch : maxGrowthProbeTurns)
    while (!probe.isDone && probe.work < maxWork && clock.hasTime) await probe.step(clock, thresholds.portion)
    return keepsWidening ? doValuesRise(probe.rises) : probe.rises.values === 'endless'
  }

  #isTimeToStop(search: Search, { status, open, finalVerdicts }: PortfolioView): boolean {
    const { protocol, options, thresholds } = this.attempt
    const isGoal = (name: string) => traitsOf(protocol.properties[name].kind).isGoal
    const isExpected = (name: string) => options.expect?.[name] === 'violated'
    const isViolated = (name: string) => !isGoal(name) && (isFound(search, name) || finalVerdicts[name]?.trace)
    if (!this.#mayStopEarly || Object.keys(protocol.properties).filter(isViolated).every(isExpected)) return false
    const work = status.totalWork
    if (open.length < this.#undecidedPropertyCount)
      this.#workAtWhichToStop = Math.max(workFactorAfterVerdict * work, work + thresholds.afterViolation)
    this.#undecidedPropertyCount = open.length
    // The author expects a counterexample or witness for these properties, so a longer search will probably find it.
    const expectsRun = (name: string) => isExpected(name) || isGoal(name)
    this.mayGiveUp = open.length > 0 && !open.some(expectsRun) && Number.isFinite(this.#workAtWhichToStop)
    return this.mayGiveUp && work >= this.#workAtWhichToStop
  }

  /** True if the check may stop early: no option, apart from `seconds`, limits the search or demands all states. */
  get #mayStopEarly(): boolean {
    const { protocol, options, isMain } = this.attempt
    // The searches with and without reused ids confirm each other's verdicts.
    const isAboutIds = incidentsOf(protocol).includes('manyIds')
    return isMain === true && options.states === undefined && !obstacleInOptions(options) && !isAboutIds
  }
}

/** Explains in each `unknown` that the check stopped early because another property was violated. */
export function endedAfterViolation(report: CheckReport): CheckReport {
  const explain = (found: PropertyReport, name: string): PropertyReport => ({
    ...found,
    text: `${found.text} The states seem endless, so the check ended after the violation of another property. Fix that, or check this one alone with \`only: [${quotedText(name)}]\`.`,
    hints: [...(found.hints ?? []), { kind: 'afterViolation' }],
  })
  const properties = Object.entries(report.properties).map(([name, found]) => [
    name,
    found.verdict === 'unknown' ? explain(found, name) : found,
  ])
  return { ...report, properties: Object.fromEntries(properties) }
}

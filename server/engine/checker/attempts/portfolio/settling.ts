/** When the verdicts of strategies are final, and when they leave the full search nothing to decide. */
import type { PropertyReport } from '../../../../common/report/report.js'
import { awaitedNames, isImplied } from '../../../properties/index.js'
import { doValuesRise, type Search, workOf } from '../../../search/index.js'
import { searchedSteps } from '../../sentences.js'
import type { Attempt } from '../attempt.js'
import { isAbsenceFinal } from '../finality.js'
import { doMessagesGrow, growsExponentially, isFound, type ModelProfile, statesAfter } from './profile.js'
import type { PortfolioEntry } from './schedule.js'

/** A full search that has paused. */
export interface PausedSearch {
  readonly search: Search
  /** The search's attempt, with its latest premises. */
  readonly attempt: Attempt
  readonly profile: ModelProfile
}

/** Portions of work up to which a search goes on, in order to overturn a guess. */
const maxPortionsToRefuteGuess = 500

/** Portions of work up to which it goes on for a shorter run. */
const shorterRunPortions = 10

/** A lasso with more steps is worth a longer search for a shorter one. */
const maxAcceptedLassoSteps = 100

/** Can no follow-up take a strategy's verdict back? */
export function isFinal(found: PropertyReport, { row, strategy }: PortfolioEntry, pause: PausedSearch): boolean {
  const { attempt } = pause
  const { verdict, trace } = found
  if (!trace)
    return verdict !== 'unknown' && !strategy.shiftsCounters && isAbsenceFinal(attempt, found, row.checksVariants)
  if (strategy.turns.some((turns) => turns.attempt.evidence.isRounded)) return false
  // A run with more messages than the bound allows is dropped if `within` turns out to read their contents.
  if (strategy.proves && attempt.evidence.borders.read !== undefined) return false
  // A complete search overturns a loop that is only guessed.
  if (trace.raised && (attempt.protocol.within || mayFinish(pause))) return false
  return !(strategy.isGuess?.(found) && mayFinish(pause))
}

/** The strategy whose verdicts leave the full search nothing to decide. @param last the one that has had the last turn */
export function deciderAmong(
  entries: readonly PortfolioEntry[],
  last: PortfolioEntry | undefined,
  pause: PausedSearch,
): PortfolioEntry | undefined {
  const { search, attempt } = pause
  const { properties } = attempt.protocol
  const awaited = awaitedNames(attempt.protocol)
  const firmVerdictsOf = ({ strategy }: PortfolioEntry) =>
    Object.entries(strategy.verdicts).filter(([, found]) => !(strategy.isGuess?.(found) && mayFinish(pause)))
  const firm = entries.flatMap(firmVerdictsOf)
  const isSettled = (name: string) =>
    isFound(search, name) || firm.some(([other, found]) => other === name && isShortEnough(found, pause))
  const hasRun = (name: string) => isFound(search, name) || entries.some((each) => each.strategy.verdicts[name]?.trace)
  const decides = (entry: PortfolioEntry) => {
    if (entry.strategy.replacesFullSearch) return true
    const own = firmVerdictsOf(entry).filter(([name]) => !isFound(search, name))
    const endsAtViolation = attempt.options.untilViolation || (search.sampled && !search.complete)
    if (endsAtViolation && own.some(([, { verdict }]) => verdict === 'violated')) return true
    if (!own.some(([name]) => isSettled(name)) || !awaited.every(isSettled)) return false
    // Reports omit an implied property that is unknown, so a `holds` would hide that a node may fail.
    const implied = Object.keys(properties).filter((name) => isImplied(properties[name]))
    return implied.every(isSettled) || entry.strategy.rulesOutErrors || awaited.every(hasRun)
  }
  // The report shows the counts of the decider, so a complete search comes first.
  const deciders = [...(last ? [last] : []), ...entries].filter(decides)
  const isComplete = ({ strategy }: PortfolioEntry) => Object.values(strategy.verdicts).some(({ trace }) => !trace)
  return deciders.find(isComplete) ?? deciders.find(({ strategy }) => strategy.proves) ?? deciders[0]
}

/** A search that multiplies never gets as deep as a loop has been taken. */
const mayFinish = ({ search, profile, attempt: { thresholds } }: PausedSearch): boolean =>
  !profile.isSample &&
  workOf(search.countsNow()) < maxPortionsToRefuteGuess * thresholds.portion &&
  !growsExponentially(profile, thresholds) &&
  !doMessagesGrow(profile)

/** A breadth-first search goes on for a shorter run if it can get to the depth of this one in no noticeable time. */
function isShortEnough({ trace }: PropertyReport, { search, profile, attempt: { thresholds } }: PausedSearch): boolean {
  if (!trace || !search.shortest) return true
  // A loop in which counters rise, or that leaves dead letters, never closes in this search.
  const isLoop = trace.loop !== undefined || trace.trap
  if (trace.raised || trace.deadLetters || (isLoop && (doValuesRise(profile) || profile.hasDeadLetters))) return true
  // A loop that chance has closed may be very long, although a short one lies within the first levels.
  if (trace.loop !== undefined && trace.steps.length > maxAcceptedLassoSteps)
    return profile.states > 2 * thresholds.many
  if (profile.work > shorterRunPortions * thresholds.portion) return true
  return statesAfter(profile, Math.max(1, searchedSteps(trace) - profile.levels)) > thresholds.some
}

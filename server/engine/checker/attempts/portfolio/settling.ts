/** Decides when the strategies' verdicts are final, and when they make the rest of the full search unnecessary. */
import type { PropertyReport } from '../../../../common/report/report.js'
import { awaitedNames, isImplied } from '../../../properties/index.js'
import { doValuesRise, type Search, workOf } from '../../../search/index.js'
import { searchedSteps } from '../../sentences.js'
import type { Attempt } from '../attempt.js'
import { isAbsenceFinal } from '../finality.js'
import { doMessagesGrow, growsExponentially, isFound, type ModelProfile, statesAfter } from './profile.js'
import type { PortfolioEntry } from './schedule.js'

export interface PausedSearch {
  readonly search: Search
  /** The search's attempt, with its latest premises. */
  readonly attempt: Attempt
  readonly profile: ModelProfile
}

/** The full search continues for up to this many portions of work to try to refute a verdict based on a guess. */
const maxPortionsToRefuteGuess = 500

/** The full search continues for up to this many portions of work to find a shorter trace. */
const shorterRunPortions = 10

/** A lasso with more steps is worth a longer search for a shorter one. */
const maxAcceptedLassoSteps = 100

/** Is a strategy's verdict final, so that no follow-up can overturn it? */
export function isFinal(found: PropertyReport, { row, strategy }: PortfolioEntry, pause: PausedSearch): boolean {
  const { attempt } = pause
  const { verdict, trace } = found
  if (!trace)
    return verdict !== 'unknown' && !strategy.shiftsCounters && isAbsenceFinal(attempt, found, row.checksVariants)
  if (strategy.turns.some((turns) => turns.attempt.evidence.isRounded)) return false
  // A run with more messages than the bound allows is dropped if `within` turns out to read their contents.
  if (strategy.proves && attempt.evidence.borders.read !== undefined) return false
  // A complete search may refute a loop with rising counters, which is only conjectured to repeat.
  if (trace.raised && (attempt.protocol.within || mayFinish(pause))) return false
  return !(strategy.isGuess?.(found) && mayFinish(pause))
}

/** Finds a strategy whose verdicts make the rest of the full search unnecessary. @param last the latest to run */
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
    // Reports omit an unknown implied property, so a `holds` would hide that a node may throw.
    const implied = Object.keys(properties).filter((name) => isImplied(properties[name]))
    return implied.every(isSettled) || entry.strategy.rulesOutErrors || awaited.every(hasRun)
  }
  // The report shows the deciding strategy's statistics, so prefer one whose search was complete.
  const deciders = [...(last ? [last] : []), ...entries].filter(decides)
  const isComplete = ({ strategy }: PortfolioEntry) => Object.values(strategy.verdicts).some(({ trace }) => !trace)
  return deciders.find(isComplete) ?? deciders.find(({ strategy }) => strategy.proves) ?? deciders[0]
}

/** Might the full search still finish cheaply? One that grows exponentially never gets deep enough to refute a loop. */
const mayFinish = ({ search, profile, attempt: { thresholds } }: PausedSearch): boolean =>
  !profile.isSample &&
  workOf(search.countsNow()) < maxPortionsToRefuteGuess * thresholds.portion &&
  !growsExponentially(profile, thresholds) &&
  !doMessagesGrow(profile)

/** Should this trace be accepted? Not if breadth-first search can cheaply reach its depth and find a shorter one. */
function isShortEnough({ trace }: PropertyReport, { search, profile, attempt: { thresholds } }: PausedSearch): boolean {
  if (!trace || !search.shortest) return true
  // The full search can never close a loop that raises counters or leaves undeliverable messages.
  const isLoop = trace.loop !== undefined || trace.trap
  if (trace.raised || trace.deadLetters || (isLoop && (doValuesRise(profile) || profile.hasDeadLetters))) return true
  // A loop found by a random run may be very long, although a short one lies within the first levels.
  if (trace.loop !== undefined && trace.steps.length > maxAcceptedLassoSteps)
    return profile.states > 2 * thresholds.many
  if (profile.work > shorterRunPortions * thresholds.portion) return true
  return statesAfter(profile, Math.max(1, searchedSteps(trace) - profile.levels)) > thresholds.some
}

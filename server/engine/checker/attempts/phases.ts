/** Runs a check, from its first search to its report. See docs/internals/search.md. */
import type { CheckReport } from '../../../common/report/report.js'
import { strategies } from '../../../strategies/index.js'
import { type Attempt, type FollowUp, followUp, unlessReportUnread } from './attempt.js'
import { lookBeyondBound } from './followUps/beyondBound.js'
import { searchForErrorsAfterGoals } from './followUps/beyondGoals.js'
import { attachRunToError, showEveryFailure } from './followUps/failureRuns.js'
import { refineTick } from './followUps/finerTicks.js'
import { ignoreMessageBound } from './followUps/ignoreMessageBound.js'
import { recheckRandomDelays, recheckRounding } from './followUps/lessRounding.js'
import { noteMessageBound } from './followUps/noteMessageBound.js'
import { reuseIds } from './followUps/reuseIds.js'
import { sayWhy } from './followUps/sayWhy.js'
import { preferTimelyLoops } from './followUps/timelyLoops.js'
import { Portfolio } from './portfolio/portfolio.js'
import { withNamedReductions } from './reductions/named.js'
import { hideImpliedErrorProperty, restartCheck, restartWithSampledStarts } from './restarts.js'
import type { Searches } from './searches.js'

/**
 * 1. The full search runs. If an assumption fails in any phase, the search or the check restarts.
 * 2. While the full search pauses, the portfolio gives turns to the strategies. Then it adds their evidence.
 * 3. The report passes through the follow-ups, and after each through the gate.
 *
 * @param before see `Checker.check`
 */
export async function checkInPhases(searches: Searches, attempt: Attempt, before?: FollowUp): Promise<CheckReport> {
  const isRandom = attempt.options.order === 'hunt'
  const rows = strategies.filter((row) => (!isRandom || row.isRandom) && !(before && row.checksVariants))
  const portfolio = new Portfolio(attempt, rows)
  const followUps: FollowUp[] = [
    (report) => portfolio.addSearches(report),
    lookBeyondBound, // A step out of the bound may violate a property: look for its run.
    noteMessageBound, // Say which verdicts still depend on a bound on messages.
    refineTick, // A run may hide between two ticks: search with loose ties, then with finer ticks.
    recheckRandomDelays, // A loop may need random delays to be whole ticks: search with a finer tick.
    recheckRounding, // A run may exist only because drift was rounded: search with finer ticks.
    (report) => portfolio.addVariants(report), // These are whole checks, which have had their own follow-ups.
    unlessReportUnread(sayWhy), // Say what has ruled out each stronger search.
    unlessReportUnread(showEveryFailure), // `everyFailure`: look for the other places that throw, hang or break an invariant.
    reuseIds, // A node makes ids without end: search with ids that come again.
    hideImpliedErrorProperty,
  ]
  try {
    const fullSearch = (own: Attempt) => searches.run(own, portfolio)
    const searched = await withNamedReductions(attempt, fullSearch)
    const report = await timedFollowUp(searched, attempt, followUps.slice(0, before && followUps.indexOf(before)))
    return portfolio.annotate(report)
  } catch (error) {
    await portfolio.stop()
    if (before) throw error
    return timedFollowUp(await restartCheck(error, attempt), attempt, [hideImpliedErrorProperty])
  }
}

/** Runs the check that the user asked for, which has more post-processing than the checks derived from it. */
export async function checkTopLevel(attempt: Attempt): Promise<CheckReport> {
  const followUps: FollowUp[] = [
    ignoreMessageBound, // A bound on the number of messages cuts a transition every time: restart without it.
    searchForErrorsAfterGoals(ignoreMessageBound), // The check has ended at its last goal: look further for errors.
    unlessReportUnread(preferTimelyLoops), // A timeout is premature in every round: look for a loop without one.
    ...attempt.audits.flatMap((audit) => audit.followUp ?? []), // Settle what a `holds` has tested.
  ]
  return attempt.checker
    .check(attempt)
    .then((report) => timedFollowUp(report, attempt, followUps))
    .catch((error) => restartWithSampledStarts(error, attempt))
    .catch((error) => attachRunToError(error, attempt))
}

async function timedFollowUp(
  first: CheckReport,
  attempt: Attempt,
  followUps: readonly FollowUp[],
): Promise<CheckReport> {
  // The report of a resumed search also counts the time of earlier checks.
  const earlierSeconds = Math.max(0, first.statistics.seconds - attempt.clock.ownSeconds)
  const report = await followUp(first, attempt, followUps)
  const seconds = Math.max(report.statistics.seconds, earlierSeconds + attempt.clock.ownSeconds)
  return { ...report, statistics: { ...report.statistics, seconds } }
}

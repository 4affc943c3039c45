import type { CheckReport } from '../../../../common/report/report.js'
import { foundAssumptions, withAssumptions } from '../../../../common/wording/assumptions.js'
import { impliedName, withImpliedProperty } from '../../../properties/index.js'
import { prepared } from '../../../search/index.js'
import { deriveAttempt, type FollowUp, followUp, forProtocol, unlessTimedOut, withOnlyProperties } from '../attempt.js'
import { noteUntested } from '../reports.js'

/** State limit of the extra search for unhandled errors, because the model may be infinite. */
const maxStates = 20_000

/**
 * A check with only `reachable` properties stops at its last witness, so a short second search looks for unhandled
 * errors. If it finds one, the implied `noUnhandledError` property is added to the report.
 *
 * @param withoutTightBound post-processes the report of the second search
 */
export const searchForErrorsAfterGoals =
  (withoutTightBound: FollowUp): FollowUp =>
  async (report, attempt) => {
    const name = impliedName(attempt.declared)
    if (name === undefined || report.verdict !== 'holds' || report.statistics.complete) return report
    // A proof has already ruled out errors.
    if (Object.values(report.properties).some(({ proof }) => proof)) return report
    const declared = withOnlyProperties(withImpliedProperty(attempt.declared), [name])
    const options = { states: Math.min(attempt.options.states ?? maxStates, maxStates), threads: 1 }
    const changes = { declared, ...forProtocol(prepared(declared, declared, [])), options, isSpeculative: true }
    const own = deriveAttempt(attempt, changes, ['depth', 'inFlight', 'seconds', 'memory', 'signal'])
    const second = await unlessTimedOut(
      own.checker.check(own).then((found) => followUp(found, own, [withoutTightBound])),
    )
    if (!second) return withPartialSearch(report, report)
    const joined = withAssumptions(report, foundAssumptions(second))
    if (second.verdict === 'violated') return { ...joined, properties: { ...joined.properties, ...second.properties } }
    return second.verdict === 'holds' ? joined : withPartialSearch(joined, second)
  }

const withPartialSearch = (report: CheckReport, searched: CheckReport): CheckReport =>
  noteUntested(
    withAssumptions(report, [{ kind: 'partialErrorSearch', states: searched.statistics.distinct }]),
    Object.keys(report.properties).map((name) => [name, [{ kind: 'partialErrorSearch' }]]),
  )

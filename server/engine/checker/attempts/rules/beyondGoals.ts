import { foundAssumptions, withAssumptions } from '../../../../common/wire/assumptions.js'
import type { CheckReport } from '../../../../common/wire/report.js'
import { impliedName, withImpliedProperty } from '../../../properties/index.js'
import { prepared } from '../../../search/index.js'
import { only, propose, type Rule, unlessTimedOut } from '../attempt.js'
import { noEvidence } from '../evidence.js'
import { mergeVerdicts, noteUntested } from '../merge.js'

/** State limit of the extra search for unhandled errors, because the model may be infinite. */
const maxStates = 20_000

/**
 * A check of `reachable` properties alone ends at its last witness, so a short second search looks for unhandled errors.
 * The report gets the implied property if that search violates it.
 */
export const seekErrorsBeyondGoals: Rule = ({ declared, options: { states = maxStates } }) => ({
  *onReport(report) {
    const name = impliedName(declared)
    if (name === undefined || report.verdict !== 'holds' || report.statistics.complete) return report
    // Nothing is proved before errors are ruled out.
    if (Object.values(report.properties).some(({ proof }) => proof)) return report
    const ofErrors = only(withImpliedProperty(declared), [name])
    const protocol = prepared(ofErrors, ofErrors, [])
    const options = { states: Math.min(states, maxStates), threads: 1 }
    const evidence = noEvidence(protocol)
    const second = yield* unlessTimedOut(
      propose({ purpose: 'beyondGoals', declared: ofErrors, protocol, options, evidence }),
    )
    if (!second) return withPartialSearch(report, report)
    const joined = withAssumptions(report, foundAssumptions(second))
    if (second.verdict === 'violated') return mergeVerdicts(joined, second.properties)
    return second.verdict === 'holds' ? joined : withPartialSearch(joined, second)
  },
})

const withPartialSearch = (report: CheckReport, searched: CheckReport): CheckReport =>
  noteUntested(
    withAssumptions(report, [{ kind: 'partialErrorSearch', states: searched.statistics.distinct }]),
    Object.keys(report.properties).map((name) => [name, [{ kind: 'partialErrorSearch' }]]),
  )

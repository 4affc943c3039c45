import { ProtocolError } from '../../../../../protocols/model/index.js'
import { prepared, unprepared } from '../../../search/index.js'
import { catchProtocolError, propose, type Rule, unlessTimedOut } from '../attempt.js'
import { noEvidence } from '../evidence.js'

/**
 * The premises that the searches of a check have left open become the goals of one more check. It chooses its own
 * reductions, and may visit twice as many states.
 */
export const seekPremises: Rule = ({ protocol: asked, declared, options, thresholds, vacuity }) => ({
  *onReport(report) {
    if (options.untilViolation) return report
    const properties = vacuity.goalsFor(report)
    if (Object.keys(properties).length === 0) return vacuity.noteIn(report)
    const protocol = prepared({ ...unprepared(asked), properties }, declared, [])
    const { signal, memory, states = Math.max(4 * thresholds.many, 2 * report.statistics.distinct) } = options
    const own = { signal, memory, states, only: undefined, reductions: undefined, storage: 'exact' } as const
    const proposal = { purpose: 'variant', protocol, options: own, evidence: noEvidence(protocol) } as const
    const found = yield* catchProtocolError(unlessTimedOut(propose(proposal)))
    if (found && !(found instanceof ProtocolError)) vacuity.learn(found)
    return vacuity.noteIn(report)
  },
})

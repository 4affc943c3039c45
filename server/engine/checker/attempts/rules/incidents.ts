import { impliedName } from '../../../properties/index.js'
import { incidentsOf, NewIncident, prepared, unprepared } from '../../../search/index.js'
import { TickTooLong } from '../../../semantics/index.js'
import { propose, type Rule } from '../attempt.js'
import { noEvidence } from '../evidence.js'
import { mergeVerdicts } from '../merge.js'

/**
 * Begins the check again whenever one of its searches meets a new `Incident`. The implied property (no unhandled
 * error) is reported only if it is violated, so an incident in an unreachable step does not show.
 */
export const prepareForIncident: Rule = ({ protocol, declared }) => ({
  onError(error) {
    let incidents = incidentsOf(protocol)
    if (error instanceof NewIncident) incidents = error.incidents
    else if (error instanceof TickTooLong && !incidents.includes(error.tick)) incidents = [...incidents, error.tick]
    else throw error
    const next = prepared(unprepared(protocol), declared, incidents)
    return propose({ purpose: 'incident', protocol: next, evidence: noEvidence(next) })
  },
  amend(report) {
    const name = impliedName(declared)
    const isShown = name === undefined || report.properties[name]?.verdict === 'violated'
    return isShown ? report : mergeVerdicts(report, { [name]: undefined })
  },
})

/** Determines which verdicts of a running search are final, in that no later search can overturn them. */
import { traitsOf } from '../../../common/report/propertyKinds.js'
import type { PropertyReport } from '../../../common/report/report.js'
import { baselineOf, isImplied } from '../../properties/index.js'
import { incidentsOf, type Search } from '../../search/index.js'
import { clockOf, idModeOf, prefixOf } from '../../semantics/index.js'
import type { Attempt } from './attempt.js'

/** True if the traces found are certainly real. A trace with rounded times or reused ids may be spurious. */
export const areTracesFinal = ({ protocol, observations }: Attempt, search: Search): boolean =>
  !observations.isRounded && search.stepFacts.rounding === undefined && idModeOf(protocol) === 'fresh'

/**
 * True if a verdict of the form "no such run exists" is final. A bound or a caveat makes it provisional.
 *
 * @param isOfWholeCheck true if searches with finer ticks have already confirmed the verdict
 */
export function isAbsenceFinal(
  { protocol, declared }: Attempt,
  found: PropertyReport,
  isOfWholeCheck = false,
): boolean {
  const isQualified = found.bounds || found.untested || protocol.growing || prefixOf(protocol)
  // Later searches may still look outside the bound, between ticks, at expiring keys, or at a truncated baseline.
  const isFollowedUp =
    protocol.within ||
    (clockOf(protocol) && !isOfWholeCheck) ||
    traitsOf(found.kind).decidedBy === 'deadlock' ||
    baselineOf(declared.properties)
  // No `holds` is final until unhandled errors are ruled out.
  const mayFail = Object.values(protocol.properties).some(isImplied)
  return !isQualified && !isFollowedUp && !mayFail && !incidentsOf(protocol).includes('manyIds')
}

/** Decides which verdicts of a running search no follow-up can overturn. When in doubt, a verdict is not final. */
import { traitsOf } from '../../../common/report/propertyKinds.js'
import type { PropertyReport } from '../../../common/report/report.js'
import { baselineOf, isImplied } from '../../properties/index.js'
import { incidentsOf, type Search } from '../../search/index.js'
import { clockOf, prefixOf } from '../../semantics/index.js'
import type { Attempt } from './attempt.js'

/** Are found traces final? A finer tick may refute one with rounded times, and fresh ids one with reused ids. */
export const areRunsFinal = ({ protocol, evidence }: Attempt, search: Search): boolean =>
  !evidence.isRounded && search.stepFacts.rounding === undefined && !incidentsOf(protocol).includes('manyIds')

/**
 * Is a verdict of the form "no such run exists" final? Not if it is qualified by a bound or a caveat.
 *
 * @param isOfWholeCheck true if finer ticks have already confirmed it
 */
export function isAbsenceFinal(
  { protocol, declared }: Attempt,
  found: PropertyReport,
  isOfWholeCheck = false,
): boolean {
  const isQualified = found.bounds || found.untested || protocol.growing || prefixOf(protocol)
  // Follow-ups may still look beyond the bound, between ticks, at expiring keys, or at a truncated baseline.
  const isFollowedUp =
    protocol.within ||
    (clockOf(protocol) && !isOfWholeCheck) ||
    traitsOf(found.kind).decidedBy === 'deadlock' ||
    baselineOf(declared.properties)
  // No `holds` is final until unhandled errors are ruled out.
  const mayFail = Object.values(protocol.properties).some(isImplied)
  return !isQualified && !isFollowedUp && !mayFail && !incidentsOf(protocol).includes('manyIds')
}

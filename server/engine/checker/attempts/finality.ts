/** Which verdicts of a search that is still running no follow-up can take back. When in doubt, a verdict is not final. */
import { traitsOf } from '../../../common/report/propertyKinds.js'
import type { PropertyReport } from '../../../common/report/report.js'
import { baselineOf, isImplied } from '../../properties/index.js'
import { incidentsOf, type Search } from '../../search/index.js'
import { clockOf, prefixOf } from '../../semantics/index.js'
import type { Attempt } from './attempt.js'

/** A finer tick may refute a run with rounded times, and fresh ids one with reused ids. */
export const areRunsFinal = ({ protocol, evidence }: Attempt, search: Search): boolean =>
  !evidence.isRounded && search.stepFacts.rounding === undefined && !incidentsOf(protocol).includes('manyIds')

/**
 * Is a verdict final that says that some run does not exist? One that needs a bound or a caveat on its line is not.
 *
 * @param isOfWholeCheck have finer ticks confirmed it already?
 */
export function isAbsenceFinal(
  { protocol, declared }: Attempt,
  found: PropertyReport,
  isOfWholeCheck = false,
): boolean {
  const isQualified = found.bounds || found.untested || protocol.growing || prefixOf(protocol)
  // The check goes on to look beyond the bound, between ticks, at keys that expire, and at a baseline that was cut.
  const isFollowedUp =
    protocol.within ||
    (clockOf(protocol) && !isOfWholeCheck) ||
    traitsOf(found.kind).decidedBy === 'deadlock' ||
    baselineOf(declared.properties)
  // Nothing may hold while it is open whether a node fails.
  const mayFail = Object.values(protocol.properties).some(isImplied)
  return !isQualified && !isFollowedUp && !mayFail && !incidentsOf(protocol).includes('manyIds')
}

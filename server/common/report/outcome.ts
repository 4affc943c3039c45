/** Compares a verdict with what was expected of it. */
import type { PropertyOutcome, PropertyReport } from './report.js'

type Judged = Pick<PropertyReport, 'verdict' | 'mayBeVacuous'>

export const outcomeOf = ({ verdict, mayBeVacuous }: Judged): PropertyOutcome =>
  verdict === 'holds' && mayBeVacuous ? 'vacuous' : verdict

export const isAsExpected = (property: Judged, expected: PropertyOutcome = 'holds'): boolean =>
  outcomeOf(property) === expected

/** True if the property is neither shown to hold nor violated. Unless that is expected, the exit code is 3. */
export const isOpen = (property: Judged): boolean => ['unknown', 'vacuous'].includes(outcomeOf(property))

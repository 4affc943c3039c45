/** The advice at a limit, if the state space is infinite or seems to be. */
import type { Growing } from '../../common/report/estimate.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import type { CheckReport, LimitReport } from '../../common/report/report.js'
import { isResourceLimit } from './limits.js'

/** Adds growth that was found after the search. It refutes an estimate of the rest, and the advice to raise a limit. */
export function withGrowth({ estimate: _, ...report }: CheckReport, found: Growing): CheckReport {
  if (report.growing) return { ...report, growing: found }
  const open = Object.values(report.properties).filter(({ verdict, text }) => verdict === 'unknown' && text)
  const hidesLiveness = open.every(({ kind }) => traitsOf(kind).decidedBy === 'path')
  const limits = report.limits.map((limit) => (hidesLiveness ? withoutBound(limit, found) : withBound(limit, found)))
  return { ...report, growing: { ...found, ...(hidesLiveness && { hidesLiveness }) }, limits }
}

/** Advises a bound instead of more time or a higher limit, if the state space is infinite or seems to be. */
export function withBound(limit: LimitReport, growing: Growing | undefined): LimitReport {
  if (!growing || limit.limit === 'fingerprints') return limit
  if (growing.endless) return { ...limit, advice: 'Add a bound: without one, the search cannot finish.' }
  return endsLongSearch(limit) ? { ...limit, advice: 'Add a bound: without one, the search may never finish.' } : limit
}

const endsLongSearch = (limit: LimitReport): boolean => isResourceLimit(limit) || limit.limit === 'cancelled'

/** For liveness properties: a bound cuts the endless runs that decide them. */
export function withoutBound(limit: LimitReport, growing: Growing | undefined): LimitReport {
  const { limit: name, value } = limit
  if (growing?.endless && name !== 'fingerprints')
    return { ...limit, advice: 'No higher limit lets the search finish.' }
  if (growing && endsLongSearch(limit)) return { ...limit, advice: 'The search may never finish.' }
  if (name === 'memory') return { ...limit, advice: 'To go on, check fewer nodes, or lower the budgets.' }
  return name === 'states' || name === 'inFlight' ? { ...limit, advice: `Raise \`${name}\` above ${value}.` } : limit
}

import { isPlainQuiescent } from '../../../../../protocols/model/roles/serialProperty.js'
import type { CheckReport } from '../../../../common/report/report.js'
import { hasSetExpiry, propertiesOf, withLivingKeys } from '../../../properties/index.js'
import { unprepared } from '../../../search/index.js'
import { type Attempt, type SearchingAudit, withOnlyProperties } from '../attempt.js'
import { checkVariant } from '../extraSearches.js'
import { namesDecidedWithoutTrace, noteUntested, verdictsWithTrace } from '../reports.js'

/** Minimum state limit of the extra, unreduced search. So few states cost little next to a reduced check. */
const minStateLimit = 250_000

/**
 * Reductions and the WebAssembly core evaluate `quiescent` only in states without any step. This audit adds an
 * unreduced search for the states in which keys can still expire; see `properties/livingKeys.ts`.
 */
export function livingKeys(): SearchingAudit {
  let hasExpiries = false
  return {
    examine({ model }) {
      hasExpiries ||= hasSetExpiry(model)
      return []
    },
    followUp: (report, attempt) => (hasExpiries ? checkQuiescenceBeforeExpiry(attempt, report) : report),
  }
}

async function checkQuiescenceBeforeExpiry(attempt: Attempt, report: CheckReport): Promise<CheckReport> {
  const holding = namesDecidedWithoutTrace(report)
  const names = propertiesOf(attempt.protocol).flatMap(([name, each]) =>
    isPlainQuiescent(each) && holding.includes(name) ? name : [],
  )
  if (names.length === 0) return report
  const dependOnExpiry = new Set<string>()
  const variant = withLivingKeys(withOnlyProperties(unprepared(attempt.protocol), names), dependOnExpiry)
  const { states = Math.max(minStateLimit, report.statistics.distinct + 1) } = attempt.options
  const { properties = {} } = (await checkVariant(attempt, variant, states, { reductions: 'none' })) ?? {}
  const shown = Object.entries(verdictsWithTrace({ ...report, properties })).filter(([name]) => names.includes(name))
  const open = names.filter((name) => {
    const { verdict = 'unknown' } = properties[name] ?? {}
    return verdict === 'unknown' || (verdict === 'holds' && dependOnExpiry.has(name))
  })
  return noteUntested(
    { ...report, properties: { ...report.properties, ...Object.fromEntries(shown) } },
    open.map((name) => [name, [{ kind: 'openLivingKeys' }]]),
  )
}

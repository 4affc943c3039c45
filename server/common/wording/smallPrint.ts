/** The small print of a verdict: its assumptions in one line, and its warnings. */

import type { CheckReport, LimitReport } from '../report/report.js'
import { capital } from '../util/amounts.js'
import { l10n } from '../util/l10n.js'
import { growthRemedyText } from './estimate.js'
import { storedBriefTexts, storedWarnings } from './storedReports.js'

export const briefAssumptions = (
  report: Pick<CheckReport, 'assumptions' | 'briefAssumptions' | 'properties'>,
): readonly string[] => report.briefAssumptions ?? storedBriefTexts(report)

/** Warnings about a report, most serious first, with identifiers in backticks. Reached limits are not included. */
export function warningsOf(report: CheckReport): string[] {
  const { warnings = [], vacuity, missingInputs = [], assumed = [] } = report
  const isLeftOut = (type: string) => assumed.some((each) => each.kind === 'inputs' && each.type === type)
  const forgotten = missingInputs.filter((type) => !isLeftOut(type))
  return [
    ...warnings,
    // A search that has ended at a violation has not seen all states.
    ...(report.statistics.complete ? vacuity.antecedents : []).map((condition) =>
      l10n.t('A condition was never true: {0}.', condition),
    ),
    ...assumptionWarnings(report),
    ...(forgotten.length > 0
      ? [
          l10n.t(
            'Never exercised: {0}, which nothing sends. Is an entry of `inputs` missing?',
            `\`${forgotten.join('`, `')}\``,
          ),
        ]
      : []),
  ]
}

/** Faults that cannot happen, and runs that rounded times may have caused. */
function assumptionWarnings(report: CheckReport): string[] {
  const { assumptions, assumed, properties } = report
  if (!assumed) return storedWarnings(report)
  const impossible = assumptions.filter((_, index) => assumed[index].kind === 'impossibleFault')
  const isRounded = assumed.some(({ kind }) => kind === 'roundedTimes')
  // The line of a witness says itself that it needs rounded times.
  const isViolated = Object.values(properties).some(
    ({ verdict, trace }) => verdict === 'violated' && trace?.steps.length,
  )
  return [
    ...impossible.map((fault) => `${capital(fault)}.`),
    ...(isRounded && isViolated ? ['Times were rounded to whole ticks, which alone may cause the violation.'] : []),
  ]
}

/**
 * The report with the limits that are worth showing. None is, if it has found a violation and left nothing open. And an
 * interruption needs no advice beside the bound that ends a growth.
 */
export function withOpenLimits(report: CheckReport): CheckReport {
  const { verdict, properties, limits, growing } = report
  if (verdict === 'violated' && Object.values(properties).every((each) => each.verdict !== 'unknown'))
    return { ...report, limits: [], growing: undefined }
  if (!growing || !growthRemedyText(growing)) return report
  return { ...report, limits: limits.map((each) => (each.limit === 'cancelled' ? { ...each, advice: '' } : each)) }
}

/** Says that a limit was reached, without a full stop. */
export function limitName(limit: Exclude<LimitReport['limit'], 'cancelled' | 'fingerprints'>): string {
  const names: Record<typeof limit, string> = {
    depth: l10n.t('The depth limit was reached'),
    states: l10n.t('The state limit was reached'),
    inFlight: l10n.t('The limit on messages in flight was reached'),
    seconds: l10n.t('The time limit was reached'),
    memory: l10n.t('The memory limit was reached'),
    disk: l10n.t('States could not be written to disk'),
  }
  return names[limit]
}

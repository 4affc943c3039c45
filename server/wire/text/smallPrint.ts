/** The small print of a verdict: its assumptions in one line, and its warnings. */
import type { CheckReport, LimitReport } from '../report.js'
import { storedBriefTexts, storedWarnings } from '../storedReports.js'
import { capital } from './amounts.js'
import { l10n } from './l10n.js'
import { neverTaken } from './transitions.js'

export const briefAssumptions = (
  report: Pick<CheckReport, 'assumptions' | 'briefAssumptions' | 'properties'>,
): readonly string[] => report.briefAssumptions ?? storedBriefTexts(report)

/** Warnings about a report, most serious first, with identifiers in backticks. Reached limits are not included. */
export function warningsOf(report: CheckReport): string[] {
  const { warnings = [], vacuity, verdict } = report
  return [
    ...warnings,
    // A search that has ended at a violation has not seen all states.
    ...(report.statistics.complete ? vacuity.antecedents : []).map((condition) =>
      l10n.t('A condition was never true: {0}.', condition),
    ),
    ...assumptionWarnings(report),
    // A search that found a violation, or was cut, leaves much unexercised anyway.
    ...(verdict === 'holds' ? unexercised(report) : []),
  ]
}

/** Faults that cannot happen, and runs that rounded times may have caused. */
function assumptionWarnings(report: CheckReport): string[] {
  const { assumptions, assumed, properties } = report
  if (!assumed) return storedWarnings(report)
  const impossible = assumptions.filter((_, index) => assumed[index].kind === 'impossibleFault')
  const isRounded = assumed.some(({ kind }) => kind === 'roundedTimes')
  const findings = Object.values(properties)
    .filter(({ trace }) => isRounded && trace?.steps.length)
    .map(({ verdict }) => (verdict === 'violated' ? 'the violation' : 'this run'))
  return [
    ...impossible.map((fault) => `${capital(fault)}.`),
    ...[...new Set(findings)].map((finding) => `With a smaller \`tick\` ${finding} may disappear.`),
  ]
}

function unexercised(report: CheckReport): string[] {
  const { states, guards, unhandledMessages, undeliveredMessages, unreceivedMessages, unsentMessages } = report.vacuity
  const messages = new Set([...unhandledMessages, ...undeliveredMessages, ...unreceivedMessages, ...unsentMessages])
  const counts = [
    [states.length, l10n.count(states.length, 'state')],
    [neverTaken(report).length, l10n.count(neverTaken(report).length, 'transition')],
    [guards.length, l10n.count(guards.length, 'guard')],
    [messages.size, l10n.count(messages.size, 'message')],
    [report.vacuity.unseenObservations.length, l10n.count(report.vacuity.unseenObservations.length, 'observation')],
  ].flatMap(([count, text]) => (count ? [text] : []))
  return counts.length > 0 ? [l10n.t('Never exercised: {0}.', counts.join(', '))] : []
}

/** A limit that was reached, with advice. */
export function limitText({ limit, cut, advice }: LimitReport): string {
  const names: Record<LimitReport['limit'], string> = {
    depth: l10n.t('The depth limit was reached'),
    states: l10n.t('The state limit was reached'),
    inFlight: l10n.t('The limit on messages in flight was reached'),
    seconds: l10n.t('The time limit was reached'),
    memory: l10n.t('The memory limit was reached'),
    disk: l10n.t('States could not be written to disk'),
    cancelled: l10n.t('The check was cancelled'),
    fingerprints: l10n.t('States were stored as fingerprints, so a state may have been missed'),
  }
  return `${names[limit]}${cut > 0 ? ` (${l10n.t('{0} not explored', l10n.count(cut, 'state'))})` : ''}. ${advice}`
}

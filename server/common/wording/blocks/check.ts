/** The verdicts of a check, and why some are unknown. */

import { outcomeOf } from '../../report/outcome.js'
import type { CheckReport, FunctionReport, LimitReport, PropertyReport } from '../../report/report.js'
import { bytes, capital } from '../../util/amounts.js'
import { l10n } from '../../util/l10n.js'
import { deviationNotes } from '../established.js'
import { estimateText, growthRemedyText, growthText } from '../estimate.js'
import { toneIn } from '../exercise.js'
import { fixLead, shownFixes } from '../fixes.js'
import { expectationText, headlineOf, holdsWithAnyMessages, notesBesideName, toneOf, verdictText } from '../headline.js'
import { reportAbout, type UnknownSummary } from '../unknown/summary.js'
import { type Block, type Line, line, muted, type Some, section, type Terms } from './block.js'

/** Notes to the heading of a check in which everything holds. */
export function holdingNotes(report: CheckReport): Some<string> {
  const { complete, reductions, distinct } = report.statistics
  return [
    report.protocol,
    complete && (reductions?.proofs ? l10n.t('proved from facts about single nodes') : l10n.count(distinct, 'state')),
    ...notesBesideName(report),
    holdsWithAnyMessages(report) && anyMessagesNote(report),
  ]
}

/** Another bound may limit the retries. */
const anyMessagesNote = ({ bounds }: CheckReport): string =>
  bounds?.length ? l10n.t('with any number of messages') : l10n.t('with any number of retries and messages in flight')

/** @param textOf the part of a property's text that the output does not show elsewhere */
export const verdicts = (report: CheckReport, textOf: (property: PropertyReport, name: string) => string): Block => ({
  type: 'verdicts',
  verdictWidth: 'violated'.length,
  rows: Object.entries<PropertyReport>(report.properties).map(([name, property]) => ({
    ...property,
    name,
    tone: toneIn(report, toneOf(property)),
    verdict: verdictText(outcomeOf(property)),
    expectation: outcomeOf(property) === 'holds' && property.asExpected ? '' : expectationText(property),
    text: textOf(property, name),
    trace: property.trace && { key: name, label: traceNameOf(property) },
  })),
})

export const traceNameOf = ({ kind, verdict }: PropertyReport): string =>
  verdict === 'violated' ? l10n.t('counterexample') : l10n.t(kind === 'run' ? 'trace' : 'witness')

/** With `report`, a title names the properties. */
export const whyUnknown = (summary: UnknownSummary, report?: CheckReport): Block =>
  section('unknown', [{ type: 'terms', terms: termsOf(summary) }], report && titleOf(summary, report))

export const titleOf = ({ names }: UnknownSummary, report: CheckReport): string =>
  headlineOf(reportAbout(report, names)).text

/** The evidence, the main cause, and the next step. */
export const termsOf = (summary: UnknownSummary): Terms['terms'] => [
  ...evidenceTerms(summary),
  { label: l10n.t('Cause'), text: summary.cause, link: summary.link },
  { label: l10n.t('Next'), text: summary.step },
  summary.trial && { label: l10n.t('Tried'), text: summary.trial },
]

export const evidenceTerms = ({ evidence }: UnknownSummary): Terms['terms'] =>
  evidence.map((text, index) => ({ label: index === 0 ? l10n.t('So far') : '', labelAt: 'nowhere', text }))

/** What has become of the old counterexamples of some properties. */
export const fixLines = (report: CheckReport, names: readonly string[]): Line[] =>
  shownFixes({ ...report, fixes: report.fixes?.filter(({ property }) => names.includes(property)) }).map((fix) =>
    line(`${fixLead(fix, report)} ${fix.text}`),
  )

/** An unbounded value is named first, because raising a limit cannot fix it. */
export function reachedLimits(report: CheckReport): Block {
  const { limits, estimate, growing } = report
  return section('limits', [
    growing && line(`${capital(growthText(growing))}. ${growthRemedyText(growing) ?? ''}`.trim(), { link: growing }),
    // While anything grows, the queue says nothing of the states that remain.
    ...limits.map((limit) => limitText(growing ? { ...limit, cut: 0 } : limit)).map((text) => text && line(text)),
    estimate && line(`${capital(estimateText(estimate))}.`),
    ...deviationNotes(report).map(muted),
  ])
}

/** A limit that was reached, with advice. */
export const limitText = (limit: LimitReport): string =>
  limit.limit === 'cancelled' && limit.cut === 0 ? limit.advice : `${reachedText(limit)}. ${limit.advice}`.trim()

function reachedText({ limit, value, cut }: LimitReport): string {
  if (limit === 'fingerprints') {
    const since = value === undefined ? '' : l10n.t(' once {0} of memory were full', bytes(value))
    return l10n.t('States were stored as fingerprints{0}, so a state may have been missed', since)
  }
  const left = l10n.t('{0} not explored', l10n.count(cut, 'state'))
  if (limit === 'cancelled') return left
  if (limit === 'disk') return l10n.t('Out of disk space: {0}', left)
  const rest = cut > 0 ? `: ${left}` : ''
  if (value === undefined) return l10n.t('The limit on {0} was reached', `\`${limit}\``) + rest
  const amounts: Record<typeof limit, string> = {
    depth: l10n.count(value, 'level'),
    states: l10n.count(value, 'state'),
    inFlight: l10n.count(value, 'message'),
    seconds: `${value} s`,
    memory: bytes(value),
  }
  return l10n.t('The limit of {0} was reached', amounts[limit]) + rest
}

/** The results of handlers and services, and their code that never ran. */
export const whatRan = ({ functions = [] }: CheckReport): Line[] =>
  functions.flatMap((each) => [
    ...resultTexts(each).map((text) => line(text)),
    ...each.neverRan.map(({ place, isPartial, starts: [at] }) => {
      const text = l10n.t(isPartial ? 'a part of {0} never ran' : '{0} never ran', place)
      return line(`${each.role}: ${text}`, { link: { place, at } })
    }),
  ])

/** How the runs of a handler have ended, with the values in backticks. */
function resultTexts({ role, returned, threw }: FunctionReport): string[] {
  const isOne = returned.length + threw.length === 1
  const [values, errors] = [returned, threw].map((texts) => texts.map((text) => `\`${text}\``).join(', '))
  if (isOne && values) return [l10n.t('{0}: every run returned {1}', role, values)]
  if (isOne) return [l10n.t('{0}: every run threw {1}', role, errors)]
  return [
    values && l10n.t('{0}: runs returned {1}', role, values),
    errors && l10n.t('{0}: runs threw {1}', role, errors),
  ].filter(Boolean)
}

/** `check_protocol`: can a protocol go wrong, and why? */

import { outcomeOf } from '../../../common/report/outcome.js'
import type { PropertyReport } from '../../../common/report/report.js'
import { plural } from '../../../common/util/amounts.js'
import { growthText } from '../../../common/wording/estimate.js'
import { scopeOfHolding } from '../../../common/wording/headline.js'
import { argumentText, proofReasonText, provedIn } from '../../../common/wording/proofs.js'
import { scopeNotes } from '../../../common/wording/scope.js'
import { neverTaken } from '../../../common/wording/transitions.js'
import { linesOf, unknownSummaries } from '../../../common/wording/unknown/summary.js'
import type { CheckResult } from '../../../frontends/terminal/result.js'
import { type Call, runCells } from '../call.js'
import { notebookFor } from '../notebooks.js'
import { checkingCells, withOwnCell, withoutOtherRuns } from '../protocols.js'
import type { ToolInputs } from '../tools.js'

/** Maximum number of violated properties whose steps are shown. */
const maxShown = 3
/** With more checks than this, each check that went as expected is summarised in one line. */
const maxDetailed = 2
/** Advice for a protocol without properties. */
const noProperties =
  'The protocol has no properties, so nothing was judged. Say in `cell` what must be true: await check(NAME.with({ properties: ({ always }) => ({ "no job is lost": always(({ queue: [queue] }) => ...) }) }))'
/** Maximum number of unused parts of a protocol, such as states and messages, that an answer lists. */
const maxUnused = 6

export async function checkProtocol(input: ToolInputs['check_protocol'], call: Call): Promise<object> {
  const given = notebookFor(input, call.workspace)
  const { notebook, asked } = input.cell
    ? withoutOtherRuns(withOwnCell(given, input.cell))
    : checkingCells(given, input.protocol, call.options.parts)
  const { result, stopped, errors } = await runCells(call, notebook, asked, { seconds: input.seconds, types: true })
  const describe = call.traces.describing(notebook, call.options.parts)
  const isDetailed = ({ asExpected }: CheckResult) => !asExpected || result.checks.length <= maxDetailed
  const detailed = result.checks.filter(isDetailed)
  const others = result.checks.filter((report) => !isDetailed(report)).map(briefly)
  let shown = 0
  const checks = detailed.map((report) => {
    const violated = violatedIn(report).map(([property, { trace, text, expected }]) => {
      const { line, protocol } = report
      const { steps, ...violation } = describe({ line, protocol, property, text, ...(trace && { trace }) })
      const isExpected = expected === 'violated' && { expected: true }
      return { ...violation, ...isExpected, ...(steps && shown++ < maxShown && { steps }) }
    })
    return { protocol: report.protocol, ...(violated.length > 0 && { violated }), ...detailsOf(report) }
  })
  const frontiers = result.frontiers.map(({ protocol, properties }) => ({
    protocol,
    breaks: Object.entries<{ readonly text: string }>(properties).map(([property, { text }]) => `${property}: ${text}`),
  }))
  return {
    file: notebook.name,
    result: [resultText(result.checks, errors !== undefined), stopped].filter(Boolean).join(' '),
    ...(errors && { errors }),
    ...(checks.length > 0 && { checks }),
    ...(others.length > 0 && { asExpected: others, more: 'For details, ask again with one `protocol`.' }),
    ...(frontiers.length > 0 && { frontiers }),
  }
}

const propertiesOf = ({ properties }: CheckResult): [string, PropertyReport][] => Object.entries(properties)

const violatedIn = (report: CheckResult): [string, PropertyReport][] =>
  propertiesOf(report).filter(([, { verdict }]) => verdict === 'violated')

/** One-line summary of a check: `Call once: 2 true; violated on purpose: nobody pays twice`. */
function briefly(report: CheckResult): string {
  const violated = violatedIn(report).map(([property]) => property)
  const count = (wanted: string) => propertiesOf(report).filter(([, each]) => outcomeOf(each) === wanted).length
  const parts = [
    ...(count('holds') > 0 ? [[`${count('holds')} true`, ...scopeNotes(scopeOfHolding(report))].join(', ')] : []),
    ...['vacuous', 'unknown'].flatMap((outcome) => (count(outcome) > 0 ? `${count(outcome)} ${outcome}` : [])),
    ...(violated.length > 0 ? [`violated on purpose: ${violated.join(', ')}`] : []),
  ]
  return `${report.protocol}: ${parts.join('; ') || 'no properties'}`
}

/** The details of a check for an answer, except its violated properties. */
function detailsOf(report: CheckResult): object {
  const { assumptions, statistics, limits, growing, warnings } = report
  const properties = propertiesOf(report)
  const summaries = unknownSummaries(report)
  const unknown = properties.flatMap(([property, { verdict, text }]) => {
    const summary = summaries.find(({ names }) => names.includes(property))
    if (summary) {
      const lines = linesOf(summary)
      const at = lines.indexOf(summary.step)
      return { property, why: lines.slice(0, at).join(' '), next: lines.slice(at).join(' ') }
    }
    return verdict === 'unknown' ? { property, why: text } : []
  })
  const holds = properties.flatMap(([property, each]) => (outcomeOf(each) === 'holds' ? [property] : []))
  const vacuous = properties.flatMap(([property, each]) =>
    outcomeOf(each) === 'vacuous' ? { property, why: scopeNotes(each).join('; ') } : [],
  )
  const unexpected = properties.flatMap(([property, each]) =>
    each.asExpected || !each.expected
      ? []
      : [`${property}: ${outcomeOf(each)}; the notebook expects: ${each.expected}`],
  )
  const proved = provedIn(report).map(([name, property]) => ({
    property: name,
    why: [argumentText(property), ...property.proof.reasons.map(proofReasonText)],
  }))
  const unused = unusedParts(report)
  return {
    ...(unexpected.length > 0 && { unexpected }),
    ...(unknown.length > 0 && { unknown }),
    ...(vacuous.length > 0 && { vacuous }),
    ...(holds.length > 0 && { holds }),
    ...(report.bounds && { bounds: report.bounds }),
    ...(proved.length > 0 && { proved }),
    ...(properties.length === 0 && { note: noProperties }),
    assuming: assumptions.join(', '),
    ...(warnings && { warnings }),
    // A proof covers far more states than were visited.
    ...(proved.length === 0 && { states: statistics.distinct }),
    ...(limits.length > 0 && { limits: limits.map(({ advice }) => advice) }),
    ...(growing && { growing: growthText(growing) }),
    ...(unused.length > 0 && { neverHappened: unused }),
  }
}

function resultText(checks: readonly CheckResult[], hasErrors: boolean): string {
  const all = checks.flatMap(propertiesOf)
  const count = (wanted: string) => all.filter(([, each]) => outcomeOf(each) === wanted).length
  const verdicts = (['violated', 'unknown', 'vacuous', 'holds'] as const).flatMap((verdict) =>
    count(verdict) > 0 ? [`${count(verdict)} ${verdict === 'holds' ? 'true' : verdict}`] : [],
  )
  const errors = hasErrors ? ' There are errors.' : ''
  if (all.length === 0) return `No property was judged.${errors}`
  const isExpected = count('violated') > 0 && checks.every(({ asExpected }) => asExpected)
  return `${plural(all.length, 'property')}: ${verdicts.join(', ')}${isExpected ? ', as the notebook expects' : ''}.${errors}`
}

/** Parts that no run used. Often they show a mistake in the protocol. */
function unusedParts(report: CheckResult): string[] {
  if (!report.statistics.complete) return []
  const { states, unsentMessages, undeliveredMessages, unhandledMessages, antecedents } = report.vacuity
  const parts = [
    ...states.map((name) => `state ${name}`),
    ...neverTaken(report),
    ...unsentMessages.map((name) => `${name} is never sent`),
    ...undeliveredMessages.map((name) => `${name} is never delivered`),
    ...unhandledMessages.map((name) => `${name} is never handled`),
    ...antecedents.map((name) => `${name} is never true`),
  ]
  const more = parts.length - maxUnused
  return [...parts.slice(0, maxUnused), ...(more > 0 ? [`and ${more} more`] : [])]
}

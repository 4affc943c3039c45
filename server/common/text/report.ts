/** A check's report as text. */

import { rankedTexts } from '../wire/assumptions.js'
import { estimateText, growthRemedyText, growthText } from '../wire/estimate.js'
import { huntLines } from '../wire/hunt.js'
import { factorText, measuredText, partText, remedyText } from '../wire/largeParts.js'
import type { CheckReport, LimitReport, PropertyReport, ReductionReport, StorageReport } from '../wire/report.js'
import { scopeNotes } from '../wire/scope.js'
import { bytes, capital, duration, listed, number, plural, rounded } from '../wire/text/amounts.js'
import { mishapNotes } from '../wire/text/established.js'
import { acceptable, entryText } from '../wire/text/exceptions.js'
import { headlineOf, scopeOfHolding, toneOf } from '../wire/text/headline.js'
import { argumentText, type ProvedProperty, proofReasonText, provedIn } from '../wire/text/proofs.js'
import { resultTexts } from '../wire/text/results.js'
import { neverTaken } from '../wire/text/transitions.js'
import { linesOf, reportAbout, type UnknownSummary, unknownSummaries } from '../wire/text/unknown/summary.js'
import { verdictText } from '../wire/trace/reason.js'
import type { Trace } from '../wire/trace/trace.js'
import { columnsOf, toLeft } from './columns.js'
import { blocksText, indentAfter, type Layout, marks, plainLayout, wrap } from './style.js'
import { indent, traceTextBelowVerdict } from './trace.js'

/**
 * Verdicts, statistics, limits and what was never reached; then the traces. The text does not end with a line break.
 */
export function reportText(report: CheckReport, layout: Layout = plainLayout): string {
  const { style, width } = layout
  const properties: [string, PropertyReport][] = Object.entries(report.properties)
  const dim = (text: string) => wrap(text, width, '  ', '    ').map(style.dim)
  const assumptions = rankedTexts(report)
  const traceLines = (trace: Trace) => indent(traceTextBelowVerdict(trace, { style, width: width - 2 }))
  const blocks = [
    [...headline(report, layout), ...(assumptions.length > 0 ? dim(`assuming ${assumptions.join(', ')}`) : [])],
    properties.length > 0 ? verdictLines(properties, layout) : ['  No properties were declared.'],
    ...unknownSummaries(report).map((summary) => [
      ...wrap(headlineOf(reportAbout(report, summary.names)).text, width, '  ').map(style.bold),
      ...summaryLines(summary, layout),
    ]),
    warningLines(report, layout),
    [...dim(statistics(report)), ...cutLines(report, layout)],
    mishapNotes(report).flatMap(dim),
    report.statistics.hunt ? huntLines(report.statistics.hunt).flatMap(dim) : [],
    [...functionLines(report), ...vacuityLines(report)].flatMap(dim),
    ...provedIn(report).map(([name, property]) => proofLines(name, property, layout)),
    ...properties.flatMap(([name, property]) => [
      property.trace ? [...traceLines(property.trace), ...otherRunLines(property, layout, traceLines)] : [],
      acceptLines(name, property, layout),
    ]),
    ...(report.beyondBound ?? []).map((trace) => ['  Beyond the bound:', ...traceLines(trace)]),
    ...(report.suspicions ?? []).map((trace) => ['  Possibly stuck:', ...traceLines(trace)]),
  ]
  return blocksText(blocks, style)
}

/** The runs after a property's first one, each with its reason. */
export const otherRunLines = (
  { otherTraces = [] }: PropertyReport,
  { width }: Layout,
  draw: (trace: Trace) => string[],
): string[] =>
  otherTraces.flatMap((trace, index) => [
    '',
    ...wrap(`Run ${index + 2} of ${otherTraces.length + 1}: ${verdictText({ text: trace.text, trace })}`, width, '  '),
    ...draw(trace),
  ])

/** How to accept the findings. The entries are code to copy, so they are not wrapped. */
export function acceptLines(name: string, property: PropertyReport, { style, width }: Layout): string[] {
  const entries = acceptable(property)
  if (entries.length === 0) return []
  const lead = `If ${entries.length === 1 ? 'this is harmless, add this' : 'one of these is harmless, add its'} line to \`except\` of “${name}”:`
  return [...wrap(lead, width, '  ').map(style.dim), ...entries.map((entry) => `    ${entryText(entry)},`)]
}

/** How far the search got, the main cause, and the next step. */
export const summaryLines = (summary: UnknownSummary, { width }: Layout): string[] =>
  linesOf({
    ...summary,
    cause: `Cause: ${summary.cause}`,
    step: `Next: ${summary.step}`,
    trial: summary.trial && `Tried: ${summary.trial}`,
  }).flatMap((line) => wrap(line, width, '  ', '    '))

/** The limits that ended the search, the work that remains, and what makes the state space large. */
const cutLines = (report: CheckReport, { width }: Layout): string[] => [
  ...report.limits.flatMap((limit) => wrap(limitLine(limit), width, '  ', '    ')),
  ...(report.estimate ? wrap(estimateText(report.estimate), width, '  ', '    ') : []),
  ...largePartsLines(report, width),
]

const proofLines = (name: string, property: ProvedProperty, { style, width }: Layout): string[] => [
  ...wrap(`Why “${name}” holds`, width, '  ').map(style.bold),
  ...wrap(argumentText(property), width, '  '),
  ...property.proof.reasons.flatMap((reason) => wrap(proofReasonText(reason), width, '  - ', '    ')),
]

function headline(report: CheckReport, { style, width }: Layout): string[] {
  const { protocol, verdict, asExpected } = report
  const scope = scopeOfHolding(report)
  const word = asExpected && verdict !== 'holds' ? `${verdict}, as expected` : verdict
  const isOpen = asExpected ? scope.mayBeVacuous : verdict === 'unknown'
  const colour = isOpen ? style.open : asExpected ? style.good : style.bad
  const notes = verdict === 'holds' ? scopeNotes(scope).join(' · ') : ''
  const margin = `${protocol}: ${word} · `
  const line = `${style.bold(protocol)}: ${colour(word)}`
  if (!notes) return [line]
  const [first, ...rest] = wrap(notes, width, margin, '  ')
  return [`${line} · ${first.slice(margin.length)}`, ...rest]
}

function verdictLines(properties: readonly [string, PropertyReport][], { style, width }: Layout): string[] {
  const nameWidth = Math.max(...properties.map(([name]) => columnsOf(name)))
  return properties.flatMap(([name, property]) => {
    const { verdict, asExpected } = property
    const tone = toneOf(property)
    const colour = asExpected && tone !== 'good' ? style.bold : style[tone]
    const judged = `${marks[tone]} ${verdict.padEnd(8)}`
    const margin = `  ${judged}  ${toLeft(name, nameWidth)}  `
    const [first = '', ...rest] = wrap(
      `${remark(property)}${verdictText(property)}`,
      width,
      margin,
      indentAfter(margin, width),
    )
    return [first.replace(judged, () => colour(judged)), ...rest]
  })
}

function remark({ expected, asExpected }: PropertyReport): string {
  if (!expected) return ''
  if (!asExpected) return `Expected: ${expected}. `
  return expected === 'holds' ? '' : 'As expected. '
}

function statistics({ statistics: found }: CheckReport): string {
  const states = found.reductions?.symmetry
    ? orbits(found.distinct, found.reductions)
    : plural(found.distinct, 'distinct state')
  return [
    // Omit the counts if the search stopped at its first state.
    ...(found.distinct > 1 || found.complete
      ? [states, plural(found.generated, 'step'), `depth ${number(found.depth)}`]
      : []),
    duration(found.seconds),
    bytes(found.memoryBytes),
    ...storageNotes(found.storage),
    ...reductionNotes(found.reductions),
    ...(found.outside > 0 ? [`${number(found.outside)} beyond ${listed(found.bounds ?? ['`within`'])}`] : []),
  ].join(', ')
}

function storageNotes(found: StorageReport | undefined): string[] {
  if (!found) return []
  const { bits, bytesPerState, diskBytes, missProbability } = found
  return [
    `fingerprints of ${bits} bits (${rounded(bytesPerState, 3)} bytes per state; a state is missed with probability ${rounded(missProbability, 2)})`,
    ...(diskBytes > 0 ? [`${bytes(diskBytes)} on disk`] : []),
  ]
}

function orbits(distinct: number, { symmetry }: ReductionReport): string {
  const { roles, renamings } = symmetry!
  return `${number(distinct)} orbits of states (symmetry of ${roles.join(', ')}: ${number(renamings)} renamings)`
}

const reductionNotes = (found: ReductionReport | undefined): string[] => [
  ...(found?.messageSets ? ['only the largest sets of messages were kept'] : []),
  ...(found?.macroSteps ? ['macro steps skipped what no property can notice'] : []),
  ...(found?.proofs ? [`proofs from ${plural(found.proofs.localStates, 'local state')} spared the other states`] : []),
  ...(found?.partialOrder ? [partialOrder(found.partialOrder)] : []),
  ...(found?.full
    ? [
        `without reductions ${number(found.full.distinct)} states, ${number(found.full.generated)} steps, the same verdicts`,
      ]
    : []),
  ...(found?.fullAbove ? [`the search without reductions was stopped at ${number(found.fullAbove)} states`] : []),
  ...(found?.refused ?? []).map((why) => why.replace(/\.$/, '')),
]

function partialOrder({ reduced, distinct, generated }: NonNullable<ReductionReport['partialOrder']>): string {
  const where = `partial order: only some nodes acted first in ${plural(reduced, 'state')}`
  if (distinct === undefined) return `${where}, so this report cannot list parts that were never used`
  return `${where}, which left ${number(distinct)} states, ${number(generated ?? 0)} steps`
}

export const warningLines = ({ warnings = [] }: Pick<CheckReport, 'warnings'>, { style, width }: Layout): string[] =>
  warnings.flatMap((warning) => wrap(`Warning: ${warning}`, width, '  ', '    ').map(style.open))

/** Describes a limit that was reached, with advice. */
export function limitLine({ limit, value, cut, advice }: LimitReport): string {
  if (limit === 'fingerprints') {
    const since = value === undefined ? '' : ` once ${bytes(value)} of memory were full`
    return `states were stored as fingerprints${since}, so a state may have been missed. ${advice}`
  }
  if (limit === 'cancelled') return `${capital(plural(cut, 'state'))} not explored. ${advice}`.trim()
  if (limit === 'disk') return `out of disk space: ${plural(cut, 'state')} not explored. ${advice}`
  const units: Record<typeof limit, string> = {
    depth: plural(value ?? 0, 'level'),
    states: plural(value ?? 0, 'state'),
    inFlight: plural(value ?? 0, 'message'),
    seconds: `${value} s`,
    memory: bytes(value ?? 0),
  }
  const bound = value === undefined ? `on \`${limit}\`` : `of ${units[limit]}`
  return `The limit ${bound} was reached${cut > 0 ? `: ${plural(cut, 'state')} not explored` : ''}. ${advice}`
}

/** The value that grows without bound, then the parts that multiply the states, each with what to do about it. */
function largePartsLines({ growing, large, statistics }: CheckReport, width: number): string[] {
  const growth = growing
    ? wrap([`${capital(growthText(growing))}.`, growthRemedyText(growing) ?? ''].join(' ').trim(), width, '  ', '    ')
    : []
  if (!large) return growth
  const factorWidth = Math.max(...large.parts.map((part) => columnsOf(factorText(part))))
  return [
    ...growth,
    ...wrap(`What inflates the state space, ${measuredText(large, statistics.distinct)}:`, width, '  ', '    '),
    ...large.parts.flatMap((part) => {
      const margin = `    ${toLeft(factorText(part), factorWidth)}  `
      return wrap(`${partText(part)}. ${remedyText(part)}`.trim(), width, margin, indentAfter(margin, width))
    }),
  ]
}

/** `on leave (queue)` for `queue: on leave`, because a list of names with colons is hard to read. */
const roleLast = (name: string): string => name.replace(/^([^:]*): (.*)$/s, '$2 ($1)')

const functionLines = ({ functions = [] }: CheckReport): string[] =>
  functions.flatMap((each) => [
    ...resultTexts(each).map((text) => text.replaceAll('`', '')),
    ...each.neverRan.map(({ place, isPartial }) => `${each.role}: ${isPartial ? 'a part of ' : ''}${place} never ran`),
  ])

function vacuityLines(report: CheckReport): string[] {
  const { vacuity, statistics } = report
  const { complete, outside } = statistics
  const { states, guards, unhandledMessages, unsentMessages, unseenObservations } = vacuity
  const { antecedents, undeliveredMessages, unreceivedMessages } = vacuity
  const line = (title: string, names: readonly string[]) => (names.length > 0 ? [`${title}: ${names.join(', ')}`] : [])
  const lines = [
    ...line('conditions that were never true', antecedents),
    ...line('states never entered', states.map(roleLast)),
    ...line('transitions never taken', neverTaken(report).map(roleLast)),
    ...line(
      'guards that were never true',
      guards.map((name) => roleLast(name).replace(/^(.*) \(/s, '"$1" (')),
    ),
    ...line('guards that were never false', (vacuity.neverFalse ?? []).map(roleLast)),
    ...line('messages sent but never handled', unhandledMessages),
    ...line('messages sent but never delivered', undeliveredMessages),
    ...line('messages that a role handles but never received', unreceivedMessages),
    ...line('messages handled but never sent', unsentMessages),
    ...line('observations expected but never made', unseenObservations),
  ]
  if (lines.length === 0 || (complete && outside === 0)) return lines
  return [`${partSearched(report)}:`, ...lines]
}

/** Describes the explored part of an incomplete or bounded search. */
function partSearched({ verdict, statistics, limits }: CheckReport): string {
  if (statistics.complete) return 'Within the declared bound'
  const isFound = verdict === 'violated' && limits.length === 0
  return isFound ? 'Up to the counterexample, where the search ended' : 'Up to where the search ended'
}

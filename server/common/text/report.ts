/** A check's report as text. */

import { outcomeOf } from '../report/outcome.js'
import type { CheckReport, PropertyReport } from '../report/report.js'
import type { Trace } from '../report/trace/trace.js'
import { rankedTexts } from '../wording/assumptions.js'
import { line, muted, section } from '../wording/blocks/block.js'
import { fixLines, reachedLimits, verdicts, whatRan, whyUnknown } from '../wording/blocks/check.js'
import { stateSpace } from '../wording/blocks/stateSpace.js'
import { acceptable, entryText } from '../wording/exceptions.js'
import { notesBesideName, scopeOfHolding } from '../wording/headline.js'
import { argumentText, type ProvedProperty, proofReasonText, provedIn } from '../wording/proofs.js'
import { verdictText } from '../wording/trace/reason.js'
import { unknownSummaries } from '../wording/unknown/summary.js'
import { assuming, draw, warningLines } from './blocks.js'
import { blocksText, type Layout, plainLayout, wrap } from './style.js'
import { indent, traceTextBelowVerdict } from './trace.js'

/**
 * Verdicts, statistics, limits and what was never reached; then the traces. The text does not end with a line break.
 */
export function reportText(report: CheckReport, layout: Layout = plainLayout): string {
  const { style } = layout
  const properties: [string, PropertyReport][] = Object.entries(report.properties)
  const traceLines = (trace: Trace) => printedAbove(trace, layout) ?? traceLinesOf(trace, layout)
  const blocks = [
    [...headline(report, layout), ...draw([assuming(rankedTexts(report))], layout)],
    draw([properties.length > 0 ? verdicts(report, verdictText) : line('No properties were declared.')], layout),
    draw([section('fixes', fixLines(report, Object.keys(report.properties)))], layout),
    ...unknownSummaries(report).map((summary) => draw([whyUnknown(summary, report)], layout)),
    warningLines(report, layout),
    ...[reachedLimits(report), ...stateSpace(report)].map((block) => draw([block], layout)),
    draw(
      whatRan(report).map(({ text }) => muted(text.replaceAll('`', ''))),
      layout,
    ),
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

export const traceLinesOf = (trace: Trace, { style, width }: Layout): string[] =>
  indent(traceTextBelowVerdict(trace, { style, width: width - 2 }))

/** @returns `undefined` if the trace has yet to be drawn */
export function printedAbove(trace: Trace, { style, width, isPrinted, drawnAt }: Layout): string[] | undefined {
  const place = drawnAt?.(trace)
  const where = isPrinted?.(trace) ? 'is printed above' : place && `has the same steps as the one at ${place}`
  return where ? wrap(`The counterexample of “${trace.property}” ${where}.`, width, '  ').map(style.dim) : undefined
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

const proofLines = (name: string, property: ProvedProperty, { style, width }: Layout): string[] => [
  ...wrap(`Why “${name}” holds`, width, '  ').map(style.bold),
  ...wrap(argumentText(property), width, '  '),
  ...property.proof.reasons.flatMap((reason) => wrap(proofReasonText(reason), width, '  - ', '    ')),
]

function headline(report: CheckReport, { style, width }: Layout): string[] {
  const { protocol, verdict, asExpected } = report
  const scope = scopeOfHolding(report)
  const outcome = outcomeOf({ verdict, ...scope })
  const word = asExpected && outcome !== 'holds' ? `${outcome}, as expected` : outcome
  const isOpen = outcome === 'vacuous' || (!asExpected && outcome === 'unknown')
  const wrong = report.inExercise ? style.bold : style.bad
  const colour = isOpen ? style.open : asExpected ? style.good : wrong
  const notes = verdict === 'holds' ? notesBesideName(report).join(' · ') : ''
  const margin = `${protocol}: ${word} · `
  const verdictLine = `${style.bold(protocol)}: ${colour(word)}`
  if (!notes) return [verdictLine]
  const [first, ...rest] = wrap(notes, width, margin, '  ')
  return [`${verdictLine} · ${first.slice(margin.length)}`, ...rest]
}

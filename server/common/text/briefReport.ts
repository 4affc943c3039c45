/** A check's report as the editor first shows it: the verdict, its reason, and the diagram. */

import type { CheckReport, PropertyReport } from '../report/report.js'
import type { Trace } from '../report/trace/trace.js'
import { foundAssumptions } from '../wording/assumptions.js'
import { type Heading, type Some, section } from '../wording/blocks/block.js'
import { fixLines, holdingNotes, whyUnknown } from '../wording/blocks/check.js'
import { headingIn } from '../wording/exercise.js'
import {
  byUrgency,
  expectationNote,
  headlineOf,
  notesBesideName,
  othersHold,
  scopeOfHolding,
  toneOf,
} from '../wording/headline.js'
import { scopeNotes } from '../wording/scope.js'
import { briefAssumptions, warningsOf } from '../wording/smallPrint.js'
import { distanceText, reasonOf, verdictText } from '../wording/trace/reason.js'
import { reportAbout, type UnknownSummary, unknownSummaries } from '../wording/unknown/summary.js'
import { draw, warningLines } from './blocks.js'
import { acceptLines, otherRunLines, printedAbove, reportText } from './report.js'
import { blocksText, type Layout, wrap } from './style.js'
import { runLines } from './trace.js'

/** The text does not end with a line break. */
export function briefReportText(report: CheckReport, layout: Layout): string {
  const { properties, protocol, statistics } = report
  const { tone, text } = headlineOf(report)
  // Nothing was judged, so the run itself is the result.
  if (!tone) return reportText(report, layout)
  const all = byUrgency(properties)
  const findings = all.filter((name) => toneOf(properties[name]) !== 'good')
  const good = all.filter((name) => !findings.includes(name))
  const holding = good.length
  const summaries = unknownSummaries(report)
  const blocks = findings.flatMap((name, index) => {
    const summary = summaries.find(({ names }) => names.includes(name))
    // Properties that are unknown for the same cause share their lines.
    if (summary && summary.names[0] !== name) return []
    const notes =
      index === 0
        ? [protocol, holding > 0 && othersHold(holding), ...notesBesideName(report, [name, ...good])]
        : scopeNotes(scopeOfHolding(report, [name]))
    return [findingLines(report, name, summary, notes, layout)]
  })
  if (findings.length === 0) {
    // Without a complete search, as for a log, only the verdict's sentence says how much was checked.
    const extent = !statistics.complete && all.length > 0 ? wrap(properties[all[0]].text, layout.width, '  ') : []
    const headingOf = (text: string) => draw([{ type: 'heading', tone, text, notes: holdingNotes(report) }], layout)
    const isTooLong = all.length === 2 && headingOf(text).length > 1
    blocks.push([
      ...headingOf(isTooLong ? 'Both properties hold' : text),
      ...draw([section('fixes', fixLines(report, all))], layout),
      ...extent,
      ...summaries.flatMap((each) => draw([whyUnknown(each)], layout)),
    ])
  }
  const isShown = findings.some((name) => properties[name].trace)
  // The lines of the verdicts have named these conditions.
  const warnings = warningsOf({ ...report, vacuity: { ...report.vacuity, antecedents: [] } })
  const smallPrint = [...(isShown ? [] : assumptionLines(report, layout)), ...warningLines({ warnings }, layout)]
  if (isShown) blocks.push(smallPrint)
  else blocks.at(-1)?.push(...smallPrint)
  const beyond = (report.beyondBound ?? []).map((trace) => [
    ...wrap(`“${trace.property}” beyond the bound: ${reasonOf(trace)}`, layout.width, '  '),
    ...indentedRun(trace, layout),
  ])
  const suspected = (report.suspicions ?? [])
    .filter((trace) => !layout.isPrinted?.(trace))
    .map((trace) => [
      ...wrap(`“${trace.property}” may be stuck in this run:`, layout.width, '  '),
      ...indentedRun(trace, layout),
    ])
  return blocksText([...blocks, ...beyond, ...suspected], layout.style)
}

/** A property that is violated, unknown, or not as expected. */
function findingLines(
  report: CheckReport,
  name: string,
  summary: UnknownSummary | undefined,
  notes: Some<string>,
  layout: Layout,
): string[] {
  const property = report.properties[name]
  const { asExpected, trace } = property
  const tone = toneOf(property)
  const { text } = headlineOf(reportAbout(report, summary?.names ?? [name]))
  const heading: Heading = { type: 'heading', tone, asExpected, text, notes: [expectationNote(property), ...notes] }
  const accepting = acceptLines(name, property, layout)
  return [
    ...draw([headingIn(report, heading)], layout),
    ...draw([section('fixes', fixLines(report, summary?.names ?? [name]))], layout),
    ...(summary ? draw([whyUnknown(summary)], layout) : wrap(reasonText(property), layout.width, '  ')),
    ...(trace ? (printedAbove(trace, layout) ?? indentedRun(trace, layout)) : []),
    ...otherRunLines(property, layout, (other) => indentedRun(other, layout)),
    ...(trace && accepting.length > 0 ? [''] : []),
    ...accepting,
  ]
}

/** The diagram shows how many steps it takes. */
export const reasonText = ({ text, trace }: PropertyReport): string =>
  verdictText({ text: trace ? text.replace(distanceText(trace), '') : text, trace })

export const indentedRun = (trace: Trace, layout: Layout): string[] =>
  runLines(trace, { ...layout, width: layout.width - 2 }).map((line) => line && `  ${line}`)

/** Sizes, faults and bounds. If there is more to say about the code or about a limit, the line says where to read it. */
function assumptionLines(report: CheckReport, { style, width }: Layout): string[] {
  const hasMore = foundAssumptions(report).length > 0 || report.limits.length > 0
  const parts = [...briefAssumptions(report), ...(hasMore ? ['more with --verbose'] : [])]
  return parts.length > 0 ? wrap(`Assumes ${parts.join(' · ')}`, width, '  ', '    ').map(style.dim) : []
}

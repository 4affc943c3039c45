/** A verdict of a check that is still running, as text. */

import type { CheckReport, PropertyReport } from '../report/report.js'
import type { Trace } from '../report/trace/trace.js'
import { section } from '../wording/blocks/block.js'
import { evidenceTerms, fixLines } from '../wording/blocks/check.js'
import { counterexampleOf, earlyHeading, suspicionHeading } from '../wording/blocks/early.js'
import { listed } from '../wording/headline.js'
import { unknownSummaries } from '../wording/unknown/summary.js'
import { draw } from './blocks.js'
import { indentedRun, reasonText } from './briefReport.js'
import { traceLinesOf } from './report.js'
import { type Layout, plainLayout, wrap } from './style.js'

/** A counterexample is drawn as the report would draw it. The text does not end with a line break. */
export function earlyText(
  protocol: string,
  name: string,
  property: PropertyReport,
  layout: Layout = plainLayout,
): string {
  const trace = counterexampleOf(property)
  const reason = property.verdict === 'violated' && property.text ? wrap(reasonText(property), layout.width, '  ') : []
  const run = trace ? runLines(trace, layout) : []
  return [...draw([earlyHeading(protocol, name, property)], layout), ...reason, ...run].join('\n')
}

export function suspicionText(protocol: string, trace: Trace & { readonly warning: string }, layout: Layout): string {
  const heading = draw([suspicionHeading(protocol, trace)], layout)
  return [...heading, ...wrap(trace.warning, layout.width, '  '), ...runLines(trace, layout)].join('\n')
}

/** The evidence for the open properties of a running check. Signs, expectations and advice wait for the end. */
export const undecidedText = (report: CheckReport, layout: Layout): string =>
  unknownSummaries(report)
    .flatMap((summary) => {
      const text = ['No verdict yet', listed(summary.names)].filter(Boolean).join(' on ')
      const evidence = section('unknown', [{ type: 'terms', terms: evidenceTerms(summary) }])
      const fixes = section('fixes', fixLines(report, summary.names))
      return draw([{ type: 'heading', tone: undefined, text, notes: [report.protocol] }, fixes, evidence], layout)
    })
    .join('\n')

const runLines = (trace: Trace, layout: Layout): string[] =>
  layout.verbose === false ? indentedRun(trace, layout) : ['', ...traceLinesOf(trace, layout)]

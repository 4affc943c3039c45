/** `doubt_protocol`: what does a check that holds hide? */

import { type DoubtEntry, doubtSections, killsText } from '../../../common/wording/doubt.js'
import { machineIndexOf } from '../../../frontends/terminal/machineIndexOf.js'
import { placeOf } from '../../../frontends/terminal/notebookFile.js'
import { doubtingText } from '../../../frontends/terminal/run/addedCells.js'
import { type Call, runCells } from '../call.js'
import { notebookFor, placeText, withCell } from '../notebooks.js'
import { meantProtocol, namedProtocols, withoutOtherRuns } from '../protocols.js'
import type { ToolInputs } from '../tools.js'

export async function doubtProtocol(input: ToolInputs['doubt_protocol'], call: Call): Promise<object> {
  const given = notebookFor(input, call.workspace)
  const { parts } = call.options
  const { constant } = meantProtocol(namedProtocols(machineIndexOf(given.cells, parts), given), input.protocol)
  const { notebook, asked } = withoutOtherRuns(withCell(given, doubtingText(constant, input)))
  const { result, stopped, errors } = await runCells(call, notebook, asked, input)
  const about = { file: notebook.name, ...(stopped && { stopped }), ...(errors && { errors }) }
  const report = result.doubts?.find(({ line }) => line > notebook.lines)
  if (!report) return about
  const { line, protocol, warnings } = report
  const describe = call.traces.describing(notebook, parts)
  const entryText = ({ name, text, at, trace }: DoubtEntry) => {
    const place = at ? ` (${placeText(notebook, placeOf(at, notebook.path, notebook.cells))})` : ''
    const run = trace ? ` Trace: ${describe({ line, protocol, property: trace.property, text, trace }).trace}` : ''
    return `${name}${place}: ${text}${run}`
  }
  const varied = (wanted: string) =>
    [...report.bounds, ...report.faults].flatMap(({ name, outcome }) => (outcome === wanted ? name : []))
  return {
    ...about,
    protocol,
    result: `${killsText(report)}.`,
    ...(warnings.length > 0 && { warnings }),
    findings: doubtSections(report).map(({ title, entries }) => ({ kind: title, found: entries.map(entryText) })),
    holdsWith: varied('holds'),
    undecidedWith: varied('undecided'),
  }
}

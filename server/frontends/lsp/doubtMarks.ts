/** Shows the findings of `doubt` as diagnostics, for as long as its report is about the present text. */
import { type Diagnostic, DiagnosticSeverity, type Location, uinteger } from 'vscode-languageserver/node'
import type { DoubtReport } from '../../common/report/doubt.js'
import { appendTo } from '../../common/util/collections.js'
import { type DoubtFinding, doubtFindings, isFlaw } from '../../common/wording/doubt.js'
import { reportedProtocol } from '../../runtime/language/machines/stepPlaces.js'
import type { LastReport } from './lastReports.js'
import type { Machines } from './machines.js'
import type { Server } from './server.js'

export function register({ machines, reports, publisher }: Server): void {
  const mark = (notebook: string) => {
    const found = new Map<string, Diagnostic[]>()
    for (const doubt of reports.doubtsOf(notebook).filter(({ stale }) => !stale)) {
      for (const finding of doubtFindings(doubt.report)) {
        const { kind, label, name, text, isUnexpected } = finding
        const { uri, range } = locationOf(machines, notebook, doubt, finding)
        const message = `${label} in "${doubt.report.protocol}": ${name}\n${text}`
        const severity = isUnexpected || isFlaw(kind) ? DiagnosticSeverity.Warning : DiagnosticSeverity.Information
        appendTo(found, uri, { range, message, severity, source: 'protocol', code: 'doubt' })
      }
    }
    publisher.setAll('doubt', notebook, found)
  }
  reports.onChange(mark)
  // Deleting the cell with the report makes no other cell stale.
  machines.notebooks.onChange((notebook) => {
    if (reports.doubtsOf(notebook).some(({ stale }) => stale)) mark(notebook)
  })
  machines.notebooks.onClose((notebook) => publisher.setInFiles('doubt', notebook, new Map()))
}

/** A mutant's own line; otherwise the property that breaks, the protocol, or the cell with the report. */
function locationOf(
  machines: Machines,
  notebook: string,
  { cell, report }: LastReport<DoubtReport>,
  { at, property }: DoubtFinding,
): Location {
  if (at) return restOfLine(at.uri, at.line, at.column)
  const protocol = reportedProtocol(machines.of(notebook).index, cell, report.protocol, property)
  const declared = protocol?.properties.find(({ name }) => name.name === property)
  const place = [declared?.name, protocol?.title].find((each) => each && machines.notebooks.findCell(each.source))
  return (place && machines.locationOf(place)) ?? restOfLine(cell, 0, 0)
}

const restOfLine = (uri: string, line: number, character: number): Location => ({
  uri,
  range: { start: { line, character }, end: { line, character: uinteger.MAX_VALUE } },
})

/**
 * Shows violations as diagnostics at the property, or at the variant that inherits it. Each step of the trace links to
 * its place in the source. Another diagnostic shows where an error was thrown, or where a value grows without end.
 */

import { type CodeAction, type DiagnosticRelatedInformation, DiagnosticSeverity } from 'vscode-languageserver/node'
import type { CheckReport, PropertyReport } from '../../common/report/report.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { appendTo } from '../../common/util/collections.js'
import { endlessText } from '../../common/wording/estimate.js'
import { acceptable, entryText } from '../../common/wording/exceptions.js'
import { verdictText } from '../../common/wording/trace/reason.js'
import { inAuthorsWords } from '../../runtime/execution/errors/authorsWords.js'
import { nodeAtPosition } from '../../runtime/execution/errors/cellErrors.js'
import type { CellReports } from '../../runtime/execution/lookAhead.js'
import type { LinkedCell } from '../../runtime/language/cells.js'
import { acceptingEdit } from '../../runtime/language/lint/acceptFix.js'
import { type DeclaredProtocol, inherits } from '../../runtime/language/machines/reading/declaredProtocol.js'
import { isAt, type Place } from '../../runtime/language/machines/reading/place.js'
import { reportedProtocol } from '../../runtime/language/machines/stepPlaces.js'
import { editOrReason } from './edits.js'
import type { Machines } from './machines.js'
import type { Found } from './publisher.js'
import { causesOf, failureDiagnostic, rangeAt, slipsBefore } from './runErrors.js'
import type { Contributor, Server } from './server.js'
import { locateStep } from './tracePlaces.js'

/** Diagnostics of each cell or imported file that has any, by its URI. */
export function violationsIn(
  machines: Machines,
  notebook: string,
  cells: readonly LinkedCell[],
  cellReports: readonly CellReports[],
): Map<string, Found[]> {
  const { index } = machines.of(notebook)
  const found = new Map<string, Found[]>()
  // Several checks may hit the same error.
  const addOnce = ({ uri, diagnostic }: { uri: string; diagnostic: Found }) => {
    const isSame = ({ code, range }: Found) =>
      code === diagnostic.code && range.start.line === diagnostic.range.start.line
    if (!found.get(uri)?.some(isSame)) appendTo(found, uri, diagnostic)
  }
  for (const { cell, reports, failure } of cellReports) {
    if (failure) addOnce(failureDiagnostic(cells, failure))
    for (const report of reports) {
      if (report.inExercise) continue
      const endless = endlessIn(machines, report)
      if (endless) appendTo(found, endless.cell, endless.diagnostic)
      for (const [name, property] of Object.entries<PropertyReport>(report.properties)) {
        if (property.asExpected || property.verdict !== 'violated') continue
        const protocol = reportedProtocol(index, cell, report.protocol, name)
        const thrown = thrownIn(machines, cells, protocol, property)
        if (thrown) addOnce(thrown)
        for (const trace of property.otherTraces ?? []) {
          const other = thrownIn(machines, cells, protocol, { trace, text: trace.text })
          if (other) addOnce(other)
        }
        if (thrown && machines.notebooks.findCell(thrown.uri)) continue
        const place = protocol && violationPlace(machines, protocol, name)
        const range = place && machines.rangeOf(place)
        if (!protocol || !place || !range) continue
        const variant = protocol.base ? ` in "${report.protocol}"` : ''
        const message = `"${name}" is violated${variant}: ${verdictText(property)}`
        // Several checks may find the same violation.
        const isSame = (other: Found) => other.message === message && other.range.start.line === range.start.line
        if (found.get(place.source)?.some(isSame)) continue
        const at = { uri: place.source, line: range.start.line, column: range.start.character }
        appendTo(found, place.source, {
          range,
          message,
          severity: DiagnosticSeverity.Warning,
          source: 'protocol',
          code: 'violated',
          followsFrom: (property.kind === 'noUnhandledError' ? causesOf : slipsBefore)(cells, [at]),
          relatedInformation: property.trace ? stepsOf(machines, protocol, property.trace) : [],
        })
      }
    }
  }
  return found
}

/**
 * Where a cell shows that a protocol violates a property: at the property, unless a file or the protocol's base declares
 * it. The base may well be right, so nothing in it is marked for a variant.
 */
function violationPlace({ notebooks }: Machines, protocol: DeclaredProtocol, property: string): Place | undefined {
  const { properties, title, base, variable } = protocol
  const own = properties.find((each) => each.name.name === property && !inherits(protocol, each))
  const hasOwnTitle = title && !isAt(title, base?.title)
  return [own?.name, hasOwnTitle ? title : undefined, variable, protocol].find(
    (each) => each && notebooks.findCell(each.source),
  )
}

/** Diagnostic at the place that threw an unhandled error. */
function thrownIn(
  machines: Machines,
  cells: readonly LinkedCell[],
  protocol: DeclaredProtocol | undefined,
  { trace, text }: Pick<PropertyReport, 'trace' | 'text'>,
): { readonly uri: string; readonly diagnostic: Found } | undefined {
  if (!trace?.thrownAt) return undefined
  const at = trace.thrownAt
  const node = nodeAtPosition(cells, at)
  return {
    uri: at.uri,
    diagnostic: {
      range: rangeAt(cells, at),
      message: node ? inAuthorsWords(text.replace(` (${trace.thrownAtText})`, ''), node) : text,
      followsFrom: causesOf(cells, [at]),
      severity: DiagnosticSeverity.Warning,
      source: 'protocol',
      code: 'thrown',
      relatedInformation: protocol ? stepsOf(machines, protocol, trace) : [],
    },
  }
}

/** Diagnostic at the line where a value grows without end, if this left a verdict open. */
function endlessIn(
  { notebooks }: Machines,
  { asExpected, protocol, growing }: CheckReport,
): { readonly cell: string; readonly diagnostic: Found } | undefined {
  const document = growing?.at && notebooks.findCell(growing.at.uri)?.document
  if (!growing?.endless || !document || asExpected) return undefined
  const { line, column } = growing.at!
  const text = document.getText({ start: { line, character: 0 }, end: { line: line + 1, character: 0 } })
  const [key = ''] = (growing.site?.path || growing.of).split(/\W/)
  // `column` is in the function that writes the key, so search backwards for the key's name.
  const start = text.lastIndexOf(key, column)
  const from = start < 0 ? column : start
  return {
    cell: growing.at!.uri,
    diagnostic: {
      range: { start: { line, character: from }, end: { line, character: start < 0 ? column : start + key.length } },
      message: `"${protocol}" has an infinite state space: ${endlessText(growing)}`,
      severity: DiagnosticSeverity.Information,
      source: 'protocol',
      code: 'endless',
    },
  }
}

function stepsOf(machines: Machines, protocol: DeclaredProtocol, trace: Trace): DiagnosticRelatedInformation[] {
  return trace.steps.flatMap((step, index) => {
    const [place] = locateStep(machines, protocol, trace, index)
    const location = place && { uri: place.uri, range: place.range }
    return location ? [{ message: `${index + 1}. ${step.text}`, location }] : []
  })
}

/** The quick fix at a violated property that accepts one of its findings. */
export function acceptFindings({ machines, edits, reports: lastReports, typedReports }: Server): Contributor {
  return {
    codeActions({ textDocument: { uri }, range, context: { only } }) {
      const found = machines.notebooks.findCell(uri)
      if (!found || (only && !only.includes('quickfix'))) return undefined
      const { notebook, document } = found
      const { index } = machines.of(notebook)
      const [start, end] = [document.offsetAt(range.start), document.offsetAt(range.end)]
      // The range of a name is without its quotes.
      const isSelected = (place?: Place) => place?.source === uri && end >= place.start - 1 && start <= place.end
      // A stale report still counts, or accepting one finding would take the fixes for the others away.
      const typed = typedReports
        .of(notebook)
        .flatMap(({ cell, reports }) => reports.map((report) => ({ cell, report })))
      const actions = new Map<string, CodeAction>()
      for (const { cell, report } of [...lastReports.of(notebook), ...typed])
        for (const [name, property] of Object.entries<PropertyReport>(report.properties))
          for (const entry of acceptable(property)) {
            const protocol = reportedProtocol(index, cell, report.protocol, name)
            const declared = protocol?.properties.find((each) => each.name.name === name)
            if (!protocol || !declared || !machines.notebooks.findCell(declared.value.source)) continue
            const whole = { ...declared.value, start: declared.name.start }
            if (!isSelected(whole) && !isSelected(violationPlace(machines, protocol, name))) continue
            const edit = acceptingEdit(declared.value, entry)
            const title = `Accept ${entryText(entry)}`
            if (edit) actions.set(title, { title, kind: 'quickfix', ...editOrReason(edits.ofIndex(index, [edit])) })
          }
      return [...actions.values()]
    },
  }
}

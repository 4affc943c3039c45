/** Underlines the import of a file in which the lint has found an error, because the file itself may be out of sight. */
import { type Diagnostic, DiagnosticSeverity } from 'vscode-languageserver/node'
import type { TextDocument } from 'vscode-languageserver-textdocument'
import { documentName } from '../../common/wire/editor/fileAddress.js'
import { plural } from '../../common/wire/text/amounts.js'
import type { Problem } from '../../runtime/language/lint/lint.js'
import type { MachineIndex } from '../../runtime/language/machines/machineIndex.js'
import type { Machines } from './machines.js'
import { rangeOf } from './notebooks.js'

/** One diagnostic for each file with errors that a cell's imports lead to. It links to these errors. */
export function brokenImportsIn(
  cell: TextDocument,
  machines: Machines,
  { ownFiles }: MachineIndex,
  problems: readonly Problem[],
): Diagnostic[] {
  return [...ownFiles].flatMap(([file, specifier]): Diagnostic[] => {
    if (specifier.source !== cell.uri) return []
    const errors = problems.flatMap((problem) => {
      const location = problem.source === file && problem.severity === 'error' && machines.locationOf(problem)
      return location ? [{ location, message: problem.message }] : []
    })
    if (errors.length === 0) return []
    return [
      {
        range: rangeOf(cell, specifier),
        message: `${documentName(file)} has ${plural(errors.length, 'error')}.`,
        severity: DiagnosticSeverity.Error,
        source: 'protocol',
        code: 'imported',
        relatedInformation: errors,
      },
    ]
  })
}

/**
 * Warnings about the file of a notebook: code blocks that look like cells but never run, and bytes that are not valid
 * text.
 */
import { debounce } from 'es-toolkit'
import { Diagnostic, DiagnosticSeverity, Disposable, languages, type NotebookDocument, workspace } from 'vscode'
import { lineInCell, warningsOf } from '../../notebooks/format/index.js'
import { notebookType } from '../../server/common/editor/messages.js'
import { textOfNotebook } from './serializer.js'

/** Time without edits before the text is examined again. */
const debounceMs = 500

/** Shows the warnings in the list of problems while a notebook is open. */
export function registerFileWarnings(): Disposable {
  const shown = languages.createDiagnosticCollection('protocol-notebook-file')
  const showWarnings = (notebook: NotebookDocument) => {
    if (notebook.notebookType !== notebookType) return
    const file = textOfNotebook(notebook)
    const texts = notebook.getCells().map(({ document }) => document.getText())
    const found = notebook.getCells().map((): Diagnostic[] => [])
    for (const { line, message } of warningsOf(file)) {
      const place = lineInCell(file, texts, line)
      if (!place) continue
      const { range } = notebook.cellAt(place.cell).document.lineAt(place.line)
      const warning = new Diagnostic(range, message, DiagnosticSeverity.Warning)
      warning.source = 'protocol'
      found[place.cell].push(warning)
    }
    for (const [index, { document }] of notebook.getCells().entries()) shown.set(document.uri, found[index])
  }
  const showAll = () => {
    shown.clear()
    workspace.notebookDocuments.forEach(showWarnings)
  }
  const showLater = debounce(showAll, debounceMs)
  showAll()
  return Disposable.from(
    shown,
    workspace.onDidOpenNotebookDocument(showWarnings),
    workspace.onDidChangeNotebookDocument(showLater),
    workspace.onDidCloseNotebookDocument(showLater),
    new Disposable(showLater.cancel),
  )
}

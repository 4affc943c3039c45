/**
 * Collapses the code of cells that their file marks as `folded`, and edits that mark. VS Code keeps the collapsed state
 * in the editor and not in the notebook, so it takes a command to set it, and that makes nothing dirty.
 */
import {
  commands,
  DiagnosticSeverity,
  Disposable,
  languages,
  type NotebookCell,
  NotebookCellKind,
  type NotebookDocument,
  NotebookEdit,
  type NotebookEditor,
  type NotebookRange,
  Range,
  type TextDocument,
  WorkspaceEdit,
  window,
  workspace,
} from 'vscode'
import { notebookType } from '../../server/common/editor/messages.js'

export function registerFolding(): Disposable {
  showMarks()
  return Disposable.from(
    window.onDidChangeVisibleNotebookEditors(showMarks),
    window.onDidChangeNotebookEditorVisibleRanges(showMarks),
    workspace.onDidChangeNotebookDocument(({ notebook, contentChanges, cellChanges }) => {
      if (contentChanges.length > 0 || cellChanges.some(({ metadata }) => metadata)) showMarks()
      if (cellChanges.some(({ executionSummary }) => executionSummary)) revealTypeErrors(cellsOf(notebook))
    }),
    languages.onDidChangeDiagnostics(({ uris }) => {
      const changed = new Set(uris.map(String))
      // Half-typed code causes passing errors in other cells, so in an edited notebook they wait for a run.
      const saved = workspace.notebookDocuments.filter(({ isDirty }) => !isDirty)
      revealTypeErrors(
        saved.flatMap((notebook) => cellsOf(notebook)).filter(({ document }) => changed.has(String(document.uri))),
      )
    }),
    commands.registerCommand('protocolNotebook.foldCell', (cell?: NotebookCell) => mark(cell, true)),
    commands.registerCommand('protocolNotebook.unfoldCell', (cell?: NotebookCell) => mark(cell, false)),
  )
}

export const isFolded = ({ kind, metadata }: NotebookCell): boolean =>
  kind === NotebookCellKind.Code && metadata.folded === true

/** The cells that have been collapsed. Each is collapsed only once, so that it stays open if the reader expands it. */
const collapsed = new WeakSet<NotebookCell>()

function showMarks(): void {
  // An editor ignores the commands until it shows some cells.
  const changed = window.visibleNotebookEditors
    .filter(({ visibleRanges }) => visibleRanges.length > 0)
    .flatMap(({ notebook }) => cellsOf(notebook))
    .filter((cell) => isFolded(cell) !== collapsed.has(cell))
  if (changed.length === 0) return
  for (const cell of changed) {
    collapsed[isFolded(cell) ? 'add' : 'delete'](cell)
    void setCollapsed(cell, isFolded(cell) && !hasTypeError(cell))
  }
  const folded = workspace.notebookDocuments.flatMap((notebook) => cellsOf(notebook)).filter(isFolded)
  const uris = folded.map(({ document }) => document.uri)
  void commands.executeCommand('setContext', 'protocolNotebook.foldedCells', uris)
}

/** A type error does not stop a run, so it has no output, and collapsed code would hide it behind a check mark. */
function revealTypeErrors(cells: readonly NotebookCell[]): void {
  for (const cell of cells) if (isFolded(cell) && hasTypeError(cell)) void setCollapsed(cell, false)
}

const hasTypeError = ({ document }: NotebookCell): boolean =>
  languages
    .getDiagnostics(document.uri)
    .some(({ source, severity }) => source === 'ts' && severity === DiagnosticSeverity.Error)

/** Collapses or expands the code of a cell in a visible editor. The file stays as it is. */
export async function setCollapsed({ notebook, index, document }: NotebookCell, isCollapsed: boolean): Promise<void> {
  // Without an editor of the notebook, the command would act on the active one.
  if (!window.visibleNotebookEditors.some((editor) => editor.notebook === notebook)) return
  await commands.executeCommand(`notebook.cell.${isCollapsed ? 'collapse' : 'expand'}CellInput`, {
    document: notebook.uri,
    ranges: [{ start: index, end: index + 1 }],
  })
  if (!isCollapsed) redrawUnderlines(document)
}

/** VS Code does not draw the underlines that collapsed code has got, until any of its decorations changes. */
function redrawUnderlines(document: TextDocument): void {
  const invisible = window.createTextEditorDecorationType({})
  for (const editor of window.visibleTextEditors)
    if (editor.document === document) editor.setDecorations(invisible, [new Range(0, 0, 0, 1)])
  invisible.dispose()
}

const cellsOf = (notebook: NotebookDocument, range?: NotebookRange): NotebookCell[] =>
  notebook.notebookType === notebookType ? notebook.getCells(range) : []

/** @param given the cell whose menu has called the command. Default: the selected cells */
async function mark(given: NotebookCell | undefined, folded: boolean): Promise<void> {
  const edit = new WorkspaceEdit()
  for (const cell of given?.notebook ? [given] : selectedCells(window.activeNotebookEditor)) {
    if (cell.kind !== NotebookCellKind.Code || isFolded(cell) === folded) continue
    edit.set(cell.notebook.uri, [NotebookEdit.updateCellMetadata(cell.index, { ...cell.metadata, folded })])
  }
  await workspace.applyEdit(edit)
}

const selectedCells = (editor: NotebookEditor | undefined): NotebookCell[] =>
  editor?.selections.flatMap((range) => cellsOf(editor.notebook, range)) ?? []

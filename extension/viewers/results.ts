/** Brings what a click has started into view: a new cell, or the output of a run. */
import {
  commands,
  Disposable,
  type NotebookCell,
  NotebookCellData,
  NotebookCellKind,
  type NotebookCellOutputItem,
  type NotebookDocument,
  NotebookEdit,
  NotebookEditorRevealType,
  NotebookRange,
  notebooks,
  Range,
  WorkspaceEdit,
  window,
  workspace,
} from 'vscode'
import { languageId, notebookType } from '../../server/common/editor/messages.js'
import type { ViewerCommand, ViewerMessage } from '../../server/common/editor/viewer.js'
import { liveMime, outputKinds } from '../../server/common/report/output.js'
import type { CheckReport } from '../../server/common/report/report.js'
import { failedCellBefore } from '../notebook/cellExecution.js'
import { isFolded } from '../notebook/folding.js'
import { showNotebook, showSource } from './columns.js'

/** A cell with more lines leaves too little of the window for its output. */
const shortCellLines = 4
/** Outputs may keep rendering for this long after their run has ended. */
const drawingGraceMs = 3000

/** Dispose this to stop keeping the most recent result in view. */
let following: Disposable | undefined

/** @returns the new code cell; `undefined` if the notebook cannot be edited */
export async function addCell(
  notebook: NotebookDocument,
  index: number,
  text: string,
): Promise<NotebookCell | undefined> {
  const edit = new WorkspaceEdit()
  edit.set(notebook.uri, [
    NotebookEdit.insertCells(index, [new NotebookCellData(NotebookCellKind.Code, text, languageId)]),
  ])
  return (await workspace.applyEdit(edit)) ? notebook.cellAt(index) : undefined
}

/** Selects a cell, and scrolls to it. */
export async function revealCell(cell: NotebookCell): Promise<void> {
  const { notebook, index } = cell
  const editor = await showNotebook(notebook, false)
  // If the cursor stays in a cell that scrolls out of view, the keyboard loses its focus.
  await commands.executeCommand('notebook.cell.quitEdit')
  editor.selection = new NotebookRange(index, index + 1)
  editor.revealRange(editor.selection, alignmentOf(cell))
}

/** Diagrams and plots need the whole window. A verdict of two lines leaves room for the protocol above it. */
function alignmentOf({ outputs }: NotebookCell): NotebookEditorRevealType {
  const isTall = ({ mime, data }: NotebookCellOutputItem) =>
    mime === outputKinds.check.mime
      ? (JSON.parse(new TextDecoder().decode(data)) as CheckReport).verdict === 'violated'
      : mime === liveMime || Object.values(outputKinds).some((kind) => kind.mime === mime)
  const { AtTop, InCenter } = NotebookEditorRevealType
  return outputs.some(({ items }) => items.some(isTall)) ? AtTop : InCenter
}

/**
 * Shows the place where the output of a cell will appear, and keeps it in view while outputs come and grow, unless the
 * user scrolls away or selects another cell. If a cell that it depends on fails, shows the error of that cell.
 *
 * @param run runs the cell, and resolves when it has ended
 * @param reveal selects a cell, and brings it into view
 */
export async function revealResult(
  cell: NotebookCell,
  run: () => Thenable<unknown>,
  reveal = revealOutput,
): Promise<void> {
  const { notebook, document } = cell
  await reveal(cell)
  const messaging = notebooks.createRendererMessaging(notebookType)
  const keepInView = () => {
    const { index } = cell
    for (const editor of window.visibleNotebookEditors) {
      const isInView = editor.visibleRanges.some(({ start, end }) => start <= index && index < end)
      if (editor.notebook !== notebook || editor.selection.start !== index || !isInView) continue
      // VS Code's API scrolls only to whole cells, so for a long cell ask the webview to scroll to the output.
      const command: ViewerCommand = { type: 'revealResult', cell: document.uri.toString() }
      if (isShort(cell)) editor.revealRange(editor.selection, alignmentOf(cell))
      else void messaging.postMessage(command, editor)
    }
  }
  following?.dispose()
  const own = Disposable.from(
    messaging.onDidReceiveMessage(({ message }: { message: ViewerMessage }) => {
      if (message.type === 'rendered') keepInView()
    }),
  )
  following = own
  try {
    await run()
  } finally {
    setTimeout(() => own.dispose(), drawingGraceMs)
  }
  if (following !== own) return
  const failed = failedCellBefore(cell)
  if (!failed) return keepInView()
  // VS Code may finish two scrolls in either order, so do not start one more to this cell.
  own.dispose()
  await reveal(failed)
}

/** Scrolls a visible notebook to the result of a cell that has run. The focus stays where the user may be typing. */
export const scrollToResult = (cell: NotebookCell): Promise<void> => revealResult(cell, async () => {}, scrollTo)

async function scrollTo({ notebook, index }: NotebookCell): Promise<void> {
  for (const editor of window.visibleNotebookEditors) {
    if (editor.notebook !== notebook) continue
    editor.selection = new NotebookRange(index, index + 1)
    editor.revealRange(editor.selection, NotebookEditorRevealType.AtTop)
  }
}

const isShort = (cell: NotebookCell): boolean => isFolded(cell) || cell.document.lineCount <= shortCellLines

function revealOutput(cell: NotebookCell): Promise<void> {
  const { uri, lineCount } = cell.document
  if (isShort(cell)) return revealCell(cell)
  return showSource(uri, new Range(lineCount - 1, 0, lineCount - 1, 0), cell.notebook)
}

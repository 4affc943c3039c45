/** "Protocol: Run Stale Cells", and the setting that runs them by itself after an edit. */
import {
  commands,
  Disposable,
  l10n,
  type NotebookCell,
  NotebookCellKind,
  type NotebookDocument,
  window,
  workspace,
} from 'vscode'
import { notebookType } from '../../server/common/editor/messages.js'
import { activeNotebook } from '../notebook/activeNotebook.js'
import type { NotebookController } from '../notebook/controller.js'
import type { Results } from './results.js'

/** Time without edits before stale cells run by themselves. */
const pauseMs = 1500

export function registerStaleRuns(controller: NotebookController): Disposable {
  const { results } = controller
  return Disposable.from(
    commands.registerCommand('protocolNotebook.runStaleCells', async (context?: unknown) => {
      const notebook = activeNotebook(context)
      if (!notebook) return
      const cells = results.staleCellsIn(notebook)
      if (cells.length > 0) await controller.run(notebook, cells)
      else window.setStatusBarMessage(l10n.t('No cell is stale.'), 4000)
    }),
    registerAutoRun(controller),
  )
}

/** Reruns stale cells after the user's own edits, but not on opening a notebook or after an external change. */
function registerAutoRun(controller: NotebookController): Disposable {
  const timers = new Map<NotebookDocument, NodeJS.Timeout>()
  const isOn = ({ uri }: NotebookDocument) =>
    workspace.isTrusted && workspace.getConfiguration('protocolNotebook', uri).get('autoRunStaleCells') === true
  const schedule = (notebook: NotebookDocument) => {
    if (notebook.notebookType !== notebookType || !isOn(notebook)) return
    clearTimeout(timers.get(notebook))
    timers.set(notebook, setTimeout(run, pauseMs, notebook))
  }
  const run = async (notebook: NotebookDocument) => {
    timers.delete(notebook)
    if (notebook.isClosed || !isOn(notebook)) return
    if (controller.isBusy(notebook)) return schedule(notebook)
    const cells = unattendedStaleCells(controller.results, notebook)
    if (cells.length > 0 && !(await controller.runUnattended(notebook, cells))) schedule(notebook)
  }
  return Disposable.from(
    workspace.onDidChangeNotebookDocument(({ notebook, metadata, contentChanges, cellChanges }) => {
      const isTyped = cellChanges.some(({ cell, document }) => document && cell.kind === NotebookCellKind.Code)
      if (metadata || !(isTyped || contentChanges.length > 0)) return
      void controller.stopUnattended(notebook)
      schedule(notebook)
    }),
    workspace.onDidSaveTextDocument(({ uri }) => importers(controller.results, uri.fsPath).forEach(schedule)),
    workspace.onDidSaveNotebookDocument(({ uri }) => importers(controller.results, uri.fsPath).forEach(schedule)),
    new Disposable(() => timers.forEach(clearTimeout)),
  )
}

const importers = (results: Results, path: string): NotebookDocument[] =>
  workspace.notebookDocuments.filter((each) => each.notebookType === notebookType && results.of(each).imports(path))

function unattendedStaleCells(results: Results, notebook: NotebookDocument): NotebookCell[] {
  const cells = results.of(notebook).unattended()
  return results.staleCellsIn(notebook).filter(({ document }) => cells.includes(document.uri.toString()))
}

/** Leads from a file to the notebook that imports it, and runs that notebook. */
import {
  commands,
  type Disposable,
  env,
  l10n,
  NotebookCellKind,
  type NotebookDocument,
  type TextDocument,
  type Uri,
  window,
  workspace,
} from 'vscode'
import { type Importer, importersOfFile } from '../../server/common/editor/importedFiles.js'
import type { Server } from '../client.js'
import { suffix } from '../examples/fileNames.js'
import type { NotebookController } from '../notebook/controller.js'
import { readCells } from '../notebook/readCells.js'
import { showBeside } from '../viewers/columns.js'
import { revealResult } from '../viewers/results.js'

/** Argument: the URI of a notebook. */
export const runNotebook = 'protocolNotebook.runNotebook'

export const registerRunNotebook = (server: Server, controller: NotebookController): Disposable =>
  commands.registerCommand(runNotebook, async (uri: Uri) => runChecks(server, controller, await showBeside(uri)))

/** Runs all cells, and shows the result of the first check. */
export async function runChecks(
  server: Server,
  controller: NotebookController,
  notebook: NotebookDocument,
): Promise<void> {
  const cells = notebook.getCells().filter(({ kind }) => kind === NotebookCellKind.Code)
  const result = (await readCells(server, cells)).find(({ calls }) => calls.includes('check'))?.cell ?? cells.at(-1)
  if (!result) return
  if (workspace.isTrusted) await revealResult(result, () => controller.run(notebook, cells))
  else void window.showInformationMessage(l10n.t('Trust this workspace to run the notebook.'))
}

/** Among several, prefers a lab, then an open notebook, then one in the user's language, then the shortest name. */
export async function importerOf({ uri }: TextDocument, server: Server): Promise<Importer | undefined> {
  const preferences: ((importer: Importer) => boolean)[] = [
    ({ isLab }) => isLab,
    ({ path }) => window.visibleNotebookEditors.some(({ notebook }) => notebook.uri.fsPath === path),
    ({ path }) => workspace.notebookDocuments.some((notebook) => notebook.uri.fsPath === path),
    ({ path }) => path.endsWith(`.${env.language}${suffix}`),
  ]
  let found = uri.scheme === 'file' ? await server.request(importersOfFile, { path: uri.fsPath }) : []
  for (const isPreferred of preferences) if (found.some(isPreferred)) found = found.filter(isPreferred)
  return found.toSorted((a, b) => a.path.length - b.path.length)[0]
}

/** "Export Notebook...": writes a notebook with its results as a page or as Markdown. */
import { homedir } from 'node:os'
import { basename, join } from 'node:path'
import { commands, env, l10n, type NotebookDocument, ProgressLocation, Uri, window, workspace } from 'vscode'
import { exportNotebook, type NotebookExport } from '../../server/common/editor/notebookExport.js'
import { errorMessage } from '../../server/common/util/errors.js'
import type { NotebookController } from '../notebook/controller.js'
import { shownCells } from './shownCells.js'

type Format = NotebookExport['format']

export async function runExport(controller: NotebookController, notebook: NotebookDocument): Promise<void> {
  const format = await chooseFormat()
  if (!format || !(await offerRun(controller, notebook))) return
  const path = pathOf(notebook)
  const place = await choosePlace(path, format)
  if (!place) return
  try {
    if (place.scheme !== 'file') throw new Error(l10n.t('Choose a folder on the computer that has the notebook.'))
    const places = {
      notebook: path,
      file: place.fsPath,
      workspace: workspace.getWorkspaceFolder(notebook.uri)?.uri.fsPath,
    }
    const asked = { format, ...places, cells: shownCells(controller, notebook) }
    const progress = { location: ProgressLocation.Window, title: l10n.t('Export Notebook') }
    const leftOut = await window.withProgress(progress, () => controller.server.request(exportNotebook, asked))
    if (leftOut.length > 0)
      void window.showWarningMessage(
        l10n.t('The page leaves out images from outside the project: {0}', leftOut.join(', ')),
      )
  } catch (error) {
    return void window.showErrorMessage(l10n.t('The notebook was not exported: {0}', errorMessage(error)))
  }
  void offerToShow(place, format)
}

async function chooseFormat(): Promise<Format | undefined> {
  const items = [
    {
      format: 'html' as const,
      label: 'HTML',
      description: '.html',
      detail: l10n.t('One page that needs no other files, with traces to step through'),
    },
    {
      format: 'markdown' as const,
      label: 'Markdown',
      description: '.md',
      detail: l10n.t('For a pull request or a design document, with its diagrams in a folder'),
    },
  ]
  return (await window.showQuickPick(items, { placeHolder: l10n.t('Select a file format') }))?.format
}

/** Offers to run the cells whose results are stale or missing. @returns false if the user cancels the export */
async function offerRun(controller: NotebookController, notebook: NotebookDocument): Promise<boolean> {
  if (!workspace.isTrusted) return true
  const shown = shownCells(controller, notebook)
  const cells = notebook.getCells().filter(({ index }) => ['stale', 'missing'].includes(shown[index]?.lack ?? ''))
  if (cells.length === 0) return true
  const run = l10n.t('Run and Export')
  const answer = await window.showWarningMessage(
    cells.length === 1
      ? l10n.t('The result of 1 cell is stale or missing. Run it first?')
      : l10n.t('The results of {0} cells are stale or missing. Run them first?', cells.length),
    { modal: true, detail: l10n.t('The export marks every result that is stale or missing.') },
    run,
    l10n.t('Export as It Is'),
  )
  if (answer !== run) return answer !== undefined
  await controller.run(notebook, cells)
  await controller.results.settled(notebook)
  return !notebook.isClosed
}

/** An untitled notebook counts as a file in the folder from which it imports. */
export const pathOf = ({ uri }: NotebookDocument): string =>
  uri.scheme === 'file'
    ? uri.fsPath
    : join(workspace.workspaceFolders?.[0]?.uri.fsPath ?? homedir(), basename(uri.path))

/** The dialog asks before it replaces a file. */
function choosePlace(notebook: string, format: Format): Thenable<Uri | undefined> {
  const [name, ending] = format === 'html' ? ['HTML', 'html'] : ['Markdown', 'md']
  const stem = notebook.replace(/(\.protocol)*\.md$/i, '')
  // Any Markdown file can be opened as a notebook.
  const file = `${stem}.${ending}` === notebook ? `${stem}.export.${ending}` : `${stem}.${ending}`
  return window.showSaveDialog({
    saveLabel: l10n.t('Export'),
    title: l10n.t('Export Notebook'),
    defaultUri: Uri.file(file),
    filters: { [name]: [ending] },
  })
}

async function offerToShow(place: Uri, format: Format): Promise<void> {
  const wrote = l10n.t('Wrote {0}.', workspace.asRelativePath(place))
  // A browser cannot open the file of a remote window. The Explorer can download it.
  const [label, show] =
    format === 'markdown'
      ? [l10n.t('Open'), () => commands.executeCommand('markdown.showPreview', place)]
      : env.remoteName
        ? [l10n.t('Show in Explorer'), () => commands.executeCommand('revealInExplorer', place)]
        : // On Windows, VS Code cannot open such a path in another program.
          process.platform === 'win32' && /\P{ASCII}/u.test(place.fsPath)
          ? [l10n.t('Show in Explorer'), () => commands.executeCommand('revealFileInOS', place)]
          : [l10n.t('Open'), () => env.openExternal(place)]
  if (await window.showInformationMessage(wrote, label)) await show()
}

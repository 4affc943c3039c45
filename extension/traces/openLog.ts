/**
 * "Protocol: Open Log in Notebook...": adds a cell that shows the log of a real system, or checks the log
 * against a protocol of the notebook. For a Jepsen history, the cell judges it.
 */

import { basename, dirname, relative } from 'node:path'
import { commands, type Disposable, l10n, type NotebookDocument, Uri, window, workspace } from 'vscode'
import { notebookType } from '../../server/common/editor/messages.js'
import { historyModels } from '../../server/common/report/historyModels.js'
import { quotedText } from '../../server/common/wording/source.js'
import type { Server } from '../client.js'
import { openUntitled } from '../examples/files.js'
import { activeNotebook } from '../notebook/activeNotebook.js'
import type { NotebookController } from '../notebook/controller.js'
import { readCells } from '../notebook/readCells.js'
import { addCell, revealResult } from '../viewers/results.js'

/** Arguments of the command, for other commands and tests. The user is asked for any that are missing. */
interface LogChoice {
  readonly file?: Uri
  /** Name of the constant that holds the protocol. If it is empty, the log is only shown. */
  readonly protocol?: string
}

export function registerOpenLog(server: Server, controller: NotebookController): Disposable {
  return commands.registerCommand('protocolNotebook.openLog', async (context?: LogChoice | Uri) => {
    // The file explorer passes the log's URI. The active editor may then be unrelated, so the user chooses the
    // notebook.
    const isFile = context instanceof Uri
    const { protocol: named, file: wanted } = isFile ? { file: context, protocol: undefined } : (context ?? {})
    const notebook = isFile ? await chooseNotebook() : activeNotebook(context)
    const file = notebook && (wanted ?? (await chooseFile(notebook)))
    if (!file) return
    const path = quotedText(pathOf(file, notebook))
    const ofLog = async () => logCell(path, named ?? (await chooseProtocol(server, notebook)))
    const mayBeHistory = named === undefined && /\.edn$|^history\.(txt|json)$/.test(basename(file.fsPath))
    const text = await (mayBeHistory ? historyCell(path, ofLog) : ofLog())
    if (text === undefined) return
    const cell = await addCell(notebook, notebook.cellCount, text)
    if (cell) await revealResult(cell, () => controller.run(notebook, [cell]))
  })
}

function logCell(path: string, protocol: string | undefined): string | undefined {
  if (protocol === undefined) return undefined
  const read = `await openLog(${path})`
  const text = protocol ? `await conforms(${protocol}, ${read})` : read
  return `import { ${protocol ? 'conforms, openLog' : 'openLog'} } from 'protocol-notebook'\n\n${text}`
}

/** @param otherwise makes the cell if the file only has the name of a history */
async function historyCell(path: string, otherwise: () => Promise<string | undefined>): Promise<string | undefined> {
  const other = l10n.t('Not a Jepsen history')
  const placeHolder = l10n.t('Select the model of the history')
  const model = await window.showQuickPick([...historyModels, other], { placeHolder })
  if (model === other) return otherwise()
  return (
    model && `import { judgeHistory } from 'protocol-notebook'\n\nawait judgeHistory(${path}, { model: '${model}' })`
  )
}

/** The notebook for the log. If none is open, a new one. */
async function chooseNotebook(): Promise<NotebookDocument | undefined> {
  const open = workspace.notebookDocuments.filter((each) => each.notebookType === notebookType && !each.isClosed)
  if (open.length === 0) return openUntitled('')
  const items = [
    ...open.map((notebook) => ({ label: workspace.asRelativePath(notebook.uri), notebook })),
    { label: l10n.t('A new notebook'), notebook: undefined },
  ]
  const chosen = await window.showQuickPick(items, { placeHolder: l10n.t('Select a notebook for the log') })
  if (!chosen) return undefined
  return chosen.notebook ?? openUntitled('')
}

async function chooseFile(notebook: NotebookDocument): Promise<Uri | undefined> {
  const chosen = await window.showOpenDialog({
    title: l10n.t('Open Log'),
    openLabel: l10n.t('Open Log'),
    filters: { [l10n.t('Logs')]: ['jsonl', 'ndjson', 'json', 'log', 'txt', 'edn'], [l10n.t('All files')]: ['*'] },
    ...(!notebook.isUntitled && { defaultUri: notebook.uri }),
  })
  return chosen?.[0]
}

/** Name of the protocol to check the log against. Empty if the log is only shown. */
async function chooseProtocol(server: Server, notebook: NotebookDocument): Promise<string | undefined> {
  const variables = (await readCells(server, notebook.getCells())).flatMap((cell) => cell.variables)
  const names = variables.flatMap(({ name, kind }) => (kind === 'protocol' ? name : []))
  if (names.length === 0) return ''
  const items = [
    { label: l10n.t('Only show the log'), name: '' },
    ...names.map((name) => ({ label: l10n.t('Check the log against {0}', name), name })),
  ]
  return (await window.showQuickPick(items, { placeHolder: l10n.t('Select what to do with the log') }))?.name
}

/** Path of a file in a cell: relative to the notebook's folder. */
function pathOf(file: Uri, notebook: NotebookDocument): string {
  if (notebook.isUntitled) return file.fsPath
  return relative(dirname(notebook.uri.fsPath), file.fsPath).replaceAll('\\', '/')
}

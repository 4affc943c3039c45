/** Actions on notebooks in VS Code. Times are in milliseconds. */
import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  commands,
  type NotebookCell,
  NotebookCellData,
  NotebookCellKind,
  type NotebookDocument,
  NotebookEdit,
  NotebookRange,
  Uri,
  WorkspaceEdit,
  window,
  workspace,
} from 'vscode'
import { languageId, notebookType } from '../../../server/common/editor/messages.js'

/** Folder that is open in VS Code. It has a copy of Raft, and in the long tests of the whole gallery. */
export const folder = (): string => workspace.workspaceFolders?.[0]?.uri.fsPath ?? assert.fail('no folder is open')

/** Writes a notebook file into the workspace, and returns its path. */
export function writeNotebook(name: string, content: string | Uint8Array): string {
  const file = join(folder(), `${name}.protocol.md`)
  // Each name is used once, because VS Code would open the notebook of an earlier test again.
  writeFileSync(file, content, { flag: 'wx' })
  return file
}

/** Text of a notebook with these code cells. */
export const notebookOf = (...cells: readonly string[]): string =>
  cells.map((cell) => `\`\`\`ts protocol\n${cell}\n\`\`\`\n`).join('\n')

/** Opens a notebook file in the notebook editor. */
export async function openNotebook(file: string): Promise<NotebookDocument> {
  // `openNotebookDocument` would keep the notebook and its kernel for minutes after its editor has closed.
  const isShown = () => window.activeNotebookEditor?.notebook.uri.fsPath === file
  await eventually(`${file} is shown`, async () => {
    if (!isShown()) await commands.executeCommand('vscode.openWith', Uri.file(file), notebookType, { preview: false })
    return isShown() || undefined
  })
  return window.activeNotebookEditor?.notebook ?? assert.fail('no notebook is shown')
}

/** VS Code gives up opening an editor if another one opens or closes meanwhile, as one of the last test may. */
export const showNotebook = (document: NotebookDocument): Promise<unknown> =>
  eventually(`${document.uri.path} is shown`, () =>
    window.showNotebookDocument(document).then(undefined, () => undefined),
  )

/** As {@link showNotebook}, for a text file. */
export const showText = (uri: Uri): Promise<unknown> =>
  eventually(`${uri.path} is shown`, () => window.showTextDocument(uri).then(undefined, () => undefined))

/** Closes all editors, also those that a test has begun to open. */
export const closeEditors = (): Promise<unknown> =>
  eventually('all editors are closed', async () => {
    await workspace.saveAll()
    await commands.executeCommand('workbench.action.closeAllEditors')
    for (const part of ['Sidebar', 'Panel']) await commands.executeCommand(`workbench.action.close${part}`)
    return window.tabGroups.all.every(({ tabs }) => tabs.length === 0) || undefined
  })

/** Writes, opens and shows a notebook with these code cells. */
export const openCells = (name: string, ...cells: readonly string[]): Promise<NotebookDocument> =>
  openNotebook(writeNotebook(name, notebookOf(...cells)))

let reusable: NotebookDocument | undefined
export const canReuseNotebook = (): boolean =>
  reusable !== undefined && window.activeNotebookEditor?.notebook === reusable

/**
 * As {@link openCells}, for a test that does not look at the file. Opening an editor takes seconds, so the tests of one
 * `describe` replace the cells of one notebook.
 */
export async function showCells(name: string, ...cells: readonly string[]): Promise<NotebookDocument> {
  if (!reusable || !canReuseNotebook()) return (reusable = await openCells(name, ...cells))
  await commands.executeCommand('notebook.clearAllCellsOutputs')
  const data = cells.map((text) => new NotebookCellData(NotebookCellKind.Code, text, languageId))
  await replaceCells(reusable, new NotebookRange(0, reusable.cellCount), data)
  return reusable
}

export async function replaceCells(
  document: NotebookDocument,
  range: NotebookRange,
  cells: NotebookCellData[],
): Promise<void> {
  const edit = new WorkspaceEdit()
  edit.set(document.uri, [NotebookEdit.replaceCells(range, cells)])
  assert.ok(await workspace.applyEdit(edit))
}

/** Starts a code cell as its run button does, and returns when it runs. */
export async function startCell(document: NotebookDocument, index: number): Promise<NotebookCell> {
  const cell = document.cellAt(index)
  const before = cell.executionSummary?.executionOrder
  void execute(document, index)
  await eventually(`cell ${index} begins`, () => cell.executionSummary?.executionOrder !== before || undefined)
  return cell
}

/** Runs a code cell as its run button does, and returns when it has ended. */
export async function runCell(document: NotebookDocument, index: number): Promise<NotebookCell> {
  const cell = document.cellAt(index)
  const before = cell.executionSummary?.timing?.startTime
  await execute(document, index)
  await eventually(`cell ${index} ends`, () => hasEnded(cell, before) || undefined)
  return cell
}

/** Has a cell ended, in another run than the one that began at `before`? */
export function hasEnded({ executionSummary: summary }: NotebookCell, before?: number): boolean {
  return summary?.success !== undefined && summary.timing !== undefined && summary.timing.startTime !== before
}

/** Text of all outputs of a cell. For rich outputs it is their plain text. */
export function shownText(cell: NotebookCell): string {
  const items = cell.outputs.flatMap(({ items }) => items)
  const texts = items.filter(({ mime }) => !mime.startsWith('application/vnd.protocol-notebook'))
  return texts.map(({ data }) => Buffer.from(data).toString('utf8')).join('\n')
}

/** MIME types of the outputs of a cell. */
export const shownTypes = (cell: NotebookCell): string[] =>
  cell.outputs.flatMap(({ items }) => items.map(({ mime }) => mime))

/** Calls the probe until it returns a value. Fails with `what` after the timeout. */
export async function eventually<T>(what: string, probe: () => T | undefined | PromiseLike<T | undefined>): Promise<T> {
  const timeout = 300_000
  for (const end = Date.now() + timeout; Date.now() < end; await new Promise((resolve) => setTimeout(resolve, 100))) {
    const value = await probe()
    if (value !== undefined) return value
  }
  return assert.fail(`not within ${timeout} ms: ${what}`)
}

const execute = (document: NotebookDocument, index: number): Thenable<unknown> =>
  commands.executeCommand('notebook.cell.execute', {
    ranges: [{ start: index, end: index + 1 }],
    document: document.uri,
  })

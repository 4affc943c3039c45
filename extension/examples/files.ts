/**
 * File access for templates, examples and their copies. Reads use Node's `fs`, because every `workspace.fs` call waits
 * for the window, which is busy while a notebook opens.
 */
import { lstat, readFile, writeFile } from 'node:fs/promises'
import { type NotebookDocument, NotebookEdit, NotebookRange, Uri, WorkspaceEdit, window, workspace } from 'vscode'
import { readText } from '../../notebooks/format/index.js'
import { notebookData } from '../notebook/serializer.js'

export const read = async (file: Uri): Promise<string> => readText(await readFile(file.fsPath), file.fsPath)

export const exists = async (uri: Uri): Promise<boolean> =>
  lstat(uri.fsPath).then(
    () => true,
    () => false,
  )

/** Returns the first unused URI in a folder: `raft`, `raft-2`, ..., each with the suffix. */
export async function unusedIn(folder: Uri, name: string, suffix = ''): Promise<Uri> {
  let uri = Uri.joinPath(folder, `${name}${suffix}`)
  for (let number = 2; await exists(uri); number++) uri = Uri.joinPath(folder, `${name}-${number}${suffix}`)
  return uri
}

/** Where to create files without prompting: the workspace folder, or else the extension's storage. */
export function defaultFolder(storage: Uri): Uri {
  const active = window.activeNotebookEditor?.notebook.uri ?? window.activeTextEditor?.document.uri
  const folder = (active && workspace.getWorkspaceFolder(active)) ?? workspace.workspaceFolders?.[0]
  return folder?.uri ?? onDisk(storage)
}

/** Converts the storage URI to `file:`, which the kernel needs. Desktop VS Code gives it another scheme. */
export const onDisk = (storage: Uri): Uri => Uri.file(storage.fsPath)

export async function showNotebook(file: Uri): Promise<NotebookDocument> {
  const notebook = await workspace.openNotebookDocument(file)
  await window.showNotebookDocument(notebook, { preview: false })
  return notebook
}

export async function writeIfAbsent(path: string, text: string): Promise<Uri> {
  await writeFile(path, text, { flag: 'wx' }).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'EEXIST') throw error
  })
  return Uri.file(path)
}

/**
 * Opens a notebook that has no file yet. Its name ends with `.protocol.md`. VS Code's own name `Untitled-1.md` would
 * save it as a file that does not open as a notebook.
 */
export async function openUntitled(text: string): Promise<NotebookDocument> {
  const taken = new Set(workspace.notebookDocuments.map(({ uri }) => uri.path))
  let number = 1
  while (taken.has(untitledName(number))) number++
  const uri = Uri.from({ scheme: 'untitled', path: untitledName(number) })
  const notebook = await workspace.openNotebookDocument(uri)
  const edit = new WorkspaceEdit()
  edit.set(uri, [NotebookEdit.replaceCells(new NotebookRange(0, notebook.cellCount), notebookData(text).cells)])
  await workspace.applyEdit(edit)
  await window.showNotebookDocument(notebook)
  return notebook
}

const untitledName = (number: number): string => `Untitled-${number}.protocol.md`

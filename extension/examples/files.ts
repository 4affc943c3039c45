/**
 * File access for templates, examples and their copies. Reads use Node's `fs`, because every `workspace.fs` call waits
 * for the window, which is busy while a notebook opens.
 */
import { lstat, readFile, writeFile } from 'node:fs/promises'
import { type NotebookDocument, Uri, window, workspace } from 'vscode'
import { decodeText } from '../../notebooks/format/index.js'

export const read = async (file: Uri): Promise<string> => decodeText(await readFile(file.fsPath))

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

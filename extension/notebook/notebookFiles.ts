/** Finds the notebook files of the workspace, and follows them as they come and go. */
import { Disposable, FileType, type Uri, workspace } from 'vscode'
import { notebookType } from '../../server/common/editor/messages.js'
import { suffix } from '../examples/fileNames.js'

const notebookGlob = `**/*${suffix}`
/** New folders come in bursts, from a build or a checkout. The search waits until none has come for this long. */
const debounceMs = 500

export const findNotebookFiles = (limit?: number): Thenable<Uri[]> =>
  workspace.findFiles(notebookGlob, '**/node_modules/**', limit)

interface NotebookFileListener {
  /** Gets the files that exist at first, and new ones. A file may be repeated. */
  found(files: readonly Uri[]): void
  changed(file: Uri): void
  /** Something was deleted. The predicate says whether a file went with it. */
  deleted(isGone: (file: Uri) => boolean): void
}

/** VS Code may report only the folder if one is created, moved or deleted with files in it, so watch folders too. */
export function watchNotebookFiles(listener: NotebookFileListener): Disposable {
  let timer: NodeJS.Timeout | undefined
  let isDisposed = false
  const search = async () => {
    const files = await findNotebookFiles()
    if (!isDisposed) listener.found(files)
  }
  const created = async (uri: Uri) => {
    if (/\/node_modules(?:\/|$)/.test(uri.path)) return
    if (uri.path.endsWith(suffix)) return listener.found([uri])
    if (!(await isFolder(uri))) return
    clearTimeout(timer)
    timer = setTimeout(search, debounceMs)
  }
  const watcher = workspace.createFileSystemWatcher('**/*')
  watcher.onDidCreate(created)
  watcher.onDidChange((uri) => uri.path.endsWith(suffix) && listener.changed(uri))
  watcher.onDidDelete((uri) => listener.deleted((file) => `${file}/`.startsWith(`${uri}/`)))
  void search()
  return new Disposable(() => {
    isDisposed = true
    clearTimeout(timer)
    watcher.dispose()
  })
}

const isFolder = (uri: Uri): Thenable<boolean> =>
  workspace.fs.stat(uri).then(
    ({ type }) => (type & FileType.Directory) !== 0,
    () => false,
  )

/**
 * Calls `start` once, as soon as a notebook is open or the workspace has one. The extension also activates in every
 * other window with TypeScript.
 */
export function withNotebooks(start: () => Disposable): Disposable {
  const isOpen = () => workspace.notebookDocuments.some((notebook) => notebook.notebookType === notebookType)
  if (isOpen()) return start()
  // A window without notebooks should not pay for a search after each build, so new folders are not watched here.
  const watcher = workspace.createFileSystemWatcher(notebookGlob, false, true, true)
  let isWaiting = true
  let held = Disposable.from(
    watcher,
    watcher.onDidCreate(() => begin()),
    workspace.onDidOpenNotebookDocument(() => isOpen() && begin()),
  )
  const end = () => {
    isWaiting = false
    held.dispose()
  }
  const begin = () => {
    if (!isWaiting) return
    end()
    held = start()
  }
  void findNotebookFiles(1).then((found) => found.length > 0 && begin())
  return new Disposable(end)
}

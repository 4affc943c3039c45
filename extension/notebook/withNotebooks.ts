/** Defers setup that only windows with notebooks need. The extension also activates in every window with TypeScript. */
import { Disposable, workspace } from 'vscode'
import { notebookType } from '../../server/common/wire/editor/messages.js'
import { findNotebookFiles, notebookGlob } from './notebookFiles.js'

/** Calls `start` once, as soon as a notebook is open or the workspace has one. */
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

/** Defers setup that only windows with notebooks need. The extension also activates in every window with TypeScript. */
import { Disposable, workspace } from 'vscode'
import { notebookType } from '../../server/common/wire/editor/messages.js'

const files = '**/*.protocol.md'

/** Calls `start` once, as soon as a notebook is open or the workspace has one. */
export function withNotebooks(start: () => Disposable): Disposable {
  const isOpen = () => workspace.notebookDocuments.some((notebook) => notebook.notebookType === notebookType)
  if (isOpen()) return start()
  const watcher = workspace.createFileSystemWatcher(files, false, true, true)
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
  void workspace.findFiles(files, '**/node_modules/**', 1).then((found) => found.length > 0 && begin())
  return new Disposable(end)
}

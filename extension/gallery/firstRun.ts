/**
 * Runs the first cells of a gallery notebook when it is first shown, except those whose results come with it. Only
 * unmodified gallery code runs automatically.
 */

import { Disposable, type NotebookDocument, type NotebookEditor, notebooks, Uri, window, workspace } from 'vscode'
import { parseNotebook } from '../../notebooks/format/index.js'
import { cellFacts } from '../../server/common/editor/cellFacts.js'
import { notebookType } from '../../server/common/editor/messages.js'
import type { ViewerMessage } from '../../server/common/editor/viewer.js'
import type { Server } from '../client.js'
import { read } from '../examples/files.js'
import type { NotebookController } from '../notebook/controller.js'
import { cellsOf, type InstalledGallery } from './installed.js'
import { unchangedOpening } from './opening.js'
import { shippedResults } from './shippedResults.js'

export function registerFirstRun(
  gallery: InstalledGallery,
  server: Server,
  controller: NotebookController,
): Disposable {
  const seen = new WeakSet<NotebookDocument>()
  const run = async (editor: NotebookEditor) => {
    const { notebook } = editor
    if (!workspace.isTrusted || notebook.uri.scheme !== 'file' || seen.has(notebook)) return
    seen.add(notebook)
    const original = await gallery.exampleOf(notebook)
    if (!original || controller.hasResults(notebook)) return
    const text = await read(Uri.joinPath(original.source, original.file))
    if (!(await hasSameFiles(original.files, original.source, Uri.joinPath(notebook.uri, '..')))) return
    // The reader may have switched editors. Forget the notebook, so that this is retried when they return.
    if (!(await controller.select(editor))) return void seen.delete(notebook)
    const shipped = await shippedResults(original, notebook)
    controller.results.adopt(notebook, shipped)
    if (shipped.length > 0) await drawn()
    const given = parseNotebook(text).cells
    const texts = [
      ...new Set([...given, ...cellsOf(notebook)].flatMap((cell) => (cell.kind === 'code' ? cell.text : []))),
    ]
    const answers = await server.request(cellFacts, { texts })
    const facts = new Map(texts.map((code, index) => [code, answers[index]]))
    // Take the cells again: the reader may have edited one while the server started.
    const opening = unchangedOpening(cellsOf(notebook), given, facts)
    const hasRun = controller.results.of(notebook).all.some(({ isShipped }) => !isShipped)
    if (!opening || notebook.isClosed || controller.isBusy(notebook) || hasRun) return
    const cells = opening.slice(shipped.length).map((index) => notebook.cellAt(index))
    if (cells.length > 0) await controller.runUnattended(notebook, cells)
  }
  const runVisible = () => Promise.all(window.visibleNotebookEditors.map(run))
  void runVisible()
  return Disposable.from(
    window.onDidChangeVisibleNotebookEditors(runVisible),
    workspace.onDidGrantWorkspaceTrust(runVisible),
  )
}

/** An output that is out of view is not drawn. */
const maxDrawingMs = 3000

/** Resolves when an output has been drawn. A kernel that starts before that would delay it. */
function drawn(): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>()
  const listening = notebooks
    .createRendererMessaging(notebookType)
    .onDidReceiveMessage(({ message }: { message: ViewerMessage }) => message.type === 'rendered' && resolve())
  setTimeout(resolve, maxDrawingMs)
  return promise.finally(() => listening.dispose())
}

/** True if the files are identical in both folders. An extra `raft.js` beside `raft.ts` counts as a difference. */
async function hasSameFiles(paths: readonly string[], original: Uri, copy: Uri): Promise<boolean> {
  const linesOf = (folder: Uri, path: string) =>
    read(Uri.joinPath(folder, path)).then(
      (content) => content.replaceAll('\r\n', '\n'),
      () => undefined,
    )
  for (const path of new Set(paths.flatMap((each) => [each, each.replace(/\.ts$/, '.js')]))) {
    if ((await linesOf(original, path)) !== (await linesOf(copy, path))) return false
  }
  return true
}

/** Puts restored outputs below their cells, and tells the renderer which outputs are old or stale. */
import { Disposable, type NotebookDocument, type NotebookEditor, window } from 'vscode'
import { notebookType } from '../../server/common/editor/messages.js'
import type { ViewerCommand } from '../../server/common/editor/viewer.js'
import type { NotebookController } from '../notebook/controller.js'
import type { Viewers } from '../viewers/viewers.js'
import { restoredOutputs } from './keptOutputs.js'

export function registerShowResults(controller: NotebookController, viewers: Viewers): Disposable {
  const { results } = controller
  const agesOf = (notebook: NotebookDocument): ViewerCommand => ({
    type: 'ages',
    ages: Object.fromEntries(results.agesIn(notebook)),
  })
  const restore = async (editor: NotebookEditor) => {
    const own = results.of(editor.notebook)
    if (own.unshown.size === 0 || !(await controller.select(editor))) return
    for (const cell of editor.notebook.getCells()) {
      const uri = cell.document.uri.toString()
      const [result, age] = [own.of(uri), results.ageOf(cell)]
      if (own.unshown.delete(uri) && result && age)
        controller.showOutputs(cell, restoredOutputs(cell, result.outputs, age))
    }
  }
  const show = (notebook: NotebookDocument) => {
    if (notebook.notebookType !== notebookType) return
    viewers.post(notebook, agesOf(notebook))
    const editor = window.visibleNotebookEditors.find((each) => each.notebook === notebook)
    if (editor) void restore(editor)
  }
  const showVisible = () => {
    for (const { notebook } of window.visibleNotebookEditors) show(notebook)
  }
  showVisible()
  return Disposable.from(
    window.onDidChangeVisibleNotebookEditors(showVisible),
    results.onChange(show),
    // Resend the ages to a newly rendered output, which has missed the earlier messages.
    viewers.onMessage(({ message, notebook, reply }) => message.type === 'rendered' && reply(agesOf(notebook))),
  )
}

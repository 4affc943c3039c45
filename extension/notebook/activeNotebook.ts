/** Finds the notebook that a command applies to. */
import { l10n, type NotebookDocument, window, workspace } from 'vscode'
import { notebookType } from '../../server/common/editor/messages.js'

/**
 * The notebook whose toolbar called the command. Without a toolbar, the active notebook. If that is not a protocol
 * notebook, shows a message.
 *
 * @param context argument of the command
 */
export function activeNotebook(context: unknown): NotebookDocument | undefined {
  const { notebookEditor } = (context ?? {}) as { notebookEditor?: { notebookUri?: unknown } }
  const uri = notebookEditor?.notebookUri?.toString()
  const notebook = uri
    ? workspace.notebookDocuments.find((each) => each.uri.toString() === uri)
    : window.activeNotebookEditor?.notebook
  if (notebook?.notebookType === notebookType) return notebook
  void window.showInformationMessage(l10n.t('Open a protocol notebook first.'))
  return undefined
}

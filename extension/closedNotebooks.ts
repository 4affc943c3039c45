/**
 * Saves the server's edits of notebooks that are not open. VS Code applies them to the file's text, but then shows the
 * file as a notebook, which it reads from the disk. The edits would be invisible, and *Save All* would miss them.
 */
import { Uri, workspace } from 'vscode'
import type { WorkspaceEdit } from 'vscode-languageclient'

export class ClosedNotebooks {
  /** The files that the latest renaming edits. The user may still reject it. */
  #expected = new Set<string>()
  readonly listener = workspace.onDidChangeTextDocument(({ document }) => {
    if (document.isDirty && this.#expected.delete(document.uri.toString())) void document.save()
  })

  expectEditsOf(method: string, answer: unknown): void {
    if (method !== 'textDocument/rename' && method !== 'workspace/willRenameFiles') return
    const files = ((answer as WorkspaceEdit | null)?.documentChanges ?? []).flatMap((change) =>
      'textDocument' in change && change.textDocument.version === null ? Uri.parse(change.textDocument.uri) : [],
    )
    this.#expected = new Set(files.filter(({ path }) => path.endsWith('.protocol.md')).map(String))
  }
}

/** Files with unsaved edits. A kernel reads imports from the disk, so a run must not pass over these silently. */
import { basename } from 'node:path'
import { Disposable, EventEmitter, l10n, type NotebookDocument, type TextDocument, workspace } from 'vscode'
import { unsavedImports } from '../../server/common/editor/importedFiles.js'
import { notebookType } from '../../server/common/editor/messages.js'
import type { Server } from '../client.js'

type Document = TextDocument | NotebookDocument

const unsavedDocuments = (): Document[] =>
  [...workspace.textDocuments, ...workspace.notebookDocuments].filter(
    ({ isDirty, isClosed, uri }) => isDirty && !isClosed && uri.scheme === 'file',
  )

export const unsavedPaths = (): string[] => unsavedDocuments().map(({ uri }) => uri.fsPath)

export class UnsavedFiles implements Disposable {
  readonly #changed = new EventEmitter<void>()
  readonly #listening: Disposable
  /** The paths last sent to the server, joined into one string. */
  #reported = ''
  /** Fires when a file gets its first unsaved edit, and when it is saved or reverted. */
  readonly onChange = this.#changed.event

  constructor(readonly server: Server) {
    const events = [
      workspace.onDidChangeTextDocument,
      workspace.onDidSaveTextDocument,
      workspace.onDidCloseTextDocument,
      workspace.onDidOpenNotebookDocument,
      workspace.onDidChangeNotebookDocument,
      workspace.onDidSaveNotebookDocument,
      workspace.onDidCloseNotebookDocument,
    ]
    this.#listening = Disposable.from(this.#changed, ...events.map((event) => event(() => this.#report())))
    this.#report()
  }

  /** The unsaved files and notebooks that a notebook imports, directly or not. */
  async importedBy({ uri }: NotebookDocument): Promise<Document[]> {
    const paths = unsavedPaths()
    if (paths.every((path) => path === uri.fsPath)) return []
    const imported = (await this.server.request(unsavedImports, { paths }))[this.server.uriOf(uri)] ?? []
    return unsavedDocuments().filter((document) => imported.includes(document.uri.fsPath))
  }

  /** Saves the files that a notebook imports, and no others. @throws Error that names a file which stays unsaved */
  async saveImportsOf(notebook: NotebookDocument): Promise<void> {
    const saved = new Set<Document>()
    // A saved edit may import a further unsaved file.
    for (;;) {
      const document = (await this.importedBy(notebook)).find((each) => !saved.has(each))
      if (!document) return
      // VS Code also answers false if the file has been saved meanwhile.
      if (!(await document.save()) && document.isDirty)
        throw new Error(l10n.t('{0} could not be saved.', basename(document.uri.fsPath)))
      saved.add(document)
    }
  }

  dispose(): void {
    this.#listening.dispose()
  }

  #report(): void {
    // A window without notebooks must not start the server.
    if (!workspace.notebookDocuments.some((notebook) => notebook.notebookType === notebookType)) return
    const paths = unsavedPaths()
    if (paths.join('\n') === this.#reported) return
    this.#reported = paths.join('\n')
    this.#changed.fire()
    this.server.request(unsavedImports, { paths }).catch(() => {})
  }
}

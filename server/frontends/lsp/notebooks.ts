/** The notebooks that are open in the editor, with their code cells in order. */
import { homedir } from 'node:os'
import { dirname, join } from 'node:path'
import {
  type Connection,
  Emitter,
  type Event,
  type NotebookCell,
  NotebookCellKind,
  type NotebookDocumentChangeEvent,
  type Range,
  type TextDocumentItem,
} from 'vscode-languageserver/node'
import { TextDocument } from 'vscode-languageserver-textdocument'
import { documentName, filePath } from '../../common/editor/fileAddress.js'
import { languageId } from '../../common/editor/messages.js'
import { analyseCells, type CellSource, type LinkedCell, type TextSpan } from '../../runtime/language/cells.js'
import { Foreground } from './foreground.js'

/** Document of a cell, and URI of its notebook. */
interface CellDocument {
  readonly document: TextDocument
  readonly notebook: string
}

/** Time that an editor probably needs to draw a notebook after opening it. */
const drawingMs = 1500

// The NotebookDocuments of vscode-languageserver are not used, because they report no change when cells only move.
export class OpenNotebooks {
  readonly #notebooks = new Map<string, NotebookCell[]>()
  readonly #documents = new Map<string, CellDocument>()
  readonly #changed = new Emitter<string>()
  readonly #closed = new Emitter<string>()
  readonly #revisions = new Map<string, number>()
  readonly #analysed = new Map<string, readonly LinkedCell[]>()
  readonly foreground = new Foreground()
  #workspace = homedir()

  /** Fires with the URI of a notebook that was opened, or whose code cells were edited, added, removed or moved. */
  readonly onChange: Event<string> = this.#changed.event

  /** Fires with the URI of a notebook that was closed. Its cells are unknown by then. */
  readonly onClose: Event<string> = this.#closed.event

  /**
   * Subscribes to the editor's notebook notifications.
   * @param workspace folder for notebooks that are not saved yet
   */
  listen(connection: Connection, workspace?: string): void {
    if (workspace) this.#workspace = workspace
    const { synchronization } = connection.notebooks
    synchronization.onDidOpenNotebookDocument(({ notebookDocument: { uri, cells }, cellTextDocuments }) => {
      this.#notebooks.set(uri, [...cells])
      this.foreground.begin(drawingMs)
      for (const item of cellTextDocuments) this.#open(uri, item)
      this.#fire(uri)
    })
    synchronization.onDidChangeNotebookDocument(({ notebookDocument: { uri }, change }) => {
      if (change.cells) this.#edit(uri, change.cells)
    })
    synchronization.onDidCloseNotebookDocument(({ notebookDocument: { uri }, cellTextDocuments }) => {
      this.#notebooks.delete(uri)
      this.#analysed.delete(uri)
      this.#revisions.set(uri, this.revisionOf(uri) + 1)
      for (const cell of cellTextDocuments) this.#documents.delete(cell.uri)
      this.#closed.fire(uri)
    })
  }

  /** URIs of the open notebooks. */
  get all(): string[] {
    return [...this.#notebooks.keys()]
  }

  /** Number that changes with every change of a notebook's code. */
  revisionOf(notebook: string): number {
    return this.#revisions.get(notebook) ?? 0
  }

  has(notebook: string): boolean {
    return this.#notebooks.has(notebook)
  }

  /** Code cells in the order of the notebook. */
  cellsOf(notebook: string): CellSource[] {
    return (this.#notebooks.get(notebook) ?? []).flatMap((cell) => {
      const document = cell.kind === NotebookCellKind.Code ? this.#documents.get(cell.document)?.document : undefined
      return document?.languageId === languageId ? { id: document.uri, text: document.getText() } : []
    })
  }

  /** The code cells with their syntax trees, which all features share. */
  analysed(notebook: string): readonly LinkedCell[] {
    return this.#analysed.get(notebook) ?? []
  }

  findCell(uri: string): CellDocument | undefined {
    return this.#documents.get(uri)
  }

  /** Path of a notebook. A notebook that is not saved yet has a path in the workspace. */
  pathOf(notebook: string): string {
    return filePath(notebook) ?? join(this.#workspace, documentName(notebook))
  }

  folderOf(notebook: string): string {
    return dirname(this.pathOf(notebook))
  }

  #fire(notebook: string): void {
    this.#revisions.set(notebook, this.revisionOf(notebook) + 1)
    this.#analysed.set(notebook, analyseCells(this.cellsOf(notebook), this.analysed(notebook)))
    this.#changed.fire(notebook)
  }

  #open(notebook: string, { uri, languageId, version, text }: TextDocumentItem): void {
    this.#documents.set(uri, { document: TextDocument.create(uri, languageId, version, text), notebook })
  }

  #edit(notebook: string, { structure, data, textContent }: NonNullable<NotebookDocumentChangeEvent['cells']>): void {
    const cells = this.#notebooks.get(notebook)
    if (!cells) return
    if (structure) {
      const { start, deleteCount, cells: added = [] } = structure.array
      cells.splice(start, deleteCount, ...added)
      for (const item of structure.didOpen ?? []) this.#open(notebook, item)
      for (const { uri } of structure.didClose ?? []) this.#documents.delete(uri)
    }
    for (const cell of data ?? []) {
      const index = cells.findIndex(({ document }) => document === cell.document)
      if (index >= 0) cells[index] = cell
    }
    for (const { document, changes } of textContent ?? []) {
      const known = this.#documents.get(document.uri)
      if (known) TextDocument.update(known.document, changes, document.version)
    }
    // Ignore an event that has only `data`: it carries execution results, not a change of the code.
    if (!structure && !textContent) return
    // A user who types is waiting for diagnostics.
    this.foreground.endAll()
    this.#fire(notebook)
  }
}

export function rangeOf(document: TextDocument, { start, end }: TextSpan): Range {
  return { start: document.positionAt(start), end: document.positionAt(end) }
}

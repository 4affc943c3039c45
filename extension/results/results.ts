/** Follows the results of all open notebooks through runs, edits and reloads, and keeps them in the store. */
import { homedir } from 'node:os'
import { dirname, join } from 'node:path'
import {
  Disposable,
  EventEmitter,
  type ExtensionContext,
  type NotebookCell,
  NotebookCellKind,
  type NotebookDocument,
  type NotebookDocumentChangeEvent,
  window,
  workspace,
} from 'vscode'
import { cellCode, notebookType, staleCells } from '../../server/common/editor/messages.js'
import type { ResultAge } from '../../server/common/editor/resultAge.js'
import type { Server } from '../client.js'
import { type UnsavedFiles, unsavedPaths } from '../notebook/unsavedFiles.js'
import { keptOutputsOf } from './keptOutputs.js'
import { NotebookResults } from './notebookResults.js'
import type { CellText, KeptCell, RunEnd } from './result.js'
import { ResultStore } from './resultStore.js'

/** Delay before saving to the store. An edit only changes the text used to match cells, so it can wait longer. */
const saveDelayMs = { result: 200, edit: 2000 }

interface Followed {
  readonly results: NotebookResults
  ages: ReadonlyMap<string, ResultAge>
  saving?: { readonly timer: NodeJS.Timeout; readonly delayMs: number } | undefined
}

export class Results implements Disposable {
  readonly #store: ResultStore
  /** Identifies the workspace in the store's keys, because untitled notebooks have the same names in all windows. */
  readonly #workspace: string
  readonly #followed = new Map<NotebookDocument, Followed>()
  readonly #changed = new EventEmitter<NotebookDocument>()
  readonly #looked = new EventEmitter<void>()
  readonly #listening: Disposable
  /** Fires when the age of a result has changed, or when there are results to be shown. */
  readonly onChange = this.#changed.event
  /** Fires whenever the code of an open notebook may have changed. */
  readonly onLook = this.#looked.event

  constructor(context: ExtensionContext, server: Server, unsaved: UnsavedFiles) {
    this.#store = new ResultStore(join(context.globalStorageUri.fsPath, 'results'))
    this.#workspace = context.storageUri?.path ?? ''
    const update = (uri: string, change: (results: NotebookResults) => void) => {
      const notebook = [...this.#followed.keys()].find((each) => server.uriOf(each.uri) === uri)
      if (!notebook) return
      change(this.of(notebook))
      this.#refresh(notebook)
    }
    const open = (notebook: NotebookDocument) => notebook.notebookType === notebookType && this.of(notebook)
    this.#store.prune()
    workspace.notebookDocuments.forEach(open)
    this.#listening = Disposable.from(
      this.#changed,
      this.#looked,
      workspace.onDidOpenNotebookDocument(open),
      workspace.onDidChangeNotebookDocument((event) => this.#followed.has(event.notebook) && this.#edited(event)),
      workspace.onDidSaveNotebookDocument((notebook) => this.#flush(notebook)),
      workspace.onDidCloseNotebookDocument((notebook) => this.#closed(notebook)),
      server.on(cellCode, ({ notebook, code }) => update(notebook, (results) => Object.assign(results, { code }))),
      server.on(staleCells, ({ notebook, cells }) =>
        update(notebook, (results) => Object.assign(results, { unusable: new Set(cells) })),
      ),
      server.onEnd(() => {
        for (const { results } of this.#followed.values()) results.serverEnded()
        this.#refreshAll()
      }),
      unsaved.onChange(() => this.#refreshAll()),
      // Recheck on focus and on save, because no watcher covers imported files outside the workspace.
      window.onDidChangeWindowState(({ focused }) => focused && this.#refreshAll()),
      workspace.onDidSaveTextDocument(() => this.#refreshAll()),
    )
  }

  /** The results of a notebook. The first call reads them from the store. */
  of(notebook: NotebookDocument): NotebookResults {
    const known = this.#followed.get(notebook)
    if (known) return known.results
    const results = new NotebookResults(folderOf(notebook), cellsOf(notebook), unsavedPaths)
    if (notebook.isClosed) return results
    this.#followed.set(notebook, { results, ages: new Map() })
    this.#load(notebook)
    this.#refresh(notebook)
    return results
  }

  /** Ages of the results that are not current, by the URIs of their cells. */
  agesIn(notebook: NotebookDocument): ReadonlyMap<string, ResultAge> {
    return this.#followed.get(notebook)?.ages ?? new Map()
  }

  /** `undefined` if the result of the cell is current, or if it has none. */
  ageOf({ notebook, document }: NotebookCell): ResultAge | undefined {
    return this.agesIn(notebook).get(document.uri.toString())
  }

  staleCellsIn(notebook: NotebookDocument): NotebookCell[] {
    return notebook.getCells().filter((cell) => this.ageOf(cell)?.state === 'stale')
  }

  /** Resolves when no cell of the notebook runs. A result is recorded a moment after its run has ended. */
  settled(notebook: NotebookDocument): Promise<void> {
    const results = this.of(notebook)
    return new Promise((resolve) => {
      const look = () => {
        if (!notebook.isClosed && results.cells.some(({ uri }) => results.isRunning(uri))) return
        listening.dispose()
        resolve()
      }
      const listening = Disposable.from(this.onLook(look), workspace.onDidCloseNotebookDocument(look))
      look()
    })
  }

  /** @returns a function to be called when the run has ended, and VS Code has its outputs */
  started(cell: NotebookCell, key: string): (end: RunEnd) => void {
    const { notebook, document } = cell
    const ended = this.of(notebook).started(document.uri.toString(), {
      key,
      text: document.getText(),
      time: Date.now(),
    })
    this.#refresh(notebook)
    return (end) => {
      ended(keptOutputsOf(cell), end)
      this.#refresh(notebook)
      this.#save(notebook, saveDelayMs.result)
    }
  }

  /** Takes over results from elsewhere, and shows them. */
  adopt(notebook: NotebookDocument, cells: readonly KeptCell[]): void {
    this.of(notebook).adopt(cells)
    this.#refresh(notebook)
    this.#save(notebook, saveDelayMs.result)
  }

  dispose(): void {
    this.#listening.dispose()
    for (const notebook of this.#followed.keys()) this.#flush(notebook)
  }

  #load(notebook: NotebookDocument): void {
    const results = this.of(notebook)
    const address = this.#addressOf(notebook)
    if (address === undefined || results.cells.length === 0) return
    // Save the other notebooks' results first: after a rename, this one may still be open under its old name.
    for (const other of this.#followed.keys()) if (other !== notebook) this.#flush(other)
    results.adopt(this.#store.load(address, results.cells))
  }

  #edited({ notebook, metadata, contentChanges, cellChanges }: NotebookDocumentChangeEvent): void {
    const results = this.of(notebook)
    // VS Code sets the metadata of a notebook whenever it reads the file again, and at no other time.
    if (metadata) this.#reloaded(notebook)
    else {
      const cleared = cellChanges.filter(({ cell, outputs }) => outputs && cell.outputs.length === 0)
      if (cleared.length + contentChanges.length === 0 && !cellChanges.some(({ document }) => document)) return
      results.cells = cellsOf(notebook)
      for (const { cell } of cleared) results.cleared(cell.document.uri.toString())
      for (const cell of contentChanges.flatMap(({ addedCells }) => addedCells)) this.#added(cell)
      this.#save(notebook, cleared.length > 0 ? saveDelayMs.result : saveDelayMs.edit)
    }
    this.#refresh(notebook)
  }

  #reloaded(notebook: NotebookDocument): void {
    const results = this.of(notebook)
    const code = ({ cells }: NotebookResults) => JSON.stringify(cells.map(({ text }) => text))
    const before = code(results)
    const wasEmpty = results.all.length === 0
    this.#flush(notebook)
    results.reloaded(cellsOf(notebook))
    if (wasEmpty) this.#load(notebook)
    // Carry results over on Save As, which opens the new file and then fills it from a notebook that is still open.
    for (const { results: other } of this.#followed.values()) {
      if (other !== results && code(other) === code(results) && code(other) !== before) results.adopt(other.kept)
    }
    // Save only if some results remain: the file may be briefly empty while another program writes it.
    if (results.kept.some(({ result }) => result)) this.#save(notebook, saveDelayMs.result)
  }

  /** A pasted cell brings outputs along. They are shown again with their age, so that they do not look current. */
  #added(cell: NotebookCell): void {
    const results = this.of(cell.notebook)
    const uri = cell.document.uri.toString()
    if (cell.kind !== NotebookCellKind.Code || cell.outputs.length === 0 || results.of(uri)) return
    const outputs = keptOutputsOf(cell)
    const text = cell.document.getText()
    const shown = JSON.stringify(outputs)
    const source = [...this.#followed.values()]
      .flatMap((each) => each.results.all)
      .find((each) => each.text === text && JSON.stringify(each.outputs) === shown)
    results.restore(uri, source ?? { key: '', text, files: [], time: Date.now(), outputs })
  }

  #closed(notebook: NotebookDocument): void {
    this.#flush(notebook)
    const address = this.#followed.delete(notebook) ? this.#addressOf(notebook) : undefined
    if (address !== undefined && notebook.isUntitled) this.#store.save(address, [])
  }

  #refresh(notebook: NotebookDocument): void {
    const followed = this.#followed.get(notebook)
    if (!followed) return
    const ages = followed.results.ages()
    const isSame = JSON.stringify([...ages]) === JSON.stringify([...followed.ages])
    followed.ages = ages
    if (!isSame || followed.results.unshown.size > 0) this.#changed.fire(notebook)
    this.#looked.fire()
  }

  #refreshAll(): void {
    for (const notebook of this.#followed.keys()) this.#refresh(notebook)
  }

  #save(notebook: NotebookDocument, delayMs: number): void {
    const followed = this.#followed.get(notebook)
    // Keep a pending save with a shorter delay, so that typing does not postpone saving a result.
    if (!followed || (followed.saving && followed.saving.delayMs < delayMs)) return
    clearTimeout(followed.saving?.timer)
    followed.saving = { timer: setTimeout(() => this.#flush(notebook), delayMs), delayMs }
  }

  #flush(notebook: NotebookDocument): void {
    const followed = this.#followed.get(notebook)
    if (!followed?.saving) return
    clearTimeout(followed.saving.timer)
    followed.saving = undefined
    const address = this.#addressOf(notebook)
    if (address !== undefined) this.#store.save(address, followed.results.kept)
  }

  /** The notebook's key in the store; `undefined` if its results are not stored, as for an earlier version from Git. */
  #addressOf({ uri, isUntitled }: NotebookDocument): string | undefined {
    if (isUntitled) return `${uri} in ${this.#workspace}`
    return uri.scheme === 'file' ? uri.fsPath : undefined
  }
}

const cellsOf = (notebook: NotebookDocument): CellText[] =>
  notebook
    .getCells()
    .filter(({ kind }) => kind === NotebookCellKind.Code)
    .map(({ document }) => ({ uri: document.uri.toString(), text: document.getText() }))

/** Folder from which the language server resolves the imports of a notebook. */
const folderOf = ({ uri }: NotebookDocument): string =>
  uri.scheme === 'file' ? dirname(uri.fsPath) : (workspace.workspaceFolders?.[0]?.uri.fsPath ?? homedir())

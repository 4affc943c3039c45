/**
 * Marks the results in the Testing view as outdated when their code changes, also in an imported file of a closed
 * notebook. VS Code can mark a notebook only together with all of its checks, and a folded notebook must not stay
 * green, so one changed check marks all of the notebook's checks as outdated.
 */
import {
  Disposable,
  l10n,
  type NotebookCell,
  type NotebookDocument,
  type TestController,
  type TestItem,
  type Uri,
  window,
  workspace,
} from 'vscode'
import type { Results } from '../results/results.js'

/** Changes are batched for this long, because a checkout changes many files at once. */
const batchMs = 50

export class CurrentTests implements Disposable {
  /**
   * For each check with an up-to-date result, a test of whether its code has changed. By notebook id, then check id.
   */
  readonly #current = new Map<string, Map<string, () => boolean>>()
  /** Notebooks whose checks ran with edits that may yet be discarded. */
  readonly #unsaved = new WeakSet<NotebookDocument>()
  readonly #listening: Disposable
  #timer: NodeJS.Timeout | undefined

  constructor(
    readonly controller: TestController,
    readonly results: Results,
  ) {
    const look = () => {
      if (this.#current.size > 0) this.#timer ??= setTimeout(() => this.#outdateChanged(), batchMs)
    }
    const changed = (uri: Uri) => {
      const isOpen = workspace.notebookDocuments.some((each) => each.uri.toString() === uri.toString())
      if (!isOpen) this.#outdate(uri.toString())
      look()
    }
    const watcher = workspace.createFileSystemWatcher('**/*')
    this.#listening = Disposable.from(
      watcher,
      watcher.onDidChange(changed),
      watcher.onDidCreate(changed),
      watcher.onDidDelete(changed),
      results.onLook(look),
      // Recheck on focus and on save, because no watcher covers imported files outside the workspace.
      window.onDidChangeWindowState(look),
      workspace.onDidSaveTextDocument(look),
      workspace.onDidSaveNotebookDocument((notebook) => this.#unsaved.delete(notebook)),
      workspace.onDidCloseNotebookDocument((each) => this.#unsaved.has(each) && this.#outdate(each.uri.toString())),
      // Reopening a notebook renumbers its cells, which changes the ids of its checks.
      workspace.onDidOpenNotebookDocument(({ uri }) => this.#outdate(uri.toString())),
    )
  }

  /** To be called when a check has its result from the last run of a cell. */
  add({ id, parent }: TestItem, { notebook, document }: NotebookCell): void {
    if (!parent) return
    if (notebook.isDirty) this.#unsaved.add(notebook)
    const checks = this.#current.get(parent.id) ?? new Map<string, () => boolean>()
    this.#current.set(parent.id, checks.set(id, this.results.of(notebook).changeTestOf(document.uri.toString())))
    // VS Code shows the notebook as green as soon as one check passes, so say how many checks are up to date.
    const { size } = parent.children
    parent.description = checks.size < size ? l10n.t('{0} of {1} checks up to date', checks.size, size) : ''
    this.#outdateChanged()
  }

  /** Call before a check reruns, so that changes since its previous run do not mark the new result as outdated. */
  forget({ id, parent }: TestItem): void {
    if (parent) this.#current.get(parent.id)?.delete(id)
  }

  dispose(): void {
    clearTimeout(this.#timer)
    this.#listening.dispose()
  }

  #outdateChanged(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
    for (const [notebook, checks] of this.#current) {
      if ([...checks.values()].some((hasChanged) => hasChanged())) this.#outdate(notebook)
    }
  }

  #outdate(notebook: string): void {
    const root = this.controller.items.get(notebook)
    if (!this.#current.delete(notebook) || !root) return
    root.description = l10n.t('outdated')
    this.controller.invalidateTestResults(root)
  }
}

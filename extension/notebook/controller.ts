/** Runs cells through the language server, and shows their outputs. */
import {
  commands,
  type Disposable,
  l10n,
  type NotebookCell,
  type NotebookCellOutput,
  NotebookControllerAffinity,
  type NotebookDocument,
  type NotebookEditor,
  notebooks,
  window,
  workspace,
} from 'vscode'
import {
  cellEnded,
  cellOutput,
  cellProgress,
  cellStarted,
  interruptKernel,
  kernelStatus,
  languageId,
  notebookType,
  type ReadFile,
  restartKernel,
  runCells,
  stopChecks,
} from '../../server/common/editor/messages.js'
import { errorMessage } from '../../server/common/util/errors.js'
import type { Server } from '../client.js'
import type { RunEnd } from '../results/result.js'
import type { Results } from '../results/results.js'
import { CellExecution } from './cellExecution.js'
import { firstLinesOf } from './cellPlaces.js'
import type { CellStates } from './cellStates.js'
import { bugsShownBy } from './outputs.js'
import type { UnsavedFiles } from './unsavedFiles.js'

/** A run that the user did not ask for. */
interface UnattendedRun {
  readonly ended: Promise<void>
  isStopped: boolean
}

export class NotebookController implements Disposable {
  readonly #controller = notebooks.createNotebookController(
    'protocol-notebook',
    notebookType,
    l10n.t('Protocol Checker'),
  )
  readonly #messaging = notebooks.createRendererMessaging(notebookType)
  readonly #executions = new Map<string, CellExecution>()
  /** For each cell that has started, the function that stores its result when it ends. */
  readonly #keepers = new Map<string, (end: RunEnd) => void>()
  readonly #unattended = new Map<NotebookDocument, UnattendedRun>()
  /** Notebooks for which VS Code has selected this controller. */
  readonly #selected = new WeakSet<NotebookDocument>()
  readonly #disposables: Disposable[]

  /** @param extension id of this extension */
  constructor(
    readonly server: Server,
    readonly states: CellStates,
    readonly results: Results,
    readonly unsaved: UnsavedFiles,
    readonly extension: string,
  ) {
    this.#controller.description = l10n.t('TypeScript, XState and the model checker')
    this.#controller.supportedLanguages = [languageId]
    this.#controller.supportsExecutionOrder = true
    this.#controller.executeHandler = (cells, notebook) => this.#executeForUser(notebook, cells)
    this.#controller.interruptHandler = (notebook) => this.interrupt(notebook)
    const prefer = (notebook: NotebookDocument) => {
      if (notebook.notebookType !== notebookType) return
      this.#controller.updateNotebookAffinity(notebook, NotebookControllerAffinity.Preferred)
    }
    for (const notebook of workspace.notebookDocuments) prefer(notebook)
    this.#disposables = [
      this.#controller,
      this.#controller.onDidChangeSelectedNotebooks(({ notebook, selected }) =>
        selected ? this.#selected.add(notebook) : this.#selected.delete(notebook),
      ),
      workspace.onDidOpenNotebookDocument(prefer),
      workspace.onDidCloseNotebookDocument(({ uri }) => states.forget(server.uriOf(uri))),
      server.on(cellStarted, ({ notebook, cell, order, key }) => {
        const execution = this.#executionOf(notebook, cell)
        if (!execution) return
        this.#keepers.set(cell, results.started(execution.cell, key))
        execution.start(order)
      }),
      server.on(cellOutput, ({ cell, output }) => {
        if ('report' in output) states.setProgress(cell, undefined)
        this.#executions.get(cell)?.show(output)
      }),
      server.on(cellProgress, ({ cell, progress }) => {
        if (this.#executions.get(cell)?.showProgress(progress)) states.setProgress(cell, progress)
      }),
      server.on(cellEnded, ({ cell, success, files }) => this.#end(cell, success, undefined, files)),
      server.on(kernelStatus, ({ notebook, ...state }) => states.setKernel(notebook, state)),
      server.onEnd(() => this.#serverEnded()),
    ]
  }

  /** Runs cells in the way that their buttons do. Resolves when the last cell has ended, with or without an error. */
  async run(notebook: NotebookDocument, cells: readonly NotebookCell[]): Promise<void> {
    // VS Code selects a kernel for a notebook that has never run only through this command, and
    // only if the notebook is visible.
    if (!window.visibleNotebookEditors.some((editor) => editor.notebook === notebook)) {
      return this.#executeForUser(notebook, cells)
    }
    const ranges = cells.map(({ index }) => ({ start: index, end: index + 1 }))
    await commands.executeCommand('notebook.cell.execute', { ranges, document: notebook.uri })
  }

  /** Can the cells of a notebook run while it is hidden? */
  isSelectedFor(notebook: NotebookDocument): boolean {
    return this.#selected.has(notebook)
  }

  /** True if the notebook shows outputs, or has stored outputs that are about to be restored. */
  hasResults(notebook: NotebookDocument): boolean {
    const isKept = this.results.of(notebook).kept.some(({ result }) => result)
    return isKept || notebook.getCells().some(({ outputs }) => outputs.length > 0)
  }

  /** Is a cell of the notebook running or waiting? */
  isBusy(notebook: NotebookDocument): boolean {
    return (
      this.#unattended.has(notebook) || [...this.#executions.values()].some(({ cell }) => cell.notebook === notebook)
    )
  }

  /**
   * Runs cells that the user did not ask for. A run that the user starts stops them. They save no file, so they do not
   * run while an imported one is unsaved.
   * @returns false if they were stopped in that way, or by {@link stopUnattended}
   */
  async runUnattended(notebook: NotebookDocument, cells: readonly NotebookCell[]): Promise<boolean> {
    const unsaved = await this.unsaved.importedBy(notebook).catch(() => [])
    if (!this.#selected.has(notebook) || unsaved.length > 0) return true
    if (this.isBusy(notebook)) return false
    const run = {
      ended: this.#execute(notebook, cells).finally(() => this.#unattended.delete(notebook)),
      isStopped: false,
    }
    this.#unattended.set(notebook, run)
    await run.ended
    return !run.isStopped
  }

  async stopUnattended(notebook: NotebookDocument): Promise<void> {
    const run = this.#unattended.get(notebook)
    if (run && !run.isStopped) {
      run.isStopped = true
      // A cell that has ended keeps its result, even if VS Code has not taken its outputs yet.
      for (const { cell } of this.#executions.values()) this.results.of(notebook).abandon(cell.document.uri.toString())
      await this.interrupt(notebook)
    }
    await run?.ended
  }

  /**
   * Selects this controller for the notebook, because only the selected controller may set outputs. Starts no kernel.
   */
  async select(notebookEditor: NotebookEditor): Promise<boolean> {
    if (!this.#selected.has(notebookEditor.notebook)) {
      const choice = { notebookEditor, id: this.#controller.id, extension: this.extension }
      // The command fails if the editor has been closed meanwhile.
      await Promise.allSettled([commands.executeCommand('notebook.selectKernel', choice)])
    }
    return this.#selected.has(notebookEditor.notebook)
  }

  /**
   * Sets the outputs of a cell without running it. This is not an edit: the notebook stays saved, and has nothing to
   * undo.
   */
  showOutputs(cell: NotebookCell, outputs: readonly NotebookCellOutput[]): void {
    if (this.#executions.has(this.server.uriOf(cell.document.uri))) return
    const execution = this.#controller.createNotebookCellExecution(cell)
    execution.start()
    void execution.replaceOutput(outputs)
    execution.end(undefined)
  }

  async #executeForUser(notebook: NotebookDocument, cells: readonly NotebookCell[]): Promise<void> {
    const all = this.#unattended.has(notebook) ? await this.#takeOver(notebook, cells) : cells
    await this.#execute(notebook, all, () => this.unsaved.saveImportsOf(notebook))
  }

  /** Stops an unattended run. VS Code leaves its unfinished cells out of *Run All*, so they are put back. */
  async #takeOver(notebook: NotebookDocument, cells: readonly NotebookCell[]): Promise<readonly NotebookCell[]> {
    const isLeftOut = ({ document, index }: NotebookCell) =>
      cells.length > 1 && index < cells[cells.length - 1].index && this.#executions.has(this.server.uriOf(document.uri))
    const all = notebook.getCells().filter((cell) => cells.includes(cell) || isLeftOut(cell))
    await this.stopUnattended(notebook)
    return all
  }

  /** @param prepare its error keeps the cells from running, and is shown in them */
  async #execute(
    notebook: NotebookDocument,
    cells: readonly NotebookCell[],
    prepare?: () => Promise<void>,
  ): Promise<void> {
    const uris = cells.map((cell) => this.server.uriOf(cell.document.uri))
    const bugs = Object.fromEntries(cells.map(({ outputs }, index) => [uris[index], bugsShownBy(outputs)]))
    // All executions are created at once, so that VS Code shows the waiting cells.
    for (const cell of cells) this.#wait(cell)
    try {
      await prepare?.()
      await this.server.request(runCells, {
        notebook: this.server.uriOf(notebook.uri),
        cells: uris,
        lines: firstLinesOf(notebook),
        bugs,
      })
      // Cells that were still waiting when the kernel was interrupted never report their end.
      for (const uri of uris) this.#end(uri, undefined)
    } catch (error) {
      for (const uri of uris) this.#end(uri, false, l10n.t('This cell could not be run: {0}', errorMessage(error)))
    }
  }

  async interrupt(notebook: NotebookDocument): Promise<void> {
    await this.#requestOrExplain(notebook, interruptKernel, (reason) =>
      l10n.t('Could not interrupt the kernel: {0}', reason),
    )
  }

  async stopChecks(notebook: NotebookDocument): Promise<void> {
    await this.#requestOrExplain(notebook, stopChecks, (reason) =>
      l10n.t('Could not interrupt the kernel: {0}', reason),
    )
  }

  /** The text with which a cell has begun to run; `undefined` if it is not running. */
  runningTextOf(cell: NotebookCell): string | undefined {
    return this.#executions.get(this.server.uriOf(cell.document.uri))?.text
  }

  /** Interrupts the notebook if the cell is running, and waits until it can run again. */
  async endRunOf(cell: NotebookCell): Promise<void> {
    const execution = this.#executions.get(this.server.uriOf(cell.document.uri))
    if (!execution) return
    await this.interrupt(cell.notebook)
    await execution.ended
  }

  async restart(notebook: NotebookDocument): Promise<void> {
    await this.#requestOrExplain(notebook, restartKernel, (reason) =>
      l10n.t('Could not restart the kernel: {0}', reason),
    )
  }

  dispose(): void {
    for (const disposable of this.#disposables) disposable.dispose()
  }

  async #requestOrExplain(
    notebook: NotebookDocument,
    request: typeof interruptKernel,
    explanation: (reason: string) => string,
  ): Promise<void> {
    try {
      await this.server.request(request, { notebook: this.server.uriOf(notebook.uri) })
    } catch (error) {
      void window.showErrorMessage(explanation(errorMessage(error)))
    }
  }

  #wait(cell: NotebookCell): CellExecution {
    const uri = this.server.uriOf(cell.document.uri)
    const known = this.#executions.get(uri)
    if (known) return known
    const execution = new CellExecution(cell, this.#controller.createNotebookCellExecution(cell), (command) => {
      void this.#messaging.postMessage(command)
    })
    this.#executions.set(uri, execution)
    return execution
  }

  /**
   * The run of a cell. A cell that runs only because another one needs it gets a new run. `undefined`
   * if the cell no longer exists.
   */
  #executionOf(notebook: string, uri: string): CellExecution | undefined {
    const known = this.#executions.get(uri)
    if (known) return known
    const document = workspace.notebookDocuments.find((each) => this.server.uriOf(each.uri) === notebook)
    const cell = document?.getCells().find((each) => this.server.uriOf(each.document.uri) === uri)
    return cell && this.#wait(cell)
  }

  #end(uri: string, success: boolean | undefined, fault?: string, files: readonly ReadFile[] = []): void {
    const execution = this.#executions.get(uri)
    if (!execution) return
    this.#executions.delete(uri)
    this.states.setProgress(uri, undefined)
    const keep = this.#keepers.get(uri)
    this.#keepers.delete(uri)
    void execution
      .end(success, fault)
      .then(() => keep?.({ files, hasFailed: execution.hasFailed, hasSucceeded: success === true }))
  }

  #serverEnded(): void {
    const fault = l10n.t(
      'The language server stopped, and the kernel with it. Run the cells again to start a new kernel.',
    )
    for (const uri of [...this.#executions.keys()]) this.#end(uri, false, fault)
    this.states.clear()
  }
}

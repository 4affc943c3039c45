/** The editor that holds a run beside its notebook. There is one. It follows the selected trace, reruns and edits. */
import {
  commands,
  type Disposable,
  l10n,
  type NotebookCell,
  NotebookCellKind,
  type NotebookDocument,
  type NotebookDocumentCellChange,
  Uri,
  ViewColumn,
  type WebviewPanel,
  window,
  workspace,
} from 'vscode'
import { type TraceBeside, typingPauseMs, type ViewerCommand } from '../../server/common/editor/viewer.js'
import { identityOf } from '../../server/common/report/trace/traceIdentity.js'
import { checksIn } from '../notebook/outputs.js'
import { showNotebook } from '../viewers/columns.js'
import { render, type Viewers } from '../viewers/viewers.js'
import type { SelectedTrace, Selection } from './selectedTrace.js'
import { type ShownTrace, tracesIn, tracesInCell } from './shownTraces.js'

const viewType = 'protocolNotebook.trace'

/** Names a trace in a way that outlasts a rerun of its cell. */
interface TraceName {
  readonly protocol: string
  readonly property: string
  /** Hash of the trace (`identityOf`), which distinguishes it from other traces of the same property. */
  readonly identity: string
}

/** What the page keeps for a reload of the window. */
interface SavedState extends TraceName {
  readonly notebook: string
  /** Index of the cell. */
  readonly cell: number
}

interface Subject extends TraceName {
  readonly cell: NotebookCell
}

export class TraceEditor implements Disposable {
  readonly #disposables: Disposable[]
  #panel: WebviewPanel | undefined
  #subject: Subject | undefined
  /** The step to come back to, if a rerun finds the same trace. */
  #step: number | undefined
  /**
   * Key of the page's current content. The page is redrawn only if the key changes, since that resets filters and
   * focus.
   */
  #drawn: string | undefined
  /** Does the page hold a run? It keeps it while the notebook shows none. */
  #hasRun = false
  #typing: NodeJS.Timeout | undefined

  constructor(
    readonly viewers: Viewers,
    readonly selected: SelectedTrace,
  ) {
    this.#disposables = [
      window.registerWebviewPanelSerializer(viewType, {
        deserializeWebviewPanel: (panel, state: SavedState | undefined) => this.#restore(panel, state),
      }),
      selected.onChange((selection) => this.#panel && selection && !selection.standsFor && this.#follow(selection)),
      viewers.onMessage(
        ({ message }) =>
          message.type === 'fillWindow' && commands.executeCommand('workbench.action.toggleMaximizeEditorGroup'),
      ),
      workspace.onDidSaveTextDocument(() => this.#edited()),
      workspace.onDidSaveNotebookDocument((saved) => saved !== this.#notebook && this.#edited()),
      workspace.onDidChangeNotebookDocument(({ notebook, contentChanges, cellChanges }) => {
        if (notebook !== this.#notebook) return
        this.#refresh()
        const isCode = ({ cell, document }: NotebookDocumentCellChange) =>
          document && cell.kind === NotebookCellKind.Code
        if (contentChanges.length > 0 || cellChanges.some(isCode)) this.#edited()
      }),
      workspace.onDidCloseNotebookDocument((notebook) => notebook === this.#notebook && this.#panel?.dispose()),
    ]
  }

  get isVisible(): boolean {
    return this.#panel?.visible ?? false
  }

  /** The trace that the editor shows, if it is the active editor. */
  get active(): ShownTrace | undefined {
    return this.#panel?.active ? this.#find() : undefined
  }

  /** Shows a step of a trace, and selects it. */
  async open(selection: Selection, preserveFocus: boolean): Promise<void> {
    if (!this.isVisible) {
      // Activate the notebook first, because `ViewColumn.Beside` is relative to the active editor.
      const { viewColumn } = await showNotebook(selection.cell.notebook, false)
      const own = this.#panel?.viewColumn
      const column = own === undefined || own === viewColumn ? ViewColumn.Beside : own
      this.#panel?.reveal(column, preserveFocus)
      if (!this.#panel) {
        const place = { viewColumn: column, preserveFocus }
        this.#adopt(window.createWebviewPanel(viewType, l10n.t('Trace'), place, { retainContextWhenHidden: true }))
      }
    } else this.#panel?.reveal(undefined, preserveFocus)
    this.selected.show(selection)
  }

  /** Leaves the panel open, so that VS Code restores it after a reload. */
  dispose(): void {
    clearTimeout(this.#typing)
    for (const disposable of this.#disposables) disposable.dispose()
  }

  get #notebook(): NotebookDocument | undefined {
    return this.#subject?.cell.notebook
  }

  #edited(): void {
    clearTimeout(this.#typing)
    const command: ViewerCommand = { type: 'edited' }
    this.#typing = setTimeout(() => this.#panel?.visible && this.#panel.webview.postMessage(command), typingPauseMs)
  }

  #adopt(panel: WebviewPanel): void {
    this.#panel = panel
    let wasVisible = panel.visible
    panel.onDidChangeViewState(() => {
      if (panel.visible && !wasVisible) this.#edited()
      wasVisible = panel.visible
    })
    panel.onDidDispose(() => {
      this.#panel = this.#subject = this.#drawn = undefined
    })
    this.viewers.add(panel, {
      notebook: () => this.#notebook,
      ready: () => {
        // Reveal the panel again to focus it: the page could not take focus while it was loading.
        if (panel.active) panel.reveal()
        this.#drawn = undefined
        this.#hasRun = false
        this.#draw()
      },
    })
  }

  async #restore(panel: WebviewPanel, state: SavedState | undefined): Promise<void> {
    const notebook =
      state && (await workspace.openNotebookDocument(Uri.parse(state.notebook)).then(undefined, () => {}))
    if (!notebook || this.#panel || state.cell >= notebook.cellCount) return void panel.dispose()
    this.#subject = { ...state, cell: notebook.cellAt(state.cell) }
    this.#adopt(panel)
  }

  #follow({ cell, protocol, trace: drawn, step, leaves }: Selection): void {
    const trace = leaves?.trace ?? drawn
    this.#subject = { cell, protocol, property: trace.property, identity: identityOf(trace) }
    this.#step = leaves?.step ?? step
    this.#draw()
  }

  /** After a rerun, selects the trace that has taken the place of the old one. */
  #refresh(): void {
    const isNew = this.#draw()
    const found = this.#find()
    if (!isNew || !found || !this.isVisible || this.selected.current) return
    const { cell, report, trace } = found
    const step = identityOf(trace) === this.#subject?.identity ? this.#step : undefined
    this.selected.show({ cell, protocol: report.protocol, trace, step: step ?? trace.steps.length })
  }

  /** The trace in the present outputs: the same one if it is still there, or else the first of its property. */
  #find(): ShownTrace | undefined {
    if (!this.#subject) return undefined
    const { cell, protocol, property, identity } = this.#subject
    // If the cell is gone, search the whole notebook: cut and paste creates a new cell.
    const traces = (cell.index < 0 ? tracesIn(cell.notebook) : tracesInCell(cell)).filter(
      ({ report, trace }) => report.protocol === protocol && trace.property === property,
    )
    return traces.find(({ trace }) => identityOf(trace) === identity) ?? traces[0]
  }

  /** @returns whether the page has changed */
  #draw(): boolean {
    if (!this.#panel || !this.#subject) return false
    const found = this.#find()
    if (!found && this.#hasRun) return false
    this.#hasRun = found !== undefined
    const { cell: own, ...name } = this.#subject
    const cell = found?.cell ?? own
    const { protocol, property } = name
    const { executionOrder, timing } = cell.executionSummary ?? {}
    const isRunning = !found && cell.index >= 0 && executionOrder !== undefined && !timing
    // Pass on the age from a restored output's metadata, so that the first render already shows it.
    const age: unknown = cell.outputs[0]?.metadata?.age
    const origin = { cell: cell.document.uri.toString(), age, nth: found && nthOf(found) }
    const key = JSON.stringify([
      origin,
      protocol,
      property,
      found && identityOf(found.trace),
      executionOrder,
      isRunning,
    ])
    if (key === this.#drawn) return false
    this.#drawn = key
    this.#panel.title = l10n.t('Trace: {0}', property)
    const value: TraceBeside = {
      type: 'trace',
      version: 1,
      protocol,
      property,
      isRunning,
      ...(found && { found: { trace: found.trace, report: found.report } }),
    }
    const state: SavedState = { ...name, notebook: cell.notebook.uri.toString(), cell: Math.max(0, cell.index) }
    render(this.#panel, value, origin, state)
    return true
  }
}

/** See `ProtocolCall`. */
function nthOf({ cell, report }: ShownTrace): number {
  const named = checksIn(cell.outputs).filter(({ protocol }) => protocol === report.protocol)
  // A check that is still running comes after those that have reported.
  const index = named.findIndex(({ statistics }) => statistics.seconds === report.statistics.seconds)
  return index < 0 ? named.length : index
}

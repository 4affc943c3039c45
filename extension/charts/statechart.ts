/**
 * "Protocol: Show Statechart": shows a machine in a panel beside its notebook or file. The panel follows the
 * cursor and the selected trace.
 */
import {
  commands,
  Disposable,
  l10n,
  type NotebookDocument,
  notebooks,
  type TextEditor,
  ViewColumn,
  type WebviewPanel,
  window,
  workspace,
} from 'vscode'
import {
  languageId,
  notebookType,
  showStatechart,
  statechartAt,
  statechartOf,
} from '../../server/common/editor/messages.js'
import type { ViewerCommand } from '../../server/common/editor/viewer.js'
import type { CheckedMachine, MachineOfRole, StatechartAt } from '../../server/common/report/chart/chart.js'
import type { SourceOffset } from '../../server/common/report/places.js'
import type { NodeId } from '../../server/common/report/trace/trace.js'
import type { Server } from '../client.js'
import { checkedMachine } from '../testing/shownReports.js'
import type { SelectedTrace } from '../traces/selectedTrace.js'
import { render, type Viewers } from '../viewers/viewers.js'
import { answerChart } from './answers.js'
import { actingAt, machineMoment } from './machineMoment.js'

/** The panel follows the cursor when cursor and text have been idle this long. */
const debounceMs = 150

interface InSource {
  readonly uri: string
  readonly position: SourceOffset
}

export function registerStatechart(server: Server, viewers: Viewers, selected: SelectedTrace): Disposable {
  const view = new Statechart(server, viewers, selected)
  return Disposable.from(
    view,
    // A toolbar passes an argument of its own.
    commands.registerCommand(showStatechart, (at?: Partial<InSource>) =>
      view.open(at?.uri && at.position ? { uri: at.uri, position: at.position } : undefined),
    ),
    viewers.onMessage(({ message }) => message.type === 'nodeChosen' && view.followNode(message.node)),
    selected.onChange(() => void view.followTrace()),
    workspace.onDidChangeNotebookDocument(({ cellChanges }) => {
      if (cellChanges.some(({ outputs }) => outputs)) view.outputsChanged()
    }),
    window.onDidChangeTextEditorSelection(({ textEditor }) => view.follow(textEditor)),
    workspace.onDidChangeTextDocument(({ document }) => {
      const { activeTextEditor: editor } = window
      if (editor?.document === document) view.follow(editor)
    }),
  )
}

class Statechart implements Disposable {
  readonly #outputs = notebooks.createRendererMessaging(notebookType)
  #panel: WebviewPanel | undefined
  #shown: StatechartAt | undefined
  /** The node that the user has chosen to follow; `undefined` for the node that acts. */
  #node: NodeId | undefined
  /** Exercised parts of the machine that is shown. */
  #checked: { readonly of: StatechartAt; readonly checked: CheckedMachine | undefined } | undefined
  #resting: NodeJS.Timeout | undefined

  constructor(
    readonly server: Server,
    readonly viewers: Viewers,
    readonly selected: SelectedTrace,
  ) {}

  /** @param at default: the cursor */
  async open(at?: InSource): Promise<void> {
    const editor = window.activeTextEditor
    const cell = window.activeNotebookEditor?.notebook.notebookType === notebookType ? this.#selectedCell() : undefined
    const found =
      (at && (await this.server.request(statechartAt, at))) ??
      (editor && (await this.#at(editor))) ??
      (cell && (await this.#atStart(cell))) ??
      (await this.#ofTrace()) ??
      (await this.#firstOf(window.activeNotebookEditor?.notebook))
    if (!found) {
      void window.showInformationMessage(
        l10n.t('There is no machine here. Put the cursor into a machine of a protocol notebook.'),
      )
      return
    }
    this.#shown = found
    if (this.#panel) this.#panel.reveal(undefined, true)
    this.#panel ??= this.#newPanel()
    this.#show(found)
  }

  /** Shows the machine at the cursor, once the cursor rests. */
  follow(editor: TextEditor): void {
    const { languageId: language } = editor.document
    // Always follow the cursor in cells, because outputs can show their charts. In files, only while the panel is open.
    if (language !== languageId && !(this.#panel && /^(type|java)script/.test(language))) return
    clearTimeout(this.#resting)
    this.#resting = setTimeout(async () => {
      const found = await this.#at(editor).catch(() => undefined)
      if (!found) return
      const { roles, marked: parts } = found
      const mark: ViewerCommand = { type: 'markParts', roles, parts }
      void this.#outputs.postMessage(mark)
      // If the cursor is outside of any machine, the panel keeps the machine that it shows.
      const isSame = this.#shown?.machine === found.machine && this.#shown.notebook === found.notebook
      if (this.#panel && (parts.length > 0 || isSame)) this.#show(found)
    }, debounceMs)
  }

  followNode(node: NodeId | undefined): Promise<void> {
    this.#node = node
    return this.followTrace()
  }

  /** Shows the state of the chosen node or, without one, of the node that acts in the selected step. */
  async followTrace(): Promise<void> {
    if (!this.#panel) return
    const selection = this.selected.current
    const found = await this.#ofTrace()
    if (this.selected.current !== selection) return
    const machine = found ?? this.#shown
    if (machine) this.#show(machine)
  }

  /** The machine of the chosen node or, without one, of the node that acts in the selected step. */
  async #ofTrace(): Promise<StatechartAt | undefined> {
    const selection = this.selected.current
    if (!selection) return undefined
    const { cell, protocol, trace } = selection
    const node = this.#node ?? actingAt(selection)
    const role = trace.nodes.find(({ id }) => id === node)?.role
    if (role === undefined) return undefined
    const notebook = this.server.uriOf(cell.notebook.uri)
    const shown = this.#shown
    const isShown = (each: MachineOfRole) => each.protocol === protocol && each.role === role
    if (shown?.notebook === notebook && shown.roles.some(isShown)) return shown
    return (
      (await this.server.request(statechartOf, { notebook, of: { protocol, role } }).catch(() => null)) ?? undefined
    )
  }

  /** The first machine of a notebook. */
  async #firstOf(notebook: NotebookDocument | undefined): Promise<StatechartAt | undefined> {
    if (notebook?.notebookType !== notebookType) return undefined
    for (const { document } of notebook.getCells()) {
      const found = document.languageId === languageId && (await this.#atStart(this.server.uriOf(document.uri)))
      if (found) return found
    }
    return undefined
  }

  async #atStart(uri: string): Promise<StatechartAt | undefined> {
    return (await this.server.request(statechartAt, { uri, position: { line: 0, character: 0 } })) ?? undefined
  }

  outputsChanged(): void {
    this.#checked = undefined
    if (this.#shown) this.#show(this.#shown)
  }

  dispose(): void {
    clearTimeout(this.#resting)
    this.#panel?.dispose()
  }

  #selectedCell(): string | undefined {
    const editor = window.activeNotebookEditor
    const cell = editor?.notebook.cellAt(editor.selection.start)
    return cell && this.server.uriOf(cell.document.uri)
  }

  async #at({ document, selection }: TextEditor): Promise<StatechartAt | undefined> {
    const uri = this.server.uriOf(document.uri)
    const { line, character } = selection.active
    return (await this.server.request(statechartAt, { uri, position: { line, character } })) ?? undefined
  }

  /** @param isFirst is the page still empty? */
  #show(machine: StatechartAt, isFirst = false): void {
    this.#shown = machine
    if (!this.#panel) return
    this.#panel.title = l10n.t('Statechart: {0}', machine.name)
    if (this.#checked?.of !== machine) this.#checked = { of: machine, checked: checkedMachine(this.server, machine) }
    const { checked } = this.#checked
    const selection = this.selected.current
    const isInNotebook = selection && this.server.uriOf(selection.cell.notebook.uri) === machine.notebook
    const moment = isInNotebook ? machineMoment(selection, machine, this.#node) : undefined
    const drawn = { ...machine, ...(moment && { moment }), ...(checked && { checked }) }
    const command: ViewerCommand = { type: 'machine', machine: drawn }
    if (isFirst) render(this.#panel, drawn)
    else void this.#panel.webview.postMessage(command)
  }

  #newPanel(): WebviewPanel {
    const column = { viewColumn: ViewColumn.Beside, preserveFocus: true }
    const panel = window.createWebviewPanel('protocolNotebook.statechart', l10n.t('Statechart'), column)
    this.viewers.add(panel, {
      notebook: () => workspace.notebookDocuments.find(({ uri }) => this.server.uriOf(uri) === this.#shown?.notebook),
      withoutNotebook: (message, reply) =>
        void answerChart(this.server, { message, reply }, this.#shown?.notebook ?? ''),
      ready: () => this.#shown && this.#show(this.#shown, true),
    })
    panel.onDidDispose(() => {
      this.#panel = undefined
    })
    return panel
  }
}

/** The pages that run the renderer: the outputs of notebooks, and panels. Both use the same messages. */
import {
  Disposable,
  EventEmitter,
  l10n,
  type NotebookDocument,
  type NotebookEditor,
  notebooks,
  Uri,
  type WebviewPanel,
  window,
} from 'vscode'
import { notebookType } from '../../server/common/wire/editor/messages.js'
import type { ViewerCommand, ViewerMessage } from '../../server/common/wire/editor/viewer.js'
import { pageOf, type RenderCommand } from './panelPage.js'

export interface Received {
  readonly message: ViewerMessage
  /** The notebook that the page is about. */
  readonly notebook: NotebookDocument
  readonly source: NotebookEditor | WebviewPanel
  readonly reply: (command: ViewerCommand) => void
}

/** What a panel shows. */
export interface PanelContent {
  notebook(): NotebookDocument | undefined
  /** Gets the page's messages while no notebook is open for it. */
  withoutNotebook?(message: ViewerMessage, reply: Received['reply']): void
  /** Called whenever the page has loaded, and is empty. */
  ready(): void
}

export class Viewers implements Disposable {
  readonly #scripts: Uri
  readonly #outputs = notebooks.createRendererMessaging(notebookType)
  readonly #panels = new Map<WebviewPanel, PanelContent>()
  readonly #received = new EventEmitter<Received>()
  readonly #listening = Disposable.from(
    this.#received,
    this.#outputs.onDidReceiveMessage(({ editor, message }) => this.#fromOutputs(editor, message)),
    // Outputs miss commands while hidden, so treat them as newly rendered when they become visible.
    window.onDidChangeVisibleNotebookEditors((editors) => {
      for (const editor of editors) {
        if (editor.notebook.notebookType === notebookType) this.#fromOutputs(editor, { type: 'rendered' })
      }
    }),
  )

  constructor(extension: Uri) {
    this.#scripts = Uri.joinPath(extension, 'dist')
  }

  readonly onMessage = this.#received.event

  /** Sends a command to the visible outputs of a notebook, and to the panels about it. */
  post(notebook: NotebookDocument, command: ViewerCommand, except?: Received['source']): void {
    for (const editor of window.visibleNotebookEditors) {
      if (editor.notebook === notebook && editor !== except) void this.#outputs.postMessage(command, editor)
    }
    for (const [panel, content] of this.#panels) {
      if (content.notebook() === notebook && panel !== except) void panel.webview.postMessage(command)
    }
  }

  /** Loads the renderer into a panel. */
  add(panel: WebviewPanel, content: PanelContent): void {
    const { webview } = panel
    this.#panels.set(panel, content)
    panel.onDidDispose(() => this.#panels.delete(panel))
    webview.onDidReceiveMessage((message: ViewerMessage | { readonly type: 'ready' }) => {
      if (message.type === 'ready') return content.ready()
      const notebook = content.notebook()
      const reply = (command: ViewerCommand) => void webview.postMessage(command)
      if (notebook) this.#received.fire({ message, notebook, source: panel, reply })
      else content.withoutNotebook?.(message, reply)
    })
    webview.options = { enableScripts: true, localResourceRoots: [this.#scripts] }
    webview.html = pageOf({
      renderer: webview.asWebviewUri(Uri.joinPath(this.#scripts, 'renderer.js')).toString(),
      source: webview.cspSource,
    })
  }

  dispose(): void {
    this.#listening.dispose()
  }

  #fromOutputs(editor: NotebookEditor, message: ViewerMessage): void {
    const reply = (command: ViewerCommand) => void this.#outputs.postMessage(command, editor)
    this.#received.fire({ message, notebook: editor.notebook, source: editor, reply })
  }
}

/** Replaces what a panel shows. */
export function render({ webview }: WebviewPanel, value: unknown, metadata: object = {}, state?: unknown): void {
  const command: RenderCommand = { type: 'render', value, metadata: { ...metadata, translations: l10n.bundle }, state }
  void webview.postMessage(command)
}

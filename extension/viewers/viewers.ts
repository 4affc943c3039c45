/** The pages that run the renderer: the outputs of notebooks, and panels. Both use the same messages. */
import {
  Disposable,
  EventEmitter,
  l10n,
  type NotebookDocument,
  type NotebookEditor,
  notebooks,
  Uri,
  type Webview,
  type WebviewPanel,
  window,
} from 'vscode'
import { notebookType } from '../../server/common/editor/messages.js'
import type { ViewerCommand, ViewerMessage } from '../../server/common/editor/viewer.js'

export interface Received {
  readonly message: ViewerMessage
  /** The notebook that the page is about. */
  readonly notebook: NotebookDocument
  readonly source: NotebookEditor | WebviewPanel
  readonly reply: (command: ViewerCommand) => void
}

/** What a panel shows. */
interface PanelContent {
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
    webview.html = pageOf(webview, Uri.joinPath(this.#scripts, 'renderer.js'))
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

/** Tells the page what to show, in the form of an output of a notebook. */
interface RenderCommand {
  readonly type: 'render'
  readonly value: unknown
  readonly metadata: object
  /** What VS Code hands back after a reload of the window. */
  readonly state?: unknown
}

/** The page handles {@link RenderCommand}, and the renderer all other messages. */
const pageOf = (webview: Webview, renderer: Uri): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src ${webview.cspSource} 'unsafe-inline'; style-src 'unsafe-inline'; img-src data:">
<title>Protocol Notebook</title>
<body style="padding: 8px 12px"><main></main>
<script type="module">
import { activate } from '${webview.asWebviewUri(renderer)}'
const editor = acquireVsCodeApi()
const view = activate({
  postMessage: (message) => editor.postMessage(message),
  onDidReceiveMessage: (listen) => addEventListener('message', ({ data }) => listen(data)),
})
addEventListener('message', ({ data: { type, value, metadata, state } }) => {
  if (type !== 'render') return
  if (state) editor.setState(state)
  view.renderOutputItem({ id: 'panel', metadata, json: () => value }, document.querySelector('main'))
})
editor.postMessage({ type: 'ready' })
</script>
</html>
`

/**
 * Shows how often the last check took each transition, and how many local states of a machine it found. The counts
 * appear at the end of the source lines, and give way to the marks of a selected trace.
 */
import {
  type DecorationOptions,
  type Disposable,
  MarkdownString,
  type NotebookDocument,
  type TextDocument,
  type TextEditor,
  ThemeColor,
  window,
  workspace,
} from 'vscode'
import { countsChanged, languageId, notebookType, transitionCounts } from '../../server/common/editor/messages.js'
import type { CountPlace } from '../../server/common/report/places.js'
import type { Server } from '../client.js'
import type { SelectedTrace } from '../traces/selectedTrace.js'
import { countText, hasUntaken } from './markText.js'

/** Time without edits before the counts are requested again. */
const debounceMs = 300

export class CountMarks implements Disposable {
  readonly #marks = window.createTextEditorDecorationType({})
  readonly #disposables: Disposable[]
  /** Counts by the URI of the notebook, as the server knows it. */
  readonly #counts = new Map<string, readonly CountPlace[]>()
  readonly #timers = new Map<string, NodeJS.Timeout>()

  constructor(
    readonly server: Server,
    readonly selected: SelectedTrace,
  ) {
    this.#disposables = [
      this.#marks,
      server.on(countsChanged, ({ notebook }) => this.#ask(notebook)),
      selected.onChange(() => this.#paint()),
      window.onDidChangeVisibleTextEditors(() => this.#paint()),
      workspace.onDidChangeTextDocument(({ document }) => this.#edited(document)),
      workspace.onDidCloseNotebookDocument((notebook) => this.#forget(notebook)),
      workspace.onDidChangeConfiguration((event) => {
        if (event.affectsConfiguration('protocolNotebook.transitionCounts')) this.#paint()
      }),
    ]
  }

  dispose(): void {
    for (const timer of this.#timers.values()) clearTimeout(timer)
    for (const disposable of this.#disposables) disposable.dispose()
  }

  #ask(notebook: string): void {
    clearTimeout(this.#timers.get(notebook))
    const ask = async () => {
      this.#counts.set(notebook, await this.server.request(transitionCounts, { notebook }).catch(() => []))
      this.#paint()
    }
    this.#timers.set(notebook, setTimeout(ask, debounceMs))
  }

  /** Requests the counts again after an edit, because their lines may have moved. */
  #edited(document: TextDocument): void {
    if (document.languageId !== languageId && document.uri.scheme !== 'file') return
    const uri = this.server.uriOf(document.uri)
    for (const [notebook, counts] of this.#counts) if (counts.some((count) => count.uri === uri)) this.#ask(notebook)
  }

  #forget({ notebookType: type, uri }: NotebookDocument): void {
    if (type !== notebookType) return
    const notebook = this.server.uriOf(uri)
    clearTimeout(this.#timers.get(notebook))
    this.#timers.delete(notebook)
    if (this.#counts.delete(notebook)) this.#paint()
  }

  #paint(): void {
    const isOn = workspace.getConfiguration('protocolNotebook').get<boolean>('transitionCounts') ?? false
    const all = isOn && !this.selected.current ? [...this.#counts.values()].flat() : []
    for (const editor of window.visibleTextEditors) editor.setDecorations(this.#marks, this.#marksIn(editor, all))
  }

  #marksIn({ document }: TextEditor, all: readonly CountPlace[]): DecorationOptions[] {
    const uri = this.server.uriOf(document.uri)
    const shown = all.filter((count) => count.uri === uri && count.range.start.line < document.lineCount)
    const lines = Map.groupBy(shown, ({ range }) => range.start.line)
    return [...lines].map(([line, counts]) => markAt(document, line, counts))
  }
}

function markAt(document: TextDocument, line: number, counts: readonly CountPlace[]): DecorationOptions {
  const { end } = document.lineAt(line).range
  const first = Math.min(...counts.map(({ range }) => range.start.character))
  const colour = hasUntaken(counts) ? 'protocolNotebook.untakenForeground' : 'protocolNotebook.countForeground'
  return {
    range: document.validateRange(document.lineAt(line).range.with({ start: end.with({ character: first }) })),
    hoverMessage: counts.map(({ words, text }) => new MarkdownString().appendText(`${words}: ${text}`)),
    renderOptions: {
      after: {
        contentText: countText(counts),
        color: new ThemeColor(colour),
        margin: '0 0 0 3ch',
        fontStyle: 'italic',
      },
    },
  }
}

/** Sends the requests that VS Code sends by itself about the visible cells of a notebook. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { CodeActionTriggerKind, type CodeLens } from 'vscode-languageserver-protocol'
import { TextDocument } from 'vscode-languageserver-textdocument'
import { parseNotebook } from '../../../notebooks/format/index.js'
import { testsIn } from '../../../server/common/editor/messages.js'
import { type EditedNotebook, Editor } from '../../server/frontends/lsp/editor.js'

/** Roughly how long VS Code waits after a keystroke before it asks again. */
const debounceMs = 300

export const startEditor = (build: string): Promise<Editor> =>
  Editor.start({ trusted: true }, join(build, 'dist/server.cjs'), {}, true, { codeLens: { refreshSupport: true } })

export class Screen {
  #visible: readonly number[] = []
  #lenses = new Map<number, CodeLens[]>()
  #debounce: NodeJS.Timeout | undefined

  static async open(editor: Editor, name: string): Promise<Screen> {
    const { cells } = parseNotebook(readFileSync(join(editor.folder, name), 'utf8'))
    const texts = cells.flatMap(({ kind, text }) => (kind === 'code' ? text : []))
    return new Screen(editor, await editor.open(name, texts))
  }

  private constructor(
    readonly editor: Editor,
    readonly notebook: EditedNotebook,
  ) {
    editor.connection.onRequest('workspace/codeLens/refresh', () => {
      for (const cell of this.#visible) void this.#askLenses(cell)
    })
  }

  /** Scrolls to these cells. */
  async show(cells: readonly number[]): Promise<void> {
    this.#visible = cells
    await this.#decorate(cells)
  }

  async overwrite(cell: number, offset: number, letter: string): Promise<void> {
    this.#lenses = new Map()
    await this.notebook.edit(cell, offset, offset + 1, letter)
    const caret = TextDocument.create('', '', 1, this.notebook.texts[cell]).positionAt(offset + 1)
    const context = { diagnostics: [], triggerKind: CodeActionTriggerKind.Automatic }
    clearTimeout(this.#debounce)
    this.#debounce = setTimeout(() => {
      const actions = this.#ask('codeAction', cell, { range: { start: caret, end: caret }, context })
      // The server refuses a request that the next keystroke has outdated.
      void Promise.allSettled([actions, this.#decorate([cell])])
    }, debounceMs)
  }

  /** Titles of the lenses that were requested since the last keystroke. */
  lensesOf(cell: number): string {
    return (this.#lenses.get(cell) ?? []).map(({ command }) => command?.title).join('\n')
  }

  async #decorate(cells: readonly number[]): Promise<void> {
    const asked = cells.flatMap((cell) => {
      const lines = this.notebook.texts[cell].split('\n').length
      const range = { start: { line: 0, character: 0 }, end: { line: lines, character: 0 } }
      const requests = ['documentSymbol', 'foldingRange', 'inlayHint', 'semanticTokens/full']
      return [this.#askLenses(cell), ...requests.map((request) => this.#ask(request, cell, { range }))]
    })
    await Promise.all([...asked, this.editor.connection.sendRequest(testsIn.method, { notebook: this.notebook.uri })])
  }

  async #askLenses(cell: number): Promise<void> {
    const lenses = this.#lenses
    // The server also asks for a refresh while it shuts down.
    lenses.set(cell, await this.#ask<CodeLens[]>('codeLens', cell).catch(() => []))
  }

  async #ask<T>(request: string, cell: number, params: object = {}): Promise<T> {
    const textDocument = { uri: this.notebook.cell(cell) }
    return this.editor.connection.sendRequest<T>(`textDocument/${request}`, { textDocument, ...params })
  }
}

/** Notebooks with marks in their text, which stand for places in it, and helpers for the answers of the server. */
import type { Location, LocationLink, Position, Range, TextEdit, WorkspaceEdit } from 'vscode-languageserver-protocol'
import { TextDocument } from 'vscode-languageserver-textdocument'
import type { EditedNotebook, Editor } from './editor.js'

/** Place of a mark such as `⟦1⟧`. */
interface Mark {
  readonly cell: number
  readonly position: Position
}

/** An open notebook, with the marked places in its cells. */
export interface Marked {
  readonly notebook: EditedNotebook
  readonly texts: readonly string[]
  /** Parameters of a request about a marked place. */
  at(mark?: string): { textDocument: { uri: string }; position: Position }
  /** Sends a request about a marked place, such as `hover`. @param more further parameters */
  ask<Result>(method: string, more?: object, mark?: string): Promise<Result>
  /** Text of a location: `2: peers` for that name in the second cell, `config.ts: size` for a name in a file. */
  words(place: Location | LocationLink, files?: { readonly [name: string]: string }): string
  /** Texts of the cells after an edit. */
  after(edit: WorkspaceEdit | undefined): string[]
}

/** Number of notebooks that were opened. Each has another name. */
let opened = 0

/** Opens a notebook whose cells may contain marks: `⟦⟧`, `⟦a⟧`, ... */
export async function openMarked(editor: Editor, cells: readonly string[]): Promise<Marked> {
  const marks = new Map<string, Mark>()
  const texts = cells.map((marked, cell) => {
    let text = ''
    let from = 0
    for (const { index, 0: mark, 1: key = '' } of marked.matchAll(/⟦(\w*)⟧/g)) {
      text += marked.slice(from, index)
      from = index + mark.length
      marks.set(key, { cell, position: documentOf(text).positionAt(text.length) })
    }
    return text + marked.slice(from)
  })
  const notebook = await editor.open(`marked${++opened}.protocol.md`, texts)
  const at = (key = '') => {
    const mark = marks.get(key)
    if (!mark) throw new Error(`no mark ⟦${key}⟧`)
    return { textDocument: { uri: notebook.cell(mark.cell) }, position: mark.position }
  }
  return {
    notebook,
    texts,
    at,
    ask: (method, more = {}, mark = '') =>
      editor.connection.sendRequest(`textDocument/${method}`, { ...at(mark), ...more }),
    words(place, files = {}) {
      const { uri, range } = 'uri' in place ? place : { uri: place.targetUri, range: place.targetSelectionRange }
      const cell = notebook.cells.findIndex(({ document }) => document === uri)
      const file = uri.replace(/.*\//, '')
      const text = cell >= 0 ? texts[cell] : files[file]
      const named = text === undefined ? '' : documentOf(text).getText(range)
      return `${cell >= 0 ? cell + 1 : file}: ${named}`
    },
    after: (edit) => texts.map((text, index) => applied(text, edit?.changes?.[notebook.cell(index)] ?? [])),
  }
}

export const applied = (text: string, edits: readonly TextEdit[]): string =>
  TextDocument.applyEdits(documentOf(text), [...edits])

/** Parts of the text in these ranges. */
export const textsIn = (text: string, ranges: readonly Range[]): string[] =>
  ranges.map((range) => documentOf(text).getText(range))

const documentOf = (text: string) => TextDocument.create('memory:', 'ts', 1, text)

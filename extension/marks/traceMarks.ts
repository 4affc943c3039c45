/**
 * Marks the places in the source that the steps of the selected trace belong to, and shows the values of its property.
 */

import {
  type DecorationOptions,
  type Disposable,
  MarkdownString,
  Range,
  type TextDocument,
  type TextEditor,
  TextEditorRevealType,
  ThemeColor,
  window,
  workspace,
} from 'vscode'
import { languageId, placesOfTrace } from '../../server/common/editor/messages.js'
import type { StepPlace, TracePlaces } from '../../server/common/report/places.js'
import type { ExplainedExpression } from '../../server/common/report/trace/explanation.js'
import { getOrMake } from '../../server/common/util/collections.js'
import { l10n } from '../../server/common/util/l10n.js'
import { numberOf } from '../../server/common/wording/trace/stepNumbers.js'
import type { Server } from '../client.js'
import type { SelectedTrace, Selection } from '../traces/selectedTrace.js'
import { EditorWidths } from './editorWidths.js'
import { fitted, type Mark, markOf, numbersText, valuesByLine, widthOf, wordsText } from './markText.js'
import { stepTable } from './stepTable.js'

/** Time without edits before the places are requested again. */
const debounceMs = 300
/** Largest number of steps in the hover of a line. */
const maxSteps = 3

/** Characters between the code and the words at the end of its line. */
const gapChars = 2

const markColour = new ThemeColor('protocolNotebook.traceMarkForeground')
const stepColour = new ThemeColor('protocolNotebook.currentStepForeground')

/** Decorations of one document. */
interface Painted {
  readonly marks: DecorationOptions[]
  readonly current: Range[]
}

/** What one line shows. */
interface LineMark {
  readonly line: number
  /** Numbers of steps, or the truth of a condition. */
  readonly sign: string
  readonly words: string
  readonly isCurrent: boolean
  readonly hover: MarkdownString
}

export class TraceMarks implements Disposable {
  readonly #widths = new EditorWidths()
  readonly #marks = window.createTextEditorDecorationType({})
  readonly #current = window.createTextEditorDecorationType({
    isWholeLine: true,
    backgroundColor: new ThemeColor('protocolNotebook.currentStepBackground'),
    borderColor: stepColour,
    borderStyle: 'solid',
    borderWidth: '0 0 0 3px',
    overviewRulerColor: stepColour,
  })
  readonly #disposables: Disposable[]
  #timer: NodeJS.Timeout | undefined
  /** Places of a trace, with the selection that they belong to. */
  #known: { readonly selection: Selection; readonly places: TracePlaces } | undefined

  constructor(
    readonly server: Server,
    readonly selected: SelectedTrace,
  ) {
    this.#disposables = [
      this.#marks,
      this.#current,
      this.#widths,
      this.#widths.onChange(() => this.#paint()),
      selected.onChange(() => this.#follow().then(() => this.#reveal())),
      window.onDidChangeVisibleTextEditors(() => this.#paint()),
      workspace.onDidChangeTextDocument(({ document }) => this.#edited(document)),
    ]
  }

  /** Places of a step in the source. Empty if they are not known. */
  async placesOf(selection: Selection): Promise<readonly StepPlace[]> {
    return (await this.#placesOf(selection))?.steps[selection.step - 1] ?? []
  }

  dispose(): void {
    clearTimeout(this.#timer)
    for (const disposable of this.#disposables) disposable.dispose()
  }

  async #follow(): Promise<void> {
    const selection = this.selected.current
    if (selection?.trace !== this.#known?.selection.trace) this.#known = undefined
    await Promise.all([this.#widths.watch(selection !== undefined), selection && this.#placesOf(selection)])
    this.#paint()
  }

  async #placesOf(selection: Selection): Promise<TracePlaces | undefined> {
    const { cell, protocol, trace } = selection
    if (trace.purpose === 'record') return undefined
    if (this.#known?.selection.trace === trace) return this.#known.places
    const { uriOf } = this.server
    const asked = { notebook: uriOf(cell.notebook.uri), cell: uriOf(cell.document.uri), protocol, trace }
    const places = await this.server.request(placesOfTrace, asked).catch(() => null)
    if (places && this.selected.current?.trace === trace) this.#known = { selection, places }
    return places ?? undefined
  }

  /** Requests the places again after an edit, because they may have moved. */
  #edited(document: TextDocument): void {
    if (!this.selected.current || !(document.languageId === languageId || document.uri.scheme === 'file')) return
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => {
      this.#known = undefined
      void this.#follow()
    }, debounceMs)
  }

  /** Scrolls to the selected step in open text editors. The notebook does not scroll, so that the trace stays in view. */
  #reveal(): void {
    const [place] = this.#known?.places.steps[(this.selected.current?.step ?? 0) - 1] ?? []
    if (!place) return
    const { uri, range } = place
    for (const editor of window.visibleTextEditors) {
      const { document } = editor
      if (document.uri.scheme === 'file' && this.server.uriOf(document.uri) === uri) {
        // Only the line matters. Revealing a column would scroll long lines sideways.
        const { line } = range.start
        editor.revealRange(new Range(line, 0, line, 0), TextEditorRevealType.InCenterIfOutsideViewport)
      }
    }
  }

  #paint(): void {
    for (const editor of window.visibleTextEditors) {
      const { marks, current } = this.#paintedIn(editor)
      editor.setDecorations(this.#marks, marks)
      editor.setDecorations(this.#current, current)
    }
  }

  #paintedIn(editor: TextEditor): Painted {
    const { document } = editor
    const selection = this.selected.current
    const places = this.#known?.places
    if (!selection || !places) return { marks: [], current: [] }
    const uri = this.server.uriOf(document.uri)
    const { trace, step: at } = selection
    const lines = new Map<number, Mark[]>()
    places.steps.forEach((step, index) => {
      for (const place of step) {
        const { line } = place.range.start
        if (place.uri !== uri || line >= document.lineCount) continue
        const known = getOrMake(lines, line, () => [])
        const mark = markOf(trace.steps[index], index + 1, place)
        if (!known.some(({ step, text }) => step === mark.step && text === mark.text)) known.push(mark)
      }
    })
    const steps = [...lines].map(([line, marks]): LineMark => {
      const indentation = document.lineAt(line).firstNonWhitespaceCharacterIndex
      return {
        line,
        sign: numbersText(marks, at, trace.part?.before ?? 0, indentation),
        words: wordsText(marks, at),
        isCurrent: marks.some(({ step }) => step === at),
        hover: this.#hover(selection, marks),
      }
    })
    const values = this.#values(document, uri, selection).map((mark) =>
      // A line has room for only one sign and one annotation, so step marks take precedence over values.
      lines.has(mark.line) ? { ...mark, sign: '', words: '' } : mark,
    )
    const columns = this.#widths.columnsOf(editor)
    return {
      marks: [...steps, ...values].map((mark) => decorationOf(editor, columns, mark)),
      current: steps.filter(({ isCurrent }) => isCurrent).map(({ line }) => document.lineAt(line).range),
    }
  }

  #values(document: TextDocument, uri: string, { trace, step }: Selection): LineMark[] {
    const { explanation } = trace
    if (!explanation) return []
    const isInSource = ({ at, text }: ExplainedExpression) => {
      if (at.uri !== uri) return false
      const found = document.getText(new Range(at.line, at.column, at.endLine, at.endColumn))
      return bare(found) === bare(text)
    }
    return valuesByLine(explanation, step, isInSource).map(({ line, sign, texts }) => {
      const hover = new MarkdownString().appendCodeblock(texts.join('\n'), 'text').appendText(explanation.text)
      return { line, sign, words: texts.join(' · '), isCurrent: false, hover }
    })
  }

  /** Text of the hover. The current step comes first. */
  #hover({ trace, step: at }: Selection, marks: readonly Mark[]): MarkdownString {
    const steps = [...new Set(marks.map(({ step }) => step))]
    const ordered = [...steps.filter((step) => step === at), ...steps.filter((step) => step !== at)]
    const tables = ordered.slice(0, maxSteps).map((step) => {
      const link = `command:protocolNotebook.selectStep?${encodeURIComponent(JSON.stringify([step]))}`
      return `${stepTable(trace, step)}\n\n[${l10n.t('Go to step {0}', numberOf(trace, step))}](${link})`
    })
    const rest = ordered.length - tables.length
    const more = rest > 0 ? `\n\n${l10n.count(rest, 'more step')}.` : ''
    const hover = new MarkdownString(`${tables.join('\n\n---\n\n')}${more}`)
    hover.isTrusted = { enabledCommands: ['protocolNotebook.selectStep'] }
    return hover
  }
}

/**
 * Draws the sign in the line's indentation, where it is never clipped, and the annotation in the space after the code.
 */
function decorationOf({ document, options }: TextEditor, columns: number, mark: LineMark): DecorationOptions {
  const { range, text, firstNonWhitespaceCharacterIndex: indentation } = document.lineAt(mark.line)
  const style = mark.isCurrent ? { color: stepColour, fontWeight: 'bold' } : { color: markColour }
  const width = widthOf(mark.sign)
  const covered = Math.min(width, indentation)
  const length = text.replaceAll('\t', ' '.repeat(Number(options.tabSize))).length + width - covered
  const words = fitted(mark.words, columns - length - gapChars)
  // Keep the sign half a character away from the current line's border. It is never bold: circled digits would blur.
  const margin = `0 -${covered + 0.5}ch 0 0.5ch`
  const before = { contentText: mark.sign, width: `${width}ch`, margin, color: style.color }
  const after = { contentText: words, margin: `0 0 0 ${gapChars}ch`, ...style }
  return { range, hoverMessage: mark.hover, renderOptions: { ...(mark.sign && { before }), ...(words && { after }) } }
}

/** The text without white space, for comparisons. */
const bare = (text: string): string => text.replace(/\s+/g, '')

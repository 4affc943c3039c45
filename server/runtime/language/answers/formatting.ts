/** Formats a cell. Needs only its syntax. */
import type { TextEdit } from 'vscode-languageserver-types'
import type { Asked } from '../questions.js'
import type { CellModule, NotebookProgram } from '../types/notebookProgram.js'
import { changesIn } from './places.js'
import { barePath, bareService } from './problems/bare.js'
import { formatOf } from './style.js'

/** The edits that format a cell. Without a span, the whole cell is formatted. */
export function formatted(_: NotebookProgram, { cell }: CellModule, { style, span }: Asked<'format'>): TextEdit[] {
  const service = bareService(cell.text)
  const changes = span
    ? service.getFormattingEditsForRange(barePath, span.start, span.end, formatOf(style))
    : service.getFormattingEditsForDocument(barePath, formatOf(style))
  return changesIn(cell.text, changes)
}

/** Formats the code around a typed `;`, `}` or line end. */
export function formattedAfter(
  _: NotebookProgram,
  { cell }: CellModule,
  { offset, key, style }: Asked<'formatTyped'>,
): TextEdit[] {
  const changes = bareService(cell.text).getFormattingEditsAfterKeystroke(barePath, offset, key, formatOf(style))
  return changesIn(cell.text, changes)
}

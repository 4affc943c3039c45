import type { CellAnswer } from '../types/notebookProgram.js'
import { changesIn } from './places.js'
import { barePath, bareService } from './problems/bare.js'
import { formatOf } from './style.js'

/** The edits that format a cell. Without a span, the whole cell is formatted. */
export const formatted: CellAnswer<'format'> = (_, { cell }, { style, span }) => {
  const service = bareService(cell.text)
  const changes = span
    ? service.getFormattingEditsForRange(barePath, span.start, span.end, formatOf(style))
    : service.getFormattingEditsForDocument(barePath, formatOf(style))
  return changesIn(cell.text, changes)
}

/** Formats the code around a typed `;`, `}` or line end. */
export const formattedAfter: CellAnswer<'formatTyped'> = (_, { cell }, { offset, key, style }) => {
  const changes = bareService(cell.text).getFormattingEditsAfterKeystroke(barePath, offset, key, formatOf(style))
  return changesIn(cell.text, changes)
}

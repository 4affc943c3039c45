/** Reads the cells of a notebook from its text. */
import { lineEnds, marksCell, topLevelFences } from './fences.js'
import { marksFolded } from './folding.js'
import type { CellKind, Notebook, NotebookCell, NotebookOrigin } from './notebook.js'
import { isBlank, textOf } from './origin.js'

/**
 * Reads a notebook. Never throws: every string is a notebook. A text without code cells is one text cell, and a blank
 * text has no cells. `serializeNotebook(parseNotebook(text))` is `text`.
 */
export function parseNotebook(text: string): Notebook {
  const mark = text.startsWith('\uFEFF') ? 1 : 0
  const lines = linesOf(text, mark)
  const places = cellPlaces(text.slice(mark), lines)
  const startOf = (line: number) => lines[line]?.start ?? text.length
  const cells = places.map(({ kind, start, end, folded }, index): NotebookCell => {
    const last = lines[end - 1]
    const raw = text.slice(startOf(start), last?.end)
    const next = places[index + 1]
    const after = text.slice(last?.end, next ? startOf(next.start) : text.length)
    const line = kind === 'code' ? start + 1 : start
    return {
      kind,
      text: textOf(kind, raw),
      ...(folded && { folded }),
      origin: { index, line, raw, after },
    }
  })
  const before = text.slice(0, places[0] ? startOf(places[0].start) : text.length)
  return {
    cells,
    origin: { before, lineEnd: firstLineEnd(text), count: cells.length },
  }
}

/** Offsets of a line in the file. `end` is the offset of its line end. */
interface Line {
  readonly start: number
  readonly end: number
  readonly blank: boolean
}

function linesOf(text: string, from: number): Line[] {
  const lines: Line[] = []
  let start = from
  const add = (end: number) => lines.push({ start, end, blank: isBlank(text.slice(start, end)) })
  for (const match of text.slice(from).matchAll(lineEnds)) {
    add(from + match.index)
    start = from + match.index + match[0].length
  }
  add(text.length)
  return lines
}

/** Lines of a cell, from `start` to before `end`. The first and the last line are not blank. */
interface Place {
  readonly kind: CellKind
  readonly folded: boolean
  readonly start: number
  readonly end: number
}

function cellPlaces(text: string, lines: readonly Line[]): Place[] {
  const places: Place[] = []
  const add = (kind: CellKind, from: number, to: number, folded = false) => {
    let [start, end] = [from, to]
    while (start < end && lines[start]?.blank) start++
    while (start < end && lines[end - 1]?.blank) end--
    if (start < end) places.push({ kind, folded, start, end })
  }
  let read = 0
  for (const { start, end, opening } of topLevelFences(text)) {
    if (!marksCell(opening)) continue
    add('text', read, start)
    add('code', start, end, marksFolded(opening.info))
    read = end
  }
  add('text', read, lines.length)
  return places
}

function firstLineEnd(text: string): NotebookOrigin['lineEnd'] {
  const [end] = /\r\n?|\n/.exec(text) ?? []
  return end === '\r\n' || end === '\r' ? end : '\n'
}

/** Writes the text of a notebook from its cells. */
import { closerOf, lineEnds, marksCell, type OpeningLine, openingLine, topLevelFences } from './fences.js'
import { withFolded } from './folding.js'
import type { Notebook, NotebookCell } from './notebook.js'
import { isBlank, sameText, textOf, withoutMark } from './origin.js'

/**
 * Writes a notebook. A cell that was not edited keeps its original text, and cells that were neighbours in the file
 * keep the space between them. All other cells are separated by a blank line. When the text is read again, the cells
 * are the same, with these exceptions, because Markdown cannot express the difference:
 * - A blank text cell is removed, and so are blank lines around a text.
 * - Neighbouring text cells become one, joined by a blank line.
 * - A `ts protocol` fence at the top level of a text becomes a code cell.
 * - If a text leaves a fence, a comment or other raw HTML open, it is closed before the next cell.
 * - All line ends become the same, and a byte order mark at the beginning of a text may be removed.
 */
export function serializeNotebook({ cells, origin }: Notebook): string {
  const lineEnd = origin?.lineEnd ?? '\n'
  const before = origin?.before ?? ''
  const kept = cells.filter(isWritten)
  let text = ''
  // Start of the last code cell. The text before it does not affect how Markdown reads the text after it.
  let context = 0
  kept.forEach((cell, index) => {
    const previous = kept[index - 1]
    if (previous) {
      const closer = closerOf(text.slice(context))
      if (closer !== undefined) text += lineEnd + closer
    }
    const wide = previous ? lineEnd + lineEnd : ''
    const own = previous && isNeighbour(previous, cell) ? (previous.origin?.after ?? wide) : wide
    if (cell.kind === 'text') {
      text +=
        (previous?.kind === 'text' ? wide : own) + writtenText(cell, lineEnd, previous !== undefined || before !== '')
      return
    }
    const clean = cleanCode(cell, lineEnd)
    const bytes = isUnedited(cell) ? markedRaw(cell.origin.raw, cell.folded) : clean
    const added = [own + bytes, wide + bytes].find((end) => endsInCell(text.slice(context), end)) ?? wide + clean
    context = text.length + added.search(/[^ \t\r\n]/)
    text += added
  })
  const last = kept.at(-1)
  if (!last) return before
  const after = last.origin && last.origin.index + 1 === origin?.count ? last.origin.after : lineEnd
  // A file that contains only spaces has no line end. Without one, the spaces would indent the first cell.
  return before + (/^\uFEFF?$|[\r\n]$/.test(before) ? '' : lineEnd) + text + after
}

const isWritten = (cell: NotebookCell): boolean =>
  cell.kind === 'code' || isUnedited(cell) || cell.text.split(lineEnds).some(hasText)

function isUnedited(cell: NotebookCell): cell is NotebookCell & Required<Pick<NotebookCell, 'origin'>> {
  const { kind, text, origin } = cell
  if (!origin || (kind === 'code' && !cellOpening(origin.raw))) return false
  return sameText(text, textOf(kind, origin.raw))
}

const isNeighbour = (one: NotebookCell, next: NotebookCell): boolean =>
  one.origin !== undefined && next.origin !== undefined && one.origin.index + 1 === next.origin.index

function cellOpening(raw: string): OpeningLine | undefined {
  const opening = openingLine(raw.split(lineEnds, 1)[0] ?? '')
  return opening && marksCell(opening) ? opening : undefined
}

/**
 * @param mayMark whether the text may begin with U+FEFF. Not at the start of a file, where that is a byte order mark
 */
function writtenText(cell: NotebookCell, lineEnd: string, mayMark: boolean): string {
  if (isUnedited(cell) && (mayMark || !cell.origin.raw.startsWith('\uFEFF'))) return cell.origin.raw
  const lines = cell.text.split(lineEnds)
  const first = lines.findIndex(hasText)
  const last = lines.findLastIndex(hasText)
  return withoutMark(lines.slice(first, last + 1).join(lineEnd))
}

const hasText = (line: string): boolean => !isBlank(withoutMark(line))

/** Wraps code in a fence that none of its lines can close. Reuses the original fence style and info string, if any. */
function cleanCode({ text, folded, origin }: NotebookCell, lineEnd: string): string {
  const { fence, info } = (origin && cellOpening(origin.raw)) ?? {
    fence: '```',
    info: 'ts protocol',
  }
  const mark = fence.charAt(0)
  const lines = text === '' ? [] : text.split(lineEnds)
  const runs = lines.map((line) => /^[ \t]*(`+|~+)/.exec(line)?.[1] ?? '').filter((run) => run.startsWith(mark))
  const longest = Math.max(fence.length - 1, ...runs.map((run) => run.length))
  const line = mark.repeat(longest + 1)
  return markedRaw([line + info, ...lines, line].join(lineEnd), folded)
}

/** A fenced cell, with or without the word `folded` in its first line. */
const markedRaw = (raw: string, folded: boolean | undefined): string =>
  folded === undefined ? raw : raw.replace(/^( *[`~]+)([^\r\n]*)/, (_, fence, info) => fence + withFolded(info, folded))

/** True if `context + end` ends in a code cell. `context` begins at the top level; `end` is a separator and a fence. */
function endsInCell(context: string, end: string): boolean {
  const whole = context + end
  const start = (context + (/^[ \t\r\n]*/.exec(end)?.[0] ?? '')).split(lineEnds).length - 1
  const last = topLevelFences(whole).at(-1)
  return (
    last !== undefined && marksCell(last.opening) && last.start === start && last.end === whole.split(lineEnds).length
  )
}

/** Converts TypeScript's edits into changes of cells and files. */
import type ts from 'typescript'
import type { LinkedCell } from '../cell.js'
import type { Changes, DocumentChanges } from '../questions.js'
import type { CellModule, NotebookProgram } from '../types/notebookProgram.js'
import { changesIn, documentAt } from './places.js'

/**
 * Changes of the program's files, by the URIs of the documents that an editor shows.
 * @returns `undefined` if any change concerns a library or generated text
 */
export function changesOf(program: NotebookProgram, files: readonly ts.FileTextChanges[]): Changes | undefined {
  const changes: { [uri: string]: DocumentChanges } = {}
  for (const { fileName, textChanges, isNewFile } of files) {
    const module = program.moduleAt(fileName)
    const document = documentAt(program, fileName)
    if (!document || isNewFile || !(module || program.isAuthored(fileName))) return undefined
    const own = module ? ownChanges(module, textChanges) : textChanges
    if (!own) return undefined
    const { uri, text } = document
    changes[uri] = { text, changes: changesIn(text, own) }
  }
  return changes
}

/** Maps changes from a cell's virtual module to the cell's text; `undefined` if any touches generated text. */
export function ownChanges(
  { cell, text: moduleText }: CellModule,
  changes: readonly ts.TextChange[],
): ts.TextChange[] | undefined {
  const { length } = cell.text
  const joint = length + jointLength(cell)
  const own: ts.TextChange[] = []
  for (const change of changes) {
    const { start, length: removed } = change.span
    const end = start + removed
    if (end <= length) own.push(change)
    else if (removed === 0 && isImport(change.newText)) own.push(importAt(cell, change.newText))
    else if (start <= length && end <= joint)
      // A change at the end of a cell may include generated line ends. Only its part in the cell is kept.
      own.push({ span: { start, length: length - start }, newText: change.newText.trimEnd() })
    else if (removed === 0 && (start <= joint || start === moduleText.length))
      own.push({ span: { start: length, length: 0 }, newText: `${lineEnds(cell)}${change.newText.trim()}` })
    else return undefined
  }
  return own
}

/** Length of the text between a cell's own text and the first generated statement. */
const jointLength = ({ closers }: LinkedCell): number => '\n\n;'.length + closers.length

const isImport = (text: string): boolean => /^\s*import\b/.test(text)

/**
 * Inserts an import after the cell's last import, or at the top of the cell if it has none. TypeScript would put the
 * import among the generated ones.
 */
function importAt({ text, imports }: LinkedCell, newText: string): ts.TextChange {
  const statement = newText.trim()
  const last = imports.findLast(({ dynamic }) => !dynamic)
  if (!last) return { span: { start: 0, length: 0 }, newText: text === '' ? statement : `${statement}\n\n` }
  const end = /^[^\n]*/.exec(text.slice(last.end))?.[0].length ?? 0
  return { span: { start: last.end + end, length: 0 }, newText: `\n${statement}` }
}

/** The newlines needed to leave one blank line between the end of a cell and appended text. */
const lineEnds = ({ text }: LinkedCell): string =>
  text === '' || text.endsWith('\n\n') ? '' : text.endsWith('\n') ? '\n' : '\n\n'

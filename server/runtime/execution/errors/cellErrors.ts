/** The errors of cells as the author sees them: at their line, and in the words of their code. */

import { readFileSync } from 'node:fs'
import ts from 'typescript'
import { readText } from '../../../../notebooks/format/encoding.js'
import { fileAddress, filePath } from '../../../common/editor/fileAddress.js'
import type { CellError } from '../../../common/report/output.js'
import type { SourcePosition } from '../../../common/report/sourcePosition.js'
import { columnsOf } from '../../../common/text/index.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { runFunctions } from '../../language/cellFacts.js'
import { analyseCells, type LinkedCell, type ParsedCell } from '../../language/cells.js'
import { calledName, nodeAt, nodesIn } from '../../language/syntax.js'
import { syntaxFaultOf } from '../../language/syntaxFault.js'
import { cellName, type NotebookLayout } from '../placeNames.js'
import { inAuthorsWords } from './authorsWords.js'
import { culpritOf, subjectIn } from './culprit.js'

/** The first syntax error of a cell. */
export function syntaxErrorOf(cell: LinkedCell): CellError | undefined {
  const problem = syntaxFaultOf(cell)
  return problem && syntaxError(problem.message, positionAt(cell.id, cell.text, problem.start))
}

/** The first syntax error of a file. */
export function syntaxErrorOfFile(
  path: string,
  text: string,
  diagnostics: readonly ts.Diagnostic[],
): CellError | undefined {
  const [problem] = diagnostics
  if (!problem) return undefined
  const message = ts.flattenDiagnosticMessageText(problem.messageText, '\n')
  return syntaxError(message, positionAt(fileAddress(path), text, problem.start ?? 0))
}

/** @param cell the cell that has failed */
export function explainError(
  thrown: CellError,
  cell: LinkedCell,
  cells: readonly LinkedCell[],
  layout: NotebookLayout,
): CellError {
  const error = withLaterCell(withCulprit(thrown, cells), cell, layout)
  const position = error.frames[0]?.position
  if (!position) return error
  const source = sourceAt(position, cells)
  const line = source?.text.split(lineBreak)[position.line]
  const node = source && nodeAtPosition([source], position)
  const unawaited = node && error.name === 'TypeError' ? missingAwaitAt(node, cells) : undefined
  return {
    ...error,
    ...(node && { message: unawaited ?? inAuthorsWords(error.message, node, subjectIn(error).property !== undefined) }),
    ...(line?.trim() && { excerpt: excerptOf(line, position.column) }),
  }
}

/** The cell at a position, or else the file, which is read like a cell without others. */
const sourceAt = ({ uri }: SourcePosition, cells: readonly LinkedCell[]): LinkedCell | undefined =>
  cells.find(({ id }) => id === uri) ??
  unlessThrown(() => analyseCells([{ id: uri, text: readText(readFileSync(filePath(uri) ?? ''), uri) }])[0])

/** `undefined` for a position that is not in the code of a cell. */
export function nodeAtPosition(
  cells: readonly ParsedCell[],
  { uri, line, column }: SourcePosition,
): ts.Node | undefined {
  const tree = cells.find(({ id }) => id === uri)?.tree
  const start = tree?.getLineStarts()[line]
  const node = tree && start !== undefined ? nodeAt(tree, start + column) : undefined
  return node === tree ? undefined : node
}

function withCulprit(error: CellError, notebook: readonly LinkedCell[]): CellError {
  const top = error.frames[0]?.position
  const source = top && sourceAt(top, notebook)
  if (!top || !source) return error
  const cells = notebook.includes(source) ? notebook : [source]
  const node = nodeAtPosition(cells, top)
  const call = ts.findAncestor(node, ts.isCallExpression)
  // A frame among the arguments is in a function of the author, which is the right place already.
  const culprit = node && call && node.pos < call.arguments.pos && culpritOf(error, call, cells)
  const cell = culprit && cells.find(({ tree }) => tree === culprit.getSourceFile())
  if (!culprit || !cell) return error
  const position = positionAt(cell.id, cell.text, culprit.getStart())
  const isSameLine = position.uri === top.uri && position.line === top.line
  return { ...error, frames: [{ name: '', position }, ...error.frames.slice(isSameLine ? 1 : 0)] }
}

const lineBreak = /\r\n|\n|\r/
const maxExcerptChars = 90

/** A line of code without its indentation, cut around the column if it is long, and a caret below that column. */
function excerptOf(line: string, column: number): string[] {
  const code = line.replaceAll('\t', ' ').trimEnd()
  const indentation = code.search(/\S/)
  const start = Math.max(indentation, Math.min(column - maxExcerptChars / 2, code.length - maxExcerptChars))
  const end = start + maxExcerptChars
  const lead = start > indentation ? '…' : ''
  return [
    `${lead}${code.slice(start, end)}${end < code.length ? '…' : ''}`,
    `${' '.repeat(columnsOf(lead + code.slice(start, column)))}^`,
  ]
}

/** Changes the error for an undefined name, if a later cell declares the name. The message then names that cell. */
function withLaterCell(error: CellError, cell: LinkedCell, layout: NotebookLayout): CellError {
  const name = error.name === 'ReferenceError' ? /^(\S+) is not defined$/.exec(error.message)?.[1] : undefined
  const later = cell.later.find((link) => link.name === name)
  if (!later) return error
  const message = `${name} is not defined here: ${cellName(layout, later.cell)} declares it, and a cell sees only the cells above it. Move this cell down, below the declaration.`
  return { ...error, message }
}

const syntaxError = (message: string, position: SourcePosition): CellError => ({
  name: 'SyntaxError',
  message,
  frames: [{ name: '', position }],
})

function positionAt(uri: string, text: string, offset: number): SourcePosition {
  const before = text.slice(0, offset).split(lineBreak)
  return { uri, line: before.length - 1, column: before.at(-1)?.length ?? 0 }
}

/** A message, if the code that threw reads a member of a run's promise, as in `check(raft).properties`. */
export function missingAwaitAt(thrownAt: ts.Node, cells: readonly LinkedCell[]): string | undefined {
  const above = cells.slice(0, cells.findIndex(({ tree }) => tree === thrownAt.getSourceFile()) + 1)
  const variables = above.flatMap(({ tree }) => nodesIn(tree).filter(ts.isVariableDeclaration))
  const failed = ts.findAncestor(thrownAt, (node) => !ts.isIdentifier(node)) ?? thrownAt
  for (const { expression, name } of nodesIn(failed).filter(ts.isPropertyAccessExpression)) {
    const source = variables.findLast((each) => each.name.getText() === expression.getText())?.initializer ?? expression
    if (!ts.isCallExpression(source) || !runFunctions.includes(calledName(source)) || name.text in Promise.prototype)
      continue
    return `\`${calledName(source)}(...)\` returns a promise, which has no \`${name.text}\`. Add \`await\` before the call.`
  }
  return undefined
}

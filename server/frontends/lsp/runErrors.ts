/** Underlines the errors that a check while typing has hit. */
import ts from 'typescript'
import { DiagnosticSeverity, type Range, uinteger } from 'vscode-languageserver/node'
import type { SourcePosition } from '../../common/report/sourcePosition.js'
import { nodeAtPosition } from '../../runtime/execution/errors/cellErrors.js'
import { subjectIn } from '../../runtime/execution/errors/culprit.js'
import type { Failure } from '../../runtime/execution/lookAhead.js'
import type { LinkedCell } from '../../runtime/language/cells.js'
import { withUsedCells } from '../../runtime/language/sideEffects/neededCells.js'
import { calledName, isLiteralFunction, nodesIn } from '../../runtime/language/syntax.js'
import { editOrReason } from './edits.js'
import type { Found } from './publisher.js'
import type { Contributor, Server } from './server.js'

/** The diagnostic for the error that ended a cell, and the URI of the cell or file that it is in. */
export function failureDiagnostic(
  cells: readonly LinkedCell[],
  { cell, error }: Failure,
): { uri: string; diagnostic: Found } {
  const positions = [
    ...refusedStep(cells, cell, subjectIn(error).runStep),
    ...error.frames.flatMap(({ position }) => position ?? []),
  ]
  const [at = { uri: cell, line: 0, column: 0 }] = positions
  const diagnostic: Found = {
    range: rangeAt(cells, at),
    message: error.message || error.name,
    severity: DiagnosticSeverity.Error,
    source: 'protocol',
    code: 'failed',
    followsFrom: causesOf(cells, [at, ...positions]),
  }
  return { uri: at.uri, diagnostic }
}

/** The quick fix at an unknown name that a check has refused. */
export function meantNames({ notebooks, typedReports, machines, edits }: Server): Contributor {
  return {
    codeActions({ textDocument: { uri }, range }) {
      const notebook = notebooks.findCell(uri)?.notebook
      if (!notebook) return undefined
      const fixes = typedReports.of(notebook).flatMap(({ failure }) => {
        const { name, meant } = failure ? subjectIn(failure.error) : {}
        const at = failure?.error.frames[0]?.position
        const node = at?.uri === uri && at.line === range.start.line && nodeAtPosition(notebooks.analysed(notebook), at)
        if (!meant || !node || !ts.isStringLiteralLike(node) || node.text !== name) return []
        return { source: uri, start: node.getStart() + 1, end: node.end - 1, text: meant }
      })
      return fixes.slice(0, 1).map((fix) => ({
        title: `Change to '${fix.text}'`,
        kind: 'quickfix',
        ...editOrReason(edits.ofIndex(machines.of(notebook).index, [fix])),
      }))
    },
  }
}

/** The step of a cell's only `replay` that an error is about. The error's stack leads to the protocol instead. */
function refusedStep(cells: readonly LinkedCell[], uri: string, index: number | undefined): SourcePosition[] {
  const tree = cells.find(({ id }) => id === uri)?.tree
  if (!tree || index === undefined) return []
  const calls = nodesIn(tree)
    .filter(ts.isCallExpression)
    .filter((call) => calledName(call) === 'replay')
  const steps = calls.length === 1 && calls[0].arguments[1]
  if (!steps) return []
  const isListed = ts.isArrayLiteralExpression(steps) && !steps.elements.some(ts.isSpreadElement)
  const step = (isListed && steps.elements[index]) || steps
  const { line, character } = tree.getLineAndCharacterOfPosition(step.getStart())
  return [{ uri, line, column: character }]
}

/** The expression at a position, up to the end of the line. */
export function rangeAt(cells: readonly LinkedCell[], at: SourcePosition): Range {
  const { line, column } = at
  const rest = { start: { line, character: column }, end: { line, character: uinteger.MAX_VALUE } }
  const node = nodeAtPosition(cells, at)
  if (!node) return rest
  const shown = ts.isIdentifier(node) && !isLiteralFunction(node.parent) ? node.parent : node
  const [start, end] = [shown.getStart(), shown.end].map((each) =>
    node.getSourceFile().getLineAndCharacterOfPosition(each),
  )
  return { start: start.line === line ? start : rest.start, end: end.line === line ? end : rest.end }
}

/** Lint warnings about a slip of writing, as opposed to a flaw of the design. */
const slipWarnings = /^PN(?:104|109|117|141)$/

const isSlip = ({ severity, code }: Found): boolean =>
  severity === DiagnosticSeverity.Error || (severity === DiagnosticSeverity.Warning && slipWarnings.test(String(code)))

/**
 * Selects the diagnostics that may be about the same mistake as an error with this stack: warnings on its line, and
 * slips in the code that ran before it. A wrong type often fails far from where it is written.
 */
export function causesOf(
  cells: readonly LinkedCell[],
  stack: readonly SourcePosition[],
): NonNullable<Found['followsFrom']> {
  const isEarlierSlip = slipsBefore(cells, stack)
  const [top] = stack
  return (uri, other) => {
    const { start, end } = other.range
    const isOnLine = uri === top.uri && start.line <= top.line && top.line <= end.line
    return isEarlierSlip(uri, other) || (isOnLine && other.severity === DiagnosticSeverity.Warning)
  }
}

/** Selects the slips in the statements of a stack, and in the code that ran before them, such as imported files. */
export function slipsBefore(
  cells: readonly LinkedCell[],
  stack: readonly SourcePosition[],
): NonNullable<Found['followsFrom']> {
  const onStack = cells.filter(({ id }) => stack.some(({ uri }) => uri === id))
  const lastLineOf = (at: SourcePosition) => {
    const statement = ts.findAncestor(nodeAtPosition(cells, at), ({ parent }) => ts.isSourceFile(parent))
    return statement?.getSourceFile().getLineAndCharacterOfPosition(statement.end).line ?? at.line
  }
  const lastLines = new Map(withUsedCells(cells, onStack).map(({ id }) => [id, Number.POSITIVE_INFINITY]))
  const last = onStack.at(-1)?.id
  if (last) lastLines.set(last, Math.max(...stack.filter(({ uri }) => uri === last).map(lastLineOf)))
  const lastLineIn = (uri: string) => lastLines.get(uri) ?? (uri.startsWith('file:') ? Number.POSITIVE_INFINITY : -1)
  return (uri, other) => isSlip(other) && other.range.start.line <= lastLineIn(uri)
}

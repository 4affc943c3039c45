/** Finds out whether the author plots the results of a cell. If so, its reports collapse their default plots. */
import ts from 'typescript'
import type { CellOutput } from '../../../common/report/output.js'
import type { LinkedCell } from '../../language/cells.js'
import { contains, nodesIn } from '../../language/syntax.js'

/** The output of a cell, marked as `plotted` if it is a simulation or a sweep that the notebook plots. */
export function withPlotted(output: CellOutput, cell: LinkedCell, cells: readonly LinkedCell[]): CellOutput {
  if ((output.type !== 'simulation' && output.type !== 'sweep') || !isPlotted(cell, cells)) return output
  return { ...output, report: { ...output.report, plotted: true } } as CellOutput
}

/** True if the cell makes plots, or if another cell that makes plots uses a result which this cell awaited. */
export function isPlotted(cell: LinkedCell, cells: readonly LinkedCell[]): boolean {
  if (makesPlots(cell)) return true
  const results = new Set(cell.tree.statements.filter(awaits).flatMap(namesWrittenBy))
  return cells.some(
    (other) =>
      other.uses.some(({ cell: from, name, typeOnly }) => from === cell.id && !typeOnly && results.has(name)) &&
      makesPlots(other),
  )
}

const awaits = (statement: ts.Node): boolean => contains(statement, ts.isAwaitExpression)

const makesPlots = (cell: LinkedCell): boolean =>
  contains(cell.tree, (node) => ts.isPropertyAccessExpression(node) && rootOf(node.expression) === 'plot')

/** Variables that a statement declares, assigns to, or adds to: `a` in `const a = ...`, `a[i] = ...`, `a.push(...)`. */
function namesWrittenBy(statement: ts.Node): string[] {
  const names: (string | undefined)[] = []
  for (const node of nodesIn(statement)) {
    if (ts.isVariableDeclaration(node) || ts.isBindingElement(node)) names.push(rootOf(node.name))
    if (ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.EqualsToken)
      names.push(rootOf(node.left))
    if (ts.isPropertyAccessExpression(node) && /^(push|set|add)$/.test(node.name.text)) names.push(rootOf(node))
  }
  return names.filter((name) => name !== undefined)
}

/** The variable at the start of a member chain: `a` for `a`, `a.b` and `a[i]`. */
function rootOf(node: ts.Node): string | undefined {
  if (ts.isIdentifier(node)) return node.text
  return ts.isPropertyAccessExpression(node) || ts.isElementAccessExpression(node) ? rootOf(node.expression) : undefined
}

/** Reads from a cell's syntax tree what it declares and calls. What it may change or touch is in `sideEffects`. */

import ts from 'typescript'
import type { CellFacts, CellVariable } from '../../common/editor/cellFacts.js'
import { toolsWith } from '../../common/report/tools.js'
import { type CellSource, parseCell } from './cells.js'
import { listedBy, originalName, specifierOf } from './imports.js'
import { scopeOf } from './scopes.js'
import { bySyntax, calledName, nodesIn, unwrapped } from './syntax.js'

/** Functions of the library that run a protocol and report on it. */
export const runFunctions = toolsWith('reports')

/** @param cell is parsed, unless it has its tree */
export const factsOf = (cell: CellSource | { readonly tree: ts.SourceFile }): CellFacts =>
  readFacts('tree' in cell ? cell.tree : parseCell(cell).tree)

const readFacts = bySyntax((tree: ts.SourceFile): CellFacts => {
  const nodes = nodesIn(tree)
  const calls = nodes.filter(ts.isCallExpression)
  const imports = nodes.filter(ts.isImportSpecifier)
  const renamed = imports.flatMap(({ propertyName }) => propertyName?.text ?? [])
  return {
    variables: tree.statements
      .filter(ts.isVariableStatement)
      .flatMap(({ declarationList }) => declarationList.declarations.flatMap(readVariable)),
    declared: [...scopeOf(tree).keys()],
    names: [...new Set(nodes.filter(ts.isIdentifier).map(({ text }) => text))],
    calls: [...new Set([...calls.map(calledName), ...renamed])],
    runs: calls.flatMap(readRun),
    varied: calls
      .flatMap((call) => variedBy(call) ?? [])
      .filter(ts.isIdentifier)
      .map(({ text }) => text),
    imported: imports.filter(({ parent }) => isFromLibrary(parent.parent.parent)).map(({ name }) => name.text),
    awaits: nodes.some(ts.isAwaitExpression),
    expectsViolation: nodes.some((node) => ts.isStringLiteralLike(node) && node.text === 'violated'),
  }
})

function readVariable({ name, initializer }: ts.VariableDeclaration): CellVariable[] {
  if (!ts.isIdentifier(name) || !initializer) return []
  return [{ name: name.text, line: lineOf(name), ...readValue(unwrapped(initializer)) }]
}

const lineOf = (node: ts.Node): number => node.getSourceFile().getLineAndCharacterOfPosition(node.getStart()).line

function readValue(value: ts.Expression): Pick<CellVariable, 'kind' | 'base' | 'title'> {
  if (!ts.isCallExpression(value)) return {}
  const kind = calledName(value)
  const title = titleIn(value)
  if (kind === 'protocol' || kind === 'scenario') return { kind, title }
  const base = variedBy(value)
  if (!base) return {}
  const inherited = ts.isIdentifier(base) ? { base: base.text } : readValue(base)
  return { kind: 'variant', ...inherited, ...(title !== undefined && { title }) }
}

function titleIn(call: ts.CallExpression): string | undefined {
  const options = call.arguments.map(unwrapped).findLast(ts.isObjectLiteralExpression)
  const member = options?.properties.findLast(({ name }) => name && 'text' in name && name.text === 'name')
  const value = member && ts.isPropertyAssignment(member) ? unwrapped(member.initializer) : undefined
  return value && ts.isStringLiteralLike(value) ? value.text : undefined
}

/** `raft` for `raft.with({ ... })`. The method `with` of arrays has two arguments. */
const variedBy = ({ expression, arguments: given }: ts.CallExpression): ts.Expression | undefined =>
  ts.isPropertyAccessExpression(expression) && expression.name.text === 'with' && given.length < 2
    ? unwrapped(expression.expression)
    : undefined

function readRun(call: ts.CallExpression): CellFacts['runs'] {
  const name = calledName(call)
  const [subject, options] = call.arguments
  if (!subject || !(runFunctions.includes(name) || name === 'explore' || name === 'play')) return []
  // XState has a `check` too, which takes a guard.
  if (ts.isLiteralExpression(subject) || ts.isArrowFunction(subject) || ts.isObjectLiteralExpression(subject)) return []
  return protocolsIn(unwrapped(subject)).map((protocol) => ({
    name,
    subject: unwrapped(protocol).getText(),
    isLocal: usesLocalName(protocol),
    line: lineOf(call),
    hasOptions: options !== undefined,
    isAwaited: ts.isAwaitExpression(call.parent),
  }))
}

/** Each row of a table counts as a run. */
const protocolsIn = (subject: ts.Expression): ts.Expression[] =>
  ts.isArrayLiteralExpression(subject) ? subject.elements.filter((each) => !ts.isSpreadElement(each)) : [subject]

function usesLocalName(expression: ts.Expression): boolean {
  const isLocal = (name: string) =>
    ts.findAncestor(expression.parent, (scope) => !ts.isSourceFile(scope) && scopeOf(scope).has(name)) !== undefined
  return nodesIn(expression).some((node) => ts.isIdentifier(node) && isLocal(node.text))
}

const isFromLibrary = (node: ts.Node): boolean => !!specifierOf(node)?.text.startsWith('protocol-notebook')

/** Does a file import or re-export one of the {@link runFunctions}, or the whole library? */
export const importsRuns = ({ statements }: ts.SourceFile): boolean =>
  statements
    .filter(isFromLibrary)
    .some((node) => listedBy(node)?.some((each) => runFunctions.includes(originalName(each))) ?? true)

/** Name of the function that a statement such as `await check(raft)` calls without keeping the result. */
export function calledBy(statement: ts.Statement): string | undefined {
  if (!ts.isExpressionStatement(statement)) return undefined
  const { expression } = statement
  const call = ts.isAwaitExpression(expression) ? expression.expression : expression
  return ts.isCallExpression(call) && ts.isIdentifier(call.expression) ? call.expression.text : undefined
}

/** True if a cell awaits nothing but checks whose reports it drops, so that none of its values depends on a check. */
export const dropsReports = bySyntax(({ statements }: ts.SourceFile): boolean =>
  statements
    .filter((statement) => calledBy(statement) !== 'check')
    .flatMap((statement) => nodesIn(statement).filter(ts.isAwaitExpression))
    .every((awaited) => ts.findAncestor(awaited, ts.isFunctionLike)),
)

/** Text of the line comment that a cell begins with. */
export const headingOf = (text: string): string | undefined => /^\s*\/\/ *(.*\S)/.exec(text)?.[1]

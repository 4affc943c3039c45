/** Finds the exported functions of a file that use PostgreSQL or Redis. It reads syntax and imports, but no types. */
import { statSync } from 'node:fs'
import ts from 'typescript'
import { type FileHandler, type FileText, standInsByImport } from '../../../common/wire/editor/handlerNotebook.js'
import { findImport } from '../project/findImport.js'
import { isCode } from '../project/importGraph.js'
import { childrenOf, containsName, hasModifier, unwrapped } from '../syntax.js'

export type StandIn = 'postgres' | 'redis'

export interface FoundHandler extends FileHandler {
  readonly code: ts.SignatureDeclaration
  readonly standIns: ReadonlySet<StandIn>
}

/** A name that the top level of a file declares. */
interface Declared {
  readonly name: string
  readonly statement: ts.Statement
  readonly value: ts.Node
  /** The module, for an import. */
  readonly from?: string
}

export function handlersIn({ path, text }: FileText): FoundHandler[] {
  const file = ts.createSourceFile(path, text, ts.ScriptTarget.ESNext, true)
  const declared = file.statements.flatMap(declaredBy)
  return declared.flatMap((each) => {
    const [name, code] = [exportedAs(each, file), asyncFunctionIn(each.value)]
    if (!name || !code) return []
    const used = new Set([each])
    for (const { value } of used) for (const other of declared) if (containsName(value, other.name)) used.add(other)
    const standIns = new Set([...used].flatMap(({ from }) => (from ? standInsBehind(from, path, maxDepth) : [])))
    return standIns.size > 0 ? { name, start: each.statement.getStart(), code, standIns } : []
  })
}

function declaredBy(statement: ts.Statement): Declared[] {
  if (ts.isFunctionDeclaration(statement))
    return [{ name: statement.name?.text ?? 'default', statement, value: statement }]
  if (ts.isExportAssignment(statement)) return [{ name: 'default', statement, value: statement.expression }]
  if (ts.isVariableStatement(statement))
    return statement.declarationList.declarations.flatMap(({ name, initializer: value }) =>
      value ? namesIn(name).map((name) => ({ name, statement, value })) : [],
    )
  if (
    !ts.isImportDeclaration(statement) ||
    !statement.importClause ||
    ts.isTypeOnlyImportDeclaration(statement.importClause)
  )
    return []
  const value = statement.moduleSpecifier as ts.StringLiteral
  return namesIn(statement.importClause).map((name) => ({ name, statement, value, from: value.text }))
}

const namesIn = (node: ts.Node): string[] => (ts.isIdentifier(node) ? [node.text] : childrenOf(node).flatMap(namesIn))

function exportedAs({ name, statement }: Declared, file: ts.SourceFile): string | undefined {
  if (name === 'default' || hasModifier(statement, ts.SyntaxKind.DefaultKeyword)) return 'default'
  if (hasModifier(statement, ts.SyntaxKind.ExportKeyword)) return name
  for (const each of file.statements) {
    if (ts.isExportAssignment(each) && each.expression.getText() === name) return 'default'
    const list = ts.isExportDeclaration(each) && !each.moduleSpecifier && each.exportClause
    const found =
      list && ts.isNamedExports(list) && list.elements.find((one) => (one.propertyName ?? one.name).text === name)
    if (found) return found.name.text
  }
  return undefined
}

/** The function itself, or the one that a wrapper gets, as in `withUser(async (request) => ...)`. */
function asyncFunctionIn(value: ts.Node): ts.SignatureDeclaration | undefined {
  const node = unwrapped(value)
  if (ts.isCallExpression(node)) return node.arguments.map(asyncFunctionIn).find(Boolean)
  return ts.isFunctionLike(node) && hasModifier(node, ts.SyntaxKind.AsyncKeyword) ? node : undefined
}

/** Through so many files of the project an import may lead to a client. */
const maxDepth = 3

function standInsBehind(specifier: string, importer: string, depth: number): StandIn[] {
  if (Object.hasOwn(standInsByImport, specifier)) return [standInsByImport[specifier] as StandIn]
  const found = depth > 0 ? findImport(specifier, importer) : undefined
  if (found?.kind !== 'file' || !isCode(found)) return []
  const { path } = found
  const modified = statSync(path, { throwIfNoEntry: false })?.mtimeMs
  const key = `${depth} ${path}`
  const last = known.get(key)
  // Lenses are asked for after each edit. A result is kept for a while, because files further on may change, too.
  if (last && last.modified === modified && performance.now() < last.until) return last.standIns
  const { importedFiles } = ts.preProcessFile(ts.sys.readFile(path) ?? '', true, true)
  const standIns = [...new Set(importedFiles.flatMap(({ fileName }) => standInsBehind(fileName, path, depth - 1)))]
  known.set(key, { modified, until: performance.now() + 60_000, standIns })
  return standIns
}

const known = new Map<string, { modified: number | undefined; until: number; standIns: StandIn[] }>()

/** Finds the names that the statements of a scope declare. */
import ts from 'typescript'
import type { Declaration, Meaning } from '../cell.js'
import { boundNames, hasModifier } from '../syntax.js'

export const meansValue = (meaning: Meaning): boolean => meaning !== 'type'
export const meansType = (meaning: Meaning): boolean => meaning !== 'value'

/** Receives a declared name and its meaning. */
export type Declare = (name: ts.Identifier, meaning: Meaning) => void

/** Names that a cell declares at its top level, each once. */
export function declarationsOf(file: ts.SourceFile): Declaration[] {
  const found = new Map<string, Declaration>()
  const exportedNames = namesExportedByLists(file)
  for (const statement of file.statements) {
    const has = (kind: ts.ModifierSyntaxKind) => hasModifier(statement, kind)
    // `export default function f` exports the function as `default`, not as `f`.
    const exported = has(ts.SyntaxKind.ExportKeyword) && !has(ts.SyntaxKind.DefaultKeyword)
    const declare: Declare = (identifier, meaning) => {
      const name = identifier.text
      if (name === '') return
      const known = found.get(name)
      if (known) {
        found.set(name, {
          ...known,
          meaning: known.meaning === meaning ? meaning : 'both',
          exported: known.exported || exported,
        })
      } else {
        found.set(name, {
          name,
          meaning,
          exported: exported || exportedNames.has(name),
          imported: ts.isImportDeclaration(statement) || ts.isImportEqualsDeclaration(statement),
          start: identifier.getStart(file),
          end: identifier.end,
        })
      }
    }
    declareStatement(statement, declare)
    declareVars(statement, declare)
  }
  return [...found.values()]
}

/** Calls `declare` for each name that a statement declares in its block. `var` is left to {@link declareVars}. */
export function declareStatement(statement: ts.Statement, declare: Declare): void {
  if (ts.isVariableStatement(statement)) {
    if (isBlockScoped(statement.declarationList)) declareList(statement.declarationList, declare)
  } else if (ts.isFunctionDeclaration(statement)) {
    if (statement.name) declare(statement.name, 'value')
  } else if (ts.isClassDeclaration(statement)) {
    if (statement.name) declare(statement.name, 'both')
  } else if (ts.isEnumDeclaration(statement)) {
    declare(statement.name, 'both')
  } else if (ts.isModuleDeclaration(statement)) {
    if (ts.isIdentifier(statement.name)) declare(statement.name, 'both')
  } else if (ts.isInterfaceDeclaration(statement) || ts.isTypeAliasDeclaration(statement)) {
    declare(statement.name, 'type')
  } else if (ts.isImportEqualsDeclaration(statement)) {
    declare(statement.name, statement.isTypeOnly ? 'type' : 'both')
  } else if (ts.isImportDeclaration(statement)) {
    declareImport(statement, declare)
  }
}

/**
 * Calls `declare` for each `var` within a node. Functions and classes in it are left out, because a `var` belongs to
 * its enclosing function.
 */
export function declareVars(node: ts.Node, declare: Declare): void {
  if (ts.isFunctionLike(node) || ts.isClassLike(node) || ts.isModuleDeclaration(node) || ts.isTypeNode(node)) return
  if (ts.isVariableDeclarationList(node) && !isBlockScoped(node)) declareList(node, declare)
  ts.forEachChild(node, (child) => declareVars(child, declare))
}

/** Calls `declare` for each name in a pattern such as `a`, `{ a, b: c }` or `[a, ...b]`. */
export function declareBinding(name: ts.BindingName, declare: Declare): void {
  for (const each of boundNames(name)) declare(each, 'value')
}

/** True if a list is declared with `let`, `const` or `using`. */
export const isBlockScoped = (list: ts.VariableDeclarationList): boolean =>
  (list.flags & ts.NodeFlags.BlockScoped) !== 0

export function declareList(list: ts.VariableDeclarationList, declare: Declare): void {
  for (const { name } of list.declarations) declareBinding(name, declare)
}

function declareImport({ importClause }: ts.ImportDeclaration, declare: Declare): void {
  if (!importClause) return
  const clauseIsType = importClause.phaseModifier === ts.SyntaxKind.TypeKeyword
  const meaningOf = (isType: boolean): Meaning => (isType ? 'type' : 'both')
  if (importClause.name) declare(importClause.name, meaningOf(clauseIsType))
  const bindings = importClause.namedBindings
  if (!bindings) return
  if (ts.isNamespaceImport(bindings)) declare(bindings.name, meaningOf(clauseIsType))
  else for (const { name, isTypeOnly } of bindings.elements) declare(name, meaningOf(clauseIsType || isTypeOnly))
}

/** Names that a cell passes on from other modules. */
export const reexportsOf = (file: ts.SourceFile): Pick<Declaration, 'name' | 'meaning'>[] =>
  file.statements.filter(ts.isExportDeclaration).flatMap(({ moduleSpecifier, exportClause, isTypeOnly }) =>
    moduleSpecifier && exportClause && ts.isNamedExports(exportClause)
      ? exportClause.elements.map((each) => ({
          name: each.name.text,
          meaning: isTypeOnly || each.isTypeOnly ? 'type' : 'both',
        }))
      : [],
  )

/** Names in export lists, as other modules see them: `a` and `c` for `export { a, b as c }`. */
function namesExportedByLists(file: ts.SourceFile): Set<string> {
  const names = new Set<string>()
  for (const statement of file.statements) {
    if (!ts.isExportDeclaration(statement) || !statement.exportClause) continue
    if (ts.isNamespaceExport(statement.exportClause)) names.add(statement.exportClause.name.text)
    else for (const { name } of statement.exportClause.elements) names.add(name.text)
  }
  return names
}

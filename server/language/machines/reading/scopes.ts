/** Finds the declarations of names in a scope: the top level of a text, a block, or the parameters of a function. */
import ts from 'typescript'
import { listedBy, originalName, specifierOf } from '../../imports.js'
import { boundNames } from '../../syntax.js'
import { declareStatement } from '../../types/declarations.js'
import { bySyntax } from './bySyntax.js'

/** Keys and indices that lead from a value to one of its parts: `[0]`, `['peers', 1]`. */
export type BindingPath = readonly (string | number)[]

/** Declaration of a name. */
export type NameDeclaration =
  | {
      readonly kind: 'variable'
      readonly name: ts.Identifier
      readonly from: ts.Expression
      readonly path: BindingPath
    }
  | { readonly kind: 'function'; readonly node: ts.FunctionDeclaration }
  | {
      readonly kind: 'parameter'
      readonly name: ts.Identifier
      readonly of: ts.SignatureDeclaration
      readonly index: number
      readonly path: BindingPath
    }
  | { readonly kind: 'type'; readonly node: ts.TypeAliasDeclaration | ts.InterfaceDeclaration }
  | { readonly kind: 'typeParameter'; readonly node: ts.TypeParameterDeclaration }
  | { readonly kind: 'enum'; readonly node: ts.EnumDeclaration }
  /** `name` is the name of the export, or `*` for all exports. */
  | { readonly kind: 'import'; readonly specifier: string; readonly name: string; readonly node: ts.Node }
  /** An element of a list, as in `for (const name of list)`. */
  | { readonly kind: 'element'; readonly name: ts.Identifier; readonly of: ts.Expression; readonly path: BindingPath }
  /** Any other declaration. It only shadows outer declarations of the name. */
  | { readonly kind: 'other'; readonly node: ts.Node }

type Bindings = ReadonlyMap<string, NameDeclaration>

/** Declaration of an identifier in its own text; `undefined` if the text has none. */
export const bindingOf = bySyntax((identifier: ts.Identifier): NameDeclaration | undefined => {
  for (let scope = identifier.parent; scope; scope = scope.parent) {
    const found = isScope(scope) ? bindingsOf(scope).get(identifier.text) : undefined
    if (found) return found
  }
  return undefined
})

const isScope = (node: ts.Node): boolean =>
  ts.isSourceFile(node) ||
  ts.isBlock(node) ||
  ts.isModuleBlock(node) ||
  ts.isCaseBlock(node) ||
  ts.isFunctionLike(node) ||
  ts.isTypeAliasDeclaration(node) ||
  ts.isInterfaceDeclaration(node) ||
  ts.isForOfStatement(node) ||
  ts.isForStatement(node) ||
  ts.isCatchClause(node)

/** Names that a scope declares for the code within it. */
export const bindingsOf = bySyntax((scope: ts.Node): Bindings => {
  const found = new Map<string, NameDeclaration>()
  bind(scope, found)
  return found
})

/** Declaration of a name at the top level of a text. */
const declarationIn = (file: ts.SourceFile, name: string): NameDeclaration | undefined => bindingsOf(file).get(name)

/** Declaration that a file exports under a name, or the files that it re-exports the name from. */
export function exportedFrom(
  file: ts.SourceFile,
  name: string,
): { readonly declaration?: NameDeclaration; readonly elsewhere: { readonly from: string; readonly as: string }[] } {
  const elsewhere: { from: string; as: string }[] = []
  for (const statement of file.statements) {
    if (ts.isExportAssignment(statement) && name === 'default') {
      const { expression } = statement
      const declaration: NameDeclaration = ts.isIdentifier(expression)
        ? (declarationIn(file, expression.text) ?? { kind: 'other', node: statement })
        : { kind: 'variable', name: ts.factory.createIdentifier('default'), from: expression, path: [] }
      return { declaration, elsewhere }
    }
    if (!ts.isExportDeclaration(statement)) continue
    const from = specifierOf(statement)
    if (from && !statement.exportClause) elsewhere.push({ from: from.text, as: name })
    const listed = listedBy(statement)?.find((each) => each.name.text === name)
    if (!listed) continue
    const as = originalName(listed)
    if (from) return { elsewhere: [{ from: from.text, as }] }
    const declaration = declarationIn(file, as)
    return declaration ? { declaration, elsewhere: [] } : { elsewhere: [] }
  }
  const declaration = declarationIn(file, name)
  return declaration ? { declaration, elsewhere: [] } : { elsewhere }
}

function bind(scope: ts.Node, found: Map<string, NameDeclaration>): void {
  if (ts.isSourceFile(scope) || ts.isBlock(scope) || ts.isModuleBlock(scope)) {
    bindStatements(scope.statements, found)
  } else if (ts.isCaseBlock(scope)) {
    for (const clause of scope.clauses) bindStatements(clause.statements, found)
  } else if (ts.isFunctionLike(scope)) {
    bindTypeParameters(scope.typeParameters, found)
    scope.parameters.forEach((parameter, index) => {
      for (const name of boundNames(parameter.name)) {
        found.set(name.text, { kind: 'parameter', name, of: scope, index, path: pathTo(name) })
      }
    })
  } else if (ts.isTypeAliasDeclaration(scope) || ts.isInterfaceDeclaration(scope)) {
    bindTypeParameters(scope.typeParameters, found)
  } else if (ts.isForOfStatement(scope) && ts.isVariableDeclarationList(scope.initializer)) {
    for (const name of scope.initializer.declarations.flatMap(({ name }) => boundNames(name))) {
      found.set(name.text, { kind: 'element', name, of: scope.expression, path: pathTo(name) })
    }
  } else if (ts.isForStatement(scope) && scope.initializer && ts.isVariableDeclarationList(scope.initializer)) {
    for (const declared of scope.initializer.declarations) {
      for (const name of boundNames(declared.name)) found.set(name.text, { kind: 'other', node: declared })
    }
  } else if (ts.isCatchClause(scope) && scope.variableDeclaration) {
    const node = scope.variableDeclaration
    for (const name of boundNames(node.name)) found.set(name.text, { kind: 'other', node })
  }
}

function bindStatements(statements: readonly ts.Statement[], found: Map<string, NameDeclaration>): void {
  for (const statement of statements) {
    if (ts.isVariableStatement(statement)) {
      const isConstant = (statement.declarationList.flags & ts.NodeFlags.Const) !== 0
      for (const declared of statement.declarationList.declarations) {
        const from = declared.initializer
        for (const name of boundNames(declared.name)) {
          if (isConstant && from) found.set(name.text, { kind: 'variable', name, from, path: pathTo(name) })
          else found.set(name.text, { kind: 'other', node: declared })
        }
      }
    } else if (ts.isFunctionDeclaration(statement)) {
      if (statement.name) found.set(statement.name.text, { kind: 'function', node: statement })
    } else if (ts.isTypeAliasDeclaration(statement) || ts.isInterfaceDeclaration(statement)) {
      // A value of the same name has precedence, because machines are made of values.
      if (!found.has(statement.name.text)) found.set(statement.name.text, { kind: 'type', node: statement })
    } else if (ts.isEnumDeclaration(statement)) {
      found.set(statement.name.text, { kind: 'enum', node: statement })
    } else if (ts.isImportDeclaration(statement)) {
      bindImport(statement, found)
    } else {
      declareStatement(statement, (name) => found.set(name.text, { kind: 'other', node: statement }))
    }
  }
}

function bindImport(statement: ts.ImportDeclaration, found: Map<string, NameDeclaration>): void {
  if (!ts.isStringLiteral(statement.moduleSpecifier)) return
  const specifier = statement.moduleSpecifier.text
  const { name, namedBindings } = statement.importClause ?? {}
  if (name) found.set(name.text, { kind: 'import', specifier, name: 'default', node: name })
  if (!namedBindings) return
  if (ts.isNamespaceImport(namedBindings)) {
    found.set(namedBindings.name.text, { kind: 'import', specifier, name: '*', node: namedBindings })
  } else {
    for (const element of namedBindings.elements) {
      found.set(element.name.text, { kind: 'import', specifier, name: originalName(element), node: element })
    }
  }
}

function bindTypeParameters(
  parameters: readonly ts.TypeParameterDeclaration[] | undefined,
  found: Map<string, NameDeclaration>,
): void {
  for (const node of parameters ?? []) found.set(node.name.text, { kind: 'typeParameter', node })
}

/**
 * Path to the part of a value that a name in a pattern stands for: `['b', 0]` for `c` in `{ a, b: [c] }`.
 * The path of a rest element or of a computed key ends with `'...'`.
 */
function pathTo({ parent: element }: ts.BindingName): BindingPath {
  if (!ts.isBindingElement(element)) return []
  const pattern = element.parent
  const key = ts.isObjectBindingPattern(pattern) ? keyOf(element) : pattern.elements.indexOf(element)
  // A rest element stands for no single part of the value.
  return [...pathTo(pattern), element.dotDotDotToken || key === undefined ? '...' : key]
}

function keyOf({ propertyName, name }: ts.BindingElement): string | undefined {
  const key = propertyName ?? name
  return ts.isIdentifier(key) || ts.isStringLiteralLike(key) || ts.isNumericLiteral(key) ? key.text : undefined
}

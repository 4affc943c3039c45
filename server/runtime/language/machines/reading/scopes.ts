/** Describes the declaration of a name, so that its value can be followed. */
import ts from 'typescript'
import { listedBy, originalName, specifierOf } from '../../imports.js'
import { lastValueIn, lookUpName, scopeOf } from '../../scopes.js'
import { bySyntax, plainName } from '../../syntax.js'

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
export const bindingOf = bySyntax((identifier: ts.Identifier) => lookUpName(identifier, readDeclaration))

/** Names that a scope declares for the code within it. */
export const bindingsOf = bySyntax(
  (scope: ts.Node): Bindings =>
    new Map([...scopeOf(scope)].map(([name, declared]) => [name, readDeclaration(declared)])),
)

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
        ? (bindingsOf(file).get(expression.text) ?? { kind: 'other', node: statement })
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
    return { declaration: bindingsOf(file).get(as), elsewhere: [] }
  }
  const declaration = bindingsOf(file).get(name)
  return declaration ? { declaration, elsewhere: [] } : { elsewhere }
}

function readDeclaration(declared: readonly ts.Identifier[]): NameDeclaration {
  // A value of the same name has precedence, because machines are made of values.
  const name = lastValueIn(declared) ?? declared[0]
  const node = ts.isBindingElement(name.parent) ? ts.walkUpBindingElementsAndPatterns(name.parent) : name.parent
  if (ts.isVariableDeclaration(node)) return readVariable(name, node)
  if (ts.isParameter(node))
    return { kind: 'parameter', name, of: node.parent, index: node.parent.parameters.indexOf(node), path: pathTo(name) }
  if (ts.isFunctionDeclaration(node)) return { kind: 'function', node }
  if (ts.isTypeAliasDeclaration(node) || ts.isInterfaceDeclaration(node)) return { kind: 'type', node }
  if (ts.isTypeParameterDeclaration(node)) return { kind: 'typeParameter', node }
  if (ts.isEnumDeclaration(node)) return { kind: 'enum', node }
  const statement = ts.findAncestor(node, ts.isImportDeclaration)
  const specifier = statement && specifierOf(statement)?.text
  if (specifier === undefined) return { kind: 'other', node }
  const exported = ts.isImportSpecifier(node) ? originalName(node) : ts.isNamespaceImport(node) ? '*' : 'default'
  return { kind: 'import', specifier, name: exported, node }
}

function readVariable(name: ts.Identifier, node: ts.VariableDeclaration): NameDeclaration {
  const { parent: list, initializer: from } = node
  const path = pathTo(name)
  if (ts.isForOfStatement(list.parent)) return { kind: 'element', name, of: list.parent.expression, path }
  const isConstant = ts.isVariableStatement(list.parent) && (list.flags & ts.NodeFlags.Const) !== 0
  return isConstant && from ? { kind: 'variable', name, from, path } : { kind: 'other', node }
}

/**
 * Path to the part of a value that a name in a pattern stands for: `['b', 0]` for `c` in `{ a, b: [c] }`.
 * The path of a rest element or of a computed key ends with `'...'`.
 */
function pathTo({ parent: element }: ts.BindingName): BindingPath {
  if (!ts.isBindingElement(element)) return []
  const pattern = element.parent
  const written = element.propertyName ?? element.name
  const key = ts.isObjectBindingPattern(pattern) ? plainName(written) : pattern.elements.indexOf(element)
  // A rest element stands for no single part of the value.
  return [...pathTo(pattern), element.dotDotDotToken || key === undefined ? '...' : key]
}

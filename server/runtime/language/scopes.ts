/** The scoping rules of TypeScript, from the syntax alone: which names a node declares, and where they are visible. */
import ts from 'typescript'
import type { Meaning } from './cell.js'
import { boundNames, bySyntax, childrenOf, nodesIn, nodesOutside } from './syntax.js'

/** The identifiers that declare each name. A name can have several declarations, such as a value and a type. */
type Scope = ReadonlyMap<string, readonly ts.Identifier[]>

const emptyScope: Scope = new Map()

/** Names that a node declares for the code within it. */
export const scopeOf = bySyntax((node: ts.Node): Scope => {
  const names = [...extraNamesOf(node), ...childrenOf(node).flatMap(namesDeclaredBy)]
  return names.length > 0 ? Map.groupBy(names, ({ text }) => text) : emptyScope
})

/** Looks up an identifier from the innermost scope outwards, until `choose` accepts its declarations. */
export function lookUpName<T>(
  name: ts.Identifier,
  choose: (declared: readonly ts.Identifier[]) => T | undefined,
): T | undefined {
  for (let scope = name.parent; scope; scope = scope.parent) {
    // Most ancestors are expressions that declare nothing. Remembering that for each would slow down every edit.
    if (ts.isExpression(scope) && !ts.isFunctionLike(scope) && !ts.isClassLike(scope)) continue
    const declared = scopeOf(scope).get(name.text)
    const chosen = declared && choose(declared)
    if (chosen) return chosen
  }
  return undefined
}

/** Whether the name in a declaration stands for a value, a type or both. */
export function declaredMeaning({ parent }: ts.Identifier): Meaning {
  if (ts.isInterfaceDeclaration(parent) || ts.isTypeAliasDeclaration(parent)) return 'type'
  if (ts.isTypeParameterDeclaration(parent) || ts.isTypeOnlyImportDeclaration(parent)) return 'type'
  const isVariable = ts.isVariableDeclaration(parent) || ts.isParameter(parent) || ts.isBindingElement(parent)
  return isVariable || ts.isFunctionLike(parent) || ts.isEnumMember(parent) ? 'value' : 'both'
}

/** Among the declarations of a name, the last one that exists at run time. */
export const lastValueIn = (declared: readonly ts.Identifier[] = []): ts.Identifier | undefined =>
  declared.findLast((name) => declaredMeaning(name) !== 'type')

/** Names that a statement, a parameter or a member of an enum declares in the node around it. */
export function namesDeclaredBy(node: ts.Node): ts.Identifier[] {
  if (ts.isVariableDeclaration(node) || ts.isParameter(node)) return boundNames(node.name)
  if (ts.isVariableStatement(node) || ts.isVariableDeclarationList(node) || ts.isCaseOrDefaultClause(node))
    return childrenOf(node).flatMap(namesDeclaredBy)
  if (ts.isImportDeclaration(node)) return node.importClause ? nodesIn(node.importClause).flatMap(ownName) : []
  return ts.isStatement(node) || ts.isTypeParameterDeclaration(node) || ts.isEnumMember(node) ? ownName(node) : []
}

/**
 * The names of each `var` within a node. Functions and classes in it are left out, because a `var` belongs to its
 * enclosing function.
 */
export const hoistedFrom = (root: ts.Node): ts.Identifier[] =>
  nodesOutside(root, (node) => ts.isFunctionLike(node) || ts.isClassLike(node) || ts.isModuleDeclaration(node))
    .filter((node) => ts.isVariableDeclarationList(node) && !(node.flags & ts.NodeFlags.BlockScoped))
    .flatMap(namesDeclaredBy)

/** Names that are visible within a node, although none of its children declares them. */
function extraNamesOf(node: ts.Node): ts.Identifier[] {
  if (ts.isSourceFile(node) || ts.isModuleBlock(node) || ts.isClassStaticBlockDeclaration(node))
    return hoistedFrom(node)
  if (ts.isConditionalTypeNode(node))
    return nodesIn(node.extendsType).flatMap((each) => (ts.isInferTypeNode(each) ? each.typeParameter.name : []))
  const own = ts.isFunctionExpression(node) || ts.isClassExpression(node) ? ownName(node) : []
  return ts.isFunctionLike(node) ? [...own, ...childrenOf(node).flatMap(hoistedFrom)] : own
}

const ownName = ({ name }: ts.Node & { name?: ts.Node }): ts.Identifier[] =>
  name && ts.isIdentifier(name) ? [name] : []

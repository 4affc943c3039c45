/** Finds and reads nodes of syntax trees. */
import ts from 'typescript'
import { getOrMake } from '../../common/util/collections.js'
import type { TextSpan } from './cell.js'

/** The innermost node at an offset. A word that ends at the offset counts, because the caret follows the typed text. */
export function nodeAt(root: ts.Node, offset: number): ts.Node {
  const child = ts.forEachChild(root, (node) => {
    const isInside = offset < node.end || (offset === node.end && endsWithWord(node))
    return isInside && node.getStart() <= offset ? node : undefined
  })
  return child ? nodeAt(child, offset) : root
}

const endsWithWord = (node: ts.Node): boolean =>
  node.pos < node.end && /[\p{ID_Continue}$]/u.test(node.getSourceFile().text[node.end - 1])

/** A node and all nodes within it, in the order of the text. */
export const nodesIn = (root: ts.Node): ts.Node[] => nodesOutside(root, () => false)

/** Like {@link nodesIn}, without the skipped nodes and everything within them. */
export function nodesOutside(root: ts.Node, isSkipped: (node: ts.Node) => boolean): ts.Node[] {
  const found: ts.Node[] = []
  const visit = (node: ts.Node): void => {
    if (isSkipped(node)) return
    found.push(node)
    ts.forEachChild(node, visit)
  }
  visit(root)
  return found
}

export function childrenOf(node: ts.Node): ts.Node[] {
  const children: ts.Node[] = []
  ts.forEachChild(node, (child) => void children.push(child))
  return children
}

/** The nodes whose text includes a range, the outermost first. The trivia before a node counts as its text. */
export const nodesAround = (root: ts.Node, { start, end }: TextSpan): ts.Node[] =>
  nodesOutside(root, (node) => node.pos > start || node.end < end)

/** True if a node, or any node within it, passes a test. */
export const contains = (root: ts.Node, test: (node: ts.Node) => boolean): boolean => nodesIn(root).some(test)

/** True if an identifier within a node has this name, be it a variable, a key or a member. */
export const containsName = (root: ts.Node, name: string): boolean =>
  contains(root, (node) => ts.isIdentifier(node) && node.text === name)

/** The other identifiers within a node that have the same name. */
export const namesakesOf = (name: ts.Node, root: ts.Node): ts.Node[] =>
  nodesIn(root).filter((each) => ts.isIdentifier(each) && each !== name && each.text === name.getText())

/** Name of the callee: `send` for `send(...)` and for `kit.send(...)`; `''` if it has none, or a private one. */
export function calledName(call: ts.CallExpression): string {
  const name = lastName(call.expression) ?? ''
  return name.startsWith('#') ? '' : name
}

export const isCallee = (node: ts.Node): boolean => ts.isCallExpression(node.parent) && node.parent.expression === node

/** True if a node is another one, or lies within it. */
export const liesIn = (node: ts.Node | undefined, outer: ts.Node | undefined): boolean =>
  ts.findAncestor(node, (each) => each === outer) !== undefined

/** `votes` for `votes` and for `context.votes`; `undefined` for any other kind of expression. */
export function lastName(node: ts.Node): string | undefined {
  const inner = unwrapped(node)
  if (ts.isIdentifier(inner)) return inner.text
  return ts.isPropertyAccessExpression(inner) ? inner.name.text : undefined
}

/** True if a key with this text needs no quotes. */
export const isIdentifier = (text: string): boolean => /^[\p{ID_Start}$_][\p{ID_Continue}$]*$/u.test(text)

/** True if a variable may have this name. */
export function isName(text: string): boolean {
  const keyword = ts.identifierToKeywordKind(ts.factory.createIdentifier(text))
  const isReserved = keyword !== undefined && keyword <= ts.SyntaxKind.LastReservedWord
  return !isReserved && /^[\p{ID_Start}$_][\p{ID_Continue}$\u200c\u200d]*$/u.test(text)
}

type Wrapper = ts.ParenthesizedExpression | ts.AsExpression | ts.SatisfiesExpression | ts.NonNullExpression

export const isWrapper = (node: ts.Node): node is Wrapper =>
  ts.isParenthesizedExpression(node) ||
  ts.isAsExpression(node) ||
  ts.isSatisfiesExpression(node) ||
  ts.isNonNullExpression(node)

/** The expression without the parentheses and type assertions around it. */
export const unwrapped = <T extends ts.Node>(node: T): T | ts.Expression =>
  isWrapper(node) ? unwrapped(node.expression) : node

export const withoutParentheses = (node: ts.Expression): ts.Expression =>
  ts.isParenthesizedExpression(node) ? withoutParentheses(node.expression) : node

export const isLiteralFunction = (node: ts.Node): node is ts.ArrowFunction | ts.FunctionExpression =>
  ts.isArrowFunction(node) || ts.isFunctionExpression(node)

export type MethodCall = ts.CallExpression & { readonly expression: ts.PropertyAccessExpression }

/** All calls of the form `receiver.name(...)` within a node. */
export const methodCallsIn = (root: ts.Node): MethodCall[] =>
  nodesIn(root).filter(
    (node): node is MethodCall => ts.isCallExpression(node) && ts.isPropertyAccessExpression(node.expression),
  )

/** The names in a pattern such as `a`, `{ a, b: c }` or `[a, ...b]`. */
export const boundNames = (pattern: ts.BindingName): ts.Identifier[] =>
  ts.isIdentifier(pattern)
    ? [pattern]
    : pattern.elements.flatMap((element) => (ts.isBindingElement(element) ? boundNames(element.name) : []))

export const hasModifier = (node: ts.Node, kind: ts.ModifierSyntaxKind): boolean =>
  ts.canHaveModifiers(node) && !!ts.getModifiers(node)?.some((modifier) => modifier.kind === kind)

/** The target of an assignment, of `++`, `--` or `delete`, or of a loop that declares no variable. */
export function assignedBy(node: ts.Node): ts.Expression | undefined {
  const { FirstAssignment, LastAssignment, PlusPlusToken, MinusMinusToken } = ts.SyntaxKind
  if (ts.isBinaryExpression(node)) {
    const { kind } = node.operatorToken
    return kind >= FirstAssignment && kind <= LastAssignment ? node.left : undefined
  }
  if (ts.isPrefixUnaryExpression(node) || ts.isPostfixUnaryExpression(node))
    return node.operator === PlusPlusToken || node.operator === MinusMinusToken ? node.operand : undefined
  if (ts.isDeleteExpression(node)) return node.expression
  const isLoop = ts.isForOfStatement(node) || ts.isForInStatement(node)
  return isLoop && !ts.isVariableDeclarationList(node.initializer) ? node.initializer : undefined
}

/**
 * A function that remembers its result for each node. Syntax trees never change, and an edited text gets a new tree. So
 * a result stays valid, and a new index examines only edited texts.
 * @param find function whose result depends only on the node and its tree
 */
export function bySyntax<N extends ts.Node, T>(find: (node: N) => T): (node: N) => T {
  const known = new WeakMap<N, { readonly found: T }>()
  return (node) => getOrMake(known, node, () => ({ found: find(node) })).found
}

/** Expressions that a function returns. Functions within it are left out. */
export function returnsOf(of: ts.SignatureDeclaration): ts.Expression[] {
  const body = 'body' in of ? of.body : undefined
  if (!body) return []
  if (!ts.isBlock(body)) return [body]
  return nodesOutside(body, ts.isFunctionLike)
    .filter(ts.isReturnStatement)
    .flatMap(({ expression }) => expression ?? [])
}

/** Content of a string literal; `undefined` for any other node. */
export const stringOf = (node: ts.Node | undefined): string | undefined =>
  node && ts.isStringLiteralLike(node) ? node.text : undefined

/** Text of a key; `undefined` if the key is computed. */
export const plainName = (name: ts.Node): string | undefined =>
  ts.isIdentifier(name) || ts.isStringLiteralLike(name) || ts.isNumericLiteral(name) ? name.text : undefined

/** Value of a property. A method is its own value. */
export const valueNode = (property: ts.ObjectLiteralElementLike): ts.Node =>
  ts.isPropertyAssignment(property)
    ? property.initializer
    : ts.isShorthandPropertyAssignment(property)
      ? property.name
      : property

/** True if an identifier refers to a name in scope. False for a property, a label, or the name in a declaration. */
export function isReference(identifier: ts.Identifier): boolean {
  const { parent } = identifier
  if (ts.isExportSpecifier(parent)) {
    return !parent.parent.parent.moduleSpecifier && identifier === (parent.propertyName ?? parent.name)
  }
  if (ts.isShorthandPropertyAssignment(parent)) return true
  if (ts.isQualifiedName(parent))
    return identifier === parent.left && !ts.isImportTypeNode(outermostName(parent).parent)
  return ['name', 'propertyName', 'label', 'qualifier'].every((key) => Reflect.get(parent, key) !== identifier)
}

export function outermostName(name: ts.EntityName): ts.EntityName {
  let outermost = name
  while (ts.isQualifiedName(outermost.parent)) outermost = outermost.parent
  return outermost
}

/** The first property with a key; `undefined` if there is none, or if the node is no object literal. */
export const propertyNamed = (node: ts.Node, key: string): ts.ObjectLiteralElementLike | undefined =>
  ts.isObjectLiteralExpression(node) ? node.properties.find(({ name }) => name && plainName(name) === key) : undefined

/** The text of an operator, such as `===`. */
export const operatorOf = ({ operatorToken }: ts.BinaryExpression): string => ts.tokenToString(operatorToken.kind)!

/** Value of a property in an object literal, by its key. */
export function propertyOf(node: ts.Node, key: string): ts.Expression | undefined {
  const found = propertyNamed(node, key)
  return found && ts.isPropertyAssignment(found) ? found.initializer : undefined
}

/** Keys of the entries whose values contain a node, the innermost first. */
export function keysAround(node: ts.Node): string[] {
  const { parent } = node
  if (!parent) return []
  const key = ts.isPropertyAssignment(parent) && parent.initializer === node ? plainName(parent.name) : undefined
  return [...(key === undefined ? [] : [key]), ...keysAround(parent)]
}

/** A string as a statement, such as `'use server'`. */
export const isDirective = (statement: ts.Statement): boolean =>
  ts.isExpressionStatement(statement) && ts.isStringLiteral(statement.expression)

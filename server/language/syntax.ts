/** Finds nodes of syntax trees. */
import ts from 'typescript'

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
export function nodesIn(root: ts.Node): ts.Node[] {
  const found: ts.Node[] = []
  const visit = (node: ts.Node): void => {
    found.push(node)
    ts.forEachChild(node, visit)
  }
  visit(root)
  return found
}

/** Name of the callee: `send` for `send(...)` and for `kit.send(...)`; `''` if it has none. */
export function calledName(call: ts.CallExpression): string {
  const expression = unwrapped(call.expression)
  const name = ts.isPropertyAccessExpression(expression) ? expression.name : expression
  return ts.isIdentifier(name) ? name.text : ''
}

/** True if a variable may have this name. */
export function isName(text: string): boolean {
  const keyword = ts.identifierToKeywordKind(ts.factory.createIdentifier(text))
  const isReserved = keyword !== undefined && keyword <= ts.SyntaxKind.LastReservedWord
  return !isReserved && /^[\p{ID_Start}$_][\p{ID_Continue}$\u200c\u200d]*$/u.test(text)
}

/** The expression without the parentheses and type assertions around it. */
export function unwrapped<T extends ts.Node>(node: T): T | ts.Expression {
  const isWrapped =
    ts.isParenthesizedExpression(node) ||
    ts.isAsExpression(node) ||
    ts.isSatisfiesExpression(node) ||
    ts.isNonNullExpression(node)
  return isWrapped ? unwrapped(node.expression) : node
}

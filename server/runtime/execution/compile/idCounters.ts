/**
 * Lets a step count ids in the state of its node, where a file counts them in a variable. `next++` becomes
 * `__count('next', next, 1) ?? next++`, because `__count` answers only in a step: see confinement/values/counters.ts.
 */
import ts from 'typescript'
import { lastValueIn, lookUpName } from '../../language/scopes.js'

const idWord = /(^|_)(u?id|key|seq)(?![a-z])|(Id|ID|Key|Seq)(?![a-z])/

export function rewriteCounters(file: ts.SourceFile, context: ts.TransformationContext): ts.SourceFile {
  const { statements } = ts.getOriginalNode(file, ts.isSourceFile)
  const uses = statements.flatMap(numbersDeclaredBy).map(usesOf).filter(countIds).flat()
  if (uses.length === 0) return file
  const byExpression = new Map<ts.Node, ts.Identifier>(uses.map((use) => [isIncremented(use) ? use.parent : use, use]))
  const { factory } = context
  const visit = (node: ts.Node): ts.Node => {
    const use = byExpression.get(node)
    if (!use) return ts.visitEachChild(node, visit, context)
    const step = factory.createNumericLiteral(node === use ? 0 : 1)
    const start = ts.isPostfixUnaryExpression(node) ? use : factory.createAdd(use, step)
    const given = [factory.createStringLiteral(use.text), start, step]
    const call = factory.createCallExpression(factory.createIdentifier('__count'), undefined, given)
    const either = factory.createBinaryExpression(call, ts.SyntaxKind.QuestionQuestionToken, node as ts.Expression)
    return ts.setTextRange(factory.createParenthesizedExpression(either), node)
  }
  return ts.visitEachChild(file, visit, context)
}

function numbersDeclaredBy(statement: ts.Statement): ts.Identifier[] {
  if (!ts.isVariableStatement(statement) || statement.modifiers) return []
  const { flags, declarations } = statement.declarationList
  return (flags & ts.NodeFlags.Let ? declarations : []).flatMap(({ name, initializer }) =>
    ts.isIdentifier(name) && initializer && ts.isNumericLiteral(initializer) ? [name] : [],
  )
}

function usesOf(variable: ts.Identifier): ts.Identifier[] {
  const nodes: ts.Node[] = [variable.getSourceFile()]
  for (const node of nodes) ts.forEachChild(node, (child) => void nodes.push(child))
  return nodes.filter(ts.isIdentifier).filter((name) => {
    const { parent } = name
    if (name.text !== variable.text || name === variable) return false
    if ((ts.isPropertyAccessExpression(parent) || ts.isPropertyAssignment(parent)) && parent.name === name) return false
    return lookUpName(name, (declared) => lastValueIn(declared)) === variable
  })
}

function isIncremented({ parent }: ts.Identifier): boolean {
  if (ts.isBinaryExpression(parent))
    return parent.operatorToken.kind === ts.SyntaxKind.PlusEqualsToken && parent.right.getText() === '1'
  const isUnary = ts.isPrefixUnaryExpression(parent) || ts.isPostfixUnaryExpression(parent)
  return isUnary && parent.operator === ts.SyntaxKind.PlusPlusToken
}

/** True if the variable only counts up, and each use is named as an id, or lies in something that is. */
function countIds(uses: readonly ts.Identifier[]): boolean {
  const isRead = ({ parent }: ts.Identifier) => ts.isTemplateSpan(parent) || ts.isReturnStatement(parent)
  const isOfId = (use: ts.Identifier) => {
    const owner = ts.findAncestor(use.parent, (node) => 'name' in node && !!node.name) as
      | ts.NamedDeclaration
      | undefined
    return idWord.test(use.text) || idWord.test(owner?.name?.getText() ?? '')
  }
  return uses.some(isIncremented) && uses.every((use) => (isIncremented(use) || isRead(use)) && isOfId(use))
}

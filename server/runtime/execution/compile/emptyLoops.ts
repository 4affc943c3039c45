/** The watchdog ends an endless loop at a breakpoint, and V8 has no place for one in `while (true) {}`. */
import ts from 'typescript'

export function fillEmptyLoops(file: ts.SourceFile, context: ts.TransformationContext): ts.SourceFile {
  const { factory } = context
  const visit = (node: ts.Node): ts.Node => {
    const isEmpty = ts.isEmptyStatement(node) || (ts.isBlock(node) && node.statements.length === 0)
    if (!isEmpty || !node.parent || !ts.isIterationStatement(node.parent, false))
      return ts.visitEachChild(node, visit, context)
    return ts.setTextRange(factory.createExpressionStatement(factory.createArrayLiteralExpression()), node)
  }
  return visit(file) as ts.SourceFile
}

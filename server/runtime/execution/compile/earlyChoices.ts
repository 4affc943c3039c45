/**
 * In `assign({ vote: toss() })` the `() =>` is missing, so one value is drawn when the code loads, and a check would try
 * no other. Such a call becomes `__early(toss)()`, and the kernel refuses it if `toss` is that of the library.
 */
import ts from 'typescript'

const choices = ['choose', 'toss']

/** The functions whose arguments become a part of a machine or a protocol. */
const declaring = [
  'assign',
  'send',
  'sendTo',
  'broadcast',
  'reply',
  'raise',
  'emit',
  'setup',
  'createMachine',
  'provide',
  'protocol',
  'with',
  'service',
  'fromAsync',
]

export function markEarlyChoices(file: ts.SourceFile, context: ts.TransformationContext): ts.SourceFile {
  const { factory } = context
  const visitor =
    (isDeclaring: boolean) =>
    (node: ts.Node): ts.Node => {
      if (ts.isFunctionLike(node) || ts.isClassLike(node)) return node
      if (!ts.isCallExpression(node)) return ts.visitEachChild(node, visitor(isDeclaring), context)
      const name = nameOf(node.expression)
      if (!isDeclaring || !choices.includes(name) || !ts.isIdentifier(node.expression))
        return ts.visitEachChild(node, visitor(isDeclaring || declaring.includes(name)), context)
      const callee = factory.createCallExpression(factory.createIdentifier('__early'), undefined, [node.expression])
      return factory.updateCallExpression(node, ts.setTextRange(callee, node), node.typeArguments, node.arguments)
    }
  return choices.some((name) => file.text.includes(name)) ? ts.visitEachChild(file, visitor(false), context) : file
}

function nameOf(callee: ts.Expression): string {
  const name = ts.isPropertyAccessExpression(callee) ? callee.name : callee
  return ts.isIdentifier(name) ? name.text : ''
}

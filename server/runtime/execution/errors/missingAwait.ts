/** Names a missing `await`, if that is why a cell has failed. */
import ts from 'typescript'
import { runFunctions } from '../../language/cellFacts.js'
import type { LinkedCell } from '../../language/cells.js'
import { calledName, nodesIn } from '../../language/syntax.js'

/** A message, if the code that threw reads a member of a run's promise, as in `check(raft).properties`. */
export function missingAwaitAt(thrownAt: ts.Node, cells: readonly LinkedCell[]): string | undefined {
  const above = cells.slice(0, cells.findIndex(({ tree }) => tree === thrownAt.getSourceFile()) + 1)
  const variables = above.flatMap(({ tree }) => nodesIn(tree).filter(ts.isVariableDeclaration))
  const failed = ts.findAncestor(thrownAt, (node) => !ts.isIdentifier(node)) ?? thrownAt
  for (const { expression, name } of nodesIn(failed).filter(ts.isPropertyAccessExpression)) {
    const source = variables.findLast((each) => each.name.getText() === expression.getText())?.initializer ?? expression
    if (!ts.isCallExpression(source) || !runFunctions.includes(calledName(source)) || name.text in Promise.prototype)
      continue
    return `\`${calledName(source)}(...)\` returns a promise, which has no \`${name.text}\`. Add \`await\` before the call.`
  }
  return undefined
}

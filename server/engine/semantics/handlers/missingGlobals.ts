/** Finds the globals that only the application has, such as a logger or a constant of its bundler. */

import { type AnyFunction, nodesIn } from '../../code/functions.js'
import { graphOfCheck } from '../../code/graph/graph.js'
import { makerOf } from '../../code/graph/makers.js'
import { nameOf } from '../../code/syntax.js'

/** Code that tests for a global with `typeof` is prepared to do without it. */
export function missingGlobalsOf(functions: readonly AnyFunction[]): string[] {
  const own = functions.filter((each) => makerOf(each).kind === 'user')
  const tested = own
    .flatMap((user) => nodesIn(user))
    .flatMap((node) => (node.type === 'UnaryExpression' && node.operator === 'typeof' ? nameOf(node.argument) : []))
  const named = own
    .flatMap((user) => graphOfCheck().at(user).code.globals)
    .flatMap(({ name, node }) => (node ? name : []))
  return [...new Set(named)]
    .filter((name) => !(name in globalThis || tested.includes(name) || name === 'arguments'))
    .sort()
}

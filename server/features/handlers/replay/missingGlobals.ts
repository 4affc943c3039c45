/** Finds the globals that only the application has, such as a logger or a constant of its bundler. */

import { type AnyFunction, nodesIn } from '../../../engine/code/functions.js'
import { graphOfCheck } from '../../../engine/code/graph/graph.js'
import { makerOf } from '../../../engine/code/graph/makers.js'
import { type AnyNode, nameOf } from '../../../engine/code/syntax.js'

/** What a class extends has been read already, so no scope keeps that variable. */
function isInBase({ start, end }: AnyNode, user: AnyFunction): boolean {
  const made = Object.getPrototypeOf(user) !== Function.prototype && nodesIn(user).find((node) => 'superClass' in node)
  const base: AnyNode | undefined = Object(made).superClass
  return Boolean(base && base.start <= start && end <= base.end)
}

/** Code that tests for a global with `typeof` is prepared to do without it. */
export function missingGlobalsOf(functions: readonly AnyFunction[]): string[] {
  const own = functions.filter((each) => makerOf(each).kind === 'user')
  const tested = own
    .flatMap((user) => nodesIn(user))
    .flatMap((node) => (node.type === 'UnaryExpression' && node.operator === 'typeof' ? nameOf(node.argument) : []))
  const named = own
    .flatMap((user) =>
      graphOfCheck()
        .at(user)
        .code.globals.filter(({ node }) => node && !isInBase(node, user)),
    )
    .map(({ name }) => name)
  return [...new Set(named)]
    .filter((name) => !(name in globalThis || tested.includes(name) || name === 'arguments'))
    .sort()
}

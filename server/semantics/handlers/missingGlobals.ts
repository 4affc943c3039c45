/** Finds the globals that only the application has, such as a logger or a constant of its bundler. */
import { closuresOfCheck } from '../../code/closures.js'
import { type AnyFunction, nodesIn } from '../../code/functions.js'
import { nameOf } from '../../code/syntax.js'
import { makerOf, usesOf } from '../outside/uses.js'

/** Code that tests for a global with `typeof` is prepared to do without it. */
export function missingGlobalsOf(functions: readonly AnyFunction[]): string[] {
  const own = functions.filter((each) => makerOf(each).kind === 'user')
  const tested = own
    .flatMap((user) => nodesIn(user))
    .flatMap((node) => (node.type === 'UnaryExpression' && node.operator === 'typeof' ? nameOf(node.argument) : []))
  const named = own
    .flatMap((user) => usesOf(user, closuresOfCheck()))
    .flatMap(({ scope, node }) => (!scope && node?.type === 'Identifier' ? node.name : []))
  return [...new Set(named)]
    .filter((name) => !(name in globalThis || tested.includes(name) || name === 'arguments'))
    .sort()
}

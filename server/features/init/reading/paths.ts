/**
 * Names for the values that a machine's code handles. A path begins at the context, at an event or at a variable, and
 * goes on through fields: `context › cart › items`.
 */

import ts from 'typescript'
import { unwrapped } from '../../../runtime/language/syntax.js'

/** The machine and event for which code is analysed. One action sees a different event in each of its transitions. */
export interface Scope {
  /** Actor path of the machine with a trailing dot, such as `job.step.`. */
  readonly machine: string
  /** The event that the machine is handling. Default: any event. */
  readonly event?: string
}

export const separator = ' › '

export const partOf = (path: string, key: string): string => path + separator + key
export const itemOf = (path: string): string => partOf(path, '[]')
export const resultOf = (path: string): string => partOf(path, '()')

type Root = 'context' | 'input' | 'event' | 'params'

/** The path of something that XState passes to a machine's functions. */
export const rootOf = ({ machine, event = '' }: Scope, root: Root): string =>
  root === 'context' || root === 'input' ? `${machine} ${root}` : `${machine} ${root} of ${event}`

export const isRoot = (name: string): name is Root => /^(context|input|event)$/.test(name)

/** The path of a variable or a parameter. A pattern such as `{ a, b }` has one, too. */
export const variableOf = (name: ts.Node, { machine, event = '' }: Scope): string =>
  `${machine} ${name.getSourceFile().fileName}:${name.pos} of ${event}`

/** The path of an identifier or a chain of member accesses; `undefined` for any other expression. */
export function pathOf(checker: ts.TypeChecker, expression: ts.Node, scope: Scope): string | undefined {
  const node = unwrapped(expression)
  if (ts.isIdentifier(node)) {
    const symbol = ts.isShorthandPropertyAssignment(node.parent)
      ? checker.getShorthandAssignmentValueSymbol(node.parent)
      : checker.getSymbolAtLocation(node)
    const name = ts.getNameOfDeclaration(symbol?.valueDeclaration)
    return name && variableOf(name, scope)
  }
  if (!ts.isPropertyAccessExpression(node) && !ts.isElementAccessExpression(node) && !ts.isCallExpression(node))
    return undefined
  const owner = pathOf(checker, node.expression, scope)
  if (owner === undefined) return undefined
  if (ts.isCallExpression(node)) return resultOf(owner)
  const key = keyOf(node)
  if (key === undefined) return itemOf(owner)
  // A member of XState's argument object, as in `(args) => args.event`, is the root of a path.
  return isRoot(key) && !owner.includes(separator) && isArguments(checker, node.expression)
    ? rootOf(scope, key)
    : partOf(owner, key)
}

/** The key in `a.key` or `a['key']`; `undefined` if it is computed. */
export function keyOf(node: ts.PropertyAccessExpression | ts.ElementAccessExpression): string | undefined {
  if (ts.isPropertyAccessExpression(node)) return node.name.text
  return ts.isStringLiteralLike(node.argumentExpression) ? node.argumentExpression.text : undefined
}

function isArguments(checker: ts.TypeChecker, node: ts.Node): boolean {
  const declaration = checker.getSymbolAtLocation(node)?.valueDeclaration
  return declaration !== undefined && ts.isParameter(declaration)
}

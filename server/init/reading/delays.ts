/** Finds the delays in a machine's code, and proposes values for those that come from outside. */
import ts from 'typescript'
import type { Value } from '../../language/machines/reading/follow.js'
import { isWrapper, operatorOf, plainName } from '../../language/syntax.js'
import type { Code } from './code.js'

/** Stands in for the other timers of a machine that has no constant delay. */
const usualDelay = 2000

const isKey = (node: ts.Node | undefined, key: string): boolean =>
  !!node && ts.isPropertyAssignment(node) && plainName(node.name) === key

/** True for the value of `delay` or of a named delay, and for the result of a function there. */
function isDelay(node: ts.Node): boolean {
  const { parent } = node
  const isResult = ts.isReturnStatement(parent) || (ts.isArrowFunction(parent) && parent.body === node)
  const value = isResult ? ts.findAncestor(parent, ts.isFunctionLike) : node
  const property = value && (ts.isMethodDeclaration(value) ? value : value.parent)
  if (!property || (property as ts.NamedDeclaration).name === node) return false
  return isKey(property, 'delay') || isKey(property.parent?.parent, 'delays')
}

/** True for a value with which a delay grows, such as `seconds` in `Math.max(seconds * 1000, 500)`. */
export function isPartOfDelay(node: ts.Node): boolean {
  const { parent } = node
  const isPart =
    isWrapper(parent) ||
    (ts.isBinaryExpression(parent) && /^([-+*]|\?\?|\|\|)$/.test(operatorOf(parent))) ||
    (ts.isConditionalExpression(parent) && parent.condition !== node) ||
    (ts.isCallExpression(parent) && /^Math\.(min|max|round|floor|ceil)$/.test(parent.expression.getText()))
  return isPart ? isPartOfDelay(parent) : isDelay(node)
}

/** The product of the constants by which the code multiplies a value. */
export function factorOf(code: Code, value: Value): number {
  const { node } = value
  const { parent } = node
  if (isWrapper(parent)) return factorOf(code, { ...value, node: parent })
  if (!ts.isBinaryExpression(parent) || operatorOf(parent) !== '*') return 1
  const factor = code.number({ ...value, node: parent.left === node ? parent.right : parent.left })
  return (factor || 1) * factorOf(code, { ...value, node: parent })
}

export function constantDelays(code: Code, syntax: readonly Value[]): number[] {
  const delays = syntax.map((value) => {
    const { node } = value
    if (!ts.isPropertyAssignment(node)) return ts.isExpression(node) && isDelay(node) ? code.number(value) : 0
    if (!isKey(node.parent.parent, 'after')) return 0
    const { name } = node
    return ts.isComputedPropertyName(name) ? code.number({ ...value, node: name.expression }) : Number(plainName(name))
  })
  return delays.filter((delay) => delay > 0)
}

/** A value below, between and above the delays, in the unit that `factor` turns into milliseconds. */
export function valuesAround(delays: readonly number[], factor: number): number[] {
  const sorted = [...new Set(delays.length > 0 ? delays : [usualDelay])].sort((one, other) => one - other)
  const middles = sorted.map((delay, at) => (delay + (sorted[at - 1] ?? 0)) / 2)
  const [shortest, ...between] = middles.map((middle) => Math.max(1, Math.floor(middle / factor)))
  return [shortest, Math.ceil((2 * sorted.at(-1)!) / factor), ...between]
}

/** Finds the delays and moments in a machine's code, and proposes values for those that come from outside. */
import ts from 'typescript'
import { clockStart } from '../../../common/wording/times.js'
import type { Value } from '../../../runtime/language/machines/reading/follow.js'
import { isWrapper, operatorOf, plainName } from '../../../runtime/language/syntax.js'
import { type Code, isKey } from './code.js'

/** Stands in for the other timers of a machine that has no constant delay. */
const usualDelay = 2000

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
  const isSum = ts.isBinaryExpression(parent) && /^[-+]$/.test(operatorOf(parent))
  if (isWrapper(parent) || isSum) return factorOf(code, { ...value, node: parent })
  if (!ts.isBinaryExpression(parent) || operatorOf(parent) !== '*') return 1
  const factor = code.number({ ...value, node: parent.left === node ? parent.right : parent.left })
  return (factor || 1) * factorOf(code, { ...value, node: parent })
}

export function constantDelays(code: Code, syntax: readonly Value[]): (readonly [ts.Node, number])[] {
  const delayAt = (value: Value): number => {
    const { node } = value
    if (!ts.isPropertyAssignment(node)) return ts.isExpression(node) && isDelay(node) ? code.number(value) : 0
    if (!isKey(node.parent.parent, 'after')) return 0
    const { name } = node
    return ts.isComputedPropertyName(name) ? code.number({ ...value, node: name.expression }) : Number(plainName(name))
  }
  return syntax.map((value) => [value.node, delayAt(value)] as const).filter(([, delay]) => delay > 0)
}

/**
 * A value below the delays, one above all of them together, and one between each two.
 * @param factor turns a value into milliseconds
 */
export function valuesAround(given: readonly number[], factor: number): number[] {
  const delays = given.length > 0 ? given : [usualDelay]
  const sorted = [...new Set(delays)].sort((one, other) => one - other)
  const middles = sorted.map((delay, at) => (delay + (sorted[at - 1] ?? 0)) / 2)
  const [shortest, ...between] = middles.map((middle) => Math.max(1, Math.floor(middle / factor)))
  const longest = delays.reduce((sum, delay) => sum + delay, sorted.at(-1)!)
  return [shortest, Math.ceil(longest / factor), ...between]
}

const isNow = (code: Code, value: Value): boolean =>
  /\b(Date|performance)\.now\(\)|\bnew Date\(\)/.test(code.follower.follow(value).node.getText())

/** True for `expiry` in `expiry * 1000 > Date.now()`, and for `start` in `Date.now() - start`. */
export function isComparedWithNow(code: Code, value: Value): boolean {
  const { node } = value
  const { parent } = node
  const operator = ts.isBinaryExpression(parent) ? operatorOf(parent) : ''
  if (isWrapper(parent) || operator === '*') return isComparedWithNow(code, { ...value, node: parent })
  if (!ts.isBinaryExpression(parent) || !/^(-|[<>]=?)$/.test(operator)) return false
  const other = code.follower.follow({ ...value, node: parent.left === node ? parent.right : parent.left })
  // A difference of two times is a duration.
  return isNow(code, other) && !other.node.getText().includes(' - ')
}

/** A moment soon after the time at which clocks start, and one before it. */
export const momentsAroundNow = (factor: number): number[] =>
  [usualDelay, -usualDelay].map((offset) => Math.round((clockStart + offset) / factor))

/** Slips that the source of a property shows, and that make a test always true or always false. */
import type { Untested } from '../../common/wire/untested.js'
import { type AnyFunction, nodesIn } from '../../engine/code/functions.js'
import { type AnyNode, childrenOf, descendantsOf, memberOf, nameOf } from '../../engine/code/syntax.js'

const testing = ['filter', 'some', 'every', 'find', 'findIndex', 'findLast', 'findLastIndex']
const listing = ['filter', 'map', 'flatMap']

export function slipsInCallbacks(value: AnyFunction): Untested[] {
  const nodes = nodesIn(value)
  const unused = new Set(nodes.flatMap((node) => (node.type === 'ExpressionStatement' ? node.expression : [])))
  return nodes.flatMap((node): Untested[] => {
    if (comparesItself(node))
      return [{ kind: 'selfComparison', name: descendantsOf(node).map(nameOf).find(Boolean) ?? '' }]
    const callback = node.type === 'CallExpression' && node.arguments[0]
    if (!callback || !isFunction(callback)) return []
    const method = methodOf(node)
    const { body } = callback
    const results = body.type === 'BlockStatement' ? returnedIn(body) : [body]
    if (method === 'forEach')
      return body.type === 'BlockStatement' && results.some(isFalse) ? [{ kind: 'ignoredResult', method }] : []
    if (unused.has(node) || !(testing.includes(method) || listing.includes(method))) return []
    if (results.length === 0) return [{ kind: 'noResult', method }]
    const isList = testing.includes(method) && results.every((result) => listing.includes(methodOf(result)))
    return isList ? [{ kind: 'ignoredResult', method }] : []
  })
}

const isFunction = (node: AnyNode) => node.type === 'ArrowFunctionExpression' || node.type === 'FunctionExpression'

/** As when `after` is written for `before`. `x !== x` is the old test for NaN. */
const comparesItself = (node: AnyNode): boolean =>
  node.type === 'BinaryExpression' &&
  /^(===?|[<>]=?)$/.test(node.operator) &&
  shapeOf(node.left) === shapeOf(node.right)

const shapeOf = (node: AnyNode): string =>
  JSON.stringify(node, (key, part) => (key === 'start' || key === 'end' || typeof part === 'bigint' ? undefined : part))

const isFalse = (node: AnyNode): boolean => node.type === 'Literal' && node.value === false

const methodOf = (node: AnyNode): string => (node.type === 'CallExpression' ? memberOf(node.callee) : '')

function returnedIn(node: AnyNode): AnyNode[] {
  if (node.type === 'ReturnStatement') return node.argument ? [node.argument] : []
  return isFunction(node) ? [] : childrenOf(node).flatMap(returnedIn)
}

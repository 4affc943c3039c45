/** What the code of a protocol shows to be untested: a property that cannot fail. */

import type { Untested } from '../../common/report/untested.js'
import { unlessThrown } from '../../common/util/errors.js'
import { type AnyFunction, nodesIn } from '../../engine/code/functions.js'
import { type AnyNode, childrenOf, descendantsOf, memberOf, nameOf } from '../../engine/code/syntax.js'
import { pure } from '../../engine/confinement/index.js'
import type { KnownProperty } from '../../engine/properties/index.js'
import { functionsReachedBy, watchObject } from '../../engine/semantics/index.js'
import { functionsOf } from '../../engine/traces/index.js'

export const idleCodeOf = (property: KnownProperty): Untested[] => [
  ...(demandsOf(property).some(isTrueUnread) ? [{ kind: 'constant' } as const] : []),
  ...userCodeOf(property)
    .flatMap((each) => nodesIn(each))
    .filter(comparesItself)
    .map((node): Untested => ({ kind: 'selfComparison', name: descendantsOf(node).map(nameOf).find(Boolean) ?? '' })),
  ...callbacksOf(property)
    .filter(isIgnored)
    .map(({ method }): Untested => ({ kind: 'ignoredResult', method })),
]

/** The functions of a property, and the user's helpers that they call. */
export function userCodeOf(property: KnownProperty): AnyFunction[] {
  const own = functionsOf(property).map(([, each]): AnyFunction => each)
  return [...new Set([...own, ...functionsReachedBy(own)])]
}

type Demand = (...args: never[]) => unknown

/** The functions of a property, each of which makes it hold if it is constantly true. */
function demandsOf(property: KnownProperty): Demand[] {
  if (property.kind === 'settles') return [property.value]
  if (property.kind === 'causally') return [property.relation]
  if (!('predicate' in property)) return []
  const implication = 'implication' in property && property.implication
  return implication ? [property.predicate, implication.consequent] : [property.predicate]
}

/** One call decides this: a pure function that returns without touching its arguments does the same in every state. */
function isTrueUnread(demand: Demand): boolean {
  let isRead = false
  const read = (): never => {
    // The function may catch the error.
    isRead = true
    throw new Error('The state was read.')
  }
  const argument = () => watchObject({}, read) as never
  return unlessThrown(() => Boolean(pure(() => demand(argument(), argument(), argument()))) && !isRead) ?? false
}

// Slips that the source of a property shows, and that make a test always true or always false.

const testing = ['filter', 'some', 'every', 'find', 'findIndex', 'findLast', 'findLastIndex']
const listing = ['filter', 'map', 'flatMap']

/** A function that is the first argument of a method, whether it is written there or named. */
interface Callback {
  readonly method: string
  readonly body: AnyNode
  readonly results: readonly AnyNode[]
  /** Does anything use the result of the method? */
  readonly isUsed: boolean
}

export function callbacksOf(property: KnownProperty): Callback[] {
  const code = userCodeOf(property)
  const nodes = code.flatMap((each) => nodesIn(each))
  const named = (name: string) => {
    const found = code.filter((each) => name && each.name === name)
    return found.length === 1 ? nodesIn(found[0]).find(isFunction) : undefined
  }
  const unused = new Set(nodes.flatMap((node) => (node.type === 'ExpressionStatement' ? node.expression : [])))
  return nodes.flatMap((node) => {
    const given = node.type === 'CallExpression' && node.arguments[0]
    const callback = given && (isFunction(given) ? given : named(nameOf(given)))
    if (!callback) return []
    const { body } = callback
    const results = body.type === 'BlockStatement' ? returnedIn(body) : [body]
    return { method: methodOf(node), body, results, isUsed: !unused.has(node) }
  })
}

export const isTestOrList = ({ method, isUsed }: Callback): boolean =>
  isUsed && (testing.includes(method) || listing.includes(method))

/** `forEach` drops a result, and a list counts as true even if it is empty. */
function isIgnored({ method, body, results, isUsed }: Callback): boolean {
  // Beside a statement with an effect, `return false` may be meant as `continue`.
  if (method === 'forEach')
    return results.some(isFalse) && !descendantsOf(body).some(({ type }) => type === 'ExpressionStatement')
  const isTest = isUsed && testing.includes(method) && results.length > 0
  return isTest && results.every((result) => listing.includes(methodOf(result)))
}

const isFunction = (node: AnyNode) =>
  node.type === 'ArrowFunctionExpression' || node.type === 'FunctionExpression' || node.type === 'FunctionDeclaration'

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

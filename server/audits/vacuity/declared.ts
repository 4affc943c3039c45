/** What the code of a protocol shows to be untested: a property that cannot fail. */
import type { AnyStateMachine } from 'xstate'
import { idsByRole, type NodeId, type Protocol } from '../../../protocols/model/index.js'
import { isOneList } from '../../../protocols/model/roles/oneOf.js'
import { unlessThrown } from '../../common/wire/errors.js'
import type { Untested } from '../../common/wire/untested.js'
import { writesOutside } from '../../engine/code/effects/reader.js'
import { type AnyFunction, nodesIn } from '../../engine/code/functions.js'
import { type AnyNode, childrenOf, descendantsOf, memberOf, nameOf } from '../../engine/code/syntax.js'
import { pure, stateNodes } from '../../engine/confinement/index.js'
import type { KnownProperty } from '../../engine/properties/index.js'
import { monitorTags, watchObject } from '../../engine/semantics/index.js'
import { functionsOf } from '../../engine/traces/index.js'

export function slipsIn(property: KnownProperty): Untested[] {
  const own = functionsOf(property).map(([, each]) => each)
  const all = 'spec' in property && 'apply' in property.spec ? [property.spec.apply] : own
  return [
    ...(all.some((each) => writesOutside(each)) ? [{ kind: 'remembers' } as const] : []),
    ...(demandsOf(property).some(isTrueUnread) ? [{ kind: 'constant' } as const] : []),
    ...(property.kind === 'monitor' && !canFail(property.machine) ? [{ kind: 'noViolation' } as const] : []),
    ...own.flatMap(slipsInCallbacks),
  ]
}

function canFail({ root }: AnyStateMachine): boolean {
  const tags = stateNodes(root).flatMap((node) => node.tags)
  const isMisspelt = tags.some((tag) => /^violat/i.test(tag))
  return tags.includes(monitorTags.violation) || (tags.includes(monitorTags.pending) && !isMisspelt)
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

export function listsAsInputs(protocol: Protocol): Untested[] {
  const byRole = idsByRole(protocol)
  return Object.entries(protocol.nodes).flatMap(([role, { input }]) => {
    const hasList = (id: NodeId) => {
      const peers = byRole[role].filter((other) => other !== id)
      return isOneList(input?.(id, peers, byRole))
    }
    return byRole[role].some(hasList) ? { kind: 'listAsInput', role } : []
  })
}

// Slips that the source of a property shows, and that make a test always true or always false.

const testing = ['filter', 'some', 'every', 'find', 'findIndex', 'findLast', 'findLastIndex']
const listing = ['filter', 'map', 'flatMap']

function slipsInCallbacks(value: AnyFunction): Untested[] {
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

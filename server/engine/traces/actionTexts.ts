/**
 * Labels of a machine's actions in its statechart: `assign {term}`, `send post`, `restartTimer`. They match those that
 * the editor derives from the source (`machineOutline`). No function is called: its source and closure are inspected.
 */

import { originOf } from '../../../protocols/model/actions/action.js'
import { assignLabel } from '../../common/wording/chartLabels.js'
import { creators } from '../code/effects/builtins.js'
import { type AnyFunction, isFunction, referencesOf, syntaxOf } from '../code/functions.js'
import { closureOf, scopeWith } from '../code/inspector.js'
import { exportOf, isModule } from '../code/objects.js'
import { type AnyNode, type CallExpression, childrenOf, memoize, nameOf, stringOf, textOf } from '../code/syntax.js'

/** An expression in a function. */
class Code {
  constructor(
    readonly node: AnyNode,
    readonly within: AnyFunction,
  ) {}

  at(node: AnyNode | undefined): Code | undefined {
    return node && new Code(node, this.within)
  }
}

/** Fields of the actions that XState makes. */
interface BuiltIn {
  readonly type?: unknown
  readonly name?: string
  readonly to?: unknown
  readonly event?: unknown
  readonly collect?: unknown
  readonly assignment?: unknown
}

const unnamed = 'an action'
/** For each action creator that takes a message, the index of the message among its arguments. */
const messageAt: { readonly [creator: string]: number | undefined } = {
  send: 1,
  sendTo: 1,
  reply: 0,
  broadcast: 0,
  sendParent: 0,
  raise: 0,
  emit: 0,
}
/** Maximum depth of calls to follow, so that recursion terminates. */
const maxCallDepth = 5

/**
 * Labels by action. Cached, because every report needs these labels and reading a closure requires a V8 inspector
 * session.
 */
const labelOf = memoize((action: object): string => actionText(action, 0))

/** Returns a label for each action. Accepts a single action or a list. */
export const actionTexts = (actions: unknown): string[] =>
  [actions].flat().map((action) => (typeof action === 'function' ? labelOf(action) : actionText(action, 0)))

/** @param action an action, or the {@link Code} that gives it */
function actionText(action: unknown, depth: number): string {
  if (typeof action === 'string') return action
  if (action instanceof Code) return writtenText(action, depth)
  const { type, name = '', to, event, collect, assignment }: BuiltIn = Object(action)
  const origin = originOf(Object(action))
  if (origin) return createdText(origin.creator, origin.message, depth)
  // An anonymous function is named after its property key, such as `entry`, which is no useful label.
  if (typeof type !== 'string') return /^(|actions|entry|exit)$/.test(name) ? unnamed : name
  if (typeof action !== 'function') return type
  const creator = to === '#_parent' ? 'sendParent' : type.replace(/^xstate\./, '')
  return createdText(creator, collect ?? assignment ?? event, depth)
}

/**
 * Label of an action made by a creator such as `send`.
 * @param given its message, its assignment, or the function of `enqueueActions`
 */
function createdText(creator: string, given: unknown, depth: number): string {
  if (creator === 'assign') return assignLabel(keysOf(given, depth))
  if (creator === 'enqueueActions') return [...new Set(enqueuedBy(given, depth))].join(', ') || unnamed
  return `${creator} ${[...new Set(typesOf(given, depth))].join(' or ')}`.trimEnd()
}

function writtenText(code: Code, depth: number): string {
  const texts = alternativesOf(code).map((each) => {
    const { node } = each
    if (node.type === 'ObjectExpression') return typesOf(each, depth).join(' or ') || unnamed
    if (node.type !== 'CallExpression') return actionText(valueAt(each), depth + 1)
    const creator = textOf(node.callee).replace(/^.*\./, '')
    return creators.has(creator) ? calledText(creator, node, each, depth) : unnamed
  })
  return texts.join(', ')
}

function calledText(creator: string, { arguments: given }: CallExpression, code: Code, depth: number): string {
  const index = creator === 'enqueueActions' || creator === 'assign' ? 0 : messageAt[creator]
  return createdText(creator, index === undefined ? undefined : code.at(given[index]), depth)
}

/** Texts of the actions that a function may enqueue, itself or through functions to which it passes `enqueue`. */
function enqueuedBy(collect: unknown, depth: number): string[] {
  const code = functionOf(collect, depth)
  const visit = (within: Code, node: AnyNode): string[] => {
    if (node.type === 'CallExpression') {
      const [isEnqueue, creator] = /(?:^|\.)enqueue(?:\.(\w+))?$/.exec(textOf(node.callee)) ?? []
      if (creator) return [calledText(creator, node, within, depth)]
      if (isEnqueue) return [actionText(within.at(node.arguments[0]), depth)]
      if (node.arguments.some(passesEnqueue)) return enqueuedBy(within.at(node.callee), depth + 1)
    }
    return childrenOf(node).flatMap((child) => visit(within, child))
  }
  return code ? visit(code, code.node) : []
}

const passesEnqueue = (node: AnyNode): boolean =>
  node.type === 'Identifier'
    ? node.name === 'enqueue'
    : !node.type.includes('Function') && childrenOf(node).some(passesEnqueue)

/** Types that a message may have. */
const typesOf = (message: unknown, depth: number): string[] =>
  objectsOf(message, depth)
    .flatMap((object) => {
      if (!(object instanceof Code)) return [dataOf(object, 'type')]
      const type = childrenOf(object.node).findLast((each) => keyOf(each) === 'type')
      return type?.type === 'Property' ? alternativesOf(object.at(type.value)!).map(valueAt) : []
    })
    .filter((type) => typeof type === 'string')

/** Keys that an assignment may have; `undefined` stands for unknown ones. */
const keysOf = (assignment: unknown, depth: number): (string | undefined)[] =>
  objectsOf(assignment, depth).flatMap((object) => {
    if (!(object instanceof Code)) return object ? Object.keys(object) : [undefined]
    return childrenOf(object.node).flatMap((each) =>
      each.type === 'SpreadElement' ? keysOf(object.at(each.argument), depth + 1) : [keyOf(each)],
    )
  })

const keyOf = (node: AnyNode) => (node.type === 'Property' ? nameOf(node) || stringOf(node.key) : undefined)

/**
 * The objects that something may give: each as a value, as the code of a literal, or `undefined` if it is unknown.
 * @param given an object, a function that returns one, or the code of either
 */
function objectsOf(given: unknown, depth: number): unknown[] {
  if (!(given instanceof Code)) return isFunction(given) ? returnedBy(given, depth) : [given]
  return alternativesOf(given).flatMap((code) => {
    const { node } = code
    if (node.type === 'CallExpression') return returnedBy(code.at(node.callee), depth)
    if (node.type.includes('Function')) return returnedBy(code, depth)
    return node.type === 'ObjectExpression' ? [code] : objectsOf(valueAt(code), depth + 1)
  })
}

function returnedBy(of: unknown, depth: number): unknown[] {
  const code = functionOf(of, depth)
  if (!code || !('body' in code.node)) return [undefined]
  const body = code.node.body as AnyNode
  const results = body.type === 'BlockStatement' ? returnsIn(body) : [body]
  return results.flatMap((result) => objectsOf(code.at(result), depth + 1))
}

function returnsIn(node: AnyNode): AnyNode[] {
  if (node.type === 'ReturnStatement') return node.argument ? [node.argument] : []
  return node.type.includes('Function') ? [] : childrenOf(node).flatMap(returnsIn)
}

/** Code of a function that is given as a value, written in place, or named; `undefined` if it is not a function. */
function functionOf(given: unknown, depth: number): Code | undefined {
  if (depth > maxCallDepth) return undefined
  if (given instanceof Code) return given.node.type.includes('Function') ? given : functionOf(valueAt(given), depth)
  const node = isFunction(given) ? syntaxOf(given) : undefined
  return node && new Code(node, given as AnyFunction)
}

function alternativesOf(code: Code): Code[] {
  const { node } = code
  if (node.type !== 'ConditionalExpression') return [code]
  return [node.consequent, node.alternate].flatMap((branch) => alternativesOf(code.at(branch)!))
}

/** Value of a literal, or of a name from outside the function; `undefined` for any other expression. */
function valueAt(code: Code): unknown {
  const { node, within } = code
  if (node.type === 'Literal') return node.value
  if (node.type === 'SequenceExpression') return valueAt(code.at(node.expressions.at(-1))!)
  if (node.type === 'MemberExpression' && !node.computed) {
    return dataOf(valueAt(code.at(node.object)!), textOf(node.property))
  }
  const name = referencesOf(within).find((each) => each.node === node)?.name
  return name && scopeWith(name, closureOf(within).scopes)?.[name]
}

/** Reads a property without running getters, except those that implement a module's exports. */
function dataOf(object: unknown, key: string): unknown {
  if (isModule('', object)) return exportOf(object, key)
  return Object.getOwnPropertyDescriptor(Object(object), key)?.value
}

/**
 * Follows an expression back through variables and calls, to see whether its object is one that the machine was given.
 * After `const next = { ...context }`, `next` is not, but `next.log` is. Variables with one name in one function count
 * as one.
 */
import { types } from 'node:util'
import { appendTo } from '../../../../common/util/collections.js'
import { type AnyFunction, isFunction, nodesIn, syntaxOf } from '../../../code/functions.js'
import type { Vertex } from '../../../code/graph/vertex.js'
import { isObject, itemsOf } from '../../../code/objects.js'
import {
  type AnyNode,
  type CallExpression,
  childrenOf,
  nameOf,
  type ObjectExpression,
  textOf,
} from '../../../code/syntax.js'

/** The fields that lead from a value to one of its parts. An empty name stands for any field or item. */
type Path = readonly string[]
/** Is that part of some value given? */
type Source = (path: Path) => boolean

const maxPathLength = 6
const deepCopiers = /(^|\.)(structuredClone|parse|split|cloneDeep|createDraft)$/
const shallowCopiers =
  /\.(concat|entries|filter|flat|flatMap|from|fromEntries|keys|map|slice|to[A-Z]\w+|union|values|with)$|^Array$/

/** The calls of each function, by its syntax. */
export type Calls = Map<AnyNode, { readonly caller: GivenValues; readonly call: CallExpression }[]>

/** The values of one function. */
export class GivenValues {
  readonly #sources = new Map<string, Source[]>()
  /** Each question is asked once. A positive answer ends the whole analysis. */
  readonly #asked = new Set<string>()

  /** @param calls shared by all functions, which must all exist before the first question */
  constructor(
    vertex: Vertex,
    readonly isThisGiven: boolean,
    readonly calls: Calls,
  ) {
    const nodes = nodesIn(vertex.value as AnyFunction)
    const callees = calleesOf(vertex, nodes)
    const takers = new Map<AnyNode, CallExpression>()
    for (const node of nodes) {
      if (node.type === 'VariableDeclarator' && node.init) this.#bind(node.id, (path) => this.has(node.init!, path))
      else if (node.type === 'AssignmentExpression') this.#bind(node.left, (path) => this.has(node.right, path))
      else if (node.type === 'ForOfStatement') this.#bind(node.left, (path) => this.has(node.right, ['', ...path]))
      else if (node.type === 'CallExpression') {
        for (const argument of node.arguments) takers.set(argument, node)
        for (const callee of callees.get(textOf(node.callee)) ?? [])
          appendTo(calls, callee, { caller: this, call: node })
      } else if ('params' in node) {
        for (const [at, param] of node.params.entries())
          this.#bind(param, (path) => this.#hasParameter(node, at, takers.get(node), path))
      }
    }
  }

  has(node: AnyNode, path: Path = []): boolean {
    const hasAny = (nodes: readonly AnyNode[], inner = path) => nodes.some((each) => this.has(each, inner))
    switch (node.type) {
      case 'Identifier':
        return this.#hasVariable(node.name, path.slice(0, maxPathLength))
      case 'ThisExpression':
        return this.isThisGiven
      case 'MemberExpression':
        return this.has(node.object, [nameOf(node), ...path])
      case 'SpreadElement':
        return this.has(node.argument, ['', ...path])
      case 'ArrayExpression':
        return path.length > 0 && hasAny(childrenOf(node), path.slice(1))
      case 'ObjectExpression':
        return path.length > 0 && this.#hasField(node, path)
      case 'NewExpression':
        return path.length > 0 && hasAny(node.arguments)
      case 'CallExpression':
        return this.#hasResult(node, path)
      case 'ConditionalExpression':
        return hasAny([node.consequent, node.alternate])
      default:
        return /^(Assignment|Chain|Logical|Sequence)Expression$/.test(node.type) && hasAny(childrenOf(node))
    }
  }

  #hasField({ properties }: ObjectExpression, [key, ...rest]: Path): boolean {
    const last = key ? properties.findLastIndex((each) => nameOf(each) === key) : -1
    return properties.slice(Math.max(0, last)).some((each) => {
      if (each.type === 'SpreadElement') return this.has(each.argument, [key, ...rest])
      return (!key || !nameOf(each) || nameOf(each) === key) && this.has(each.value, rest)
    })
  }

  #hasResult({ callee, arguments: args }: CallExpression, path: Path): boolean {
    const text = textOf(callee)
    const receivers = callee.type === 'MemberExpression' ? [callee.object] : []
    const [first] = args
    if (deepCopiers.test(text) || (shallowCopiers.test(text) && path.length === 0)) return false
    if (/\.(add|set|sort|reverse|fill)$/.test(text)) return receivers.some((each) => this.has(each, path))
    if (text.endsWith('.map') && first?.type === 'ArrowFunctionExpression' && first.expression)
      return this.has(first.body, path.slice(1))
    const holders = /\.(get|at|find|findLast)$/.test(text) ? receivers : [...receivers, ...args]
    return holders.some((each) => this.has(each, shallowCopiers.test(text) ? path : ['', ...path]))
  }

  /** A function that no known code calls may be called by XState. @param taker the call that gets it as a callback */
  #hasParameter(owner: AnyNode, at: number, taker: CallExpression | undefined, path: Path): boolean {
    const text = taker && at === 0 ? textOf(taker.callee) : ''
    // Immer passes a draft.
    if (/(^|\.)(produce|immer)$/.test(text)) return false
    if (text.endsWith('.reduce') && taker!.arguments.length > 1) return this.has(taker!.arguments[1], path)
    const passes = this.calls
      .get(owner)
      ?.some(({ caller, call: { arguments: args } }) =>
        args.some((each, place) => (place === at || each.type === 'SpreadElement') && caller.has(each, path)),
      )
    return passes ?? true
  }

  #hasVariable(name: string, path: Path): boolean {
    const question = [name, ...path].join()
    if (this.#asked.has(question)) return false
    this.#asked.add(question)
    return this.#sources.get(name)?.some((source) => source(path)) ?? false
  }

  #bind(pattern: AnyNode, source: Source): void {
    if (pattern.type === 'Identifier') appendTo(this.#sources, pattern.name, source)
    else if (pattern.type === 'VariableDeclaration') this.#bind(pattern.declarations[0].id, source)
    else if (pattern.type === 'AssignmentPattern') this.#bind(pattern.left, source)
    else if (pattern.type === 'RestElement') this.#bind(pattern.argument, (path) => path.length > 0 && source(path))
    else if (pattern.type === 'Property') this.#bind(pattern.value, (path) => source([nameOf(pattern), ...path]))
    else if (pattern.type === 'ObjectPattern') for (const part of pattern.properties) this.#bind(part, source)
    else if (pattern.type === 'ArrayPattern')
      for (const part of childrenOf(pattern)) this.#bind(part, (path) => source(['', ...path]))
  }
}

/** The functions that a function can call, by the text of the callee: `append`, or `handlers[...]`. */
function calleesOf({ code }: Vertex, nodes: readonly AnyNode[]): Map<string, AnyNode[]> {
  const callees = new Map<string, AnyNode[]>()
  const add = (text: string, value: unknown): void => {
    const syntax = isFunction(value) && syntaxOf(value)
    if (syntax) appendTo(callees, text, syntax)
  }
  for (const { node, value } of code.uses) {
    if (!node || !isObject(value) || types.isProxy(value)) continue
    add(textOf(node), value)
    if (!isFunction(value)) for (const item of itemsOf(value)) add(`${textOf(node)}[...]`, item)
  }
  for (const node of nodes) {
    if (node.type === 'VariableDeclarator' && node.init) appendTo(callees, nameOf(node.id), node.init)
    else if (node.type === 'FunctionDeclaration' && node.id) appendTo(callees, node.id.name, node)
  }
  return callees
}

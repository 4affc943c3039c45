/**
 * Runs a copy of a guard or an action that reports its conditions and writes. The copy is made from the function's own
 * text and closure when a trace is explained, so that the machines of a check run nothing extra.
 */
import { once, remove } from 'es-toolkit'
import * as model from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import type { JsonValue } from '../../../common/util/json.js'
import { toJson } from '../../../common/util/json.js'
import { type AnyFunction, isFunction, isNative, referencesOf, syntaxOf } from '../../code/functions.js'
import { type Closure, closureOf, urlOf } from '../../code/inspector.js'
import { parsedTextOf, recompile } from '../../code/recompile.js'
import {
  type AnyNode,
  childrenOf,
  descendantsOf,
  type FunctionNode,
  memberOf,
  memoize,
  nameOf,
  namesOf,
  withChildren,
} from '../../code/syntax.js'
import { toldValue } from '../explain/recording.js'
import { placeInFunction, type SourcePlace } from '../sourcePlaces.js'
import {
  type Evaluation,
  expressionOf,
  isTest,
  operandsOf,
  ownStatementOf,
  type Statement,
  statementsOf,
} from './statements.js'

/** Finding a place is slow, so it is done only for what is shown. */
export type LazyPlace = () => SourcePlace | undefined

/** A test, as it was evaluated. */
export interface Condition {
  readonly value: boolean
  /** Does the function return at once because of it, and with nothing? */
  readonly endsEarly: boolean
  /** Is its result kept or sent, instead of choosing a branch? */
  readonly isValue: boolean
  /** Empty if only constants decide. */
  readonly statements: readonly Statement[]
  readonly place: LazyPlace
}

/** An expression that may give a part of the context its value. */
export interface Written {
  readonly text: string
  readonly value: JsonValue
  /** The keys that lead to that part. A computed one is empty. */
  readonly keys: readonly string[]
  /** `false` for a member of an object literal, which may go elsewhere. */
  readonly isCertain: boolean
  readonly place: LazyPlace
}

/** A comparison, or another operand of a test, wherever a step has evaluated it. */
export interface Operand extends Statement {
  readonly value: boolean
  readonly place: LazyPlace
  /** The name of its guard, if the machine gives it one. */
  readonly name?: string | undefined
}

export interface Reports {
  readonly conditions: Condition[]
  /** With those in helpers and callbacks. Each is there at most once with each value. */
  readonly operands: Operand[]
  readonly writes: Written[]
}

/** What the result of a function is: a test, the value of the named key, or anything else. */
export type Result = 'test' | { readonly key: string } | undefined

const holdsExpressions =
  /^(test|consequent|alternate|body|block|expression|expressions|argument|arguments|right|init|declarations|elements|properties|object|discriminant|cases)$/
const isReported = ({ type }: AnyNode): boolean =>
  /^(Identifier|Literal|TemplateLiteral|(Member|Chain|Call|New|Binary|Logical|Unary|Conditional|Array|Object|Update)Expression)$/.test(
    type,
  )

/** The children that can be wrapped in a call without changing what a node means. */
function wrappableIn(node: AnyNode): AnyNode[] {
  if (node.type === 'ChainExpression' || /^(Update|Class)/.test(node.type)) return []
  if (node.type === 'UnaryExpression' && /^(typeof|delete)$/.test(node.operator)) return []
  if (node.type === 'Property') return node.shorthand ? [] : [node.value]
  const own = Object.entries(node).flatMap(([key, part]) => (holdsExpressions.test(key) && part ? part : []))
  const more = /^(Binary|Logical)/.test(node.type)
    ? [Object(node).left]
    : Object(node).computed
      ? [Object(node).property]
      : []
  return [...own, ...more].filter((part) => typeof part?.type === 'string')
}

/** The nodes of a function, without those of the functions in it. */
const ownNodes = (node: AnyNode): AnyNode[] => [
  node,
  ...childrenOf(node).flatMap((child) => ('params' in child ? [] : ownNodes(child))),
]

function returnsNothing(statement: AnyNode | undefined): boolean {
  const last = statement?.type === 'BlockStatement' ? statement.body.at(-1) : statement
  const result = last?.type === 'ReturnStatement' ? last.argument : last
  return (last?.type === 'ReturnStatement' && !result) || (result?.type === 'ObjectExpression' && !result.properties[0])
}

/** The calls whose results are those of an expression, or parts of its test. */
function callsDeciding(node: AnyNode): AnyNode[] {
  if (node.type === 'CallExpression') return [node]
  const isPassedOn = /^(Logical|Conditional)Expression$/.test(node.type) || Object(node).operator === '!'
  return isPassedOn ? childrenOf(node).flatMap(callsDeciding) : []
}

/** The tests that a node is or has, also in a callback. */
function testsIn(node: AnyNode): AnyNode[] {
  if (node.type === 'IfStatement' || node.type === 'ConditionalExpression') return [node.test]
  const takesPredicate = node.type === 'CallExpression' && /^(filter|some|every|find\w*)$/.test(memberOf(node.callee))
  const [callback] = takesPredicate ? node.arguments : []
  return callback?.type === 'ArrowFunctionExpression' && callback.expression
    ? [callback.body]
    : isTest(node)
      ? [node]
      : []
}

const isObject = (value: unknown): boolean => typeof value === 'object' && value !== null

/** No more of a list or a set is shown, and a loop may report it in each round. */
const headOf = (value: unknown): unknown =>
  Array.isArray(value) ? value.slice(0, 30) : value instanceof Set ? new Set(value.values().take(30)) : value

const library = new Set<unknown>(Object.values(model))

const isUsers = memoize(
  (helper: AnyFunction): boolean =>
    !library.has(helper) && !isNative(helper) && !urlOf(closureOf(helper).script ?? '').includes('/node_modules/'),
)

interface Frame extends Evaluation {
  readonly values: Map<AnyNode, unknown>
  readonly texts: Map<AnyNode, string>
  readonly opened: Map<AnyNode, readonly Statement[]>
  readonly reports: Reports
}

class Copy {
  /** `undefined` if the function cannot be copied. */
  readonly #copy: AnyFunction | undefined
  readonly #source: string
  readonly #closure: Closure
  readonly #reported: AnyNode[] = []
  /** The tests, each with the values at which it ends the function early. */
  readonly #tests = new Map<AnyNode, readonly boolean[]>()
  /** The tests whose results are kept or sent. */
  readonly #values = new Set<AnyNode>()
  readonly #operands = new Set<AnyNode>()
  readonly #writes = new Map<AnyNode, Pick<Written, 'keys' | 'isCertain'>>()
  /** The calls that may lead into a helper, and whether their results are tests. */
  readonly #calls = new Map<AnyNode, boolean>()
  /** The variables of the blocks, the inner ones last. Only a constant has a definition. */
  readonly #declared: { readonly name: string; readonly block: AnyNode; readonly definition: AnyNode | undefined }[] =
    []
  readonly #outer: ReadonlySet<string>
  readonly #places = new Map<AnyNode, LazyPlace>()
  #frame!: Frame

  constructor(
    readonly copies: Copies,
    readonly original: AnyFunction,
    root: AnyNode & FunctionNode,
    result: Result,
  ) {
    const nodes = ownNodes(root.body)
    this.#source = parsedTextOf(original)
    this.#closure = closureOf(original)
    this.#outer = new Set(referencesOf(original).map(({ name }) => name))
    const results = root.expression
      ? [root.body]
      : nodes.flatMap((node) => (node.type === 'ReturnStatement' && node.argument) || [])
    for (const node of results) {
      if (result === 'test') this.#tests.set(node, [])
      else if (result) this.#writes.set(node, { keys: [result.key], isCertain: true })
      else for (const call of callsDeciding(node)) this.#calls.set(call, false)
    }
    for (const node of nodes) this.#classify(node)
    for (const test of this.#values) this.#tests.set(test, [])
    for (const test of this.#tests.keys()) for (const call of callsDeciding(test)) this.#calls.set(call, true)
    const tests = [...this.#tests.keys(), ...descendantsOf(root.body).flatMap(testsIn)]
    for (const operand of tests.flatMap(operandsOf)) this.#operands.add(operand)
    const print = () => withChildren(this.#source, root, (child) => this.#print(child, child === root.body))
    this.#copy = recompile(original, this.#closure, print, { __report: this.#report, __helper: this.#helper })
  }

  run(args: readonly unknown[], given: Evaluation['given'], reports: Reports): unknown {
    const outer = this.#frame
    const own = { source: this.#source, varies: this.#varies, definitionOf: this.#definitionOf }
    this.#frame = { ...own, values: new Map(), texts: new Map(), opened: new Map(), given, reports }
    const result = (this.#copy ?? this.original)(...(args as never))
    this.#frame = outer
    return result
  }

  /** Outer nodes come first. */
  #classify(node: AnyNode): void {
    for (const child of childrenOf(node))
      if (child.type === 'VariableDeclaration')
        for (const { id, init } of child.declarations) {
          const definition = child.kind === 'const' && id.type === 'Identifier' ? (init ?? undefined) : undefined
          this.#declared.push(...namesOf(id).map((name) => ({ name, block: node, definition })))
        }
    const value = node.type === 'VariableDeclarator' ? node.init : node.type === 'AssignmentExpression' && node.right
    for (const call of value ? callsDeciding(value) : []) this.#calls.set(call, false)
    if (node.type === 'IfStatement' || node.type === 'ConditionalExpression') {
      const endsAt = (value: boolean) => returnsNothing((value ? node.consequent : node.alternate) ?? undefined)
      this.#tests.set(node.test, [true, false].filter(endsAt))
    } else if (node.type === 'WhileStatement' || node.type === 'DoWhileStatement') this.#tests.set(node.test, [])
    else if (node.type === 'ObjectExpression') {
      const isMessage = node.properties.some((each) => nameOf(each) === 'type')
      const { keys = isMessage ? ['(message)'] : [], isCertain = false } = this.#writes.get(node) ?? {}
      this.#writes.delete(node)
      for (const each of node.properties.filter((each) => each.type === 'Property')) {
        if (isTest(each.value)) this.#values.add(each.value)
        else this.#writes.set(each.value, { keys: [...keys, each.computed ? '' : nameOf(each)], isCertain })
      }
    } else if (node.type === 'AssignmentExpression' && node.operator === '=') {
      const [root, ...keys] = keysOf(node.left)
      if (root === 'context') this.#writes.set(node.right, { keys, isCertain: true })
    } else if (node.type === 'ExpressionStatement' && node.expression.type === 'CallExpression')
      this.#calls.set(node.expression, false)
  }

  /** @param isWrappable may the node be wrapped in a call? */
  #print(node: AnyNode, isWrappable: boolean): string {
    if (!isWrappable || 'params' in node) return this.#source.slice(node.start, node.end)
    const wrappable = wrappableIn(node)
    const callee = node.type === 'CallExpression' ? node.callee : undefined
    const isMethod = callee?.type === 'MemberExpression' && this.#varies(callee.object)
    const text = withChildren(this.#source, node, (child) => {
      if (child === callee && isMethod)
        return withChildren(this.#source, child, (part) => this.#print(part, part === Object(child).object))
      if (child === callee && !this.#varies(child) && (this.#calls.has(node) || child.type === 'Identifier'))
        return ` __helper(${this.#reported.push(node) - 1}, (${this.#print(child, false)}))`
      // An enqueued function may be a plain action, which is skipped if it calls anything unknown.
      const isCallback = 'params' in child && isMethod && !this.#source.startsWith('enqueue', node.start)
      if (isCallback) return withChildren(this.#source, child, (part) => this.#print(part, part === child.body))
      return this.#print(child, wrappable.includes(child))
    })
    return isReported(node) ? this.#wrapped(node, text) : text
  }

  #wrapped(node: AnyNode, text: string): string {
    return ` __report(${this.#reported.push(node) - 1}, (${text}))`
  }

  #report = (index: number, value: unknown): unknown => {
    const [node, frame] = [this.#reported[index], this.#frame]
    frame.values.set(node, value)
    const isWhole = value === frame.given.context || value === frame.given.event
    if (isObject(value) && !isWhole) frame.texts.set(node, toldValue(headOf(value)))
    else frame.texts.delete(node)
    const [endsAt, write] = [this.#tests.get(node), this.#writes.get(node)]
    if (!endsAt && !write && !this.#operands.has(node)) return value
    const place = getOrMake(this.#places, node, () =>
      once(() => placeInFunction(this.original, this.#closure, node.start)),
    )
    const { operands } = frame.reports
    if (this.#operands.has(node) && !operands.some((each) => each.place === place && each.value === Boolean(value))) {
      const statement = ownStatementOf(node, frame)
      if (statement) operands.push({ ...statement, value: Boolean(value), place })
    }
    if (endsAt) {
      const statements = statementsOf(node, frame)
      // Of a test in a loop, the last round with each result is kept.
      remove(frame.reports.conditions, (earlier) => earlier.place === place && earlier.value === Boolean(value))
      frame.reports.conditions.push({
        value: Boolean(value),
        endsEarly: endsAt.includes(Boolean(value)),
        isValue: this.#values.has(node),
        statements,
        place,
      })
    }
    const text = write && expressionOf(node, frame)
    if (text) frame.reports.writes.push({ ...write, text, value: toJson(value), place })
    return value
  }

  /** A call with simple arguments says more than the code of its helper does: `between(id, node, from)`. */
  #helper =
    (index: number, helper: AnyFunction) =>
    (...args: unknown[]): unknown => {
      const [call, { given, reports, opened }] = [this.#reported[index], this.#frame]
      const isGiven = (arg: unknown) => arg === given || arg === given.context || arg === given.event
      const decides = this.#calls.get(call)
      if (!isUsers(helper)) return helper(...(args as never))
      if (decides === false && args.some(isObject)) return this.copies.run(helper, undefined, args, reports, given)
      const inner: Reports = { conditions: [], operands: reports.operands, writes: [] }
      const result = this.copies.run(helper, decides ? 'test' : undefined, args, inner, given)
      const statements = inner.conditions.flatMap((each) => each.statements)
      if (decides && args.some(isGiven) && statements.length > 0) opened.set(call, statements)
      return result
    }

  #varies = (node: AnyNode): boolean =>
    node.type === 'Identifier'
      ? !this.#outer.has(node.name) && node.name !== 'undefined'
      : (node.type === 'CallExpression' && node.arguments.length === 0) || readIn(node).some(this.#varies)

  #definitionOf = (node: AnyNode): AnyNode | undefined =>
    node.type === 'Identifier'
      ? this.#declared.findLast(
          ({ name, block }) => name === node.name && block.start <= node.start && node.end <= block.end,
        )?.definition
      : undefined
}

/** The children of an expression, without the names of members. */
const readIn = (node: AnyNode): AnyNode[] =>
  node.type === 'MemberExpression' && !node.computed ? [node.object] : childrenOf(node)

/** `one`, `acks` and an empty key, for `one.acks[ballot]`. */
const keysOf = (node: AnyNode): string[] =>
  node.type === 'MemberExpression' ? [...keysOf(node.object), node.computed ? '' : nameOf(node)] : [nameOf(node)]

export class Copies {
  readonly #copies = new Map<AnyFunction, Map<string, Copy | undefined>>()

  /** Calls a function, and adds what it reports. One without source is only called. */
  run(
    original: AnyFunction,
    result: Result,
    args: readonly unknown[],
    reports: Reports,
    given = Object(args[0]),
  ): unknown {
    const root = isFunction(original) ? syntaxOf(original) : undefined
    const byResult = getOrMake(this.#copies, original, () => new Map<string, Copy | undefined>())
    const copy = getOrMake(byResult, JSON.stringify([result]), () =>
      root && 'params' in root ? new Copy(this, original, root, result) : undefined,
    )
    return copy ? copy.run(args, given, reports) : original(...(args as never))
  }
}

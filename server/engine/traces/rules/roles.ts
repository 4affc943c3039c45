/** Which expressions of a guard or an action are tests, and which give a value to the context or to a message. */
import {
  type AnyNode,
  childrenOf,
  descendantsOf,
  type MemberExpression,
  memberOf,
  nameOf,
  targetsOf,
} from '../../code/syntax.js'
import type { FunctionSyntax } from './instrumenter.js'
import { isTest, operandsOf } from './statements.js'

/** What the result of a function is: a test, the value of the named key, or anything else. */
export type Result = 'test' | { readonly key: string } | undefined

export interface Write {
  /** The member that is assigned or called. Only a run shows whether its object is a part of the context. */
  readonly target?: MemberExpression
  /** The keys below the target, or without one, below the context. */
  readonly keys: readonly string[]
  readonly isCertain?: boolean
  readonly isMessage?: boolean
  /** Does it change the target's object, as `list.push(item)` and `delete table[key]` do? */
  readonly isOfWhole?: boolean
}

/** A variable with such a value is more than a name for something else. */
const computes = /^(Call|Binary|Logical|Conditional|Array)Expression$/

export class Roles {
  /** The tests, each with the values at which it ends the function early. */
  readonly tests = new Map<AnyNode, readonly boolean[]>()
  /** The tests whose results are kept or sent. */
  readonly values = new Set<AnyNode>()
  readonly operands: ReadonlySet<AnyNode>
  readonly writes = new Map<AnyNode, Write>()
  /** The calls that may lead into a helper, and whether their results are tests. */
  readonly calls = new Map<AnyNode, boolean>()
  /** The functions that `enqueue.assign` gets, each with its key if it has one. */
  readonly assigners: ReadonlyMap<AnyNode, Result>

  constructor(root: FunctionSyntax, result: Result) {
    const all = descendantsOf(root.body)
    this.assigners = new Map(all.flatMap(assignersIn))
    const bodies = [[root, result] as const, ...this.assigners] as [FunctionSyntax, Result][]
    for (const [code, kind] of bodies) this.#addResults(code, kind)
    const own = new Set(bodies.flatMap(([{ body }]) => ownNodes(body)))
    // Outer nodes come first.
    for (const node of all) {
      if (own.has(node)) this.#addDecisions(node)
      this.#addWrites(node, own.has(node))
    }
    for (const test of this.values) this.tests.set(test, [])
    for (const test of this.tests.keys()) for (const call of callsDeciding(test)) this.calls.set(call, true)
    this.operands = new Set([...this.tests.keys(), ...all.flatMap(testsIn)].flatMap(operandsOf))
  }

  #addResults({ body, expression }: FunctionSyntax, result: Result): void {
    const returned = ownNodes(body).flatMap((node) => (node.type === 'ReturnStatement' && node.argument) || [])
    for (const node of expression ? [body] : returned) {
      if (result === 'test') this.tests.set(node, [])
      else if (result) this.writes.set(node, { keys: [result.key], isCertain: true })
      else for (const call of callsDeciding(node)) this.calls.set(call, false)
    }
  }

  #addDecisions(node: AnyNode): void {
    const value = node.type === 'VariableDeclarator' ? node.init : node.type === 'AssignmentExpression' && node.right
    for (const call of value ? callsDeciding(value) : []) this.calls.set(call, false)
    if (node.type === 'IfStatement' || node.type === 'ConditionalExpression') {
      const endsAt = (value: boolean) => returnsNothing((value ? node.consequent : node.alternate) ?? undefined)
      this.tests.set(node.test, [true, false].filter(endsAt))
    } else if (node.type === 'WhileStatement' || node.type === 'DoWhileStatement') this.tests.set(node.test, [])
    else if (node.type === 'ExpressionStatement' && node.expression.type === 'CallExpression')
      this.calls.set(node.expression, false)
  }

  /** @param isOwn false in a callback, whose objects are more often items of a list than a new context */
  #addWrites(node: AnyNode, isOwn: boolean): void {
    const [target] = /Expression$/.test(node.type) ? targetsOf(node) : []
    if (node.type === 'VariableDeclarator') {
      const { id, init } = node
      if (isOwn && id.type === 'Identifier' && init && computes.test(init.type) && !isTest(init) && !targetsOf(init)[0])
        this.writes.set(init, { keys: ['(local)', id.name] })
    } else if (node.type === 'ObjectExpression') {
      const outer = this.writes.get(node)
      const isMessage = outer?.isMessage || (!outer?.keys[0] && node.properties.some((each) => nameOf(each) === 'type'))
      if (!isOwn && !outer && !isMessage) return
      if (node.properties.length > 0) this.writes.delete(node)
      for (const each of node.properties.filter((each) => each.type === 'Property')) {
        if (!isTest(each.value))
          this.writes.set(each.value, { ...outer, isMessage, keys: [...(outer?.keys ?? []), nameOf(each)] })
        else if (isOwn) this.values.add(each.value)
      }
    } else if (target?.type !== 'MemberExpression' || this.writes.has(node)) return
    else if (node.type !== 'AssignmentExpression')
      this.writes.set(node, { target, keys: [], isOfWhole: node.type !== 'UpdateExpression' })
    else if (node.left === target) this.writes.set(node.operator === '=' ? node.right : node, { target, keys: [] })
  }
}

/**
 * Is a function that is written inside an action certainly not enqueued? If it were, it would be a plain action, whose
 * text decides whether it runs.
 */
export function isOnlyCalled(literal: FunctionSyntax, root: FunctionSyntax): boolean {
  const all = descendantsOf(root.body)
  const parentOf = (node: AnyNode) => all.find((each) => childrenOf(each).includes(node))
  const isCalled = (node: AnyNode): boolean => {
    const call = parentOf(node)
    return call?.type === 'CallExpression' && (call.callee === node || /^(?!enqueue$)./.test(memberOf(call.callee)))
  }
  const parent = parentOf(literal)
  if (parent?.type !== 'VariableDeclarator')
    return isCalled(literal) || all.flatMap(assignersIn).some(([assigner]) => assigner === literal)
  return all.every(
    (each) => each.type !== 'Identifier' || each.name !== nameOf(parent.id) || each === parent.id || isCalled(each),
  )
}

function assignersIn(node: AnyNode): [AnyNode, Result][] {
  const isAssign = node.type === 'CallExpression' && memberOf(node.callee) === 'assign' && node.arguments.length === 1
  const [given] = isAssign ? node.arguments : []
  if (given?.type !== 'ObjectExpression') return given && 'params' in given ? [[given, undefined]] : []
  return given.properties.flatMap((each): [AnyNode, Result][] =>
    each.type === 'Property' && 'params' in each.value ? [[each.value, { key: nameOf(each) }]] : [],
  )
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

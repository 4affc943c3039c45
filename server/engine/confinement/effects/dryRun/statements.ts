/** The control flow of a dry run. It gives up at a branch on an unknown value, and at syntax that is not listed. */
import { firstResult } from '../../../../common/util/collections.js'
import { type AnyFunction, nodesIn, referencesOf } from '../../../code/functions.js'
import {
  type AnyNode,
  assignedBy,
  childrenOf,
  declaredIn,
  type FunctionNode,
  memoize,
  namesOf,
  type SwitchStatement,
  type TryStatement,
  variablesIn,
} from '../../../code/syntax.js'
import type { Scope } from './scope.js'
import { giveUp, isPrimitive, known, Thrown, undecided, unknown, type Values } from './values.js'

/** How a statement ends; `undefined` if the next one follows. */
type Completion = undefined | 'break' | 'continue' | { readonly returned: unknown }

interface Evaluator {
  readonly values: Values
  evaluate(node: AnyNode, scope: Scope): unknown
  bind(pattern: AnyNode, value: unknown, scope: Scope): void
  iterate(list: unknown, node: AnyNode, scope: Scope): unknown[] | undefined
}

/** Limits that end endless loops and recursion. */
const max = { statements: 10_000, callDepth: 50 }

const jumps = (node: AnyNode): boolean =>
  /^(Return|Break|Continue|Throw)Statement$/.test(node.type) || (!('params' in node) && childrenOf(node).some(jumps))

const assignsLocal = memoize((value: AnyFunction): boolean =>
  nodesIn(value)
    .flatMap(assignedBy)
    .some((target) => target.type === 'Identifier' && !referencesOf(value).some(({ node }) => node === target)),
)

export class Statements {
  /** Number of calls that were passed over. Each may have been an effect. */
  unknownCalls = 0
  /** Has it left out a statement that it could not follow? */
  hasLeftOut = false
  #hasBranched = false
  #count = 0
  #depth = 0

  constructor(readonly evaluator: Evaluator) {}

  /** Decides a condition. */
  holds(value: unknown): boolean {
    this.#hasBranched = true
    return Boolean(known(value))
  }

  call(node: FunctionNode, around: Scope, self: unknown, args: unknown[]): unknown {
    // The error of an asynchronous function rejects its promise, and does not reach the actor.
    if (node.async || node.generator || this.#depth >= max.callDepth) giveUp()
    const { evaluator } = this
    const scope = around.inner()
    if (node.type !== 'ArrowFunctionExpression') scope.declare('this', self)
    for (const name of variablesIn(node)) scope.declare(name, undefined)
    this.#depth++
    try {
      evaluator.bind({ ...node, type: 'ArrayPattern', elements: node.params }, args, scope)
      if (node.body.type !== 'BlockStatement') return evaluator.evaluate(node.body, scope)
      const completion = this.#run(node.body, scope)
      return typeof completion === 'object' ? completion.returned : undefined
    } finally {
      this.#depth--
    }
  }

  #run(node: AnyNode, around: Scope): Completion {
    if (++this.#count > max.statements) giveUp()
    const scope = this.#scopeOf(node, around)
    const evaluate = (part: AnyNode) => this.evaluator.evaluate(part, scope)
    switch (node.type) {
      case 'BlockStatement':
        return this.#runAll(node.body, scope)
      case 'EmptyStatement':
      case 'FunctionDeclaration':
        return undefined
      case 'ExpressionStatement':
        return void evaluate(node.expression)
      case 'VariableDeclaration':
        for (const { id, init } of node.declarations) {
          if (init || node.kind !== 'var') this.evaluator.bind(id, init ? evaluate(init) : undefined, scope)
        }
        return undefined
      case 'IfStatement': {
        const branch = this.holds(evaluate(node.test)) ? node.consequent : node.alternate
        return branch ? this.#run(branch, scope) : undefined
      }
      case 'ReturnStatement':
        return { returned: node.argument ? evaluate(node.argument) : undefined }
      case 'BreakStatement':
        return node.label ? giveUp() : 'break'
      case 'ContinueStatement':
        return node.label ? giveUp() : 'continue'
      case 'ThrowStatement': {
        // A helper that always throws is a placeholder, which the application replaces.
        if (!this.#hasBranched) giveUp()
        const error = evaluate(node.argument)
        throw isPrimitive(error) || error instanceof Error ? new Thrown(error, true) : giveUp()
      }
      case 'SwitchStatement':
        return this.#switch(node, scope)
      case 'TryStatement':
        return this.#try(node, scope)
      case 'ForOfStatement':
      case 'ForStatement':
      case 'WhileStatement':
        for (const round of this.#rounds(node, scope)) {
          const completion = this.#run(node.body, round)
          if (completion === 'break') break
          if (typeof completion === 'object') return completion
        }
        return undefined
      default:
        return giveUp()
    }
  }

  #scopeOf(node: AnyNode, around: Scope): Scope {
    const scope = around.inner()
    for (const [name, declaration] of declaredIn(node)) {
      const isHoisted = declaration.type === 'FunctionDeclaration'
      scope.declare(name, isHoisted ? this.evaluator.evaluate(declaration, scope) : unknown)
    }
    return scope
  }

  #runAll(statements: readonly AnyNode[], scope: Scope): Completion {
    return firstResult(statements, (statement) => this.#runOrLeaveOut(statement, scope))
  }

  /** The run goes on after a statement that it cannot follow, unless that may decide what comes next. */
  #runOrLeaveOut(node: AnyNode, scope: Scope): Completion {
    try {
      return this.#run(node, scope)
    } catch (error) {
      if (error !== undecided || this.#count > max.statements || jumps(node) || assignsLocal(scope.definition.value))
        throw error
      this.evaluator.values.release()
      this.unknownCalls++
      this.hasLeftOut = true
      for (const name of node.type === 'VariableDeclaration' ? namesOf(node) : []) scope.set(name, unknown)
      return undefined
    }
  }

  /** The scope of each round of a loop. */
  *#rounds(node: AnyNode, scope: Scope): Iterable<Scope> {
    const { evaluator } = this
    if (node.type === 'WhileStatement') {
      while (this.holds(evaluator.evaluate(node.test, scope))) yield scope
    } else if (node.type === 'ForOfStatement') {
      const target = node.left.type === 'VariableDeclaration' ? node.left.declarations[0].id : node.left
      for (const item of evaluator.iterate(evaluator.evaluate(node.right, scope), node.right, scope) ?? giveUp()) {
        const round = this.#scopeOf(node, scope)
        evaluator.bind(target, item, round)
        yield round
      }
    } else if (node.type === 'ForStatement') {
      if (node.init) this.#run(node.init, scope)
      let round = scope
      while (!node.test || this.holds(evaluator.evaluate(node.test, round))) {
        yield round
        const next = scope.inner()
        for (const [name] of declaredIn(node)) next.declare(name, round.get(name))
        round = next
        if (node.update) evaluator.evaluate(node.update, round)
      }
    }
  }

  #switch({ discriminant, cases }: SwitchStatement, scope: Scope): Completion {
    const evaluate = (part: AnyNode) => known(this.evaluator.evaluate(part, scope))
    const value = evaluate(discriminant)
    if (!isPrimitive(value)) giveUp()
    const first =
      cases.find(({ test }) => test && this.holds(evaluate(test) === value)) ?? cases.find(({ test }) => !test)
    const statements = first ? cases.slice(cases.indexOf(first)).flatMap(({ consequent }) => consequent) : []
    const completion = this.#runAll(statements, scope)
    return completion === 'break' ? undefined : completion
  }

  #try({ block, handler, finalizer }: TryStatement, scope: Scope): Completion {
    const before = this.unknownCalls
    let outcome = this.#attempt(block, scope)
    // A call that was passed over might have thrown.
    if (handler && this.unknownCalls > before) giveUp()
    if (handler && outcome instanceof Thrown) {
      const inner = this.#scopeOf(handler, scope)
      if (handler.param) this.evaluator.bind(handler.param, outcome.error, inner)
      this.#hasBranched = true
      outcome = this.#attempt(handler.body, inner)
    }
    if (finalizer) outcome = this.#run(finalizer, scope) ?? outcome
    if (outcome instanceof Thrown) throw outcome
    return outcome
  }

  #attempt(node: AnyNode, scope: Scope): Completion | Thrown {
    try {
      return this.#run(node, scope)
    } catch (error) {
      if (error instanceof Thrown) return error
      throw error
    }
  }
}

/** The expressions and patterns of a dry run. It gives up at syntax that is not listed. */
import { assertEvent } from 'xstate'
import { traitsOf } from '../../../../common/util/globals.js'
import { isBuiltinMethod } from '../../../code/effects/builtins.js'
import { type AnyFunction, isFunction } from '../../../code/functions.js'
import {
  type AnyNode,
  type CallExpression,
  descendantsOf,
  type MemberExpression,
  type NewExpression,
  type ObjectExpression,
  type ObjectPattern,
  textOf,
} from '../../../code/syntax.js'
import type { ModuleData } from './moduleData.js'
import { binaryOperators, callGlobal, methodCall } from './natives.js'
import { type Definition, Scope } from './scope.js'
import { Statements } from './statements.js'
import { giveUp, isPrimitive, isUnknown, unknown, type Values } from './values.js'

/** The value of the rest of a chain after `?.` has hit a nullish value. */
const shortCircuit = Symbol('short circuit')

export class Expressions {
  readonly statements: Statements = new Statements(this)

  constructor(
    readonly values: Values,
    readonly modules: ModuleData,
    readonly definitionOf: (value: AnyFunction) => Definition | undefined,
  ) {}

  evaluate(node: AnyNode, scope: Scope): unknown {
    const evaluate = (part: AnyNode) => this.evaluate(part, scope)
    switch (node.type) {
      case 'Literal':
        return node.regex ? unknown : node.value
      case 'Identifier':
        return this.modules.of(scope.get(node.name))
      case 'ThisExpression':
        return scope.get('this')
      case 'TemplateLiteral': {
        const parts = node.expressions.map(evaluate)
        const raw = node.quasis.map(({ value }) => value.cooked ?? '')
        return parts.every(isPrimitive) ? native(() => String.raw({ raw }, ...parts), node, scope) : unknown
      }
      case 'ArrayExpression':
        return this.#list(node.elements, scope)
      case 'ObjectExpression':
        return this.#object(node, scope)
      case 'ArrowFunctionExpression':
      case 'FunctionExpression':
      case 'FunctionDeclaration':
        return this.values.own((...args: unknown[]) =>
          usesThis(node) ? giveUp() : this.statements.call(node, scope, unknown, args),
        )
      case 'SequenceExpression':
        return node.expressions.map(evaluate).at(-1)
      case 'ChainExpression': {
        const value = evaluate(node.expression)
        return value === shortCircuit ? undefined : value
      }
      case 'MemberExpression':
        return this.#access(node, scope, false).value
      case 'CallExpression':
      case 'NewExpression':
        return this.#call(node, scope)
      case 'UnaryExpression':
        return node.operator === 'delete' ? giveUp() : unary(node.operator, evaluate(node.argument))
      case 'BinaryExpression':
        return binary(node.operator, evaluate(node.left), evaluate(node.right), node, scope)
      case 'LogicalExpression': {
        const left = evaluate(node.left)
        if (isUnknown(left)) return passOver(node.right)
        const goesOn = { '&&': left, '||': !left, '??': left == null }[node.operator]
        return this.statements.holds(goesOn) ? evaluate(node.right) : left
      }
      case 'ConditionalExpression': {
        const test = evaluate(node.test)
        if (isUnknown(test)) return passOver(node.consequent, node.alternate)
        return evaluate(this.statements.holds(test) ? node.consequent : node.alternate)
      }
      case 'AssignmentExpression': {
        const operator = node.operator.slice(0, -1)
        if (operator && !binaryOperators[operator]) giveUp()
        const { value, set } = this.#target(node.left, scope)
        const right = evaluate(node.right)
        const result = operator ? binary(operator, value, right, node, scope) : right
        set(result)
        return result
      }
      case 'UpdateExpression': {
        const { value, set } = this.#target(node.argument, scope)
        const result = typeof value === 'number' ? value + (node.operator === '++' ? 1 : -1) : giveUp()
        set(result)
        return node.prefix ? result : value
      }
      default:
        return giveUp()
    }
  }

  bind(pattern: AnyNode, value: unknown, scope: Scope): void {
    if (pattern.type === 'Identifier') scope.set(pattern.name, value)
    else if (pattern.type === 'ObjectPattern') this.#bindFields(pattern, value, scope)
    else if (pattern.type === 'AssignmentPattern')
      this.bind(pattern.left, value === undefined ? this.evaluate(pattern.right, scope) : value, scope)
    else if (pattern.type === 'ArrayPattern') {
      const items = this.iterate(value, pattern, scope)
      for (const [at, part] of pattern.elements.entries()) {
        if (part?.type === 'RestElement')
          this.bind(part.argument, items ? this.values.own(items.slice(at)) : unknown, scope)
        else if (part) this.bind(part, items ? items[at] : unknown, scope)
      }
    } else giveUp()
  }

  iterate(list: unknown, node: AnyNode, scope: Scope): unknown[] | undefined {
    if (list == null) scope.fail(new TypeError(`${list} is not iterable`), node)
    if (isUnknown(list)) return this.values.own(this.modules.items(list))
    return Array.isArray(list) && this.values.isOwn(list) ? list : this.values.items(list)
  }

  #bindFields(pattern: ObjectPattern, value: unknown, scope: Scope): void {
    if (value == null) scope.fail(new TypeError(`Cannot destructure ${value}`), pattern)
    for (const part of pattern.properties) {
      if (part.type === 'RestElement') this.bind(part.argument, this.#forget([value]), scope)
      else this.bind(part.value, this.#member(value, this.#key(part.key, part.computed, scope), part.computed), scope)
    }
  }

  #list(parts: readonly (AnyNode | null)[], scope: Scope): unknown[] {
    const items = parts.flatMap((part) =>
      part?.type === 'SpreadElement'
        ? (this.iterate(this.evaluate(part.argument, scope), part, scope) ?? giveUp())
        : [this.evaluate(part ?? giveUp(), scope)],
    )
    return this.values.own(items)
  }

  #object({ properties }: ObjectExpression, scope: Scope): unknown {
    const entries = properties.flatMap((part): unknown[][] => {
      if (part.type === 'SpreadElement')
        return this.values.entries(this.evaluate(part.argument, scope)) ?? [[unknown, unknown]]
      if (part.kind !== 'init') giveUp()
      return [[this.#key(part.key, part.computed, scope), this.evaluate(part.value, scope)]]
    })
    const isKnown = entries.every(([key]) => isPrimitive(key))
    return isKnown ? this.values.own(Object.fromEntries(entries)) : this.#forget(entries.flat())
  }

  /** Values flow where the run cannot follow. It cannot go on if its own objects may change there. */
  #forget(values: readonly unknown[]): unknown {
    return values.some((each) => this.values.isOwn(each)) ? giveUp() : unknown
  }

  #key(node: AnyNode, isComputed: boolean, scope: Scope): unknown {
    if (node.type === 'PrivateIdentifier') return unknown
    const key = node.type === 'Identifier' && !isComputed ? node.name : this.evaluate(node, scope)
    return typeof key === 'symbol' || key === '__proto__' ? unknown : key
  }

  #member(owner: unknown, key: unknown, isComputed: boolean): unknown {
    if (!isPrimitive(key)) return this.#forget([owner])
    if (isUnknown(owner)) return this.modules.member(owner, key, isComputed)
    const value = this.values.member(owner, key)
    return value === undefined && !isComputed && this.values.isStub(owner) ? unknown : value
  }

  /** @param isOfClient true on the way to a client's method or setter. A model may leave the client undefined. */
  #access(node: MemberExpression, scope: Scope, isOfClient: boolean) {
    const { object, property, computed, optional } = node
    const owner: unknown =
      object.type === 'MemberExpression' ? this.#access(object, scope, isOfClient).value : this.evaluate(object, scope)
    if (owner === shortCircuit || (optional && owner == null)) return { value: shortCircuit }
    if (computed && isUnknown(owner) && isOptional(node)) return { owner, value: passOver(property) }
    const key = this.#key(property, computed, scope)
    if (owner === undefined && isOfClient && this.#mayBeLeftOut(object, scope))
      return { owner: unknown, key, value: unknown }
    if (owner == null) {
      const reading = isPrimitive(key) ? ` (reading '${key}')` : ''
      scope.fail(new TypeError(`Cannot read properties of ${owner}${reading}`), property)
    }
    return { owner, key, value: this.#member(owner, key, computed) }
  }

  /** Is an undefined value a part of the model, rather than the result of a look-up in a module's table? */
  #mayBeLeftOut(node: AnyNode, scope: Scope): boolean {
    if (!this.modules.hasMissed) return true
    if (node.type === 'MemberExpression') return this.#mayBeLeftOut(node.object, scope)
    const root = node.type === 'Identifier' ? scope.get(node.name) : undefined
    return root !== undefined && this.values.roots.includes(root)
  }

  #target(node: AnyNode, scope: Scope): { value: unknown; set(value: unknown): void } {
    if (node.type !== 'MemberExpression') {
      const value = node.type === 'Identifier' ? scope.get(node.name) : unknown
      return { value, set: (next) => this.bind(node, next, scope) }
    }
    const { owner, key, value } = this.#access(node, scope, true)
    const isLocal = this.values.isOwn(owner) && isPrimitive(key) && key !== 'length' && key !== 'constructor'
    return { value, set: (next) => (isLocal ? Reflect.set(owner as object, String(key), next) : giveUp()) }
  }

  #call(node: CallExpression | NewExpression, scope: Scope): unknown {
    const { values, statements } = this
    const { callee } = node
    const { owner, key, value } =
      callee.type === 'MemberExpression'
        ? this.#access(callee, scope, !isBuiltinMethod(textOf(callee.property)) || isClientVerb(callee.property))
        : { owner: undefined, key: undefined, value: this.evaluate(callee, scope) }
    if (value === shortCircuit || (value == null && 'optional' in node && node.optional)) return shortCircuit
    if (isUnknown(value) && isOptional(node)) giveUp()
    const args = this.#list(node.arguments, scope)
    const isNew = node.type === 'NewExpression'
    if (isUnknown(value)) {
      const { global, here } = value
      if (global && traitsOf(global).dryRun) {
        const result = native(() => callGlobal(global, args, isNew), node, scope)
        if (result instanceof Error) return values.own(scope.placed(result, node))
        return values.isData(result) ? values.ownDeeply(result) : unknown
      }
      if (here === assertEvent) return this.#assertEvent(args, node, scope)
      if (isUnknown(owner) && !isNew) {
        const found = this.modules.lookUp(owner, key, args[0])
        if (found !== unknown) return found
        const items = key === 'push' ? undefined : values.own(this.modules.items(owner))
        const call = items && this.#nativeMethod(items, key, args, node, scope)
        if (call) return call()
      }
      const helper = !isNew && isFunction(here) && this.definitionOf(here)
      if (helper) return statements.call(helper.node, new Scope(helper), owner ?? unknown, args)
    } else if (typeof value === 'function' && !isNew) {
      if (values.isOwn(value)) return value(...args)
      const call = this.#nativeMethod(owner, key, args, node, scope)
      if (call) return call()
    }
    statements.unknownCalls++
    return this.#forget(key === 'join' ? args : [owner, ...args])
  }

  /** Prepares the call of a built-in method; `undefined` if a dry run does not make this call. */
  #nativeMethod(owner: unknown, key: unknown, args: unknown[], node: AnyNode, scope: Scope) {
    const call = typeof key === 'string' && methodCall(this.values, owner, key, args)
    if (!call) return undefined
    const makesValue = isPrimitive(owner) || /^(map|filter|slice)$/.test(key)
    return () => (makesValue ? this.values.own(native(call, node, scope)) : native(call, node, scope))
  }

  #assertEvent([event, expected]: unknown[], node: AnyNode, scope: Scope): void {
    const type = this.values.member(event ?? giveUp(), 'type')
    const types = this.values.items(expected) ?? [expected]
    if (![type, ...types].every(isPrimitive)) giveUp()
    native(() => assertEvent({ type: String(type) }, types as string[]), node, scope)
  }
}

/** Runs an operation of JavaScript whose error would be the action's error. */
function native(operation: () => unknown, node: AnyNode, scope: Scope): unknown {
  try {
    return operation()
  } catch (error) {
    if (error instanceof Error) scope.fail(error, node)
    throw error
  }
}

function unary(operator: string, value: unknown): unknown {
  if (operator === 'void') return undefined
  if (isUnknown(value)) return unknown
  if (operator === '!') return !value
  if (operator === 'typeof') return typeof value
  return operator === '-' && typeof value === 'number' ? -value : unknown
}

function binary(operator: string, left: unknown, right: unknown, node: AnyNode, scope: Scope): unknown {
  const operate = binaryOperators[operator]
  if (!operate || isUnknown(left) || isUnknown(right)) return unknown
  // Other operations on objects would convert them with their own methods, or depend on their identity.
  const isNullCheck = /^[!=]=/.test(operator) && (left == null || right == null)
  if (!isNullCheck && !(isPrimitive(left) && isPrimitive(right))) return unknown
  return native(() => operate(left, right), node, scope)
}

const contains = (node: AnyNode, types: RegExp): boolean => descendantsOf(node).some(({ type }) => types.test(type))

const usesThis = (node: AnyNode): boolean => node.type !== 'ArrowFunctionExpression' && contains(node, /^This/)

/** The value of expressions that may or may not be evaluated. */
const passOver = (...nodes: AnyNode[]): unknown =>
  nodes.some((node) => contains(node, /Call|New|Tagged|Assignment|Update|Function/)) ? giveUp() : unknown

/** Methods of maps and sets that clients have, too. */
const isClientVerb = (name: AnyNode): boolean => /^(get|set|add|delete|clear|push|next|log)$/.test(textOf(name))

/** Does the chain that ends here contain `?.`? */
function isOptional(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return node.optional || isOptional(node.object)
  return node.type === 'CallExpression' && (node.optional || isOptional(node.callee))
}

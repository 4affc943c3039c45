/**
 * Walks the syntax of a function, and follows values through its variables. Every branch counts, and a variable may
 * hold whatever was assigned to it so far.
 */

import { isModelledStorage } from '../standIns.js'
import {
  type AnyNode,
  type CallExpression,
  type Class,
  childrenOf,
  declaredIn,
  type FunctionNode,
  memberOf,
  mirroredBy,
  type NewExpression,
  type Pattern,
  textOf,
  variablesIn,
} from '../syntax.js'
import {
  anyKey,
  argumentsOf,
  type Call,
  type Frame,
  type Key,
  listOf,
  made,
  nothing,
  type Scope,
  type Things,
  union,
  unknown,
  world,
} from './things.js'

/** Callbacks that interpret the operations that the walker finds. */
export interface Meaning {
  text(value: string): Things
  member(of: Things, key: Key, from: Frame): Things
  call(callee: Things, call: Call): Things
  callMethod(key: Key, call: Call): Things
  write(target: Things, key: Key, value: Things, from: Frame, text: string): void
  /** An assignment to a variable declared outside the analysed functions. */
  assign(name: string, value: Things, from: Frame): void
  /** A captured or global variable is read, other than by `typeof`. */
  read(name: string, value: Things, from: Frame): void
  throws(from: Frame): void
  /** Called for a block that throws after other statements. */
  fails(from: Frame): void
}

export class Walker {
  /** Number of nodes that were visited. */
  visited = 0

  constructor(readonly meaning: Meaning) {}

  /** Analyses a call, and returns its possible results. */
  enter(node: FunctionNode, parent: Scope['parent'], frame: Frame, call: Call): Things {
    const variables = new Map(variablesIn(node).map((name) => [name, nothing]))
    const scope: Scope = { variables, parent, frame }
    if (node.type !== 'ArrowFunctionExpression') {
      variables.set('this', call.self).set('arguments', listOf(argumentsOf(call)))
      if (node.id && !variables.has(node.id.name) && typeof parent !== 'function')
        variables.set(node.id.name, [{ kind: 'closure', node, scope: parent }])
    }
    const { args, rest = nothing } = call
    node.params.forEach((param, i) => {
      if (param.type === 'RestElement') this.#bind(param.argument, listOf(...args.slice(i), rest), scope)
      else this.#bind(param, args[i] ?? rest, scope)
    })
    const value = this.#visit(node.body, scope, frame.isUsed)
    const result = union(frame.result, node.expression ? value : nothing)
    return node.generator ? listOf(result) : result
  }

  /** Reads the fields and the constructor of a class. @param base the class that it extends */
  construct(node: Class, parent: Scope['parent'], frame: Frame, call: Call, base: Things): void {
    const scope: Scope = { variables: new Map(Object.entries({ this: call.self, super: base })), parent, frame }
    let own: FunctionNode | undefined
    for (const part of node.body.body) {
      if (part.type === 'PropertyDefinition' && !part.static && part.value) {
        this.meaning.write(
          call.self,
          this.#key(part.key, part.computed, scope),
          this.#visit(part.value, scope),
          frame,
          '',
        )
      } else if (part.type === 'MethodDefinition' && part.key.type === 'PrivateIdentifier') {
        this.meaning.write(call.self, `#${part.key.name}`, this.#visit(part.value, scope), frame, '')
      } else if (part.type === 'MethodDefinition' && part.kind === 'constructor') own = part.value
    }
    if (own) this.enter(own, scope, frame, call)
    else this.meaning.call(base, { ...call, from: frame })
  }

  #visit(node: AnyNode, scope: Scope, isUsed = true): Things {
    const { meaning } = this
    const { frame } = scope
    this.visited++
    switch (node.type) {
      case 'Identifier':
        return this.#variable(node.name, scope, true)
      case 'ThisExpression':
        return this.#variable('this', scope)
      case 'Literal':
        return typeof node.value === 'string' ? meaning.text(node.value) : nothing
      case 'FunctionExpression':
      case 'ArrowFunctionExpression':
        return [{ kind: 'closure', node, scope }]
      case 'FunctionDeclaration':
        return nothing
      case 'Super':
      case 'ClassExpression':
      case 'ClassDeclaration':
        return world(node.type)
      case 'MetaProperty':
        return unknown
      case 'MemberExpression':
        if (node.object.type === 'Identifier' && node.object.name === 'window' && isModelledStorage(memberOf(node)))
          return meaning.member(this.#variable('globalThis', scope), memberOf(node), frame)
        return meaning.member(this.#visit(node.object, scope), this.#key(node.property, node.computed, scope), frame)
      case 'CallExpression':
      case 'NewExpression':
        return this.#call(node, scope, isUsed)
      case 'TaggedTemplateExpression': {
        const args = [nothing, ...node.quasi.expressions.map((each) => this.#visit(each, scope))]
        return meaning.call(this.#visit(node.tag, scope), {
          self: nothing,
          args,
          isUsed,
          from: frame,
          text: textOf(node.tag),
        })
      }
      case 'ImportExpression':
        return meaning.call(this.#variable('import', scope), {
          self: nothing,
          args: [],
          isUsed,
          from: frame,
          text: 'import',
        })
      case 'ArrayExpression':
        return listOf(...node.elements.map((each) => (each ? this.#visit(each, scope, isUsed) : nothing)))
      case 'SpreadElement':
        return meaning.member(this.#visit(node.argument, scope, isUsed), anyKey, frame)
      case 'ObjectExpression': {
        const spread = node.properties.flatMap((each) =>
          each.type === 'Property' ? [] : this.#visit(each.argument, scope),
        )
        const object = [made([], spread)]
        for (const each of node.properties) {
          if (each.type !== 'Property') continue
          const value = each.kind === 'init' ? this.#visit(each.value, scope) : unknown
          meaning.write(object, this.#key(each.key, each.computed, scope), value, frame, '')
        }
        return object
      }
      case 'AssignmentExpression': {
        const change = isUsed ? undefined : mirroredBy(node)
        const value = this.#visit(change ?? node.right, scope, !change)
        this.#bind(node.left, value, scope)
        return isUsed && node.operator !== '=' ? union(value, this.#visit(node.left, scope)) : value
      }
      case 'UpdateExpression':
        // Ignore the counters that Istanbul inserts to measure coverage, such as `cov_x().s[0]++`.
        if (!/^cov_\w+\(\)\./.test(textOf(node.argument))) this.#bind(node.argument as Pattern, nothing, scope)
        return nothing
      case 'UnaryExpression': {
        const { operator, argument } = node
        if (operator === 'delete') this.#bind(unchained(argument) as Pattern, nothing, scope)
        else if (operator !== 'typeof' || argument.type !== 'Identifier')
          this.#visit(argument, scope, operator !== 'void')
        return nothing
      }
      case 'ChainExpression':
        return this.#visit(node.expression, scope, isUsed)
      case 'AwaitExpression': {
        const awaited = this.#visit(node.argument, scope, isUsed)
        frame.hasAwaited = true
        return awaited
      }
      case 'LogicalExpression':
        return union(this.#visit(node.left, scope), this.#visit(node.right, scope, isUsed))
      case 'BinaryExpression': {
        if (node.operator === 'in')
          meaning.member(this.#visit(node.right, scope), this.#key(node.left, true, scope), frame)
        else for (const side of [node.left, node.right]) this.#visit(side, scope)
        return nothing
      }
      case 'TemplateLiteral':
        for (const each of node.expressions) meaning.member(this.#visit(each, scope), anyKey, frame)
        return nothing
      case 'ConditionalExpression':
        this.#visit(node.test, scope)
        return union(this.#visit(node.consequent, scope, isUsed), this.#visit(node.alternate, scope, isUsed))
      case 'SequenceExpression':
        return node.expressions
          .map((each, i, { length }) => this.#visit(each, scope, isUsed && i === length - 1))
          .at(-1)!
      case 'ExpressionStatement':
        return this.#visit(node.expression, scope, false)
      case 'ReturnStatement':
      case 'YieldExpression':
        if (node.argument) frame.result = union(this.#visit(node.argument, scope, frame.isUsed), frame.result)
        return nothing
      case 'ThrowStatement':
        meaning.throws(frame)
        return this.#visit(node.argument, scope)
      case 'VariableDeclarator':
        if (node.init) this.#bind(node.id, this.#visit(node.init, scope), scope)
        return nothing
      case 'LabeledStatement':
        return this.#visit(node.body, scope)
      case 'BreakStatement':
      case 'ContinueStatement':
        return nothing
      case 'ForOfStatement':
      case 'ForInStatement': {
        const inner = blockOf(node, scope)
        const all = this.#visit(node.right, scope)
        const target = node.left.type === 'VariableDeclaration' ? node.left.declarations[0].id : node.left
        const items = meaning.member(all, anyKey, frame)
        this.#bind(target, node.type === 'ForOfStatement' ? items : nothing, inner)
        return this.#visit(node.body, inner)
      }
      case 'CatchClause':
        return this.#visit(node.body, blockOf(node, scope))
      default: {
        if (node.type === 'BlockStatement' && node.body.slice(1).some(({ type }) => type === 'ThrowStatement'))
          meaning.fails(frame)
        const inner = blockOf(node, scope)
        for (const child of childrenOf(node)) this.#visit(child, inner)
        return nothing
      }
    }
  }

  #call(node: CallExpression | NewExpression, scope: Scope, isUsed: boolean): Things {
    const callee = unchained(node.callee)
    const isNew = node.type === 'NewExpression'
    const method = callee.type === 'MemberExpression' && !isNew ? callee : undefined
    const target =
      callee.type === 'Super' ? this.#variable('super', scope) : this.#visit(method?.object ?? callee, scope)
    const all = node.arguments.map((each) => this.#visit(each, scope))
    const spread = node.arguments.findIndex(({ type }) => type === 'SpreadElement')
    const given = spread < 0 ? { args: all } : { args: all.slice(0, spread), rest: union(...all.slice(spread)) }
    const call = { ...given, isUsed, isNew, from: scope.frame, text: textOf(callee) }
    if (method)
      return this.meaning.callMethod(this.#key(method.property, method.computed, scope), { ...call, self: target })
    return this.meaning.call(target, {
      ...call,
      self: callee.type === 'Super' ? this.#variable('this', scope) : nothing,
    })
  }

  #key(node: AnyNode, isComputed: boolean, scope: Scope): Key {
    if (node.type === 'PrivateIdentifier') return `#${node.name}`
    if (node.type === 'Identifier' && !isComputed) return node.name
    if (node.type === 'Literal' && typeof node.value === 'string') return node.value
    this.#visit(node, scope)
    return anyKey
  }

  #variable(name: string, scope: Scope, isRead = false): Things {
    const home = homeOf(name, scope)
    if (typeof home !== 'function') return home.variables.get(name)!
    const value = home(name)
    if (isRead) this.meaning.read(name, value, scope.frame)
    return value
  }

  #bind(target: Pattern, value: Things, scope: Scope): void {
    const { meaning } = this
    const { frame } = scope
    switch (target.type) {
      case 'Identifier': {
        const home = homeOf(target.name, scope)
        if (typeof home === 'function') meaning.assign(target.name, value, frame)
        else home.variables.set(target.name, union(home.variables.get(target.name)!, value))
        break
      }
      case 'MemberExpression': {
        const object = this.#visit(target.object, scope)
        meaning.write(object, this.#key(target.property, target.computed, scope), value, frame, textOf(target))
        break
      }
      case 'AssignmentPattern':
        this.#bind(target.left, union(value, this.#visit(target.right, scope)), scope)
        break
      case 'RestElement':
        this.#bind(target.argument, listOf(value), scope)
        break
      case 'ArrayPattern':
        // For a live Map, entries are not distinguished from keys and values.
        for (const each of target.elements)
          if (each) this.#bind(each, union(meaning.member(value, anyKey, frame), value), scope)
        break
      case 'ObjectPattern':
        for (const each of target.properties) {
          if (each.type === 'RestElement') this.#bind(each.argument, [made([], value)], scope)
          else this.#bind(each.value, meaning.member(value, this.#key(each.key, each.computed, scope), frame), scope)
        }
    }
  }
}

/** The expression without `?.`, and without the `(0, f)` that compilers write around imported functions. */
function unchained(node: AnyNode): AnyNode {
  if (node.type === 'ChainExpression') return node.expression
  const isWrapped =
    node.type === 'SequenceExpression' && node.expressions.length === 2 && node.expressions[0].type === 'Literal'
  return isWrapped ? node.expressions[1] : node
}

function homeOf(name: string, scope: Scope): Scope['parent'] {
  let at: Scope['parent'] = scope
  while (typeof at !== 'function' && !at.variables.has(name)) at = at.parent
  return at
}

/** The scope of a block, with its function declarations hoisted. */
function blockOf(node: AnyNode, parent: Scope): Scope {
  const declared = declaredIn(node)
  if (declared.length === 0) return parent
  const scope: Scope = { variables: new Map(), parent, frame: parent.frame }
  for (const [name, node] of declared) {
    const isFunction = node.type === 'FunctionDeclaration'
    scope.variables.set(
      name,
      isFunction ? [{ kind: 'closure', node, scope }] : node.type === 'ClassDeclaration' ? world(name) : nothing,
    )
  }
  return scope
}

/** Finds mutable state outside a machine that one of its functions writes and another reads. */
import { types } from 'node:util'
import type { AnyNode } from 'acorn'
import type { AnyStateMachine } from 'xstate'
import { isMachine } from '../actors/kinds.js'
import { stateNodes, transitionsOf } from '../coverage.js'
import { type AnyFunction, isModule, type Scopes, sourceOf, withScopes } from '../values/scopes.js'
import { mutators } from './reading/builtins.js'
import { isCollection, isData, isObject, itemsOf, propertyOf } from './reading/objects.js'
import { childrenOf, syntaxOf } from './reading/syntax.js'

/** Limits on the walk, which may lead into a large package. */
const most = { functions: 400, objects: 1000 }

/** What a set of functions reads, including through their helpers. */
export interface Read {
  /** Maps each variable name that is read, and each object reachable from a variable, to that variable's name. */
  readonly state: ReadonlyMap<string | object, string>
  /** Identifiers in their source. `context` counts only where a function in the context is called. */
  readonly words: ReadonlySet<string>
}

/**
 * The functions on which the steps of a machine and its children depend: guards, assigners, delays and the like.
 *
 * @param matters decides whether to include an action
 */
export function decidersOf(top: AnyStateMachine, matters: (action: AnyFunction) => boolean): Set<AnyFunction> {
  const functions = new Set<AnyFunction>()
  const meet = (value: unknown): void => {
    if (typeof value !== 'function') {
      if (isObject(value) && 'params' in value) meet(value.params)
    } else if (!('resolve' in value || 'check' in value)) functions.add(value as AnyFunction)
    else {
      const { assignment, collect, event, to, delay, guards = [] } = value as unknown as Record<string, object>
      for (const part of [assignment, collect, event, to, delay, ...Object.values({ ...assignment, ...guards })])
        meet(part)
    }
  }
  const machines = new Set([top])
  for (const { root, implementations } of machines) {
    const states = stateNodes(root)
    const transitions = states.flatMap(transitionsOf)
    const actions: unknown[] = [
      ...Object.values(implementations.actions),
      ...states.flatMap(({ entry, exit }) => [...entry, ...exit]),
      ...transitions.flatMap(({ actions }) => actions),
    ]
    for (const action of actions) {
      const meant = typeof action === 'function' ? action : implementations.actions[Object(action).type]
      if (typeof meant === 'function' && matters(meant as AnyFunction)) meet(action)
    }
    for (const each of Object.values({ ...implementations.guards, ...implementations.delays })) meet(each)
    for (const { guard } of transitions) meet(guard)
    const invoked = states.flatMap(({ config }) => [config.invoke ?? []].flat().map(({ src }) => src))
    for (const logic of [...Object.values(implementations.actors), ...invoked])
      if (isObject(logic) && isMachine(logic)) machines.add(logic)
  }
  return functions
}

/**
 * Finds the outside state that some functions read.
 * @param apart source text to exclude; functions that contain it are skipped
 */
export const readBy = (functions: Iterable<AnyFunction>, apart?: string): Read =>
  withScopes((scopes) => new Walk(scopes, apart).from(functions))

/** Like {@link readBy}, but without the variables that the functions only write to, as in `samples.push(level)`. */
export const consultedBy = (functions: Iterable<AnyFunction>, apart?: string): Read =>
  withScopes((scopes) => new Walk(scopes, apart, true).from(functions))

/** An object that a function can reach, and the variable that leads to it. */
type Reached = readonly [value: unknown, variable: string]

class Walk {
  readonly #state = new Map<string | object, string>()
  /** Functions seen so far. A method maps to the objects on which it was found. */
  readonly #functions = new Map<AnyFunction, Reached[]>()

  constructor(
    readonly scopes: Scopes,
    readonly apart: string | undefined,
    readonly ignoresWrites = false,
  ) {}

  from(functions: Iterable<AnyFunction>): Read {
    for (const each of functions) this.#meet(each)
    for (const [each, reached] of this.#functions) {
      if (this.ignoresWrites && this.#isOfNode(each)) continue
      const inside = this.scopes.inside(each)
      const ignored = this.ignoresWrites ? onlyWrittenIn(each) : []
      for (let i = inside.length % 2; i < inside.length; i += 2) {
        const [name, value] = [inside[i], inside[i + 1]]
        const variable = typeof name === 'string' ? name.replace(/^(exports|\w+_\d+)\./, '') : each.name
        if (ignored.includes(variable) && isData(value)) continue
        if (typeof name === 'string') this.#state.set(variable, variable)
        if (typeof value === 'function') this.#meet(value as AnyFunction)
        reached.push([value, variable])
      }
      if (reached.length > 0) this.#follow(reached, membersIn(each))
    }
    const code = [...this.#functions.keys()].map(sourceOf).join('\n')
    const words = new Set(code.match(/[\w$]+/g))
    if (!/\bcontext\.[\w$]+(\?\.)?\(/.test(code)) words.delete('context')
    return { state: this.#state, words }
  }

  /** Functions of Node.js, such as `assert`, read none of the user's variables, and take seconds to walk. */
  #isOfNode(value: AnyFunction): boolean {
    const { script } = this.scopes.of(value)
    return script !== undefined && this.scopes.urlOf(script).startsWith('node:')
  }

  #meet(value: AnyFunction, owner?: Reached): void {
    if (this.#functions.size >= most.functions || this.#functions.has(value)) return
    if (this.apart === undefined || !sourceOf(value).includes(this.apart))
      this.#functions.set(value, owner ? [owner] : [])
  }

  /** Walks the objects that a function can reach, following only the members that it names and collection items. */
  #follow(reached: Reached[], members: ReadonlySet<string>): void {
    const seen = new Set<object>()
    const isPrivate = [...members].some((name) => name.startsWith('#'))
    for (const [object, variable] of reached) {
      if (!isObject(object) || seen.has(object) || seen.size >= most.objects) continue
      seen.add(object)
      this.#state.set(object, variable)
      if (types.isProxy(object) || isModule('', object)) continue
      const hidden = isPrivate ? this.scopes.privateFields(object) : []
      for (const name of members) {
        const { get, value = get } = propertyOf(object, name) ?? {}
        const part = hidden.includes(name) ? hidden[hidden.indexOf(name) + 1] : value
        if (typeof part === 'function') this.#meet(part as AnyFunction, [object, variable])
        else reached.push([part, variable])
      }
      if (isCollection(object) || members.has(computed))
        for (const item of itemsOf(object).slice(0, most.objects)) reached.push([item, variable])
    }
  }
}

/** Names that occur in a function only in the targets of statements that write. */
function onlyWrittenIn(value: AnyFunction): string[] {
  const written = new Set<string>()
  const read = new Set<string>()
  const targets = new Set<AnyNode | undefined>()
  const visit = (node: AnyNode): void => {
    if (node.type === 'ExpressionStatement') targets.add(targetOf(node.expression))
    else if (node.type === 'UnaryExpression' && node.operator === 'void') targets.add(targetOf(node.argument))
    else if (node.type === 'MemberExpression' && targets.has(node)) {
      targets.add(node.object)
      if (!node.computed) targets.add(node.property)
    } else if (node.type === 'Identifier') (targets.has(node) ? written : read).add(node.name)
    for (const child of childrenOf(node)) visit(child)
  }
  const syntax = syntaxOf(sourceOf(value))
  if (syntax) visit(syntax as AnyNode)
  return [...written].filter((name) => !read.has(name))
}

/** What an expression changes, if it is an assignment or a call such as `list.push(item)`. */
function targetOf(node: AnyNode): AnyNode | undefined {
  if (node.type === 'AssignmentExpression') return node.left
  if (node.type === 'UpdateExpression') return node.argument
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return undefined
  const { object, property } = node.callee
  return property.type === 'Identifier' && mutators.has(property.name) ? object : undefined
}

/** Stands for a member whose name is computed. */
const computed = '[]'

/** Names of the members that a function reads. Methods whose result is discarded, such as a logger's, do not count. */
function membersIn(value: AnyFunction): Set<string> {
  const names = new Set<string>()
  const visit = (node: AnyNode): void => {
    const call = node.type === 'ExpressionStatement' && node.expression.type === 'CallExpression' && node.expression
    const key = node.type === 'MemberExpression' ? node.property : node.type === 'Property' ? node.key : undefined
    if (key && 'computed' in node && node.computed) names.add(computed)
    else if (key && 'name' in key) names.add(key.type === 'PrivateIdentifier' ? `#${key.name}` : String(key.name))
    for (const child of call ? call.arguments : childrenOf(node)) visit(child)
  }
  const syntax = syntaxOf(sourceOf(value))
  if (syntax) visit(syntax as AnyNode)
  return names
}

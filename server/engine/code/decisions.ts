/**
 * Finds out whether code decides something by a value, or only copies it. The value is followed through variables,
 * calls and fields. All fields of one name count as one, so the analysis needs no run, and crosses messages.
 */
import { type AnyFunction, nodesIn, referencesOf, syntaxOf } from './functions.js'
import { parentsIn } from './graph/summary.js'
import type { Roles } from './roles.js'
import { type AnyNode, type CallExpression, nameOf, namesOf } from './syntax.js'

export interface Origin extends Roles {
  /** `number`: every test counts. `any`: every test of the value or of a part counts, except whether it is there at all. */
  readonly kind: 'number' | 'any'
  /** `false` for an expression that is known not to have the value; `undefined` to follow the names. */
  isSource(node: AnyNode, user: AnyFunction): boolean | undefined
}

const testing = /^(has|get|delete|includes|indexOf|startsWith|endsWith|test|match)$/
const storing = /^(push|unshift|add|set)$/
const iterating = /^(map|flatMap|filter|find\w*|some|every|forEach|reduce)$/
/** Of these, an item is not in the result. */
const summarising = /^(map|flatMap|findIndex|findLastIndex|some|every|forEach|reduce)$/

export const decidesBy = (functions: readonly AnyFunction[], origin: Origin): boolean =>
  new Flow(functions, origin).decides()

class Flow {
  /** The variables, fields and functions that may have the value. `true` if it may be a part or a result of it. */
  readonly #holders = new Map<string, boolean>()
  #hasGrown = true

  constructor(
    readonly functions: readonly AnyFunction[],
    readonly origin: Origin,
  ) {}

  decides(): boolean {
    while (this.#hasGrown) {
      this.#hasGrown = false
      for (const user of this.functions) {
        // XState passes the result of `params` to a guard.
        const inParams = this.#holders.get('params')
        if (inParams !== undefined && this.origin.deciders.has(user))
          this.#assign(Object(syntaxOf(user)).params?.[1], user, inParams)
        for (const node of nodesIn(user)) {
          const isDerived = this.#valueIn(node, user)
          if (isDerived !== undefined && this.#follow(node, user, isDerived)) return true
        }
      }
    }
    return false
  }

  /** @returns `undefined` unless the node has the value; otherwise whether it is derived */
  #valueIn(node: AnyNode, user: AnyFunction): boolean | undefined {
    const isSource = this.origin.isSource(node, user)
    if (isSource !== undefined) return isSource ? this.origin.kind === 'number' : undefined
    const parent = parentsIn(user).get(node)
    if (node.type === 'Property') return parent?.type === 'ObjectPattern' ? this.#holders.get(nameOf(node)) : undefined
    const isName = parent && !Object(parent).computed && [Object(parent).key, Object(parent).property].includes(node)
    return isName && Object(parent).value !== node ? undefined : this.#holders.get(this.#keyOf(node, user))
  }

  /** A variable belongs to its function, unless the function takes it from outside. */
  #keyOf(node: AnyNode, user: AnyFunction, name = nameOf(node)): string {
    const isLocal = node.type !== 'MemberExpression' && !referencesOf(user).some((each) => each.name === name)
    return isLocal ? `${this.functions.indexOf(user)} ${name}` : name
  }

  #hold(key: string, isDerived: boolean): false {
    const known = this.#holders.get(key)
    if (!key || key.endsWith(' ') || known === true || known === isDerived) return false
    this.#holders.set(key, isDerived)
    this.#hasGrown = true
    return false
  }

  #assign(target: AnyNode | undefined, user: AnyFunction, isDerived: boolean): false {
    if (!target) return false
    if (target.type === 'MemberExpression')
      return target.computed ? this.#assign(target.object, user, isDerived) : this.#hold(nameOf(target), isDerived)
    for (const name of namesOf(target))
      this.#hold(this.#keyOf(target, user, name), target.type === 'ObjectPattern' ? isPart(name) : isDerived)
    return false
  }

  /** Follows the value of an expression outwards. A function stands for its result. @returns whether it decides */
  #follow(node: AnyNode, user: AnyFunction, isDerived: boolean): boolean {
    if (node.type === 'Property') return this.#assign(node.value, user, isDerived)
    const parent = parentsIn(user).get(node)
    if (!parent) {
      for (const name of [user.name, ...(this.origin.fields.get(user) ?? [])]) this.#hold(name, isDerived)
      return isDerived && this.origin.deciders.has(user)
    }
    const onwards = (derived = isDerived) => this.#follow(parent, user, derived)
    if (node.type === 'FunctionDeclaration') return this.#assign(node.id ?? undefined, user, isDerived)
    switch (parent.type) {
      case 'Property':
        if (parent.value !== node) return parent.computed
        return this.#hold(nameOf(parent), isDerived) || (isDerived && isDelayOption(parent, user))
      case 'VariableDeclarator':
        return parent.init === node && this.#assign(parent.id, user, isDerived)
      case 'AssignmentExpression':
      case 'AssignmentPattern':
      case 'ForOfStatement':
        return parent.right === node && this.#assign(parent.left, user, isDerived)
      case 'ReturnStatement':
        return this.#follow(enclosingFunction(parent, user), user, isDerived)
      case 'ArrowFunctionExpression':
        return parent.body === node && onwards()
      case 'MemberExpression':
        if (parent.object !== node) return true
        if (parent.computed || Object(parentsIn(user).get(parent)).callee === parent) return onwards()
        return onwards(isPart(nameOf(parent)))
      case 'CallExpression':
      case 'NewExpression':
        return this.#call(parent as CallExpression, node, user, isDerived)
      case 'BinaryExpression': {
        const other = parent.left === node ? parent.right : parent.left
        if (parent.operator === 'instanceof') return nameOf(other) !== 'Error'
        if (/^[!=]=/.test(parent.operator)) return !isNullish(other)
        if (parent.operator === 'in') return true
        if (parent.operator === '+') return onwards()
        return /^[<>]=?$/.test(parent.operator) || onwards(true)
      }
      case 'SwitchStatement':
        return true
      case 'ConditionalExpression':
        return parent.test === node ? isDerived : onwards()
      case 'IfStatement':
      case 'WhileStatement':
        return isDerived
      case 'UnaryExpression':
        return parent.operator === '!' ? isDerived : parent.operator === '-' && onwards()
      case 'LogicalExpression':
        return parent.operator === '&&' && parent.left === node ? isDerived : onwards()
      default:
        return (
          /^(Array|Await|Chain|Sequence)Expression$|^(SpreadElement|TemplateLiteral)$/.test(parent.type) && onwards()
        )
    }
  }

  /** @param part the callee or an argument */
  #call(call: CallExpression, part: AnyNode, user: AnyFunction, isDerived: boolean): boolean {
    const name = calleeName(call)
    const receiver: AnyNode | undefined = Object(call.callee).object
    const at = call.arguments.indexOf(part as never)
    if (testing.test(name)) return true
    if (at >= 0 && receiver && storing.test(name))
      return (name === 'set' && at === 0) || this.#assign(receiver, user, isDerived)
    if (at < 0 && iterating.test(name)) {
      const { params = [] } = Object(call.arguments[0])
      this.#assign(params[Number(name === 'reduce')], user, isDerived)
      if (summarising.test(name)) return false
    }
    const callees = at < 0 ? [] : this.#named(name, user)
    for (const [{ params }, owner] of callees) this.#assign(params[at], owner, isDerived)
    return callees.length === 0 && this.#follow(call, user, isDerived || (at >= 0 && !/^(String|Error)$/.test(name)))
  }

  /** The functions of a name: the given ones, and those that the caller defines. */
  #named(name: string, caller: AnyFunction): [{ readonly params: readonly AnyNode[] }, AnyFunction][] {
    const given = this.functions.filter((each) => each.name === name).map((each) => [syntaxOf(each), each] as const)
    const inner = nodesIn(caller)
      .filter((node) => 'id' in node && node.id && nameOf(node.id) === name)
      .map((node) => [node.type === 'VariableDeclarator' ? node.init : node, caller] as const)
    return [...given, ...inner].flatMap(([node, owner]) => (name && node && 'params' in node ? [[node, owner]] : []))
  }
}

/** A compiler writes `(0, module.f)()`. */
export const calleeName = ({ callee }: CallExpression): string =>
  nameOf(callee.type === 'SequenceExpression' ? callee.expressions.at(-1)! : callee)

/** As in `enqueue.raise(event, { delay })`. */
function isDelayOption(property: AnyNode, user: AnyFunction): boolean {
  const options = parentsIn(user).get(property)!
  return nameOf(property) === 'delay' && Object(parentsIn(user).get(options)).arguments?.indexOf(options) > 0
}

/** Every error has these, so it says nothing that they are there. */
const isPart = (field: string): boolean => !/^(message|name|stack)$/.test(field)

const isNullish = (node: AnyNode): boolean =>
  nameOf(node) === 'undefined' || (node.type === 'Literal' && (node.value === null || node.value === ''))

function enclosingFunction(node: AnyNode, user: AnyFunction): AnyNode {
  const parent = parentsIn(user).get(node)!
  return 'params' in parent ? parent : enclosingFunction(parent, user)
}

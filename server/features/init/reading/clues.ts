/**
 * What a machine's code does with values: which fields it reads, and with which literals it compares them. A value is
 * followed through variables, calls and the context, so `event.amount` gets the limit in a guard on `context.total`.
 * The order of statements is ignored, which is good enough for proposals.
 */

import ts from 'typescript'
import { argumentOf, type Value } from '../../../runtime/language/machines/reading/follow.js'
import { operatorOf, plainName, returnsOf, unwrapped, valueNode } from '../../../runtime/language/syntax.js'
import { type Code, isKey, type Literal } from './code.js'
import { constantDelays, factorOf, isComparedWithNow, isPartOfDelay, momentsAroundNow, valuesAround } from './delays.js'
import { isRoot, itemOf, keyOf, partOf, pathOf, rootOf, type Scope, separator, variableOf } from './paths.js'

/** How the code uses one value. */
export interface Uses {
  readonly fields: ReadonlySet<string>
  /** Samples on both sides of each literal with which the value is compared. A delay is compared with all others. */
  readonly literals: readonly Literal[]
  /** The keys of the constant tables in which the value is looked up. */
  readonly keys: readonly string[]
  /** Names of the fields and variables with which the value is compared. */
  readonly peers: ReadonlySet<string>
  readonly as: ReadonlySet<Use>
  /** Type of a context field in which the value is stored, or the one that a cast spells out. */
  readonly storedAs: ts.Type | undefined
}

type Use = 'condition' | 'number' | 'function' | 'list' | 'index' | 'date' | 'json' | 'numeral' | 'delay' | 'moment'

export const isUsed = ({ fields, literals, as }: Uses): boolean => fields.size + literals.length + as.size > 0

/** Maximum number of paths followed for one value. A value that is stored inside itself has infinitely many. */
const maxPaths = 300

class Notes<T> extends Map<string, Set<T>> {
  note(path: string | undefined, value: T | undefined): void {
    if (path !== undefined && value !== undefined) this.set(path, (this.get(path) ?? new Set<T>()).add(value))
  }
}

export class Clues {
  readonly #read = new Set<string>()
  readonly #fields = new Notes<string>()
  readonly #literals = new Notes<Literal>()
  /** The literals in `params`, and the paths with which each value is compared. */
  readonly #params = new Notes<Literal>()
  readonly #compared = new Notes<string>()
  readonly #keys = new Notes<string>()
  readonly #peers = new Notes<string>()
  readonly #uses = new Notes<Use>()
  /** The constants by which a value is multiplied. */
  readonly #factors = new Notes<number>()
  /** The delays of the machine's timers, as far as they are constant, by where they are written. */
  readonly delays = new Map<ts.Node, number>()
  /** The values that the code expects to be missing, and whether that outweighs a type. A mere `?.` does not. */
  readonly #optional = new Notes<boolean>()
  /** The types in `value as Type`. */
  readonly #asserted = new Map<string | undefined, ts.Type>()
  /** Data-flow edges: for each path, the paths that its value flows to. */
  readonly #flows = new Notes<string>()
  /** Numbers in the initial contexts, which guards often use as limits. */
  readonly #initial = new Map<string, number>()
  readonly #contexts = new Map<string, ts.Type | undefined>()

  constructor(
    readonly code: Code,
    readonly checker: ts.TypeChecker,
  ) {}

  /** True if the code reads a field with this name, of whichever object. */
  mayRead(field: string): boolean {
    return this.#read.has(field)
  }

  /** All uses of the value at `path`, including the uses of every path that it flows to. */
  usesOf(path: string): Uses {
    const paths = this.#flowsOf(path, () => true)
    const all = <T>(notes: Notes<T>) => new Set([...paths].flatMap((each) => [...(notes.get(each) ?? [])]))
    const [storedAs] = [...paths].flatMap((each) => this.#declaredType(each) ?? this.#asserted.get(each) ?? [])
    const [factor = 1] = all(this.#factors)
    const as = all(this.#uses)
    const delays = as.has('delay') ? valuesAround([...this.delays.values()], factor) : []
    const times = as.has('moment') ? momentsAroundNow(factor) : delays
    return {
      fields: all(this.#fields),
      literals: [...new Set([...all(this.#literals), ...this.#paramsAt(all(this.#compared)), ...times])],
      keys: [...all(this.#keys)],
      peers: all(this.#peers),
      as,
      storedAs,
    }
  }

  /** True if the code expects that the value may be missing. A field of the context may only be missing at first. */
  mayBeMissing(path: string, isTyped: boolean): boolean {
    const paths = this.#flowsOf(path, (next) => !this.#contexts.has(next.split(separator)[0]))
    return [...paths].some((each) => this.#optional.get(each)?.has(true) || (!isTyped && this.#optional.has(each)))
  }

  #paramsAt(paths: ReadonlySet<string>): Literal[] {
    const reaches = (param: string) => [...this.#flowsOf(param, () => true)].some((each) => paths.has(each))
    return paths.size === 0
      ? []
      : [...this.#params].flatMap(([param, literals]) => (reaches(param) ? [...literals] : []))
  }

  /** The path, and those that its value flows to. */
  #flowsOf(path: string, isFollowed: (next: string) => boolean): Set<string> {
    const paths = new Set([path])
    // `paths` is a worklist that grows during the loop. A field flows wherever its enclosing object flows.
    for (const each of paths) {
      const keys = each.split(separator)
      for (let length = 1; length <= keys.length && paths.size < maxPaths; length++)
        for (const next of this.#flows.get(keys.slice(0, length).join(separator)) ?? [])
          if (isFollowed(next)) paths.add([next, ...keys.slice(length)].join(separator))
    }
    return paths
  }

  noteContext(scope: Scope, initial: ReadonlyMap<string, Value>, type: ts.Type | undefined): void {
    const context = rootOf(scope, 'context')
    this.#contexts.set(context, type)
    for (const [key, value] of initial) {
      const literal = this.code.literal(value)
      if (typeof literal === 'number') this.#initial.set(partOf(context, key), literal)
    }
  }

  analysis(syntax: readonly Value[], scope: Scope): void {
    const path = (node: ts.Node) => pathOf(this.checker, node, scope)
    for (const entry of constantDelays(this.code, syntax)) this.delays.set(...entry)
    for (const value of syntax) {
      const { node } = value
      if (ts.isExpression(node)) this.#noteTime(value, scope)
      // `if (!context.token) throw` only rules out `null`, and does not expect an empty string.
      if (ts.isExpression(node) && isCondition(node) && !(isAsserted(node) && this.#isNullable(node)))
        this.#uses.note(path(node), 'condition')
      if (ts.isExpression(node) && isOptional(node)) this.#noteOptional(node, path(node))
      if (ts.isAsExpression(node) && ts.isTypeLiteralNode(node.type))
        this.#asserted.set(path(node), this.checker.getTypeAtLocation(node))
      if (ts.isElementAccessExpression(node)) this.#lookUp(node, value, scope)
      if ((ts.isCallExpression(node) || ts.isNewExpression(node)) && node.arguments?.length)
        this.#uses.note(path(node.arguments[0]), parsers.get(node.expression.getText()))
      if (ts.isPropertyAccessExpression(node) || ts.isElementAccessExpression(node))
        this.#noteField(path(node.expression), keyOf(node))
      else if (ts.isBindingElement(node)) this.#binding(node, scope)
      else if (ts.isBinaryExpression(node)) this.#binary(node, value, scope)
      else if (ts.isCallExpression(node)) this.#call(node, value, scope)
      else if (ts.isCaseClause(node)) this.#compare(node.parent.parent.expression, node.expression, 0, value, scope)
      else if (ts.isSpreadElement(node)) this.#uses.note(path(node.expression), 'list')
      else if (ts.isPropertyAssignment(node) && plainName(node.name) === 'params')
        this.pass({ ...value, node: node.initializer }, rootOf(scope, 'params'), scope)
      else if (ts.isParameter(node) && takesParams(node))
        this.#flows.note(rootOf(scope, 'params'), variableOf(node.name, scope))
      else if (ts.isVariableDeclaration(node) && node.initializer)
        this.pass({ ...value, node: node.initializer }, variableOf(node.name, scope), scope)
      else if (ts.isForOfStatement(node) && ts.isVariableDeclarationList(node.initializer))
        this.#items(path(node.expression), node.initializer.declarations[0], scope)
    }
  }

  /** Records a data flow from an expression, or from the result of a function, to the path `to`. */
  pass(from: Value | undefined, to: string | undefined, scope: Scope, depth = 0): void {
    if (!from || to === undefined || depth > 8) return
    const node = unwrapped(from.node)
    const pass = (part: ts.Node, path = to) => this.pass({ ...from, node: part }, path, scope, depth + 1)
    if (to.startsWith(rootOf(scope, 'params'))) this.#params.note(to, this.code.literal(from))
    const meant = this.code.follower.follow(from)
    const called = this.code.follower.calledFunction({ ...from, node }) ?? meant
    if (ts.isFunctionLike(called.node))
      for (const result of returnsOf(called.node)) this.pass({ ...called, node: result }, to, scope, depth + 1)
    else if (ts.isConditionalExpression(node)) for (const branch of [node.whenTrue, node.whenFalse]) pass(branch)
    else if (ts.isBinaryExpression(node)) {
      if (!boundarySides.has(operatorOf(node))) pass(node.right)
      if (passesLeft.has(operatorOf(node))) pass(node.left)
    } else if (ts.isArrayLiteralExpression(node))
      for (const item of node.elements) {
        if (ts.isSpreadElement(item)) pass(item.expression)
        else pass(item, itemOf(to))
      }
    else if (ts.isObjectLiteralExpression(node))
      for (const property of node.properties) {
        if (ts.isSpreadAssignment(property)) pass(property.expression)
        else pass(valueNode(property), partOf(to, plainName(property.name) ?? '[]'))
      }
    else if (ts.isCallExpression(node) && this.code.callee({ ...from, node }) === 'concat')
      for (const argument of node.arguments) pass(argument, itemOf(to))
    else this.#flows.note(pathOf(this.checker, node, scope), to)
  }

  #noteTime(value: Value, scope: Scope): void {
    const path = () => pathOf(this.checker, value.node, scope)
    const factor = factorOf(this.code, value)
    if (factor !== 1) this.#factors.note(path(), factor)
    if (isPartOfDelay(value.node)) this.#uses.note(path(), 'delay')
    if (isComparedWithNow(this.code, value)) this.#uses.note(path(), 'moment')
  }

  #noteOptional(node: ts.Expression, path: string | undefined): void {
    const isAny = (each: ts.Node) => (this.checker.getTypeAtLocation(each).flags & ts.TypeFlags.Any) !== 0
    // Code that does not know which event it has got expects only that it may be another one.
    const isOfAnyEvent =
      ts.isPropertyAccessExpression(node) && node.expression.getText() === 'event' && isAny(node.expression)
    if (!isOfAnyEvent && !this.#isNullable(node))
      this.#optional.note(path, !isAny(node) && !ts.isOptionalChain(node.parent))
  }

  /** The samples of such a type lack the value anyway. Its uses say nothing about values of other types that flow there. */
  #isNullable(node: ts.Node): boolean {
    const type = this.checker.getTypeAtLocation(node)
    return type.isUnion() && type.getNonNullableType() !== type
  }

  #declaredType(path: string): ts.Type | undefined {
    const checker = this.checker
    const [root, ...keys] = path.split(separator)
    let type = keys.length > 0 ? this.#contexts.get(root) : undefined
    for (const key of keys) {
      const property = type?.getProperty(key)
      const part = key === '[]' ? type?.getNumberIndexType() : property && checker.getTypeOfSymbol(property)
      type = part && checker.getNonNullableType(part)
    }
    // An untyped context that starts with `null` or `[]` says nothing of later values.
    const element = type && checker.isArrayType(type) ? type.getNumberIndexType() : type
    const saysNothing = ts.TypeFlags.Any | ts.TypeFlags.Unknown | ts.TypeFlags.Never
    return element && !(element.flags & saysNothing) && checker.typeToString(element) !== '{}' ? type : undefined
  }

  #noteField(owner: string | undefined, field: string | undefined): void {
    if (field !== undefined) this.#read.add(field)
    this.#fields.note(owner, field)
  }

  #lookUp({ expression, argumentExpression }: ts.ElementAccessExpression, at: Value, scope: Scope): void {
    const path = pathOf(this.checker, argumentExpression, scope)
    this.#uses.note(path, 'index')
    for (const key of this.code.entries({ ...at, node: expression }).keys()) this.#keys.note(path, key)
  }

  #notePeer(subject: ts.Node, other: ts.Node, scope: Scope): void {
    const [name] = /[\w$]+(?=\W*$)/.exec(unwrapped(other).getText()) ?? []
    this.#compared.note(pathOf(this.checker, subject, scope), pathOf(this.checker, other, scope))
    if (name !== 'undefined' && name !== 'null') this.#peers.note(pathOf(this.checker, subject, scope), name)
  }

  #binding(node: ts.BindingElement, scope: Scope): void {
    const key = node.propertyName ?? node.name
    const [owner, variable] = [variableOf(node.parent, scope), variableOf(node.name, scope)]
    if (node.dotDotDotToken) this.#flows.note(owner, variable)
    else if (ts.isArrayBindingPattern(node.parent)) this.#items(owner, node, scope)
    else if (ts.isIdentifier(key)) {
      this.#noteField(owner, key.text)
      this.#flows.note(partOf(owner, key.text), variable)
      if (isRoot(key.text) && ts.isParameter(node.parent.parent)) this.#flows.note(rootOf(scope, key.text), variable)
    }
  }

  #binary(binary: ts.BinaryExpression, at: Value, scope: Scope): void {
    const { left, right } = binary
    const operator = operatorOf(binary)
    const side = boundarySides.get(operator)
    if (side !== undefined) {
      this.#compare(left, right, side, at, scope)
      this.#compare(right, left, -side, at, scope)
    }
    if (operator === '=') this.pass({ ...at, node: right }, pathOf(this.checker, left, scope), scope)
    const isText = (node: ts.Node) => typeof this.code.literal({ ...at, node }) === 'string'
    if (side || (arithmetic.has(operator) && !isText(left) && !isText(right)))
      for (const operand of [left, right]) this.#uses.note(pathOf(this.checker, operand, scope), 'number')
  }

  /** @param side where the nearest number with the opposite result is: 1 above the literal, -1 below, 0 anywhere */
  #compare(subject: ts.Node, other: ts.Node, side: number, at: Value, scope: Scope): void {
    const literal = this.code.literal({ ...at, node: other }) ?? this.#initialOf(other, scope)
    if (literal === undefined && side === 0) this.#notePeer(subject, other, scope)
    if (literal === undefined) return
    // In `total + amount > 100`, either operand may cross the limit.
    const sum = unwrapped(subject)
    const isSum = ts.isBinaryExpression(sum) && arithmetic.has(operatorOf(sum))
    for (const operand of isSum ? [sum.left, sum.right] : [subject]) {
      const isNormalised =
        ts.isCallExpression(operand) && normalisers.test(this.code.callee({ ...at, node: operand }) ?? '')
      const named = (isNormalised && this.code.follower.method({ ...at, node: operand })?.receiver.node) || operand
      const path = pathOf(this.checker, named, scope)
      this.#literals.note(path, literal)
      if (typeof literal === 'number' && side) this.#literals.note(path, literal + side)
    }
  }

  #initialOf(node: ts.Node, scope: Scope): number | undefined {
    const [, key] = /\bcontext\.([\w$]+)$/.exec(node.getText()) ?? []
    return key === undefined ? undefined : this.#initial.get(partOf(rootOf(scope, 'context'), key))
  }

  #call(node: ts.CallExpression, at: Value, scope: Scope): void {
    const code = this.code
    this.#uses.note(pathOf(this.checker, node.expression, scope), 'function')
    const [first] = node.arguments
    const method = code.follower.method(at)
    const receiver = method && pathOf(this.checker, method.receiver.node, scope)
    if (code.callee(at) === 'assign' && method?.receiver.node.getText() !== 'Object')
      this.pass(argumentOf(at, 0), rootOf(scope, 'context'), scope)
    if (method && first && /^(includes|startsWith|endsWith|has)$/.test(method.name)) {
      const literal = code.literal(argumentOf(at, 0))
      if (receiver) for (const path of [receiver, itemOf(receiver)]) this.#literals.note(path, literal)
      for (const item of code.items(method.receiver)) this.#compare(first, item.node, 0, item, scope)
    }
    if (method && receiver) {
      const result = pathOf(this.checker, node, scope)
      if (/^(find|findLast|at|pop|shift)$/.test(method.name)) this.#flows.note(itemOf(receiver), result)
      if (result && /^(filter|slice|sort|toSorted|reverse|concat)$/.test(method.name))
        this.#flows.note(itemOf(receiver), itemOf(result))
      if (first && /^(includes|indexOf|has|get|set|add|delete)$/.test(method.name) && !ts.isLiteralExpression(first)) {
        this.#notePeer(first, method.receiver.node, scope)
        this.#peers.note(itemOf(receiver), first.getText())
      }
    }
    if (method && first && ts.isFunctionLike(first) && listMethods.test(method.name))
      this.#items(receiver, first.parameters[method.name === 'reduce' ? 1 : 0], scope)
    const called = code.follower.calledFunction(at)?.node
    if (called && ts.isFunctionLike(called))
      called.parameters.forEach(({ name }, index) => {
        this.pass(argumentOf(at, index), variableOf(name, scope), scope)
      })
  }

  #items(list: string | undefined, item: { readonly name: ts.BindingName } | undefined, scope: Scope): void {
    this.#uses.note(list, 'list')
    if (list !== undefined && item) this.#flows.note(itemOf(list), variableOf(item.name, scope))
  }
}

/** True for the second parameter of a function that looks like an action or a guard: `({ context }, params) => ...`. */
function takesParams(parameter: ts.ParameterDeclaration): boolean {
  const [first, second] = parameter.parent.parameters
  return second === parameter && (ts.isObjectBindingPattern(first.name) || /^(_\w*|args)$/.test(first.name.getText()))
}

/** Functions that need a string of a certain format. */
const parsers = new Map<string, Use>([
  ['Date', 'date'],
  ['Date.parse', 'date'],
  ['JSON.parse', 'json'],
  ['Number', 'numeral'],
  ['parseInt', 'numeral'],
  ['parseFloat', 'numeral'],
])

const normalisers = /^(trim|toLowerCase|toUpperCase)$/

export const listMethods = /^(map|flatMap|filter|find|findIndex|some|every|forEach|reduce|join|sort|toSorted|push)$/

const arithmetic = new Set(['+', '-', '*', '/', '%'])

const passesLeft = new Set([...arithmetic, '||', '??'])

/** For `value OPERATOR literal`, the side of the literal on which the result changes. */
const boundarySides = new Map(
  Object.entries({ '>': 1, '<=': 1, '<': -1, '>=': -1, '==': 0, '===': 0, '!=': 0, '!==': 0 }),
)

/** True for `a` in `a?.b`, `a ?? b`, `a || []` and `a == null`. */
function isOptional(node: ts.Node): boolean {
  const { parent } = node
  if (ts.isOptionalChain(parent))
    return parent.expression === node && 'questionDotToken' in parent && !!parent.questionDotToken && !isHabit(node)
  if (!ts.isBinaryExpression(parent) || parent.left !== node) return false
  const [operator, other] = [operatorOf(parent), parent.right.getText()]
  if (operator === '||') return /^(null|undefined|\[\]|\{\})$/.test(other)
  return operator === '??' || (/^[=!]=$/.test(operator) && other === 'null')
}

/** An event is never missing, so the author of `event?.a?.b` writes `?.` out of habit. */
const isHabit = (node: ts.Node): boolean => node.getText().startsWith('event?.')

/** True for a part of the condition of an `if` that throws. */
function isAsserted(node: ts.Node): boolean {
  const statement = ts.findAncestor(node, ts.isStatement)
  const then = statement && ts.isIfStatement(statement) ? statement.thenStatement : undefined
  return then !== undefined && (ts.isBlock(then) ? then.statements : [then]).some(ts.isThrowStatement)
}

function isCondition(node: ts.Node): boolean {
  const { parent } = node
  if (ts.isPrefixUnaryExpression(parent)) return parent.operator === ts.SyntaxKind.ExclamationToken
  if (ts.isIfStatement(parent)) return parent.expression === node
  if (ts.isConditionalExpression(parent)) return parent.condition === node
  if (ts.isBinaryExpression(parent))
    return operatorOf(parent) === '&&' || (operatorOf(parent) === '||' && isCondition(parent))
  if (ts.isParenthesizedExpression(parent)) return isCondition(parent)
  if (ts.isCallExpression(parent)) return parent.expression.getText() === 'Boolean'
  // Check whether the expression is the return value of a guard.
  const isResult = ts.isReturnStatement(parent) || (ts.isArrowFunction(parent) && parent.body === node)
  const guard = isResult ? ts.findAncestor(parent, ts.isFunctionLike) : undefined
  const property = guard && (ts.isMethodDeclaration(guard) ? guard : guard.parent)
  return isKey(property, 'guard') || isKey(property?.parent?.parent, 'guards')
}

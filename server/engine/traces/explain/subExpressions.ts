/** The sub-expressions of a property's function that are worth a row in its truth table. */
import type { AnyFunction } from '../../code/functions.js'
import { type Quotation, quotationOf } from '../../code/quotation.js'
import { type AnyNode, type CallExpression, childrenOf, memberOf, nameOf } from '../../code/syntax.js'
import { definitionIn, type FunctionSyntax, isLink, isOrdinary, iterators } from '../rules/instrumenter.js'

/** Kind of an expression, as far as it matters for an explanation. */
type ExpressionKind =
  | 'and'
  | 'or'
  | 'not'
  | 'if'
  | 'compare'
  /** Call of a function that may be instrumented. */
  | 'call'
  /** Calls with a callback that runs for each element. */
  | 'some'
  | 'every'
  | 'find'
  | 'filter'
  | 'each'
  /** A name, or any other expression. */
  | 'value'

/** Where an expression is among the `rows` of its function, and its role there. */
interface Place {
  /** Index of the enclosing sub-expression; -1 at the top level of the function. */
  readonly parent: number
  /** Index of the call whose callback contains this expression; -1 if there is none. */
  readonly owner: number
  /** For a part of an `if`: its condition or one of its branches. */
  readonly slot?: 'condition' | 'branch'
  /** Present if the expression is a result of the function, or of the `owner`'s callback. */
  readonly result?: true
}

export interface SubExpression extends Place, Quotation {
  readonly kind: ExpressionKind
  /** For a constant: the index of its initialiser. */
  readonly declared?: number | undefined
  /** For an `if`: whether each branch is the literal `true`. A literal has no row. */
  readonly isTrue?: readonly boolean[]
  /** Is it a comparison with `!==` or `!=`? */
  readonly isInequality?: boolean
  /** For a call: the name of its callback, unless that is written in place. */
  readonly callback?: string
}

export interface SubExpressions {
  readonly rows: readonly SubExpression[]
  /** The index of an expression's row. A callback that is written in place has the index of its call. */
  readonly indexes: ReadonlyMap<AnyNode, number>
}

/** The rows of a function that the row `call` runs, for a table in which they begin at index `first`. */
export const rowsBelow = (rows: readonly SubExpression[], call: number, first: number): SubExpression[] =>
  rows.map((row) => ({
    ...row,
    parent: row.parent < 0 ? call : first + row.parent,
    owner: row.owner < 0 ? call : first + row.owner,
    declared: row.declared === undefined ? undefined : first + row.declared,
  }))

/** @param root the syntax of `code`, or of a function in it */
export function subExpressionsOf(code: AnyFunction, root: FunctionSyntax): SubExpressions {
  const rows: SubExpression[] = []
  const indexes = new Map<AnyNode, number>()
  /** The first row of each initialiser that has one. */
  const initialisers = new Map<AnyNode | undefined, number>()
  const declaredOf = (node: AnyNode) => initialisers.get(definitionIn(root, node))

  /** @returns the place of the expression's parts; `undefined` if it is not in the source */
  function add(node: AnyNode, kind: ExpressionKind, place: Place, more?: Partial<SubExpression>): Place | undefined {
    const quotation = quotationOf(code, node)
    if (!quotation) return undefined
    indexes.set(node, rows.length)
    return { parent: rows.push({ kind, ...quotation, ...place, ...more }) - 1, owner: place.owner }
  }

  function addFunction({ body }: FunctionSyntax, place: Place): void {
    if (body.type === 'BlockStatement') addStatement(body, place)
    else addExpression(body, { ...place, result: true })
  }

  function addStatement(node: AnyNode, place: Place): void {
    for (const child of childrenOf(node)) {
      const first = rows.length
      if (node.type === 'ReturnStatement') addExpression(child, { ...place, result: true })
      else if (node.type === 'IfStatement' && child === node.test) addExpression(child, { ...place, slot: 'condition' })
      else if (node.type === 'VariableDeclarator') {
        if (child === node.init) addExpression(child, place)
        if (rows.length > first) initialisers.set(child, first)
      } else if (/Statement$|^(Variable|SwitchCase|CatchClause)/.test(child.type)) addStatement(child, place)
      else addParts(child, place)
    }
  }

  function addExpression(node: AnyNode, place: Place): void {
    const kind = kindOfOperation(node)
    if (node.type === 'CallExpression') addCall(node, place)
    else if (node.type === 'ConditionalExpression') {
      const branches = [node.consequent, node.alternate]
      const inner = add(node, 'if', place, { isTrue: branches.map((each) => Object(each).value === true) })
      if (!inner) return
      addExpression(node.test, { ...inner, slot: 'condition' })
      for (const branch of branches) addExpression(branch, { ...inner, slot: 'branch' })
    } else if (kind) {
      const inner = add(node, kind, place, { isInequality: /^!=/.test(Object(node).operator) })
      if (inner) for (const operand of childrenOf(node)) addExpression(operand, inner)
    } else if (hasOwnValue(node) || (place.result && typeof Object(node).value === 'boolean')) {
      const inner = add(node, 'value', place, { declared: declaredOf(node) })
      if (inner) addParts(node, inner)
    } else addParts(node, place)
  }

  /** Adds the calls and operations in an expression, and the constant with which a path begins. */
  function addParts(node: AnyNode, place: Place): void {
    if (isLink(node)) addParts(childrenOf(node)[0], place)
    else if (/^(Call|Conditional)Expression$/.test(node.type) || kindOfOperation(node)) addExpression(node, place)
    else if (node.type === 'MemberExpression') {
      if (declaredOf(node.object) === undefined) addParts(node.object, place)
      else addExpression(node.object, place)
      addParts(node.property, place)
    } else if (!/Function|Class|Assignment|Update/.test(node.type))
      for (const child of childrenOf(node)) addParts(child, place)
  }

  function addCall(call: CallExpression, place: Place): void {
    const method = memberOf(call.callee)
    const isPlain = call.callee.type === 'Identifier' || call.callee.type === 'SequenceExpression'
    const callback = iterators.test(method) && call.arguments.length > 0 ? nameOf(call.arguments[0]) : ''
    const iteration = (/^(some|every|filter|find)/.exec(iterators.test(method) ? method : '')?.[0] ?? 'each') as 'each'
    const kind = isPlain ? 'call' : callback || call.arguments.some(isOrdinary) ? iteration : 'value'
    const inner = add(call, kind, place, callback ? { callback } : {})
    if (!inner) return
    addParts(call.callee, inner)
    for (const argument of call.arguments) {
      if (isOrdinary(argument)) {
        indexes.set(argument, inner.parent)
        addFunction(argument, { parent: inner.parent, owner: inner.parent })
      } else addParts(argument, inner)
    }
  }

  addFunction(root, { parent: -1, owner: -1 })
  return { rows, indexes }
}

const hasOwnValue = (node: AnyNode): boolean =>
  /^(Member|Chain|New)Expression$/.test(node.type) ||
  (node.type === 'Identifier' && !/^(undefined|NaN|Infinity)$/.test(node.name)) ||
  (node.type === 'TemplateLiteral' && node.expressions.length > 0)

function kindOfOperation(node: AnyNode): ExpressionKind | undefined {
  if (node.type === 'UnaryExpression') return node.operator === '!' ? 'not' : undefined
  if (node.type !== 'BinaryExpression' && node.type !== 'LogicalExpression') return undefined
  if (node.operator === '&&') return 'and'
  if (node.operator === '||') return 'or'
  return /^([=!]==?|[<>]=?|in|instanceof)$/.test(node.operator) ? 'compare' : 'value'
}

/** Copies a function so that the copy reports the values of its sub-expressions. See `twins.ts`. */
import ts from 'typescript'
import { shortened } from '../../../common/util/amounts.js'
import type { ExpressionKind, SubExpression } from '../../../engine/traces/index.js'
import { plainCode } from '../../language/plainCode.js'
import {
  assignedBy,
  boundNames,
  contains,
  hasModifier,
  isLiteralFunction,
  isWrapper,
  operatorOf,
} from '../../language/syntax.js'

export type LiteralFunction = ts.ArrowFunction | ts.FunctionExpression | ts.FunctionDeclaration

/** Source file of a function, and the context in which new syntax is made. */
export interface Source {
  /** Syntax tree before any change. */
  readonly file: ts.SourceFile
  /** Number of generated characters at the start of the first line. */
  readonly prefix: number
  readonly context: ts.TransformationContext
}

/** The call `__twin(named, rows, (__v) => copy)`. It returns `named`. */
export function twinCall(named: ts.Expression, literal: LiteralFunction, source: Source): ts.Expression {
  const { factory } = source.context
  const reporter = new Reporter(source)
  const copy = reporter.copy(literal)
  const report = factory.createParameterDeclaration(undefined, undefined, '__v')
  const make = factory.createArrowFunction(undefined, undefined, [report], undefined, undefined, copy)
  // Generated code has no source position.
  ts.setEmitFlags(make, silent())
  const rows = factory.createStringLiteral(JSON.stringify(reporter.rows))
  return factory.createCallExpression(factory.createIdentifier('__twin'), undefined, [named, rows, make])
}

/**
 * True if a copy of the function can run by itself: the function is no generator, is not asynchronous, and uses no
 * `this`, `super` or `arguments`.
 */
export function isOrdinary(literal: LiteralFunction): boolean {
  if (!literal.body || literal.asteriskToken) return false
  if (hasModifier(literal, ts.SyntaxKind.AsyncKeyword)) return false
  const isOwn = (node: ts.Node): boolean =>
    node.kind === ts.SyntaxKind.ThisKeyword ||
    node.kind === ts.SyntaxKind.SuperKeyword ||
    ts.isAwaitExpression(node) ||
    ts.isMetaProperty(node) ||
    (ts.isIdentifier(node) && node.text === 'arguments')
  return !contains(literal.body, isOwn)
}

const silent = (): ts.EmitFlags =>
  ts.EmitFlags.NoSourceMap | ts.EmitFlags.NoNestedSourceMaps | ts.EmitFlags.NoComments | ts.EmitFlags.NoNestedComments

const maxTextLength = 200

/** Where an expression sits in the table of sub-expressions (`rows`): its parent's row, and its role in the parent. */
interface Place {
  readonly parent: number
  readonly owner: number
  readonly slot?: SubExpression['slot']
  readonly result?: true
}

type Mutable<T> = { -readonly [K in keyof T]: T[K] }

class Reporter {
  readonly rows: Mutable<SubExpression>[] = []
  /**
   * Maps each constant that the function declares to the index of its initialiser among the recorded sub-expressions.
   */
  #names = new Map<string, number>()
  readonly #factory: ts.NodeFactory

  constructor(readonly source: Source) {
    this.#factory = source.context.factory
  }

  copy(literal: LiteralFunction): ts.Expression {
    return this.#function(literal, { parent: -1, owner: -1 })
  }

  /** Makes the instrumented copy of a function. Its return values are reported at `place`. */
  #function(literal: LiteralFunction, place: Place): ts.Expression {
    const outer = this.#names
    this.#names = new Map(outer)
    for (const { text } of literal.parameters.flatMap(({ name }) => boundNames(name))) this.#names.delete(text)
    const { body } = literal
    const copied = ts.isBlock(body!)
      ? this.#factory.updateBlock(
          body,
          body.statements.map((statement) => this.#statement(statement, place)),
        )
      : this.#expression(body as ts.Expression, { ...place, result: true })
    this.#names = outer
    return this.#factory.createArrowFunction(
      undefined,
      literal.typeParameters,
      literal.parameters,
      undefined,
      undefined,
      ts.isBlock(copied) || !ts.isObjectLiteralExpression(copied)
        ? copied
        : this.#factory.createParenthesizedExpression(copied),
    )
  }

  #statement(statement: ts.Statement, place: Place): ts.Statement {
    const visit = (node: ts.Node): ts.Node => {
      if (ts.isTypeNode(node) || ts.isFunctionDeclaration(node) || ts.isClassDeclaration(node)) return node
      if (ts.isReturnStatement(node)) {
        const { expression } = node
        return this.#factory.updateReturnStatement(
          node,
          expression && this.#expression(expression, { ...place, result: true }),
        )
      }
      if (ts.isVariableDeclaration(node)) return this.#declaration(node, place)
      if (ts.isIfStatement(node)) {
        const { expression, thenStatement, elseStatement } = node
        return this.#factory.updateIfStatement(
          node,
          this.#expression(expression, { ...place, slot: 'condition' }),
          visit(thenStatement) as ts.Statement,
          elseStatement && (visit(elseStatement) as ts.Statement),
        )
      }
      if (ts.isExpression(node)) return this.#within(node, place)
      return ts.visitEachChild(node, visit, this.source.context)
    }
    return visit(statement) as ts.Statement
  }

  #declaration(node: ts.VariableDeclaration, place: Place): ts.VariableDeclaration {
    const { name, initializer } = node
    if (!initializer) return node
    const count = this.rows.length
    const value = this.#expression(initializer, place)
    if (ts.isIdentifier(name)) {
      this.#names.delete(name.text)
      const isConstant = (ts.getCombinedNodeFlags(node) & ts.NodeFlags.BlockScoped) === ts.NodeFlags.Const
      if (isConstant && this.rows.length > count) this.#names.set(name.text, count)
    }
    return this.#factory.updateVariableDeclaration(node, name, undefined, undefined, value)
  }

  /** Copies an expression so that it reports its value. Literals report nothing. */
  #expression(node: ts.Expression, place: Place): ts.Expression {
    if (ts.isParenthesizedExpression(node)) {
      return this.#factory.updateParenthesizedExpression(node, this.#expression(node.expression, place))
    }
    if (isWrapper(node)) return this.#expression(node.expression, place)
    if (ts.isIdentifier(node)) {
      if (unnamed.has(node.text)) return node
      const declared = this.#names.get(node.text)
      const row = this.#row(node, 'value', place)
      if (declared !== undefined) this.rows[row].declared = declared
      return this.#reported(row, node)
    }
    if (isLiteralFunction(node)) return isOrdinary(node) ? twinCall(node, node, this.source) : node
    if (ts.isCallExpression(node)) return this.#call(node, place)
    if (ts.isBinaryExpression(node)) return this.#binary(node, place)
    if (ts.isPrefixUnaryExpression(node) && node.operator === ts.SyntaxKind.ExclamationToken) {
      const row = this.#row(node, 'not', place)
      const operand = this.#expression(node.operand, this.#part(place, row))
      return this.#reported(row, this.#factory.updatePrefixUnaryExpression(node, operand))
    }
    if (ts.isConditionalExpression(node)) return this.#conditional(node, place)
    if (isPath(node) || ts.isNewExpression(node) || ts.isTemplateExpression(node)) {
      const row = this.#row(node, 'value', place)
      return this.#reported(row, this.#within(node, this.#part(place, row)))
    }
    if (place.result && isTruth(node)) return this.#reported(this.#row(node, 'value', place), node)
    return this.#within(node, place)
  }

  /** Copies an expression that does not report its own value. Its parts may report theirs. */
  #within(node: ts.Expression, place: Place): ts.Expression {
    const { context } = this.source
    if (isPath(node)) return isOptional(node) ? this.#optional(node, place) : this.#path(node, place)
    if (isStructured(node)) return this.#expression(node, place)
    const visit = (child: ts.Node): ts.Node => {
      if (ts.isTypeNode(child)) return child
      if (ts.isPropertyAssignment(child)) {
        return this.#factory.updatePropertyAssignment(child, child.name, this.#within(child.initializer, place))
      }
      // Do not instrument functions, classes or identifiers. An identifier here may be a property name.
      if (ts.isIdentifier(child) || ts.isFunctionLike(child) || ts.isClassLike(child)) return child
      return ts.isExpression(child) ? this.#within(child, place) : ts.visitEachChild(child, visit, context)
    }
    return ts.isIdentifier(node) || ts.isFunctionLike(node) || ts.isClassLike(node) || assignedBy(node)
      ? node
      : ts.visitEachChild(node, visit, context)
  }

  /** Copies `a.b[c]`. Its first part may report a value. */
  #path(node: Path, place: Place): ts.Expression {
    const base = ts.skipPartiallyEmittedExpressions(node.expression)
    const isNamed = ts.isIdentifier(base) && this.#names.has(base.text)
    const start = isNamed ? this.#expression(base, place) : this.#within(node.expression, place)
    if (ts.isPropertyAccessExpression(node)) return this.#factory.updatePropertyAccessExpression(node, start, node.name)
    if (ts.isNonNullExpression(node)) return start
    return this.#factory.updateElementAccessExpression(node, start, this.#within(node.argumentExpression, place))
  }

  /** Copies `a?.b.c`, which must stay in one piece. Only its first part may report a value. */
  #optional(node: Path, place: Place): ts.Expression {
    const visit = (part: ts.Node): ts.Node => {
      if (part !== node && !(ts.isExpression(part) && isLink(part)))
        return ts.isExpression(part) ? this.#within(part, place) : part
      const link = part as Path | ts.CallExpression
      const start = visit(link.expression) as ts.Expression
      if (ts.isPropertyAccessChain(link)) {
        return this.#factory.updatePropertyAccessChain(link, start, link.questionDotToken, link.name)
      }
      if (ts.isElementAccessChain(link)) {
        return this.#factory.updateElementAccessChain(link, start, link.questionDotToken, link.argumentExpression)
      }
      if (ts.isCallChain(link)) {
        return this.#factory.updateCallChain(link, start, link.questionDotToken, undefined, link.arguments)
      }
      return ts.isNonNullExpression(link) ? start : link
    }
    return visit(node) as ts.Expression
  }

  #binary(node: ts.BinaryExpression, place: Place): ts.Expression {
    const { left, operatorToken, right } = node
    const kind = kindOfOperator(operatorOf(node))
    if (kind === undefined) return this.#within(node, place)
    const row = this.#row(node, kind, place)
    const part = this.#part(place, row)
    const parts = [this.#expression(left, part), operatorToken, this.#expression(right, part)] as const
    return this.#reported(row, this.#factory.updateBinaryExpression(node, ...parts))
  }

  #conditional(node: ts.ConditionalExpression, place: Place): ts.Expression {
    const row = this.#row(node, 'if', place)
    this.rows[row].isTrue = [node.whenTrue, node.whenFalse].map(({ kind }) => kind === ts.SyntaxKind.TrueKeyword)
    const part = this.#part(place, row)
    const copy = this.#factory.updateConditionalExpression(
      node,
      this.#expression(node.condition, { ...part, slot: 'condition' }),
      node.questionToken,
      this.#expression(node.whenTrue, { ...part, slot: 'branch' }),
      node.colonToken,
      this.#expression(node.whenFalse, { ...part, slot: 'branch' }),
    )
    return this.#reported(row, copy)
  }

  #call(node: ts.CallExpression, place: Place): ts.Expression {
    const { expression: callee, arguments: given } = node
    if (ts.isCallChain(node) || callee.kind === ts.SyntaxKind.SuperKeyword) {
      const row = this.#row(node, 'value', place)
      return this.#reported(row, this.#optional(node as never, this.#part(place, row)))
    }
    if (ts.isIdentifier(callee)) {
      const row = this.#row(node, 'call', place)
      const part = this.#part(place, row)
      const all = [callee, ...given.map((each) => this.#given(each, row, part))]
      return this.#method('c', [this.#factory.createNumericLiteral(row), ...all])
    }
    const named = ts.isPropertyAccessExpression(callee) ? quantifiers.get(callee.name.text) : undefined
    const isCalling = given.some((each) => isLiteralFunction(each) || (named !== undefined && ts.isIdentifier(each)))
    const kind = isCalling ? (named ?? 'each') : 'value'
    const row = this.#row(node, kind, place)
    const part = this.#part(place, row)
    const called = this.#within(callee, part)
    const all = given.map((each) => this.#given(each, row, part, named !== undefined))
    return this.#reported(row, this.#factory.updateCallExpression(node, called, undefined, all))
  }

  /**
   * Copies an argument of a call. A function among the arguments probably receives elements of a list.
   * @param alsoNamed true to treat a function that is passed by name as such a callback, too
   */
  #given(argument: ts.Expression, row: number, part: Place, alsoNamed = false): ts.Expression {
    const number = this.#factory.createNumericLiteral(row)
    if (isLiteralFunction(argument) && isOrdinary(argument)) {
      return this.#method('e', [number, this.#function(argument, { parent: row, owner: row })])
    }
    if (!alsoNamed || !ts.isIdentifier(argument)) return this.#within(argument, part)
    this.rows[row].callback ??= argument.text
    return this.#method('n', [number, argument])
  }

  #part = ({ owner }: Place, parent: number): Place => ({ parent, owner })

  #row(node: ts.Node, kind: ExpressionKind, { parent, owner, slot, result }: Place): number {
    const { file, prefix } = this.source
    const start = node.getStart(file)
    const place = (position: number) => {
      const { line, character } = file.getLineAndCharacterOfPosition(position)
      return [line, line === 0 ? character - prefix : character] as const
    }
    const written = file.text.slice(start, node.end)
    const text = inOneLine(/\/[/*]/.test(written) ? plainCode(written).text : written)
    return (
      this.rows.push({
        kind,
        text: shortened(text, maxTextLength),
        at: [...place(start), ...place(node.end)],
        parent,
        owner,
        ...(slot && { slot }),
        ...(result && { result }),
      }) - 1
    )
  }

  /** Wraps an expression in a call that records its value as the sub-expression at index `row`. */
  #reported(row: number, value: ts.Expression): ts.Expression {
    return this.#method('v', [this.#factory.createNumericLiteral(row), value])
  }

  #method(name: string, given: readonly ts.Expression[]): ts.Expression {
    const method = this.#factory.createPropertyAccessExpression(this.#factory.createIdentifier('__v'), name)
    return this.#factory.createCallExpression(method, undefined, given)
  }
}

/** Names of constants, whose values need no report. */
const unnamed = new Set(['undefined', 'NaN', 'Infinity'])

/** Array methods that take a callback, each with the kind of sub-expression that it is recorded as. */
const quantifiers = new Map<string, ExpressionKind>([
  ['some', 'some'],
  ['every', 'every'],
  ...(['find', 'findLast', 'findIndex', 'findLastIndex'] as const).map((name) => [name, 'find'] as const),
  ['filter', 'filter'],
  ...(['map', 'flatMap', 'forEach', 'reduce', 'reduceRight', 'toSorted', 'sort'] as const).map(
    (name) => [name, 'each'] as const,
  ),
])

type Path = ts.PropertyAccessExpression | ts.ElementAccessExpression | ts.NonNullExpression

const isPath = (node: ts.Node): node is Path =>
  ts.isPropertyAccessExpression(node) || ts.isElementAccessExpression(node) || ts.isNonNullExpression(node)

const isLink = (node: ts.Expression): boolean => isPath(node) || ts.isCallChain(node)

/** True if the expression is a part of a chain with `?.`. */
const isOptional = (node: ts.Node): boolean => (node.flags & ts.NodeFlags.OptionalChain) !== 0

const isStructured = (node: ts.Node): boolean =>
  ts.isCallExpression(node) ||
  ts.isConditionalExpression(node) ||
  ts.isParenthesizedExpression(node) ||
  (ts.isBinaryExpression(node) && kindOfOperator(operatorOf(node)) !== undefined) ||
  (ts.isPrefixUnaryExpression(node) && node.operator === ts.SyntaxKind.ExclamationToken)

const isTruth = (node: ts.Node): boolean =>
  node.kind === ts.SyntaxKind.TrueKeyword || node.kind === ts.SyntaxKind.FalseKeyword

function kindOfOperator(operator: string): ExpressionKind | undefined {
  if (operator === '&&') return 'and'
  if (operator === '||') return 'or'
  if (['===', '!==', '==', '!=', '<', '<=', '>', '>=', 'in', 'instanceof'].includes(operator)) return 'compare'
  return ['??', '+', '-', '*', '/', '%', '**'].includes(operator) ? 'value' : undefined
}

/** Source text without line breaks, as one writes it in one line: `f(a, b)`, not `f( a, b, )`. */
const inOneLine = (text: string): string =>
  text
    .replace(/([([])\s*\n\s*/g, '$1')
    .replace(/,?\s*\n\s*([)\]])/g, '$1')
    .replace(/\s+/g, ' ')

/** Reads the code of a project without running it: objects, lists, strings, and everything that an expression uses. */
import ts from 'typescript'
import { Follower, type Value } from '../../../runtime/language/machines/reading/follow.js'
import { Sources } from '../../../runtime/language/machines/reading/sources.js'
import { isIdentifier, isReference, operatorOf, plainName, valueNode } from '../../../runtime/language/syntax.js'

export type Literal = string | number | boolean

/** Functions that make actor logic. Their code belongs to that actor, not to the machine that starts it. */
const makesLogic = /^(from(Promise|Callback|Observable|EventObservable|Transition)|createMachine)$/

const maxTerms = 6

export class Code {
  readonly follower: Follower

  /** @param imported finds the syntax tree of an imported file. Default: imports are not followed. */
  constructor(
    file: ts.SourceFile,
    imported?: (specifier: string, importer: ts.SourceFile) => ts.SourceFile | undefined,
  ) {
    const trees = new Map<string, ts.SourceFile>()
    const sourceOf = (tree: ts.SourceFile) => {
      trees.set(tree.fileName, tree)
      return { id: tree.fileName, text: tree.text }
    }
    const sources = new Sources([sourceOf(file)], { parse: ({ id }) => trees.get(id)! }, (specifier, importer) => {
      const tree = imported?.(specifier, trees.get(importer)!)
      return tree && sourceOf(tree)
    })
    this.follower = new Follower(sources)
  }

  /** Name of the function or method that a call calls. For a renamed import, the name that its package gives it. */
  callee(value: Value): string | undefined {
    const { node } = value
    if (!ts.isCallExpression(node)) return undefined
    const written = ts.isIdentifier(node.expression) ? node.expression.text : this.follower.method(value)?.name
    return this.follower.packageFunction(value)?.name ?? written
  }

  literal(value: Value | undefined): Literal | undefined {
    const node = value && this.follower.follow(value).node
    if (!node) return undefined
    if (ts.isStringLiteralLike(node)) return node.text
    if (ts.isNumericLiteral(node)) return Number(node.text)
    if (
      ts.isPrefixUnaryExpression(node) &&
      node.operator === ts.SyntaxKind.MinusToken &&
      ts.isNumericLiteral(node.operand)
    )
      return -Number(node.operand.text)
    return node.kind === ts.SyntaxKind.TrueKeyword ? true : node.kind === ts.SyntaxKind.FalseKeyword ? false : undefined
  }

  /** The value of a constant such as `5 * 1000`; `NaN` for anything else. */
  number(value: Value | undefined, depth = 0): number {
    const at = value && this.follower.follow(value)
    if (!at || depth > maxTerms) return Number.NaN
    const { node } = at
    if (!ts.isBinaryExpression(node)) return ts.isNumericLiteral(node) ? Number(node.text) : Number.NaN
    const [left, right] = [node.left, node.right].map((side) => this.number({ ...at, node: side }, depth + 1))
    return (
      { '+': left + right, '-': left - right, '*': left * right, '/': left / right }[operatorOf(node)] ?? Number.NaN
    )
  }

  text(value: Value | undefined): string | undefined {
    const literal = this.literal(value)
    return typeof literal === 'string' ? literal : undefined
  }

  /**
   * The keys of an object and their values.
   * @param unread called for each part that only running the code would show
   */
  entries(value: Value | undefined, unread?: () => void): Map<string, Value> {
    const found = new Map<string, Value>()
    for (const { node, frame } of value ? this.follower.alternatives(value) : []) {
      if (!ts.isObjectLiteralExpression(node)) unread?.()
      else
        for (const property of node.properties) {
          if (ts.isSpreadAssignment(property)) {
            for (const entry of this.entries({ node: property.expression, frame }, unread)) found.set(...entry)
            continue
          }
          const { name } = property
          const key = ts.isComputedPropertyName(name) ? this.text({ node: name.expression, frame }) : plainName(name)
          if (key === undefined) unread?.()
          else found.set(key, { node: valueNode(property), frame })
        }
    }
    return found
  }

  field(value: Value | undefined, key: string): Value | undefined {
    return this.entries(value).get(key)
  }

  /** The elements of an array literal. Any other value counts as a one-element list, as in XState's configuration. */
  items(value: Value | undefined): Value[] {
    if (!value) return []
    const { node, frame } = this.follower.follow(value)
    if (!ts.isArrayLiteralExpression(node)) return [value]
    return node.elements.flatMap((item) =>
      ts.isSpreadElement(item) ? this.items({ node: item.expression, frame }) : [{ node: item, frame }],
    )
  }

  /** All syntax in the values, and in the functions and constants that they use. Other actors' code is left out. */
  reached(values: readonly (Value | undefined)[]): Value[] {
    const found = new Map<ts.Node, Value>()
    const waiting = values.flatMap((value) => value ?? []).reverse()
    for (let value = waiting.pop(); value; value = waiting.pop()) {
      const { node, frame } = value
      if (found.has(node) || ts.isTypeNode(node) || makesLogic.test(this.callee(value) ?? '')) continue
      found.set(node, value)
      const isUse = ts.isIdentifier(node) ? isReference(node) : ts.isPropertyAccessExpression(node)
      const meant = isUse ? this.follower.follow(value) : value
      const inside: Value[] = meant.node === node ? [] : [meant]
      // In `helpers.one`, only the member `one` is used, not all of `helpers`.
      if (meant.node === node || !ts.isFunctionLike(meant.node))
        ts.forEachChild(node, (child) => void inside.push({ node: child, frame }))
      waiting.push(...inside.reverse())
    }
    return [...found.values()]
  }
}

/** True for a property of an object literal that has this key. */
export const isKey = (node: ts.Node | undefined, key: string): boolean =>
  !!node && ts.isPropertyAssignment(node) && plainName(node.name) === key

/** A value as source text. */
export const written = (value: Literal): string =>
  typeof value === 'string'
    ? `'${JSON.stringify(value).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`
    : String(value)

/** A key of an object as source text. */
export const writtenKey = (key: string): string => (isIdentifier(key) ? key : written(key))

/** An object as source text, from the source texts of its values. */
export const writtenObject = (fields: readonly (readonly [string, string])[]): string =>
  fields.length === 0 ? '{}' : `{ ${fields.map(([key, value]) => `${writtenKey(key)}: ${value}`).join(', ')} }`

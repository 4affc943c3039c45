/**
 * Data-flow analysis of the user's code. Values that are assigned, passed or compared to each other are unified into
 * one `Shape`, as in Steensgaard's pointer analysis. Equal names alone unify nothing.
 */
import ts from 'typescript'
import { calledName, plainName, returnsOf, valueNode } from '../../syntax.js'
import type { Follower } from '../reading/follow.js'
import { Shape } from './shape.js'

/** Methods whose result has elements of their receiver, or is a part of it. */
const selects =
  /^(?:filter|find(?:Last)?|slice|concat|at|(?:toS|s)ort(?:ed)?|toReversed|reverse|flat|pop|shift|values|get)$/
/** Methods whose first argument is an element of their receiver. */
const takesElement = /^(?:includes|indexOf|has|add|delete|push|unshift|concat)$/
/** Methods whose callback gets an element of their receiver. */
const iterates = /^(?:every|some|filter|(?:flatM|m)ap|find\w*|forEach|(?:toS|s)ort(?:ed)?)$/

export class Flow {
  readonly #shapes = new Map<ts.Node, Shape>()
  /** Pairs of an argument and its parameter in calls of the user's functions, which `finish` unifies. */
  #passed: (readonly [Shape, Shape])[] = []

  constructor(readonly follower: Follower) {}

  /** The data-flow class ({@link Shape}) of an expression, a type, a pattern or a declaration. */
  of(node: ts.Node | undefined): Shape {
    if (!node) return new Shape()
    const known = this.#shapes.get(node)
    if (known) return known
    // Register a placeholder first, because a definition may refer to itself.
    const early = new Shape()
    this.#shapes.set(node, early)
    const [shape = early, ...others] = this.#sourcesOf(node)
    if (!early.isBlank) shape.join(early)
    this.#shapes.set(node, shape.join(...others))
    return shape
  }

  /** The data-flow class of the object in which a word is a key or a member; `undefined` if it is neither. */
  ownerOf(word: ts.Node): Shape | undefined {
    const { parent } = word
    if (ts.isPropertyAccessExpression(parent)) return parent.name === word ? this.of(parent.expression) : undefined
    if (ts.isBindingElement(parent)) {
      const isKey = ts.isObjectBindingPattern(parent.parent) && !parent.dotDotDotToken
      return isKey && (parent.propertyName ?? parent.name) === word ? this.of(parent.parent) : undefined
    }
    const isEntry = ts.isObjectLiteralElement(parent) || ts.isPropertySignature(parent)
    return isEntry && parent.name === word ? this.of(parent.parent) : undefined
  }

  /** If `callback` is a function, unifies its parameters with the given data-flow classes. */
  give(callback: ts.Node | undefined, ...parameters: readonly Shape[]): void {
    for (const { node } of callback ? this.follower.alternatives({ node: callback }) : []) {
      if (ts.isFunctionLike(node))
        for (const [at, shape] of parameters.entries()) this.of(node.parameters[at]).join(shape)
    }
  }

  /** Unifies the values that flow together in one syntax node. */
  read(node: ts.Node): void {
    if (ts.isCallExpression(node)) this.#readCall(node)
    else if (ts.isBinaryExpression(node) && /^(?:[=!]==?|(?:\?\?)?=)$/.test(node.operatorToken.getText()))
      this.of(node.left).join(this.of(node.right))
    else if (ts.isCaseClause(node)) this.of(node.parent.parent.expression).join(this.of(node.expression))
    else if (ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.InKeyword)
      this.of(node.right).keys.join(this.of(node.left))
    else if (isDeclaration(node) || ts.isObjectLiteralExpression(node) || ts.isElementAccessExpression(node))
      this.of(node)
    else if (ts.isAsExpression(node) || ts.isSatisfiesExpression(node)) this.of(node)
  }

  /** Unifies arguments with parameters. An unused parameter is skipped, because it may receive unrelated values. */
  finish(): void {
    for (let left = Infinity; this.#passed.length < left;) {
      left = this.#passed.length
      this.#passed = this.#passed.filter(([given, parameter]) => parameter.isBlank || !parameter.join(given))
    }
  }

  #readCall(call: ts.CallExpression): void {
    const { expression, arguments: given } = call
    const called = this.follower.calledFunction({ node: call })?.node
    if (called && ts.isFunctionLike(called)) {
      this.#passed.push(...called.parameters.map((each, at) => [this.of(given[at]), this.of(each)] as const))
    } else if (ts.isPropertyAccessExpression(expression)) {
      const [name, receiver] = [expression.name.text, this.of(expression.expression)]
      if (takesElement.test(name)) receiver.join(this.of(given[0]))
      else if (name === 'get' || name === 'set') receiver.keys.join(this.of(given[0]))
      else if (name === 'reduce') this.give(given[0], new Shape(), receiver)
      else if (iterates.test(name)) this.give(given[0], ...(/ort/.test(name) ? [receiver, receiver] : [receiver]))
    }
  }

  #sourcesOf(node: ts.Node): Shape[] {
    const all = (...nodes: readonly (ts.Node | undefined)[]) => nodes.flatMap((each) => (each ? [this.of(each)] : []))
    if (ts.isIdentifier(node)) return all(this.#declarationOf(node))
    if (isDeclaration(node)) {
      const pattern = ts.isIdentifier(node.name) ? undefined : node.name
      if (ts.isBindingElement(node)) return [this.#partOf(node), ...all(pattern, node.initializer)]
      const loop = node.parent.parent
      const list = ts.isVariableDeclaration(node) && ts.isForOfStatement(loop) ? loop.expression : undefined
      return all(pattern, node.type && !isPrimitive(node.type) ? node.type : undefined, node.initializer, list)
    }
    if (ts.isPropertyAccessExpression(node)) return [this.of(node.expression).member(node.name.text)]
    if (ts.isElementAccessExpression(node)) {
      const [whole, key] = [this.of(node.expression), node.argumentExpression]
      whole.keys.join(this.of(key))
      return [ts.isStringLiteralLike(key) ? whole.member(key.text) : whole]
    }
    if (ts.isObjectLiteralExpression(node)) return [this.#objectOf(node.properties)]
    if (ts.isTypeLiteralNode(node) || ts.isInterfaceDeclaration(node)) return [this.#objectOf(node.members)]
    if (ts.isArrayLiteralExpression(node)) return all(...node.elements)
    if (ts.isConditionalExpression(node)) return all(node.whenTrue, node.whenFalse)
    if (ts.isBinaryExpression(node)) {
      const operator = node.operatorToken.getText()
      return operator === '+' ? all(node.left) : /^(?:\?\?|\|\|)$/.test(operator) ? all(node.left, node.right) : []
    }
    if (ts.isFunctionLike(node)) return all(...returnsOf(node), node.type)
    if (ts.isCallExpression(node) || ts.isNewExpression(node)) return all(...resultOf(node))
    if (ts.isAsExpression(node) || ts.isSatisfiesExpression(node)) return all(node.expression, node.type)
    if (ts.isParenthesizedExpression(node) || ts.isNonNullExpression(node)) return all(node.expression)
    if (ts.isAwaitExpression(node) || ts.isSpreadElement(node)) return all(node.expression)
    if (ts.isUnionTypeNode(node) || ts.isIntersectionTypeNode(node)) return all(...node.types)
    if (ts.isArrayTypeNode(node)) return all(node.elementType)
    if (ts.isLiteralTypeNode(node)) return all(node.literal)
    if (ts.isTypeOperatorNode(node) || ts.isParenthesizedTypeNode(node) || ts.isTypeAliasDeclaration(node))
      return all(node.type)
    return ts.isTypeReferenceNode(node) ? this.#typeOf(node) : []
  }

  #typeOf({ typeName, typeArguments: [first, second] = ts.factory.createNodeArray() }: ts.TypeReferenceNode): Shape[] {
    const name = typeName.getText()
    if (/^(?:Record|(?:Readonly)?Map)$/.test(name)) return [new Shape({}, this.of(first)).join(this.of(second))]
    if (/^(?:Readonly|Partial|(?:Readonly)?(?:Array|Set))$/.test(name)) return [this.of(first)]
    const declared = ts.isIdentifier(typeName) && !first ? this.#declarationOf(typeName) : undefined
    // Sharing an alias of `string` does not relate two values.
    return !declared || (ts.isTypeAliasDeclaration(declared) && isPrimitive(declared.type)) ? [] : [this.of(declared)]
  }

  #objectOf(entries: readonly (ts.ObjectLiteralElementLike | ts.TypeElement)[]): Shape {
    const shape = new Shape()
    for (const entry of entries) {
      if (ts.isSpreadAssignment(entry)) shape.join(this.of(entry.expression))
      else if (ts.isIndexSignatureDeclaration(entry)) shape.keys.join(this.of(entry.parameters[0]?.type))
      else if (entry.name && ts.isComputedPropertyName(entry.name)) shape.keys.join(this.of(entry.name.expression))
      else if (entry.name) {
        const value = ts.isPropertySignature(entry) ? entry.type : valueNode(entry as ts.ObjectLiteralElementLike)
        shape.member(plainName(entry.name) ?? '').join(this.of(value))
      }
    }
    return shape
  }

  #partOf({ parent, dotDotDotToken, propertyName, name }: ts.BindingElement): Shape {
    const key = ts.isObjectBindingPattern(parent) && !dotDotDotToken ? (propertyName ?? name) : undefined
    return key ? this.of(parent).member(plainName(key as ts.PropertyName) ?? '') : this.of(parent)
  }

  #declarationOf(name: ts.Identifier): ts.Node | undefined {
    const declaration = this.follower.sources.declarationOf(name)
    return declaration && ('node' in declaration ? declaration.node : declaration.name.parent)
  }
}

/** The expressions that are in the same data-flow class as a call's result. */
function resultOf(call: ts.CallExpression | ts.NewExpression): readonly ts.Node[] {
  const { expression, arguments: given = [] } = call
  if (/^(?:choose|oneOf|Set|Array\.from|Object\.freeze|structuredClone)$/.test(expression.getText()))
    return given.slice(-1)
  if (!ts.isCallExpression(call) || !ts.isPropertyAccessExpression(expression)) return [expression]
  const name = calledName(call)
  return name === 'map' || name === 'flatMap' ? given : [selects.test(name) ? expression.expression : expression]
}

const isDeclaration = (node: ts.Node): node is ts.VariableDeclaration | ts.ParameterDeclaration | ts.BindingElement =>
  ts.isVariableDeclaration(node) || ts.isParameter(node) || ts.isBindingElement(node)

const isPrimitive = (type: ts.TypeNode): boolean =>
  ts.isArrayTypeNode(type) ? isPrimitive(type.elementType) : ts.isToken(type)

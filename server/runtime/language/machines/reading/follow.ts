/**
 * Follows an expression to the place where its value is written: through names, imports, parts of objects and calls.
 */
import ts from 'typescript'
import { isWrapper, operatorOf, plainName, returnsOf, valueNode, withoutParentheses } from '../../syntax.js'
import type { Meaning, Sources } from './sources.js'

/** An expression, with the call frame in which it is evaluated. */
export interface Value {
  readonly node: ts.Node
  readonly frame?: Frame
  /** Reason why the value cannot be followed further, if the expression does not show it. */
  readonly why?: string
}

/** A call of a user function, with the values of its parameters. */
export interface Frame {
  readonly of: ts.SignatureDeclaration
  readonly call: ts.CallExpression
  readonly args: readonly Value[]
  /** Frame of the scope in which the function is defined: its closure. */
  readonly outer: Frame | undefined
  /** Frame of the call site. */
  readonly caller: Frame | undefined
}

/** A called function of a package, such as `setup` of `xstate`. `module` is `undefined` for an undeclared name. */
export interface PackageFunction {
  readonly name: string
  readonly module: string | undefined
}

/** Limits on the length of a chain of names, and on the nesting depth of look-ups. */
const longestChain = 60
const maxDepth = 40

export class Follower {
  /** The user's functions whose calls were followed. */
  readonly called = new Set<ts.Node>()
  readonly #known = new Map<ts.Node, Value>()
  #depth = 0

  constructor(readonly sources: Sources) {}

  /** Resolves a value to its defining expression: an object, a string, a function, a call into a package, ... */
  follow(value: Value): Value {
    const known = value.frame ? undefined : this.#known.get(value.node)
    if (known) return known
    if (this.#depth >= maxDepth) return { ...value, why: 'its definition is circular' }
    this.#depth++
    const found = this.#walk(value)
    this.#depth--
    // A deeply nested look-up may have been cut off by the limit, so its result is not cached.
    if (!value.frame && this.#depth < maxDepth / 2) this.#known.set(value.node, found)
    return found
  }

  #walk(value: Value): Value {
    let at = value
    for (let steps = 0; steps < longestChain; steps++) {
      const next = this.#step(at)
      if (!next) return at
      at = next
    }
    return { ...at, why: 'its definition is circular' }
  }

  /** All values that an expression may have: both branches of `a ? b : c`, every `return` of a function. */
  alternatives(value: Value, depth = 0): Value[] {
    const at = this.follow(value)
    const { node, frame } = at
    if (depth > 10) return [at]
    const each = (nodes: readonly ts.Node[], inside = frame) =>
      nodes.flatMap((next) => this.alternatives({ node: next, frame: inside }, depth + 1))
    if (ts.isConditionalExpression(node)) return each([node.whenTrue, node.whenFalse])
    if (ts.isBinaryExpression(node) && ['??', '||'].includes(operatorOf(node))) return each([node.left, node.right])
    if (ts.isCallExpression(node)) {
      const called = this.#called(node, frame)
      const returned = called ? returnsOf(called.of) : []
      if (returned.length > 0) return each(returned, called)
    }
    return [at]
  }

  /** All values that a function may return. */
  results({ node, frame }: Value): Value[] {
    return ts.isFunctionLike(node) ? returnsOf(node).flatMap((next) => this.alternatives({ node: next, frame })) : []
  }

  /** The callee of a call with its arguments bound, if it is one of the user's functions; otherwise `undefined`. */
  calledFunction({ node, frame }: Value): Value | undefined {
    const called = ts.isCallExpression(node) ? this.#called(node, frame) : undefined
    return called && { node: called.of, frame: called }
  }

  /** The callee of a call, if it names a function of a package; otherwise `undefined`. */
  packageFunction({ node }: Value): PackageFunction | undefined {
    if (!ts.isCallExpression(node)) return undefined
    const { expression } = node
    if (ts.isIdentifier(expression)) return functionOf(this.sources.meaningOf(expression), expression.text)
    if (ts.isPropertyAccessExpression(expression) && ts.isIdentifier(expression.expression)) {
      const meaning = this.sources.meaningOf(expression.expression)
      if (meaning.kind === 'package' && meaning.name === '*') {
        return { module: meaning.module, name: expression.name.text }
      }
    }
    return undefined
  }

  /** Name and receiver of a method call `receiver.name(...)`. */
  method({ node, frame }: Value): { readonly name: string; readonly receiver: Value } | undefined {
    if (!ts.isCallExpression(node)) return undefined
    const expression = withoutParentheses(node.expression)
    if (!ts.isPropertyAccessExpression(expression)) return undefined
    return { name: expression.name.text, receiver: { node: expression.expression, frame } }
  }

  /** An element of a list, or the value of a key of an object. */
  part(value: Value | undefined, key: string | number): Value | undefined {
    if (!value) return undefined
    const { node, frame } = this.follow(value)
    if (ts.isArrayLiteralExpression(node)) {
      const element = node.elements[Number(key)]
      const plain = node.elements.every((each) => !ts.isSpreadElement(each))
      return element && plain ? { node: element, frame } : undefined
    }
    if (!ts.isObjectLiteralExpression(node)) return undefined
    for (const property of node.properties.toReversed()) {
      if (ts.isSpreadAssignment(property)) {
        const found = this.part({ node: property.expression, frame }, key)
        if (found) return found
        // Give up at a spread that cannot be resolved, because it may contain the key.
        if (!ts.isObjectLiteralExpression(this.follow({ node: property.expression, frame }).node)) return undefined
      } else if (property.name && plainName(property.name) === String(key)) {
        return { node: valueNode(property), frame }
      }
    }
    return undefined
  }

  #step({ node, frame }: Value): Value | undefined {
    if (isWrapper(node)) return { node: node.expression, frame }
    if (ts.isIdentifier(node)) return this.#meant(this.sources.meaningOf(node), frame, node)
    if (ts.isPropertyAccessExpression(node)) return this.#member(node.expression, node.name.text, frame)
    if (ts.isElementAccessExpression(node)) {
      const key = this.follow({ node: node.argumentExpression, frame }).node
      const plain = ts.isStringLiteralLike(key) || ts.isNumericLiteral(key)
      return plain ? this.#member(node.expression, key.text, frame) : undefined
    }
    if (ts.isCallExpression(node)) return this.#result(node, frame)
    return undefined
  }

  #meant(meaning: Meaning, frame: Frame | undefined, use: ts.Node): Value | undefined {
    if (meaning.kind !== 'declared') return undefined
    const { declaration } = meaning
    switch (declaration.kind) {
      case 'variable':
        return this.#along({ node: declaration.from, frame: frameFor(declaration.from, frame) }, declaration.path)
      case 'function':
        return { node: declaration.node, frame: frameFor(declaration.node, frame) }
      case 'parameter': {
        const inside = frameOf(frame, declaration.of)
        const argument = inside?.args[declaration.index]
        const { initializer } = declaration.of.parameters[declaration.index]
        if (inside && !argument) return initializer && { node: initializer, frame: inside }
        return argument && argument.node !== use ? this.#along(argument, declaration.path) : undefined
      }
      default:
        return undefined
    }
  }

  #along(value: Value, path: readonly (string | number)[]): Value | undefined {
    return path.reduce<Value | undefined>((at, key) => this.part(at, key), value)
  }

  #member(of: ts.Expression, name: string, frame: Frame | undefined): Value | undefined {
    const declaration = this.sources.declarationOf(of)
    if (declaration?.kind === 'enum') {
      const member = declaration.node.members.find((each) => plainName(each.name) === name)
      return member?.initializer && { node: member.initializer, frame }
    }
    if (declaration?.kind === 'import') return this.#meant(this.sources.memberOf(declaration, name), frame, of)
    return this.part({ node: of, frame }, name)
  }

  /** Value of a call: the expression that its function returns, if there is only one. */
  #result(node: ts.CallExpression, frame: Frame | undefined): Value | undefined {
    const method = this.method({ node, frame })
    const [first] = node.arguments
    if (first && method && isIdentity(method.name, method.receiver.node)) return { node: first, frame }
    if (first && this.packageFunction({ node, frame })?.name === 'withoutEffects') {
      const results = this.results(this.follow({ node: first, frame }))
      return results.length === 1 ? results[0] : undefined
    }
    const called = this.#called(node, frame)
    if (!called) return undefined
    const [only, ...more] = returnsOf(called.of)
    return only && more.length === 0 ? { node: only, frame: called } : undefined
  }

  #called(node: ts.CallExpression, frame: Frame | undefined): Frame | undefined {
    const callee = this.follow({ node: node.expression, frame })
    if (!ts.isFunctionLike(callee.node) || callee.node === node.parent) return undefined
    let depth = 0
    for (let at = frame; at; at = at.caller) if (at.of === callee.node || ++depth > 20) return undefined
    const spread = node.arguments.findIndex(ts.isSpreadElement)
    const plain = spread < 0 ? node.arguments : node.arguments.slice(0, spread)
    const args = plain.map((argument) => ({ node: argument, frame }))
    this.called.add(callee.node)
    return { of: callee.node, call: node, args, outer: callee.frame, caller: frame }
  }
}

/** True for calls that return their argument: `setup(...).createStateConfig(x)`, `Object.freeze(x)`. */
function isIdentity(method: string, receiver: ts.Node): boolean {
  if (method === 'createStateConfig' || method === 'createAction') return true
  return method === 'freeze' && ts.isIdentifier(receiver) && receiver.text === 'Object'
}

function functionOf(meaning: Meaning, written: string): PackageFunction | undefined {
  if (meaning.kind === 'package') return { module: meaning.module, name: meaning.name }
  return meaning.kind === 'unknown' ? { module: undefined, name: written } : undefined
}

/** Finds the frame of the function `of`, searching from `frame` outwards through the enclosing scopes. */
function frameOf(frame: Frame | undefined, of: ts.Node): Frame | undefined {
  for (let at = frame; at; at = at.outer) if (at.of === of) return at
  return undefined
}

/** Innermost frame whose function contains a declaration. */
function frameFor(declared: ts.Node, frame: Frame | undefined): Frame | undefined {
  for (let at = frame; at; at = at.outer) {
    const { of } = at
    if (of.getSourceFile() === declared.getSourceFile() && of.pos <= declared.pos && declared.end <= of.end) return at
  }
  return undefined
}

/** An argument of a call; `undefined` if there is none at the index, or if the value is no call. */
export function argumentOf({ node, frame }: Value, index: number): Value | undefined {
  const found = ts.isCallExpression(node) ? node.arguments[index] : undefined
  return found && { node: found, frame }
}

/** Follows a value through variables and calls, to learn what the code expects of it where its type does not say. */
import ts from 'typescript'
import { getOrMake } from '../../../../common/util/collections.js'
import { isWrapper, operatorOf } from '../../../../runtime/language/syntax.js'
import { isUnknown } from '../../reading/samples.js'
import type { Scalar } from '../draft.js'
import type { Reach } from './reach.js'

export class Use {
  readonly fields = new Map<string, Use>()
  /** The results of calls such as `get('id')`, by that key. */
  readonly keyed = new Map<string, Use>()
  readonly literals: Scalar[] = []
  readonly as = new Set<'awaited' | 'constructor' | 'wrapper' | 'number' | 'date' | 'value'>()
  /** From a cast, a schema that validates it, or a parameter that it is passed to. */
  type?: ts.Type | undefined
  /** Of the first variable that holds it. */
  name?: string
  result?: Use
  item?: Use
  /** What `JSON.parse` makes of it. */
  parsed?: Use

  field = (name: string): Use => getOrMake(this.fields, name, () => new Use())
}

/** The place of a value. */
export interface Wanted {
  readonly name: string
  readonly use: Use
  readonly depth?: number
  /** The text of its declaration, which may be a schema such as `z.string().email()`. */
  readonly rule?: string
  readonly isOptional?: boolean
  /** Is it a part of a URL or a header? */
  readonly isText?: boolean
}

const validating = /(^|\.)(safeP|p)arse(Async)?$|\.validate(Async|Sync)?$/
const passing = /^(Object\.fromEntries|String|URL)$/
const iterating = /^(map|forEach|filter|reduce|some|every|find|flatMap)$/

export class Uses {
  /** A node is followed only once for each value, and then only for a few values, because recursion makes new ones. */
  readonly #seen = new Map<ts.Node, Set<Use>>()

  constructor(readonly reach: Reach) {}

  /** @param declaration of a parameter, a variable, a part of a pattern, or an import */
  ofDeclared(declaration: ts.Node, use = new Use()): Use {
    const { name } = declaration as ts.NamedDeclaration
    if (name && ts.isObjectBindingPattern(name))
      for (const each of name.elements) {
        const key = (each.propertyName ?? each.name).getText().replace(/['"]/g, '')
        this.ofDeclared(each, each.dotDotDotToken ? use : use.field(key))
      }
    else if (name && ts.isArrayBindingPattern(name))
      for (const each of name.elements) this.ofDeclared(each, (use.item ??= new Use()))
    else
      for (const each of this.reach.referencesTo(declaration)) {
        const isMember = ts.isPropertyAccessExpression(each.parent) && each.parent.name === each
        if (each !== name) this.of(isMember ? each.parent : each, use)
      }
    return use
  }

  of(node: ts.Node, use = new Use()): Use {
    const seen = getOrMake(this.#seen, node, () => new Set())
    if (seen.has(use) || seen.size > 8) return use
    seen.add(use)
    const { parent } = node
    use.literals.push(...this.reach.comparedWith(node))
    if (ts.isAwaitExpression(parent)) use.as.add('awaited')
    if (ts.isAsExpression(parent)) this.#noteType(use, parent.type)
    if (isWrapper(parent) || ts.isAwaitExpression(parent)) return this.of(parent, use)
    if (!ts.isExpressionStatement(parent)) use.as.add('value')
    if (ts.isPropertyAccessExpression(parent)) this.#member(parent, parent.name.text, use)
    else if (ts.isElementAccessExpression(parent) && parent.expression === node) {
      const key = this.reach.literalOf(parent.argumentExpression)
      this.of(parent, typeof key === 'string' ? use.field(key) : (use.item ??= new Use()))
    } else if (ts.isCallExpression(parent) || ts.isNewExpression(parent)) {
      if (parent.expression === node) this.#call(parent, use)
      else this.#argument(parent, node, use)
    } else if (ts.isVariableDeclaration(parent) || ts.isPropertyDeclaration(parent)) {
      if (parent.type) this.#noteType(use, parent.type)
      if (ts.isIdentifier(parent.name)) use.name ??= parent.name.text
      this.ofDeclared(parent, use)
    } else if (ts.isForOfStatement(parent) && ts.isVariableDeclarationList(parent.initializer))
      this.ofDeclared(parent.initializer.declarations[0], (use.item ??= new Use()))
    else if (ts.isBinaryExpression(parent)) this.#operand(parent, node, use)
    else if (ts.isReturnStatement(parent) || ts.isArrowFunction(parent)) this.#returned(parent, use)
    else if (ts.isPropertyAssignment(parent) || ts.isShorthandPropertyAssignment(parent)) this.#stored(parent, use)
    return use
  }

  #noteType(use: Use, node: ts.Node): void {
    const type = this.reach.checker.getTypeAtLocation(node)
    if (!isUnknown(type)) use.type ??= type
  }

  #member(access: ts.PropertyAccessExpression, name: string, use: Use): void {
    const callback = ts.isCallExpression(access.parent) && access.parent.arguments[0]
    const hasCallback = callback && ts.isFunctionLike(callback)
    const parameter = hasCallback && callback.parameters[name === 'reduce' ? 1 : 0]
    if (hasCallback && /^(then|catch|finally)$/.test(name)) {
      use.as.add('awaited')
      if (name !== 'then') this.of(access.parent, use)
      else if (parameter) this.ofDeclared(parameter, use)
    } else if (parameter && iterating.test(name)) this.ofDeclared(parameter, (use.item ??= new Use()))
    else this.of(access, use.field(name))
  }

  #call(call: ts.CallExpression | ts.NewExpression, use: Use): void {
    const [first] = call.arguments ?? []
    if (ts.isNewExpression(call)) use.as.add('constructor')
    if (first && ts.isFunctionLike(first)) use.as.add('wrapper')
    const isLookup =
      first && ts.isStringLiteralLike(first) && /\.(get|param|query|header|valid)$/.test(call.expression.getText())
    use.result ??= new Use()
    this.of(call, isLookup ? getOrMake(use.keyed, first.text, () => new Use()) : use.result)
  }

  #argument(call: ts.CallExpression | ts.NewExpression, node: ts.Node, use: Use): void {
    const { checker } = this.reach
    const callee = call.expression.getText()
    if (/^(Number|parseInt|parseFloat|BigInt|isNaN|Number\.\w+|Math\.\w+)$/.test(callee)) use.as.add('number')
    else if (callee === 'Date') use.as.add('date')
    else if (callee === 'Array.isArray') use.item ??= new Use()
    else if (callee === 'JSON.parse') this.of(call, (use.parsed ??= new Use()))
    else if (passing.test(callee)) this.of(call, use)
    else if (validating.test(callee)) {
      const result = checker.getAwaitedType(checker.getTypeAtLocation(call))
      const isWrapped = /safeP|validate$/.test(callee)
      const data = isWrapped && (result?.getProperty('data') ?? result?.getProperty('value'))
      const type = data ? checker.getNonNullableType(checker.getTypeOfSymbol(data)) : isWrapped ? undefined : result
      if (!isUnknown(type)) use.type = type
      const outer = new Use()
      for (const key of ['data', 'value']) outer.fields.set(key, use)
      this.of(call, isWrapped ? outer : use)
    } else {
      const declaration = checker.getResolvedSignature(call)?.declaration
      const parameter = declaration?.parameters[call.arguments?.indexOf(node as ts.Expression) ?? 0]
      if (!parameter || !ts.isParameter(parameter) || !this.reach.nodes.has(parameter)) return
      if (parameter.type) this.#noteType(use, parameter.type)
      this.ofDeclared(parameter, use)
    }
  }

  #operand(binary: ts.BinaryExpression, node: ts.Node, use: Use): void {
    const operator = operatorOf(binary)
    if (/^(\|\||\?\?)$/.test(operator)) this.of(binary, use)
    else if (/^([-*/%]=?|[<>]=?)$/.test(operator)) use.as.add('number')
    else if (operator === '=' && binary.right === node) {
      const target = ts.isPropertyAccessExpression(binary.left) ? binary.left.name : binary.left
      if (ts.isIdentifier(target)) for (const each of this.reach.declarationsOf(target)) this.ofDeclared(each, use)
    }
  }

  #returned(place: ts.Node, use: Use): void {
    const owner = ts.findAncestor(place, ts.isFunctionLike)
    const declaration = owner && (ts.isVariableDeclaration(owner.parent) ? owner.parent : owner)
    const callee = new Use()
    callee.result = use
    if (declaration) this.ofDeclared(declaration, callee)
  }

  /** A field of an object that is passed on, as in `place({ amount })`. */
  #stored(property: ts.PropertyAssignment | ts.ShorthandPropertyAssignment, use: Use): void {
    const outer = new Use()
    const key = property.name.getText()
    outer.fields.set(key, use)
    this.of(property.parent, outer)
    const declared = outer.type?.getProperty(key)
    const type = declared && this.reach.checker.getTypeOfSymbol(declared)
    if (!isUnknown(type)) use.type ??= type
  }
}

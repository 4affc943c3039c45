/** The code of the project that a function can reach, and where each of its names is used. */
import ts from 'typescript'
import { getOrMake } from '../../../../common/util/collections.js'
import { nodesIn, operatorOf, unwrapped } from '../../../../runtime/language/syntax.js'
import { type Clues, normal, type Scalar } from '../draft.js'
import { isSecret, secret } from '../names.js'

const maxDeclarations = 150

export const isOfProject = ({ isDeclarationFile, fileName }: ts.SourceFile): boolean =>
  !isDeclarationFile && !/\/(node_modules|generated)\//.test(fileName)

export class Reach {
  readonly nodes = new Set<ts.Node>()
  /** The identifiers that mean each declaration. An imported name means both its import and what that leads to. */
  readonly #references = new Map<ts.Node, ts.Identifier[]>()
  /** The secrets of the environment with which the code compares something. */
  readonly secrets = new Set<string>()
  readonly #roots = new Set<ts.Node>()

  constructor(readonly checker: ts.TypeChecker) {}

  add(root: ts.Node): void {
    if (this.#roots.has(root) || this.#roots.size >= maxDeclarations) return
    this.#roots.add(root)
    const fresh = nodesIn(root).filter((node) => !this.nodes.has(node))
    for (const node of fresh) this.nodes.add(node)
    const names = fresh.filter(ts.isIdentifier).filter((name) => !ts.findAncestor(name, ts.isTypeNode))
    const declarations = names.flatMap((name) => {
      const found = this.declarationsOf(name)
      for (const each of found) getOrMake(this.#references, each, () => []).push(name)
      return found
    })
    for (const each of declarations)
      if (isOfProject(each.getSourceFile()) && !this.nodes.has(each)) for (const part of codeOf(each)) this.add(part)
  }

  declarationsOf(name: ts.Identifier): ts.Node[] {
    const { checker } = this
    const symbol = ts.isShorthandPropertyAssignment(name.parent)
      ? checker.getShorthandAssignmentValueSymbol(name.parent)
      : checker.getSymbolAtLocation(name)
    const target = symbol && symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : undefined
    return [...(symbol?.declarations ?? []), ...(target?.declarations ?? [])]
  }

  referencesTo = (declaration: ts.Node): ts.Identifier[] => this.#references.get(declaration) ?? []

  get declarations(): ts.Node[] {
    return [...this.#references.keys()]
  }

  /** The calls of functions or methods with such a name. */
  calls(name: RegExp): ts.CallExpression[] {
    return [...this.nodes].filter(ts.isCallExpression).filter(({ expression }) => name.test(expression.getText()))
  }

  /** The value of a literal, a constant or a member of an enum. */
  literalOf(node: ts.Node): Scalar | undefined {
    if (ts.isStringLiteralLike(node)) return node.text
    if (ts.isNumericLiteral(node)) return Number(node.text)
    const isConstant = /(^|\.)[A-Z]\w*$/.test(node.getText())
    const type = isConstant ? this.checker.getTypeAtLocation(node) : undefined
    return type?.isStringLiteral() || type?.isNumberLiteral() ? type.value : undefined
  }

  /** What a value is compared with, or the keys among which it is looked up. */
  comparedWith(node: ts.Node): Scalar[] {
    const { parent } = node
    if (ts.isSwitchStatement(parent))
      return parent.caseBlock.clauses.filter(ts.isCaseClause).flatMap((each) => this.literalOf(each.expression) ?? [])
    if (ts.isElementAccessExpression(parent) && parent.expression !== node) return this.#keysOf(parent.expression)
    if (ts.isCallExpression(parent) && parent.expression !== node) {
      const { expression: callee } = parent
      const isLookup = ts.isPropertyAccessExpression(callee) && /^(includes|indexOf|has|get)$/.test(callee.name.text)
      return isLookup ? this.#keysOf(callee.expression) : []
    }
    if (!ts.isBinaryExpression(parent)) return []
    const other = parent.left === node ? parent.right : parent.left
    if (operatorOf(parent) === 'in') return parent.left === node ? this.#keysOf(other) : []
    return /^([=!]==?|[<>]=?)$/.test(operatorOf(parent))
      ? [this.literalOf(other) ?? this.#setting(other) ?? []].flat()
      : []
  }

  /** The expression that a constant stands for. */
  #definitionOf(node: ts.Expression): ts.Node {
    const inner = unwrapped(node)
    const name = ts.isPropertyAccessExpression(inner) ? inner.name : inner
    const declarations = ts.isIdentifier(name) ? this.declarationsOf(name) : []
    const value = declarations.map((each) => Object(each).initializer).find(Boolean)
    return value ? unwrapped(value) : inner
  }

  /** Of an array, a set, a map or an object that the code spells out. */
  #keysOf(collection: ts.Expression): Scalar[] {
    const value = this.#definitionOf(collection)
    if (ts.isObjectLiteralExpression(value))
      return value.properties.flatMap(({ name }) =>
        name && ts.isComputedPropertyName(name) ? (this.literalOf(name.expression) ?? []) : (Object(name).text ?? []),
      )
    const list = ts.isNewExpression(value) && value.arguments?.[0] ? this.#definitionOf(value.arguments[0]) : value
    const items = ts.isArrayLiteralExpression(list) ? list.elements : []
    return items.flatMap(
      (item) => this.literalOf((ts.isArrayLiteralExpression(item) && item.elements[0]) || item) ?? [],
    )
  }

  /** The value of a secret of the environment, or of a text around one, as in `Bearer ${secret}`. */
  #setting(node: ts.Expression, isPart = false): string | undefined {
    const value = this.#definitionOf(node)
    if (ts.isTemplateExpression(value) && value.templateSpans.length === 1 && !isPart) {
      const [{ expression, literal }] = value.templateSpans
      const inner = this.#setting(expression, true)
      return inner && value.head.text + inner + literal.text
    }
    const name = [node, value].map((each) => /^(?:\w+\.)?env\.([A-Z][A-Z\d_]+)/.exec(each.getText())?.[1]).find(Boolean)
    if (!name || !isSecret(name)) return undefined
    this.secrets.add(name)
    return secret
  }

  clues(): Pick<Clues, 'read' | 'literals'> {
    const read = new Set<string>()
    const literals = new Map<string, Scalar[]>()
    for (const node of this.nodes) {
      const isPart = ts.isPropertyAccessExpression(node) || ts.isBindingElement(node)
      if (isPart) read.add(normal((Object(node).propertyName ?? node.name).getText()))
      const name = ts.isPropertyAccessExpression(node) ? node.name : node
      if (!ts.isIdentifier(name)) continue
      for (const literal of this.comparedWith(node)) getOrMake(literals, normal(name.text), () => []).push(literal)
    }
    return { read: [...read], literals: Object.fromEntries(literals) }
  }
}

/** Of a class or an object with methods, each method counts only once it is named. */
function codeOf(declaration: ts.Node): ts.Node[] {
  if (ts.isClassLike(declaration))
    return declaration.members.filter((each) => ts.isConstructorDeclaration(each) || ts.isPropertyDeclaration(each))
  if (ts.isSourceFile(declaration) || ts.isModuleDeclaration(declaration)) return []
  if (ts.isBindingElement(declaration)) return [ts.walkUpBindingElementsAndPatterns(declaration)]
  // CommonJS declares an export by an assignment.
  const isAssigned = ts.isPropertyAccessExpression(declaration) && ts.isBinaryExpression(declaration.parent)
  const value = isAssigned ? declaration.parent.right : (Object(declaration).initializer ?? declaration)
  const hasMethods = ts.isObjectLiteralExpression(value) && nodesIn(value).some(ts.isFunctionLike)
  return hasMethods ? [] : [isAssigned ? declaration.parent : declaration]
}

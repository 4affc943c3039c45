/** Applies a rule to TypeScript sources. All text that the rule does not replace stays as it is. */
import ts from 'typescript'

/** The code of a notebook and of all that it imports: one source for each cell or file. */
export class Project {
  readonly sources: readonly ts.SourceFile[]
  readonly nodes: readonly ts.Node[]
  readonly #names: Set<string>
  #checker: ts.TypeChecker | undefined

  constructor(texts: readonly string[]) {
    this.sources = texts.map((text, index) => ts.createSourceFile(`/${index}.ts`, text, ts.ScriptTarget.Latest, true))
    this.nodes = this.sources.flatMap(descendantsOf)
    this.#names = new Set(this.nodes.filter(ts.isIdentifier).map(({ text }) => text))
  }

  /** Resolves the names of each source by itself. Globals and the names of other cells have no symbol. */
  get checker(): ts.TypeChecker {
    const options = { noLib: true, noResolve: true, types: [], moduleDetection: ts.ModuleDetectionKind.Force }
    const getSourceFile = (name: string) => this.sources.find(({ fileName }) => fileName === name)
    const names = this.sources.map(({ fileName }) => fileName)
    this.#checker ??= ts
      .createProgram(names, options, { ...ts.createCompilerHost(options), getSourceFile })
      .getTypeChecker()
    return this.#checker
  }

  hasName(name: string): boolean {
    return this.#names.has(name)
  }

  /** A name that the project does not use yet. */
  newName(stem: string): string {
    let name = stem
    for (let number = 2; this.#names.has(name); number++) name = `${stem}${number}`
    this.#names.add(name)
    return name
  }
}

interface Editor {
  /** The text of a node, with the rule applied inside of it. */
  text(node: ts.Node): string
  /** Inserts a statement before another one, which must contain the node that is being replaced. */
  insertBefore(statement: ts.Node, text: string): void
  /** Counts a rewrite under a name. @returns `text` */
  did(name: string, text: string): string
}

/** Makes a function that returns the replacement of a node, or `undefined` to keep it. */
export type Rule = (project: Project, editor: Editor) => (node: ts.Node) => string | undefined

export function rewritten(texts: readonly string[], rule: Rule, count: (name: string) => void): string[] {
  const project = new Project(texts)
  const inserted = new Map<ts.Node, string>()
  const text = (node: ts.Node): string => {
    const own = replacementOf(node) ?? withParts(node)
    return (inserted.get(node) ?? '') + own
  }
  const withParts = (node: ts.Node): string => {
    const source = node.getSourceFile().text
    let [result, from] = ['', ts.isSourceFile(node) ? 0 : node.getStart()]
    ts.forEachChild(node, (child) => {
      result += source.slice(from, child.getStart()) + text(child)
      from = child.end
    })
    return result + source.slice(from, node.end)
  }
  const replacementOf = rule(project, {
    text,
    insertBefore: (statement, more) => void inserted.set(statement, `${inserted.get(statement) ?? ''}${more};\n`),
    did(name, result) {
      count(name)
      return result
    },
  })
  return project.sources.map(text)
}

/** The node and all nodes inside of it. */
export function descendantsOf(root: ts.Node): ts.Node[] {
  const found: ts.Node[] = []
  const visit = (node: ts.Node): void => {
    found.push(node)
    ts.forEachChild(node, visit)
  }
  visit(root)
  return found
}

/** The expression without parentheses and types. */
export const bare = (node: ts.Node): ts.Node =>
  ts.isParenthesizedExpression(node) ||
  ts.isAsExpression(node) ||
  ts.isSatisfiesExpression(node) ||
  ts.isNonNullExpression(node)
    ? bare(node.expression)
    : node

/** The expression with its parentheses and types. */
export const wrapped = (node: ts.Node): ts.Node => (bare(node.parent) === bare(node) ? wrapped(node.parent) : node)

/** The name of a variable, member or property; empty for any other node. */
export function nameOf(node: ts.Node | undefined): string {
  if (!node) return ''
  if (ts.isIdentifier(node) || ts.isStringLiteralLike(node)) return node.text
  return 'name' in node ? nameOf(node.name as ts.Node | undefined) : ''
}

export const isCallOf = (node: ts.Node, name: RegExp): node is ts.CallExpression =>
  ts.isCallExpression(node) && name.test(nameOf(node.expression)) && node.expression.getText() !== 'Object.assign'

/** Is the node inside of a property with such a name? */
export const isUnder = (node: ts.Node, name: RegExp): boolean =>
  ts.findAncestor(node.parent, (each) => ts.isPropertyAssignment(each) && name.test(nameOf(each))) !== undefined

/** Does the identifier read or write a variable? */
export function isReference(node: ts.Node): node is ts.Identifier {
  if (!ts.isIdentifier(node) || ts.findAncestor(node, ts.isTypeNode)) return false
  const { name, propertyName } = node.parent as { name?: ts.Node; propertyName?: ts.Node }
  return ts.isShorthandPropertyAssignment(node.parent) || (name !== node && propertyName !== node)
}

export const mentions = (node: ts.Node, name: string): boolean =>
  descendantsOf(node).some((each) => ts.isIdentifier(each) && each.text === name)

/** Reads the declarations and doc comments of what the entry points export. It needs no build. */
import { join, relative } from 'node:path'
import ts from 'typescript'

const root = join(import.meta.dirname, '../..')
const entries = ['server/api.ts', 'protocols/drivers/index.ts'].map((file) => join(root, file))
const options = { module: ts.ModuleKind.Preserve, lib: ['lib.es5.d.ts'], types: [], strict: true }
const host = ts.createCompilerHost(options)
const { fileExists } = host
/** Folders that declare nothing public. Types are quoted as they are written, so reading these would only cost time. */
const unread =
  /^(node_modules|server\/\w+\/(confinement|semantics|language|traces|properties|exchange|text|(search|simulator)\/(?!campaign|live)\w+))\//
host.fileExists = (file) => !unread.test(relative(root, file).replaceAll('\\', '/')) && fileExists(file)
const program = ts.createProgram(entries, options, host)
const checker = program.getTypeChecker()

const resolved = (symbol) => (symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol)

/** The first declaration of each export, by name. */
export const exported = new Map(
  entries
    .flatMap((entry) => checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(entry))))
    .map((symbol) => [symbol.name, resolved(symbol).declarations[0]]),
)

export const isType = (node) => ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node)

/** The declarations of a function's overloads; none for another value. */
export const signaturesOf = (node) =>
  checker
    .getTypeAtLocation(node.name)
    .getCallSignatures()
    .map(({ declaration }) => declaration)

export const membersOf = (node) =>
  checker
    .getTypeAtLocation(node.name)
    .getProperties()
    .map(({ declarations }) => declarations[0])

/** The declarations of our own types that a piece of syntax names. */
export function typesIn(node) {
  const found = new Set()
  const visit = (child) => {
    const name = ts.isExpressionWithTypeArguments(child) ? child.expression : child.typeName
    const symbol = name && checker.getSymbolAtLocation(name)
    const declaration = symbol && resolved(symbol).declarations?.[0]
    if (declaration && isType(declaration) && !program.isSourceFileDefaultLibrary(declaration.getSourceFile()))
      found.add(declaration)
    ts.forEachChild(child, visit)
  }
  visit(node)
  return [...found]
}

/** The fields and methods that a type spells out, also in intersections and arrays. */
export function fieldsOf(node) {
  if (!node) return []
  if (ts.isInterfaceDeclaration(node) || ts.isTypeLiteralNode(node)) return node.members.filter(({ name }) => name)
  if (ts.isIntersectionTypeNode(node)) return node.types.flatMap(fieldsOf)
  if (ts.isArrayTypeNode(node)) return fieldsOf(node.elementType)
  const isWrapper = ts.isTypeAliasDeclaration(node) || ts.isTypeOperatorNode(node) || ts.isParenthesizedTypeNode(node)
  return isWrapper ? fieldsOf(node.type) : []
}

const markdown = (comment) => (ts.getTextOfJSDocComment(comment) ?? '').replace(/\{@link\s+([^}]*?)\s*\}/g, '`$1`')

/** A doc comment as Markdown. */
export function docOf(node) {
  const doc = ts.getJSDocCommentsAndTags(node).findLast(ts.isJSDoc)
  const tags = (doc?.tags ?? []).map(({ tagName, name, comment }) => ({
    tag: tagName.text,
    name: name?.getText(),
    text: markdown(comment),
  }))
  return { text: markdown(doc?.comment), tagged: (wanted) => tags.filter(({ tag }) => tag === wanted) }
}

const printer = ts.createPrinter({ removeComments: true })

/** Source on one line, without what only the compiler needs. */
export const textOf = (node) =>
  printer
    .printNode(ts.EmitHint.Unspecified, node, node.getSourceFile())
    .replace(/\breadonly | satisfies \w+/g, '')
    .replace(/NoInfer<(\w+)>/g, '$1')
    .replace(/\s+/g, ' ')
    .replaceAll('; }', ' }')
    .replace(/\[ (.*?) \]/g, '[$1]')
    .trim()

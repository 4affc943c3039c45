/** Compiles Vite's `import.meta.glob` to an object with an import for each file that matches. */
import { dirname, join, relative } from 'node:path'
import ts from 'typescript'
import { foldersFrom } from '../../language/project/packageManager.js'

export function expandGlobs(file: ts.SourceFile, context: ts.TransformationContext, path: string): ts.SourceFile {
  if (!file.text.includes('.glob')) return file
  const visit = (node: ts.Node): ts.Node =>
    (isGlob(node) && importsOf(node, path)) || ts.visitEachChild(node, visit, context)
  return ts.visitEachChild(file, visit, context)
}

const isGlob = (node: ts.Node): node is ts.CallExpression =>
  ts.isCallExpression(node) &&
  ts.isPropertyAccessExpression(node.expression) &&
  ts.isMetaProperty(node.expression.expression) &&
  node.expression.name.text === 'glob'

/** @returns `undefined` if the call is not supported. It then stays, and throws when it runs. */
function importsOf({ arguments: [first, second] }: ts.CallExpression, path: string): ts.Expression | undefined {
  const patterns = (first && ts.isArrayLiteralExpression(first) ? [...first.elements] : [first]).map((each) =>
    withBraces(literalOf(each)),
  )
  const options = optionsOf(second)
  if (!options || !patterns.every(isSupported)) return undefined
  const query = (options.query ?? options.as)?.replace(/^\??/, '?') ?? ''
  const name = options.as ? 'default' : options.import
  const exportOf = (module: ts.Expression) =>
    name ? ts.factory.createElementAccessExpression(module, ts.factory.createStringLiteral(name)) : module
  const entries = matchesOf(patterns, path).map(({ key, specifier }) => {
    const argument = ts.factory.createStringLiteral(specifier + query)
    const value =
      options.eager === 'true'
        ? exportOf(call('__namespace', call('require', argument)))
        : asyncFunction(exportOf(ts.factory.createAwaitExpression(call('__import', argument))))
    return ts.factory.createPropertyAssignment(ts.factory.createStringLiteral(key), value)
  })
  return ts.factory.createObjectLiteralExpression(entries)
}

const call = (name: string, argument: ts.Expression): ts.Expression =>
  ts.factory.createCallExpression(ts.factory.createIdentifier(name), undefined, [argument])

function asyncFunction(body: ts.Expression): ts.Expression {
  const modifiers = [ts.factory.createModifier(ts.SyntaxKind.AsyncKeyword)]
  return ts.factory.createArrowFunction(modifiers, undefined, [], undefined, undefined, body)
}

/** Writes `(a|b)` and `@(a|b)` as `{a,b}`. */
const withBraces = (pattern: string | undefined): string | undefined =>
  pattern?.replace(/(?:@|(?<![!?*+]))\(([^()]*\|[^()]*)\)/g, (_, choices) => `{${choices.replaceAll('|', ',')}}`)

const isSupported = (pattern: string | undefined): pattern is string =>
  /^(?:!?\.{0,2}|!\*\*)\/[^()[\]]*$/.test(pattern ?? '')

/** An object counts as a query, such as `format=webp&w=100`. */
function literalOf(node: ts.Node | undefined): string | undefined {
  if (!node || ts.isStringLiteralLike(node) || ts.isNumericLiteral(node)) return node?.text
  if (!ts.isObjectLiteralExpression(node)) return ts.tokenToString(node.kind)
  const entries = entriesOf(node)
  return entries.every(([, value]) => value !== undefined) ? entries.map((each) => each.join('=')).join('&') : undefined
}

const entriesOf = ({ properties }: ts.ObjectLiteralExpression): (string | undefined)[][] =>
  properties.map((each) =>
    ts.isPropertyAssignment(each) && 'text' in each.name ? [each.name.text, literalOf(each.initializer)] : [],
  )

function optionsOf(node: ts.Node | undefined): Partial<Record<string, string>> | undefined {
  if (!node) return {}
  if (!ts.isObjectLiteralExpression(node)) return undefined
  const entries = entriesOf(node)
  const areKnown = entries.every(([key = '', value]) => /^(?:eager|import|query|as)$/.test(key) && value !== undefined)
  return areKnown ? Object.fromEntries(entries) : undefined
}

function matchesOf(patterns: readonly string[], importer: string): { key: string; specifier: string }[] {
  const folder = dirname(importer)
  const root = foldersFrom(folder).find((each) => ts.sys.fileExists(join(each, 'package.json'))) ?? folder
  const absolute = (pattern: string) => join(pattern.startsWith('.') ? folder : root, pattern.replace(/\*\*$/, '**/*'))
  const all = patterns.flatMap(expandBraces)
  const included = all.filter((pattern) => !pattern.startsWith('!'))
  const excluded = all.filter((pattern) => pattern.startsWith('!')).map((pattern) => pattern.slice(1))
  if (included.length === 0) return []
  const isRelative = included.every((pattern) => pattern.startsWith('.'))
  return ts.sys
    .readDirectory(root, undefined, excluded.map(absolute), included.map(absolute))
    .filter((path) => relative(importer, path) !== '')
    .sort()
    .map((path) => {
      const from = (base: string) => relative(base, path).replaceAll('\\', '/')
      const specifier = from(folder).replace(/^(?!\.\.\/)/, './')
      return { key: isRelative ? specifier : `/${from(root)}`, specifier }
    })
}

function expandBraces(pattern: string): string[] {
  const [group, choices] = /\{([^{}]*)\}/.exec(pattern) ?? []
  return group ? choices!.split(',').flatMap((choice) => expandBraces(pattern.replace(group, choice))) : [pattern]
}

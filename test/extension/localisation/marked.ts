/** Finds the texts in the source that are marked for translation, and those that should be. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'
import { pluralOf } from '../../../server/common/util/amounts.js'
import { read } from './manifest.js'

/** Folders with texts that VS Code shows in its language. */
const shown = [
  'extension',
  'notebooks/renderer',
  'server/common/exchange',
  'server/frontends/lsp',
  'server/common/plots',
  'server/common/editor',
  'server/common/report',
  'server/common/util',
  'server/common/wording',
]

const sourcesIn = (folder: string): ts.SourceFile[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.tsx?$/.test(file))
    .map((file) => join(folder, file))
    .map((file) => ts.createSourceFile(file, read(file), ts.ScriptTarget.Latest, true))

function nodesIn(node: ts.Node): ts.Node[] {
  const below: ts.Node[] = []
  ts.forEachChild(node, (child) => void below.push(...nodesIn(child)))
  return [node, ...below]
}

/** English texts of all calls of `l10n.t` and `l10n.count`. */
export const markedTexts = (): string[] =>
  shown.flatMap(sourcesIn).flatMap((source) => {
    if (!/\bl10n\.(t|count)\(/.test(source.text)) return []
    return nodesIn(source)
      .filter(ts.isCallExpression)
      .flatMap(({ expression, arguments: [first, second] }) => {
        const called = expression.getText()
        if (called === 'l10n.count') return literalsIn(second).map((noun) => `{0} ${pluralOf(noun)}`)
        return called === 'l10n.t' ? literalsIn(first) : []
      })
  })

/** Texts that an argument can have: a literal, or those of a condition. */
function literalsIn(argument: ts.Expression): string[] {
  if (ts.isStringLiteralLike(argument)) return [argument.text]
  if (ts.isConditionalExpression(argument)) return [argument.whenTrue, argument.whenFalse].flatMap(literalsIn)
  return []
}

/** Words in the elements of the renderer that are not marked. Code, abbreviations, and exported files have none. */
export const unmarkedTexts = (): string[] =>
  sourcesIn('notebooks/renderer')
    .filter(({ fileName }) => fileName.endsWith('.tsx') && !fileName.includes('svg'))
    .flatMap((source) =>
      nodesIn(source)
        .filter(isShown)
        .flatMap(({ text }) => {
          const words = text.trim()
          return /[a-z]{2}/.test(words) ? [`${source.fileName}: ${words}`] : []
        }),
    )

/** Is the node a text between tags, or an attribute that people read? */
function isShown(node: ts.Node): node is ts.JsxText | ts.StringLiteral {
  if (ts.isJsxText(node)) return !(ts.isJsxElement(node.parent) && /^<code\b/.test(node.parent.getText()))
  if (!ts.isStringLiteral(node) || !ts.isJsxAttribute(node.parent)) return false
  return /^(title|placeholder|aria-label|aria-roledescription|what)$/.test(node.parent.name.getText())
}

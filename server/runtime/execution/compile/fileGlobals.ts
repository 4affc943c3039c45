import ts from 'typescript'
import { lastValueIn, lookUpName } from '../../language/scopes.js'
import type { FileGlobals } from '../kernel/kernelMessages.js'

/**
 * The globals that a file uses. If it asks with `typeof` whether one exists, it can do without, and with a stand-in it
 * might start what is meant for a browser.
 */
export function globalsOf(file: ts.SourceFile): FileGlobals {
  const used = new Set<string>()
  const tested = new Set<string>()
  const members: string[] = []
  const due: ts.Node[] = [file]
  for (const node of due) {
    if (ts.isIdentifier(node) && isGlobal(node)) {
      const use = ts.findAncestor(node.parent, (each) => !isWrapper(each))!
      const names = ts.isTypeOfExpression(use) ? tested : used
      names.add(node.text)
      if (/^(globalThis|global)$/.test(node.text)) members.push(...keysReadBy(use).flatMap(textOf))
    } else if (!ts.isPartOfTypeNode(node)) ts.forEachChild(node, (child) => void due.push(child))
  }
  return { needed: [...used].filter((name) => !tested.has(name)), optional: [...new Set([...tested, ...members])] }
}

const isWrapper = (node: ts.Node): boolean =>
  ts.isParenthesizedExpression(node) || ts.isAssertionExpression(node) || ts.isNonNullExpression(node)

/** The `key` of `x.key`, `x['key']`, `'key' in x`, `Reflect.has(x, 'key')` or `const { key } = x`. */
function keysReadBy(use: ts.Node): readonly ts.Node[] {
  if (ts.isPropertyAccessExpression(use)) return [use.name]
  if (ts.isVariableDeclaration(use) && ts.isObjectBindingPattern(use.name))
    return use.name.elements.map(({ propertyName, name }) => propertyName ?? name)
  if (ts.isElementAccessExpression(use)) return [use.argumentExpression]
  if (ts.isBinaryExpression(use) && use.operatorToken.kind === ts.SyntaxKind.InKeyword) return [use.left]
  return ts.isCallExpression(use) ? use.arguments.filter(ts.isStringLiteralLike) : []
}

const textOf = (key: ts.Node): string[] => (ts.isIdentifier(key) || ts.isStringLiteralLike(key) ? [key.text] : [])

function isGlobal(name: ts.Identifier): boolean {
  const { parent } = name
  if ('name' in parent && parent.name === name && !ts.isShorthandPropertyAssignment(parent)) return false
  const declaration = lookUpName(name, (declared) => lastValueIn(declared))?.parent as ts.Declaration | undefined
  return !declaration || (ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.Ambient) !== 0
}

/** A wording offers a quick fix where it writes the advice, so that the two cannot drift apart. */
import ts from 'typescript'
import { inserted } from '../../../refactor/refactoring.js'
import { namesakesOf } from '../../../syntax.js'
import { inserting, replacing, type TextChange } from '../../../textChanges.js'
import type { Found } from './found.js'

type Changes = readonly (TextChange | readonly TextChange[])[]

/** Offers changes of the cell with the error. @returns the advice, which is also the title of the fix */
export function offer({ fixes }: Found, advice: string, ...changes: Changes): string {
  const all = changes.flat()
  if (all.length > 0) fixes.push({ title: advice, changes: all })
  return advice
}

/** The advice "Write `code`", without a full stop. */
export const write = (found: Found, code: string, ...changes: Changes): string =>
  offer(found, `Write \`${code}\``, ...changes)

/** Does an example leave something out? Three dots before a value are a spread. */
export const hasGap = (code: string): boolean => /\.\.\.(?![\w$[({])/.test(code)

/** Replaces a node by code that was made from it. No change if the code abridges or drops what the author has written. */
export const rewriting = (node: ts.Node, code: string, kept = node): TextChange[] =>
  hasGap(code) || !code.includes(kept.getText()) ? [] : [replacing(node, code)]

/** Adds properties to an object literal; no change for any other value. */
export const adding = (object: ts.Node | undefined, entries: string): TextChange[] =>
  object && ts.isObjectLiteralExpression(object) && !hasGap(entries) ? [inserted('', object, entries)] : []

/** Gives a name or a string another spelling. A shorthand keeps its value, and a variable its uses. */
export function respelling(node: ts.Node, name: string, isVariable: boolean): TextChange[] {
  const { parent } = node
  if (ts.isStringLiteralLike(node)) return [{ start: node.getStart() + 1, end: node.end - 1, text: name }]
  if (!ts.isIdentifier(node)) return []
  const isKey = ts.isPropertyAssignment(parent) && parent.name === node
  if (!/^[\p{L}_$][\p{L}\d_$]*$/u.test(name)) return isKey ? [replacing(node, `'${name}'`)] : []
  if (ts.isShorthandPropertyAssignment(parent))
    return [isVariable ? inserting(node.end, `: ${name}`) : inserting(node.getStart(), `${name}: `)]
  const scope = ts.isBindingElement(parent) && !parent.propertyName && ts.findAncestor(node, ts.isFunctionLike)
  const isUsed =
    ts.isBindingElement(parent) && !parent.propertyName && namesakesOf(node, scope || node.getSourceFile()).length > 0
  return [isUsed ? inserting(node.getStart(), `${name}: `) : replacing(node, name)]
}

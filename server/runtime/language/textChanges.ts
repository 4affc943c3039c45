/** The changes of a syntax tree's text of which quick fixes are made. */
import ts from 'typescript'
import type { TextSpan } from './cell.js'
import { importInsertion } from './imports.js'
import { scopeOf } from './scopes.js'

/** Replacement of a range. An empty range makes it an insertion. */
export interface TextChange extends TextSpan {
  readonly text: string
}

export const replacing = (node: ts.Node, text: string): TextChange => ({ start: node.getStart(), end: node.end, text })

export const inserting = (at: number, text: string): TextChange => ({ start: at, end: at, text })

export const wrapping = (node: ts.Node, before: string, after: string): TextChange[] =>
  [inserting(node.getStart(), before), inserting(node.end, after)].filter(({ text }) => text)

/** Removes an item of a list with its comma. Comments around it stay. */
export function removing(item: ts.Node): TextChange {
  const { text } = item.getSourceFile()
  const comma = /^\s*,/.exec(text.slice(item.end))?.[0] ?? ''
  const end = item.end + comma.length
  const space = text.slice(item.pos, item.getStart())
  if (space.trim()) return { start: item.getStart(), end, text: '' }
  return { start: !comma && text[item.pos - 1] === ',' ? item.pos - 1 : item.pos, end, text: '' }
}

/** Puts `await` before a call, in parentheses if a member of its result is read. */
export function awaiting(call: ts.Node): TextChange[] {
  const { parent } = call
  const isOwner = ts.isPropertyAccessExpression(parent) || ts.isElementAccessExpression(parent)
  return isOwner && parent.expression === call ? wrapping(call, '(await ', ')') : wrapping(call, 'await ', '')
}

/** Imports a name, unless the cell or file has it. @param name such as `send` or `type Message` */
export function importing(near: ts.Node, name: string, module = 'protocol-notebook'): TextChange[] {
  const file = near.getSourceFile()
  if (scopeOf(file).has(name.replace('type ', ''))) return []
  const { at, text } = importInsertion(file, module, name)
  return [inserting(at, text)]
}

/** Gives a function other parameters. An arrow function may lack their parentheses. */
export function withParameters(owner: ts.SignatureDeclaration, text: string): TextChange {
  const { parameters } = owner
  const hasParentheses = owner.getChildren().some(({ kind }) => kind === ts.SyntaxKind.OpenParenToken)
  return {
    start: parameters[0]?.getStart() ?? parameters.pos,
    end: parameters.end,
    text: hasParentheses ? text : `(${text})`,
  }
}

/** Lets a function take one more name from its argument, which it destructures or leaves out. */
export function taking(owner: ts.SignatureDeclaration, name: string): TextChange[] {
  const first = owner.parameters[0]?.name
  if (!first) return [withParameters(owner, `{ ${name} }`)]
  if (!ts.isObjectBindingPattern(first) || first.elements.some((each) => each.name.getText() === name)) return []
  const last = first.elements.findLast(({ dotDotDotToken }) => !dotDotDotToken)
  return [last ? inserting(last.end, `, ${name}`) : inserting(first.getStart() + 1, ` ${name},`)]
}

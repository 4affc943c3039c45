/** Quick fixes that append to a literal, such as the list `except` of a property. */
import ts from 'typescript'
import { entryText } from '../../../common/wording/exceptions.js'
import type { Code } from '../machines/reading/place.js'
import { propertyNamed, valueNode } from '../syntax.js'
import type { Edit } from './rule.js'

/** @returns `undefined` if the list has the entry, or if the call does not show its options */
export function acceptingEdit({ source, node: call }: Code, entry: string): Edit | undefined {
  const change = ts.isCallExpression(call) ? changeOf(call, entry) : undefined
  return change && { source, start: change.span.start, end: change.span.start, text: change.newText }
}

function changeOf(call: ts.CallExpression, entry: string): ts.TextChange | undefined {
  const option = `except: [${entryText(entry)}]`
  const [options] = call.arguments
  if (!options) return { span: { start: call.arguments.pos, length: 0 }, newText: `{ ${option} }` }
  if (!ts.isObjectLiteralExpression(options)) return undefined
  const except = propertyNamed(options, 'except')
  if (!except) return appended(options, [option])
  const list = valueNode(except)
  if (!ts.isArrayLiteralExpression(list)) return undefined
  const isListed = list.elements.some((each) => ts.isStringLiteralLike(each) && each.text === entry)
  return isListed ? undefined : appended(list, [entryText(entry)])
}

/** Appends items to an object or a list, one per line if its last item is on a line of its own. */
export function appended(
  literal: ts.ObjectLiteralExpression | ts.ArrayLiteralExpression,
  items: readonly string[],
): ts.TextChange {
  const isList = ts.isArrayLiteralExpression(literal)
  const present = isList ? literal.elements : literal.properties
  const last = present.at(-1)
  const padding = isList ? '' : ' '
  if (!last) return { span: { start: present.pos, length: 0 }, newText: padding + items.join(', ') + padding }
  const before = last.getFullText().slice(0, last.getLeadingTriviaWidth())
  const gap = /\r?\n[ \t]*$/.exec(before)?.[0] ?? ' '
  return { span: { start: last.end, length: 0 }, newText: items.map((each) => `,${gap}${each}`).join('') }
}

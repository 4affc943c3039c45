/** The edit that the quick fixes share. */
import ts from 'typescript'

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

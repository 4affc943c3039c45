/**
 * Quotes an expression of a live function as its author wrote it. Source maps agree only on where tokens begin, so a
 * quotation runs from the expression's first token to its last operand, and then until its brackets are closed.
 */
import tokensOf, { type Token } from 'js-tokens'
import type { SourcePosition } from '../../common/report/sourcePosition.js'
import { type AnyFunction, referencesOf } from './functions.js'
import { mappingOf, type Original } from './originals.js'
import { parsedTextOf } from './recompile.js'
import { positionIn } from './scripts.js'
import { type AnyNode, childrenOf, memberOf, writtenText } from './syntax.js'

export interface Quotation {
  /** On one line, and without comments. */
  readonly text: string
  readonly at: SourcePosition & { readonly endLine: number; readonly endColumn: number }
}

/** @returns `undefined` if a compiler has made up the expression, as when it lowers `?.` or negates a comparison */
export function quotationOf(owner: AnyFunction, node: AnyNode): Quotation | undefined {
  const source = parsedTextOf(owner)
  const positionAt = (start: number) => positionIn(owner, { ...node, start })
  const start = positionAt(node.start)
  const mapping = mappingOf(start)
  const outer = referencesOf(owner)
  if (!mapping) {
    const isCommonJs = outer.some(({ name }) => /^(exports|\w+_\d+)$/.test(name))
    const text = inOneLine(source.slice(node.start, node.end))
    const end = positionAt(node.end)
    return {
      text: isCommonJs ? writtenText({ text }, { start: 0, end: text.length }) : text,
      at: { uri: start.url, line: start.line, column: start.column, endLine: end.line, endColumn: end.column },
    }
  }
  const { leaf, suffixes } = endOf(node)
  // Not all compilers map a parenthesis.
  const first = mapping(positionAt(node.start + source.slice(node.start).search(/[^(\s]/)))
  const last = mapping(positionAt(leaf.start))
  if (!first || first.original !== last?.original || first.offset > last.offset) return undefined
  const range = rangeIn(first.original.text, first.offset, last.offset, suffixes)
  if (!range) return undefined
  const text = inOneLine(first.original.text.slice(...range))
  const isOuter = (part: AnyNode) => outer.some((each) => each.node === part)
  if (!landmarksIn(node, isOuter).every((landmark) => text.includes(landmark))) return undefined
  const [[line, column], [endLine, endColumn]] = range.map((offset) => lineAndColumn(first.original, offset))
  return { text, at: { uri: first.original.uri, line, column, endLine, endColumn } }
}

/** Compilers write `undefined`, `true` and `false` as `void 0`, `!0` and `!1`. */
const isLeaf = (node: AnyNode): boolean =>
  node.type === 'TemplateLiteral' ||
  (node.type === 'UnaryExpression' && node.argument.type === 'Literal' && /^(void|!)$/.test(node.operator)) ||
  childrenOf(node).length === 0

/** The last operand of an expression, and the tokens that follow it without closing a bracket. */
function endOf(node: AnyNode): { leaf: AnyNode; suffixes: string[] } {
  if (isLeaf(node)) return { leaf: node, suffixes: [] }
  const end = endOf(childrenOf(node).reduce((one, other) => (other.end >= one.end ? other : one)))
  if ('callee' in node && node.arguments.length === 0 && node.end > node.callee.end) end.suffixes.push('(')
  if (node.type === 'UpdateExpression' && !node.prefix) end.suffixes.push(node.operator)
  return end
}

/** The operators and members that the original must have, too. An import may have become a member of its module. */
function landmarksIn(node: AnyNode, isOuter: (node: AnyNode) => boolean): string[] {
  if (isLeaf(node) || 'params' in node) return []
  const member = node.type === 'MemberExpression' && !isOuter(node.object) ? memberOf(node) : ''
  const own = 'operator' in node ? node.operator : node.type === 'ConditionalExpression' ? '?' : member
  return [own, ...childrenOf(node).flatMap((child) => landmarksIn(child, isOuter))]
}

const isGap = ({ type }: Token): boolean => /Comment|WhiteSpace|LineTerminator/.test(type)

function depthOf({ type, value }: Token): number {
  if (type === 'TemplateHead' || /^[([{]$/.test(value)) return 1
  return type === 'TemplateTail' || /^[)\]}]$/.test(value) ? -1 : 0
}

/** @param last where the last operand begins */
function rangeIn(text: string, first: number, last: number, suffixes: string[]): [number, number] | undefined {
  let [start, end, depth] = [first, first, 0]
  for (const token of tokensOf(text.slice(first))) {
    const isAfterLast = end > last
    end += token.value.length
    depth += depthOf(token)
    if (depth < 0) {
      // In `(a as B).c`, the expression begins before its first token.
      start = text.lastIndexOf('(', start - 1)
      if (token.value !== ')' || start < 0) return undefined
      depth = 0
    }
    // A minifier has merged several statements.
    if (depth === 0 && /^(;|const|let|var|if|return)$/.test(token.value) && text[end - token.value.length - 1] !== '.')
      return undefined
    if (isAfterLast && token.value === suffixes[0]) suffixes.shift()
    const needsOperand = isGap(token) || /^(void|!)$/.test(token.value)
    if (end > last && depth === 0 && suffixes.length === 0 && !needsOperand) return [start, end]
  }
  return undefined
}

/** Joins lines as a formatter does: `f(a, b)`, not `f( a, b, )`. */
function inOneLine(code: string): string {
  let [text, gap] = ['', '']
  for (const token of tokensOf(code)) {
    if (isGap(token)) {
      gap += token.value
      continue
    }
    const isBroken = gap.includes('\n')
    if (isBroken && /^[)\]}]$/.test(token.value)) text = text.replace(/,$/, '')
    const isTight = gap === '' || (isBroken && (/[([]$/.test(text) || /^([)\].]|\?\.)$/.test(token.value)))
    text += isTight ? token.value : ` ${token.value}`
    gap = ''
  }
  return text
}

function lineAndColumn({ lineStarts }: Original, offset: number): [line: number, column: number] {
  const line = lineStarts.findLastIndex((start) => start <= offset)
  return [line, offset - lineStarts[line]]
}

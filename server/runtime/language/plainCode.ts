/** Strips comments and normalises whitespace, so that code which differs only in those compares equal. */
import ts from 'typescript'
import { nodesIn } from './syntax.js'

export interface PlainCode {
  /**
   * The code. Each gap with spaces or comments is one space, or one line break if it has a line break: a line break can
   * end a statement.
   */
  readonly text: string
  /** Position in the source of each character of the text. */
  readonly positions: readonly number[]
}

/** Comments that mean something to TypeScript: `@ts-ignore`, `/// <reference ... />`. */
const meaningful = /@ts-|\/\/\/\s*</

export function plainCode(source: string): PlainCode {
  if (meaningful.test(source)) return verbatim(source)
  let text = ''
  const positions: number[] = []
  const add = (part: string, from: number) => {
    for (let index = 0; index < part.length; index++) positions.push(from + index)
    text += part
  }
  const addCode = (from: number, to: number) => {
    let at = from
    for (const { 0: gap, index } of source.slice(from, to).matchAll(gaps)) {
      add(source.slice(at, from + index), at)
      add(/[\n\r\u2028\u2029]/.test(gap) ? '\n' : ' ', from + index)
      at = from + index + gap.length
    }
    add(source.slice(at, to), at)
  }
  let end = 0
  for (const literal of literalsIn(source)) {
    addCode(end, literal.pos)
    add(source.slice(literal.pos, literal.end), literal.pos)
    end = literal.end
  }
  addCode(end, source.length)
  const first = /^\s/.test(text) ? 1 : 0
  const last = text.length > first && /\s$/.test(text) ? -1 : text.length
  return { text: text.slice(first, last), positions: positions.slice(first, last) }
}

/** Leaves the text unchanged. For files other than TypeScript, where every character may matter. */
export const verbatim = (source: string): PlainCode => ({
  text: source,
  positions: Array.from({ length: source.length }, (_, index) => index),
})

const gaps = /(?:\s|\/\/.*|\/\*[\s\S]*?\*\/)+/g

/** Strings, templates and regular expressions, in their order. Only they can contain text that looks like a comment. */
function literalsIn(source: string): readonly ts.TextRange[] {
  const file = ts.createSourceFile('code.ts', source, ts.ScriptTarget.ESNext, false, ts.ScriptKind.TS)
  return nodesIn(file)
    .filter(
      (node) => ts.isLiteralExpression(node) || ts.isTemplateMiddleOrTemplateTail(node) || ts.isTemplateHead(node),
    )
    .map((node) => ({ pos: node.getStart(file), end: node.end }))
}

/** Code whose outputs differ from run to run, although it depends on nothing else. */
const unsteady = new RegExp(
  [
    // These wait for the user or the clock, or resume an earlier run.
    String.raw`\b(?:explore|checkpoint|setTimeout|setInterval|AbortSignal)\b`,
    // These read how long a search takes, or how often it reports progress.
    String.raw`[.'"\x60]\s*(?:seconds|memoryBytes|statesPerSecond|eventsPerSecond|threads)\b|\bprogress\s*[(:,}]`,
    String.raw`\bstatistics\b(?!\s*\.)`,
  ].join('|'),
)

/** Explicit reads of a source position or of a function's text. The kernel reports implicit conversions. */
const selfReading = /\b(?:stack|(?:capture|prepare)StackTrace|line|column|endLine|endColumn|toString|String)\b/

export const isUnsteady = ({ text }: PlainCode): boolean => unsteady.test(text)
export const mayReadItself = ({ text }: PlainCode): boolean => selfReading.test(text)

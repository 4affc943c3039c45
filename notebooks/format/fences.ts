/** Finds the top-level fences in Markdown. Cells need no more of its block structure. */
import { once } from 'es-toolkit'
import markdownIt, { type Token } from 'markdown-it'

/** Line ends of Markdown. They separate the lines that `Fence` counts. */
export const lineEnds = /\r\n?|\n/g

/** A top-level fenced block, with its fences. Its lines are counted from 0; `end` is the line after the last. */
export interface Fence {
  readonly start: number
  readonly end: number
  readonly opening: OpeningLine
}

/** The first line of a fenced block. */
export interface OpeningLine {
  /** Number of spaces before the fence, at most three. */
  readonly indent: number
  /** The fence itself: three or more backticks or tildes. */
  readonly fence: string
  /** Text after the fence, unchanged. */
  readonly info: string
}

// HTML is enabled, as in Markdown viewers, because a fence inside raw HTML does not start a code block.
const markdown = once(() => markdownIt({ html: true }))

/** Top-level fenced blocks of a text, in order. */
export function topLevelFences(text: string): Fence[] {
  const { tokens, lines } = parseBlocks(text)
  return tokens.flatMap(({ type, level, map }) => {
    const opening = type === 'fence' && level === 0 && map ? openingLine(lines[map[0]] ?? '') : undefined
    return opening && map ? [{ start: map[0], end: map[1], opening }] : []
  })
}

/** Parses the opening line of a fenced block; `undefined` if the line does not open one. */
export function openingLine(line: string): OpeningLine | undefined {
  const match = /^( {0,3})(`{3,}(?!`)|~{3,}(?!~))(.*)$/s.exec(line)
  if (!match) return undefined
  const [, indent = '', fence = '', info = ''] = match
  return fence.startsWith('`') && info.includes('`') ? undefined : { indent: indent.length, fence, info }
}

/** Does a line close the block that `opening` began? */
export function closes(line: string, { fence }: OpeningLine): boolean {
  const [, closing = ''] = /^ {0,3}(`+|~+)[ \t]*$/.exec(line) ?? []
  return closing.length >= fence.length && closing[0] === fence[0]
}

/**
 * Does a fence mark a code cell? The text after the fence then begins with `ts protocol`, `typescript protocol` or
 * `tsx protocol`, in upper or lower case.
 */
export const marksCell = ({ info }: Pick<OpeningLine, 'info'>): boolean =>
  /^[ \t]*(ts|tsx|typescript)[ \t]+protocol([ \t]|$)/i.test(info)

/**
 * The line that closes a block left open at the end of a text: a fence, or raw HTML that ends only at its own mark.
 * Without this line, the block would contain the next cell. `undefined` if no block is open.
 */
export function closerOf(text: string): string | undefined {
  const { tokens, lines } = parseBlocks(text)
  const last = tokens.findLast(({ level, map }) => level === 0 && map)
  if (!last?.map) return undefined
  const [start, end] = last.map
  if (last.type === 'fence') {
    const opening = openingLine(lines[start] ?? '')
    const closed = opening && end - start > 1 && closes(lines[end - 1] ?? '', opening)
    return opening && !closed ? opening.fence : undefined
  }
  if (last.type !== 'html_block') return undefined
  const block = rawHtml.find(({ opens }) => opens.test(lines[start]?.trimStart() ?? ''))
  return block && !block.ends.test(lines.slice(start, end).join('\n')) ? block.closer : undefined
}

/** Kinds of raw HTML in CommonMark that do not end at a blank line, in the order of the specification. */
const rawHtml = [
  {
    opens: /^<(script|pre|style|textarea)(?=\s|>|$)/i,
    ends: /<\/(script|pre|style|textarea)>/i,
    closer: '</script>',
  },
  { opens: /^<!--/, ends: /-->/, closer: '-->' },
  { opens: /^<\?/, ends: /\?>/, closer: '?>' },
  { opens: /^<![a-z]/i, ends: />/, closer: '>' },
  { opens: /^<!\[CDATA\[/, ends: /\]\]>/, closer: ']]>' },
]

/** Blocks of a text, as tokens of markdown-it, with the lines of the text. */
export function parseBlocks(text: string) {
  const source = text.replace(lineEnds, '\n')
  const tokens: Token[] = []
  markdown().block.parse(source, markdown(), {}, tokens)
  return { tokens, lines: source.split('\n') }
}

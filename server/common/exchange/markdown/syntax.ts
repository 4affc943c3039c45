/** A user's text in Markdown. It is CommonMark, apart from tables. */

import { linesWithSigns, withSigns } from '../../util/printable.js'
import { present, type Some } from '../../wording/blocks/block.js'

/** Escapes a text as a single line that Markdown renders literally, even at the start of a line. */
export const escaped = (text: string): string =>
  withSigns(text)
    // Escape inline markup, list markers, the start of a CI command, and URLs that would become links.
    .replace(/[\\`*_{}[\]<>|~&#$]|^[-+:]|(?<=^\d+)[.)](?= |$)|:(?=\/\/)|(?<=www)\./gi, '\\$&')
    // GitHub links `#2` and `@name` after it has parsed the text, so only a zero-width space keeps them apart.
    .replace(/#(?=\d)|(?<!\w)@(?=\w)/g, '$&&#8203;')
    // Leading and repeated spaces would be collapsed, or would start a code block.
    .replace(/^\s|(?<= ) /g, '&nbsp;')

/** A sentence of a report, in which the parts between backticks are code. */
export const sentence = (text: string): string =>
  text
    .split(/(`[^`]+`)/)
    .map((part, index) => (index % 2 === 1 ? withSigns(part) : escaped(part)))
    .join('')
    .replaceAll('`&nbsp;', '` ')

export const bold = (text: string): string => `**${escaped(text.trim())}**`

/** A block of code. Its fence is longer than any run of backticks in it. */
export function fenced(text: string, language = 'text'): string {
  const longest = (text.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length), 2)
  const fence = '`'.repeat(longest + 1)
  return `${fence}${language}\n${linesWithSigns(text).replace(/^\n+/, '').trimEnd()}\n${fence}`
}

export const paragraphs = (parts: Some<string>): string => present(parts).join('\n\n')

/** @param items Markdown, each in one line */
export const bullets = (items: readonly string[]): string => items.map((item) => `- ${item}`).join('\n')

export const grid = (heads: readonly string[], rows: readonly (readonly string[])[]): string =>
  [heads.map(escaped), heads.map(() => '---'), ...rows.map((row) => row.map(escaped))]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n')

export const quoted = (markdown: string): string => markdown.replace(/^(?=.)/gm, '> ').replace(/^$/gm, '>')

/** Markdown behind a title that unfolds it. @param title HTML, in one line */
export const folded = (title: string, markdown: string): string =>
  `<details>\n<summary>${title}</summary>\n\n${markdown}\n\n</details>`

/**
 * The code of a notebook file, for notebooks that import it. All text around the code is blank, so that a position in
 * the code is the same position in the file.
 */
import { parseNotebook } from '../../../notebooks/format/index.js'
import type { CellSource, TextSpan } from './cell.js'

/** True for a path or specifier of a notebook. */
export const isNotebook = (path: string): boolean => /\.(md|markdown)$/i.test(path)

/**
 * Splits a path or specifier such as `./raft.protocol.md#server` into the notebook and the part of it that is wanted.
 * `part` is empty if the path means the whole notebook.
 *
 * @returns `undefined` if the path does not mean a notebook
 */
export function partOfNotebook(path: string): { readonly notebook: string; readonly part: string } | undefined {
  const [, notebook, part = ''] = /^(.*\.(?:md|markdown))(?:#(.*))?$/is.exec(path) ?? []
  return notebook === undefined ? undefined : { notebook, part }
}

/** Code cells of a notebook, with the ids `1`, `2`, ... Each is padded with blanks, so that offsets match the file. */
export const codeCellsOf = (text: string): CellSource[] =>
  spansOf(text).map(({ start, end }, index) => ({
    id: String(index + 1),
    text: blank(text.slice(0, start)) + text.slice(start, end),
  }))

/** All code of a notebook, as one text. */
export function codeOf(text: string): string {
  let at = 0
  let code = ''
  for (const { start, end } of spansOf(text)) {
    code += blank(text.slice(at, start)) + text.slice(start, end)
    at = end
  }
  return code
}

function spansOf(text: string): TextSpan[] {
  const lines = [0, ...Array.from(text.matchAll(/\r\n|\r|\n/g), ({ index, 0: end }) => index + end.length)]
  return parseNotebook(text).cells.flatMap(({ kind, text: code, origin }) => {
    if (kind !== 'code' || !origin) return []
    const after = origin.line + code.split('\n').length
    return [{ start: lines[origin.line] ?? text.length, end: lines[after] ?? text.length }]
  })
}

const blank = (text: string): string => text.replace(/[^\r\n]/g, ' ')

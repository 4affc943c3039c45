/** The students' copy of a notebook, which the command `handout` and the editor's gallery write. */
import { parseNotebook } from './parse.js'
import { serializeNotebook } from './serialize.js'

const solution = /^<details>\s*<summary>\s*(?:solution|풀이)[\s\S]*?^<\/details>\n*/gim

/** A link or a picture whose target is a relative path. */
const localLink = /!?\[([^\]]*)\]\((?![a-z]+:|#)([^)#\s]+)[^)]*\)/g

/** A notebook without its folded solutions, and without links to files that students do not get. */
export function forStudents(text: string, isCopied: (link: string) => boolean): string {
  // A solution may hold cells, so it is cut from the whole text.
  const notebook = parseNotebook(text.replace(/\r\n?/g, '\n').replace(solution, ''))
  const unlinked = (text: string) =>
    text
      .replace(/^\[[^\]]*\]\(([^):]+\.protocol\.md)\)\n+/m, (line, target) => (isCopied(target) ? line : ''))
      .replace(localLink, (link, label, target) => (isCopied(target) ? link : label))
  const cells = notebook.cells.map((cell) => (cell.kind === 'text' ? { ...cell, text: unlinked(cell.text) } : cell))
  return serializeNotebook({ ...notebook, cells })
}

/** The relative paths of the pictures that a notebook shows outside of its solutions. */
export const picturesForStudents = (text: string): string[] =>
  [...forStudents(text, () => true).matchAll(localLink)].flatMap(([link, , target]) =>
    link.startsWith('!') ? target : [],
  )

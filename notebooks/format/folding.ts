/** The word `folded` after a cell's marker, as in `ts protocol folded`: the reader sees the output and not the code. */

const marker = /^([ \t]*\w+[ \t]+protocol)(.*)$/is
const word = /[ \t]folded(?=[ \t]|$)/gi

/** @param info text after the opening fence of a code cell */
export const marksFolded = (info: string): boolean => info.search(word) >= 0

/** Adds or removes the word, and keeps the rest of the text. */
export function withFolded(info: string, folded: boolean): string {
  if (marksFolded(info) === folded) return info
  return folded ? info.replace(marker, '$1 folded$2') : info.replace(word, '')
}

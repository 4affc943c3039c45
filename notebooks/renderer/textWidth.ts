/** Fits texts into the available width. */

import { bisect } from '../../server/common/util/collections.js'
import { isWide } from '../../server/common/util/wideCharacters.js'

/** Returns the width of a text in CSS pixels, in the font of the diagram's labels. */
export type Measure = (text: string) => number

/** Estimates the width of a text where no font metrics are available. Errs on the wide side. */
export const roughly: Measure = (text) =>
  [...text].reduce((width, character) => width + (isWide(character) ? 11 : 6.4), 0)

/** For a font of fixed width. The common ones have at most 0.6 em. @param size font size, in CSS pixels */
export const measureCodeAt =
  (size: number): Measure =>
  (text) =>
    size * [...text].reduce((width, character) => width + (isWide(character) ? 1 : 0.603), 0)

/** The text, or its beginning with an ellipsis. Empty if there is no room for either. */
export function fitting(text: string, width: number, measure: Measure): string {
  if (measure(text) <= width) return text
  const short = bisect(1, text.length, (length) => measure(`${text.slice(0, length)}…`) > width) - 1
  return short > 0 ? `${text.slice(0, short)}…` : ''
}

/** Fits a state into `width`: its full path if possible, or else only the leaf names, truncated if necessary. */
export const fittingState = (state: string, width: number, measure: Measure): string =>
  measure(state) <= width ? state : fitting(innermost(state), width, measure)

/** `open | free` for the state `on.door.open | on.desk.free`. Other texts are returned unchanged. */
export function innermost(state: string): string {
  const paths = state.split(' | ')
  return paths.every((path) => /^[a-z_$][\w $-]*(\.[\w $-]+)*$/i.test(path))
    ? paths.map((path) => path.slice(path.lastIndexOf('.') + 1)).join(' | ')
    : state
}

/**
 * Breaks a text into lines. A word that is longer than a line is cut, and so is a text that needs more than `most`
 * lines.
 */
export function wrapped(text: string, width: number, measure: Measure, most = Number.POSITIVE_INFINITY): string[] {
  const lines: string[] = []
  for (const word of text.split(/\s+/)) {
    const longer = lines.length > 0 ? `${lines.at(-1)} ${word}` : word
    if (lines.length > 0 && (lines.length === most || measure(longer) <= width)) lines[lines.length - 1] = longer
    else lines.push(word)
  }
  return lines.map((line) => fitting(line, width, measure))
}

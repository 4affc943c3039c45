/** A user's text in HTML, SVG and other XML. */
import { linesWithSigns, signOf, withoutCommands } from './printable.js'

/** Escapes a character as a numeric reference: `&#91;`. */
export const characterReference = (character: string): string => `&#${character.charCodeAt(0)};`

const entities: { readonly [character: string]: string } = { '&': '&amp;', '<': '&lt;', '>': '&gt;' }

/** Escapes a text for HTML or XML. Characters that XML forbids become visible symbols. */
export const markup = (text: string): string =>
  withoutCommands(
    linesWithSigns(text)
      .replace(/[\ufffe\uffff]/g, signOf)
      .replace(/[&<>"]/g, (character) => entities[character] ?? characterReference(character)),
    characterReference,
  )

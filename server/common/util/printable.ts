/** Escapes user text so that terminals and CI services display it instead of interpreting it. */

/** Control characters, line and paragraph separators, bidirectional controls, and lone surrogates. */
const hidden = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}\p{Cs}]/gu

/** A visible symbol for a character: `␛` and `␊` for the controls of ASCII, `<U+202E>` for all others. */
export function signOf(character: string): string {
  const code = character.codePointAt(0) ?? 0
  if (code < 0x20) return String.fromCharCode(0x2400 + code)
  return code === 0x7f ? '␡' : `<U+${code.toString(16).toUpperCase().padStart(4, '0')}>`
}

/** Replaces control characters, including line breaks and bidirectional controls, with visible symbols. */
export const withSigns = (text: string): string => text.replace(hidden, signOf)

/**
 * Matches the last character of a CI command prefix. GitHub obeys `::error::` at the start of a line, also after
 * spaces, and `##[error]` anywhere, as Azure Pipelines does `##vso[` and TeamCity `##teamcity[`. `::1` is an address.
 */
const commandStart = /\[(?<=##(?:vso|teamcity)?\[)|:(?<=^[\s\p{Cf}]*::)(?!\d)/gimu

/**
 * Neutralises CI logging commands by escaping one character: `##\[error]`.
 *
 * @param escaped escapes a character in the text's format. Default: prefixes a backslash.
 */
export const withoutCommands = (text: string, escaped = (character: string) => `\\${character}`): string =>
  text.replace(commandStart, (character) => escaped(character))

/** The text as one line for a terminal or the log of a CI job. A printable text stays as it is. */
export const printable = (text: string): string => withoutCommands(withSigns(text))

/** As {@link withSigns}, for a text of several lines. Its line breaks and tabs stay. */
export const linesWithSigns = (text: string): string => text.replaceAll('\r\n', '\n').replace(/[^\t\n]+/g, withSigns)

/** As {@link printable}, for a text of several lines. Its line breaks and tabs stay. */
export const printableLines = (text: string): string => withoutCommands(linesWithSigns(text))

/** Streaming version of {@link printableLines}. It also catches a CI command that is split across two chunks. */
export function printablePieces(): (piece: string) => string {
  let begun = ''
  return (piece) => {
    const text = printableLines(begun + piece)
    const added = text.slice(begun.length)
    begun = /[:#][#\w]*$/.exec(text.slice(-'##teamcity'.length))?.[0] ?? ''
    return added
  }
}

/** A character as JSON and JavaScript escape it: `\u202e`. */
export const unicodeEscape = (character: string): string =>
  character.replace(/./gs, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)

/** As `JSON.stringify`, with escapes for everything that is not printable. It parses to the same value. */
export const printableJson = (value: unknown, indent?: number): string =>
  withoutCommands(
    JSON.stringify(value, undefined, indent).replace(/[\x7f-\x9f\p{Zl}\p{Zp}\p{Bidi_Control}]/gu, unicodeEscape),
    unicodeEscape,
  )

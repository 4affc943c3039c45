/** Pieces of source code in advice and cells. */

/** A name as the key of an object literal. Without brackets, `__proto__` would set the prototype. */
export function keyText(name: string): string {
  if (name === '__proto__') return `['${name}']`
  return /^([A-Za-z_$][\w$]*|[1-9]\d{0,14})$/.test(name) ? name : quotedText(name)
}

/** A text as a string literal. A file cannot hold half of a surrogate pair, and an editor may drop invisible characters. */
export const quotedText = (text: string): string => `'${text.replace(/['\\\p{C}\p{Zl}\p{Zp}]/gu, escaped)}'`

const escapes: Readonly<Record<string, string>> = { '\\': '\\\\', "'": "\\'", '\n': '\\n', '\r': '\\r', '\t': '\\t' }

const escaped = (character: string): string => escapes[character] ?? `\\u{${character.codePointAt(0)!.toString(16)}}`

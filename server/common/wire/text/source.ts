/** Pieces of source code in advice. */

/** A name as the key of an object literal. */
export const keyText = (name: string): string => (/^([A-Za-z_$][\w$]*|[1-9]\d*)$/.test(name) ? name : quotedText(name))

/** A text as a string literal. */
export const quotedText = (text: string): string => `'${text.replace(/['\\]/g, '\\$&')}'`

/** CSV files that a spreadsheet reads as they are meant. */
import { withSigns } from './printable.js'

/**
 * CSV by RFC 4180. Without the byte order mark, Excel would not read it as UTF-8.
 * @param rows a user's text in them must be a {@link textField}
 */
export const csvText = (rows: readonly (readonly unknown[])[]): string =>
  `\uFEFF${rows.map((row) => `${row}\r\n`).join('')}`

/** What a spreadsheet would take for a formula, a number, a truth value or a date, even between quotes. */
const converted = /^\P{L}|^(true|false)$|^(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[\s\d.,/-]*\d$/iu

/** An apostrophe keeps a field text. A spreadsheet may also begin a field after a semicolon. */
export function textField(text: string): string {
  const safe = withSigns(text).replace(/;(?=[\s"]*[=+@-])/g, ";'")
  return `"${converted.test(safe) ? "'" : ''}${safe.replaceAll('"', '""')}"`
}

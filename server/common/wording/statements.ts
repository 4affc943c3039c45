/** Shortens the statements and scripts that a handler sends, so that a call fits into a line of a trace. */

const maxLength = 100

const statement = /^\s*(select\s.*\sfrom|insert\s+into|update\s.*\sset|delete\s+from|with\s.*\sas)\s/is

/** Leaves out what an ORM repeats: quotes, the table before each column, and long lists of columns. */
function shortSql(sql: string): string {
  const plain = sql.replace(/"public"\./g, '').replace(/"(\w+)"/g, '$1')
  const table = /\b(?:from|update|into) (\w+)/i.exec(plain)?.[1]
  const isAboutOneTable = table && !/\bjoin\b|\(\s*select\b/i.test(plain)
  return (isAboutOneTable ? plain.replace(new RegExp(`\\b${table}\\.`, 'g'), '') : plain)
    .replace(/^(select) (?:[\w.]+, ){3,}[\w.]+ (from)\b/i, '$1 … $2')
    .replace(/\b(returning) (?:[\w.]+, ){3,}[\w.]+$/i, '$1 …')
}

/** `undefined` for a text that is neither SQL nor a script of several lines. */
export function shortStatement(text: string): string | undefined {
  const isSql = statement.test(text)
  if (!isSql && !text.includes('\n')) return undefined
  const line = text.trim().replace(/\s+/g, ' ')
  const short = isSql ? shortSql(line) : line
  // The end of a statement has its condition and its lock.
  return short.length > maxLength ? `${short.slice(0, maxLength * 0.6)}…${short.slice(-maxLength * 0.4)}` : short
}

/** String literals, and comments. */
const opaque = /'(?:[^']|'')*'|(\$[a-z_]*\$).*?\1|--[^\n]*|\/\*.*?\*\//gis

/** A whole statement on one line, with its values in place. Its literals stay as they are. */
export function sqlText(sql: string, values: readonly string[]): string {
  const all = [...values]
  // Literals become further parameters, so that nothing in them is shortened.
  const bare = sql.replace(opaque, (text) => (/^['$]/.test(text) ? `$${all.push(text)}` : ' '))
  return shortSql(bare.trim().replace(/\s+/g, ' ')).replace(
    /\B\$(\d+)|(?<=\b[ebx])\$(\d+)/gi,
    (text, a, b) => all[(a ?? b) - 1] ?? text,
  )
}

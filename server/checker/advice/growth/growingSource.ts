/**
 * Detects from the source text of an author's function that it always makes a context value larger. Testing with sample
 * values could not prove this, because the growth may stop at any value.
 */

/**
 * Does the function add a number to a key, or an item to the list there, and read the key for nothing else?
 *
 * @param author a function in an `assign`: for this key, or for several
 */
export function alwaysGrows(author: (...given: never[]) => unknown, key: string): boolean {
  const text = author
    .toString()
    .replace(/(['"])(?:(?!\1)[^\\\n])*\1/g, '0')
    .replace(/\s+/g, ' ')
    .trim()
  // Comments, regular expressions and templates may contain anything.
  if (/['"`/]/.test(text)) return false
  const [, given, body] = /^\(?(\{.*?\}|\w+)\)? => (.*)$/s.exec(text) ?? []
  if (!given || !body || !/[{,] ?context ?[,}]/.test(given) || !/^[\w$]+$/.test(key)) return false
  const value = `context\\.${key}`
  const sum = `(?:${value} \\+ \\d+|\\d+ \\+ ${value})`
  const expression = body.replace(/^\{ ?return (.*?);? ?\}$/, '$1')
  if (new RegExp(`^${sum}$`).test(expression)) return true
  const appended = new RegExp(`^\\[ ?\\.\\.\\.${value}, (.*)\\]$`).exec(expression)
  if (appended) return isClosedAtEnd(expression) && isBlindTo(appended[1], key)
  const member = new RegExp(`([{,] ?${key}: )${sum}(?= ?[,}])`)
  return /^\(\{.*\}\)$/.test(expression) && member.test(expression) && isBlindTo(expression.replace(member, ''), key)
}

/** Is the first bracket of the text closed by its last character? */
function isClosedAtEnd(text: string): boolean {
  let depth = 0
  for (let at = 0; at < text.length; at++) {
    if ('([{'.includes(text[at])) depth++
    if (')]}'.includes(text[at]) && --depth === 0) return at === text.length - 1
  }
  return false
}

/** Does the text read only other keys of the context? */
const isBlindTo = (text: string, key: string): boolean =>
  !new RegExp(`\\b${key}\\b|\\bcontext\\b(?!\\.\\w)|\\b(?:self|system)\\b`).test(text)

import { canonicalText, integer, isLiteral, readEdn } from '../formats/edn.js'

/** Reads the value of a command-line option as EDN. */
export function ednOption(text: string, flag: string): unknown {
  const message = `${flag} takes one EDN value, such as 0, nil, :open or '"text"', not "${text}".`
  let values: unknown[]
  try {
    values = readEdn(text)
  } catch (cause) {
    throw new Error(message, { cause })
  }
  // A symbol is most likely a string whose quotes the shell has removed.
  if (values.length !== 1 || canonicalText(values[0]).startsWith("'")) throw new Error(message)
  return values[0]
}

/** An option of a program as the reader would return it: `5n` is 5, and `{ $edn: '1.50M' }` is read as EDN. */
export function normalized(value: unknown, option: string): unknown {
  const inner = (part: unknown) => normalized(part, option)
  if (typeof value === 'bigint') return integer(value)
  if (typeof value !== 'object' || value === null) return value
  // The canonical spelling of a symbol has a quote, which EDN lacks.
  if (isLiteral(value)) return value.$edn.startsWith("'") ? value : ednOption(value.$edn, `$edn in ${option}`)
  if (Array.isArray(value)) return value.map(inner)
  if (value instanceof Set) return new Set([...value].map(inner))
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, inner(part)]))
}

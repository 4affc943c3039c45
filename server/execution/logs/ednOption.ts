import { readEdn } from '../../exchange/histories/edn.js'
import { canonicalText } from '../../exchange/histories/ednValues.js'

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

/** Text of operations on one line. */
import { valueText } from './values.js'

/** Text of an operation: `write(1)`, `put(x, 1)`, `read()`; of a transaction `[get(x), put(y, 1)]`. */
export function operationText(operation: unknown): string {
  if (Array.isArray(operation)) return `[${operation.map(operationText).join(', ')}]`
  if (typeof operation !== 'object' || operation === null || !('type' in operation)) return valueText(operation)
  const { type, ...rest } = operation
  return `${String(type)}(${Object.values(rest).map(valueText).join(', ')})`
}

/** Text of the result of an operation in a log. The writes of a transaction return nothing: `[1, ok]`. */
export function resultText(operation: unknown, result: unknown): string {
  if (!Array.isArray(operation) || !Array.isArray(result)) return valueText(result)
  return `[${result.map((part) => (part === undefined ? 'ok' : valueText(part))).join(', ')}]`
}

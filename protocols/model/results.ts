/** Validates what user predicates return. Every object is truthy in JavaScript, which would hide mistakes. */
import { nestedAdvice } from './nesting.js'
import { refusal } from './refusal.js'

/**
 * Refuses the result of an asynchronous function or a generator.
 *
 * @throws TypeError if the result is not there yet
 */
export function finished<T>(result: T): T {
  if (typeof result !== 'object' || result === null) return result
  const { then, next } = result as { then?: unknown; next?: unknown }
  if (typeof then === 'function') {
    // The promise is refused, so its own error does not matter.
    if (result instanceof Promise) result.catch(() => {})
    throw refusal(
      new TypeError('it returns a promise, and nothing waits for it. Remove `async`, and return the result itself.'),
    )
  }
  if (typeof next === 'function')
    throw refusal(new TypeError('it returns a generator or an iterator, which nothing runs. Return the result itself.'))
  return result
}

/**
 * Converts a predicate's result to a boolean as `if` would, but rejects values that can only be mistakes.
 *
 * @throws TypeError if the result would be true whatever the state is
 */
export function truthOf(result: unknown): boolean {
  if (typeof result === 'boolean') return result
  if (typeof finished(result) === 'function')
    throw new TypeError('it returns a function, which is always true. Call the function.')
  if (typeof result !== 'object' || result === null) return Boolean(result)
  // A frozen list is a part of the state, which may be missing in other states.
  if (Array.isArray(result) && !Object.isFrozen(result) && result.every((item) => typeof item === 'boolean'))
    throw new TypeError('it returns a list, which is always true. Use `every` or `some`, or compare its length.')
  if ('kind' in result && 'predicate' in result)
    throw new TypeError(`it returns a property, which is always true. ${nestedAdvice}`)
  return true
}

import { TimedOut } from '../../../confinement/index.js'
import type { Rule } from '../attempt.js'

/** The limit is four times as long after each. */
const maxRetries = 4

/**
 * A slice may also overrun its limit because a table grows or the machine is busy. That must not decide which searches
 * a check uses, so the search begins again. Follows up each attempt.
 */
export const retryTimeout: Rule = () => {
  let retries = 0
  return {
    retry: (error, searched) =>
      error instanceof TimedOut && !error.isStuck && retries++ < maxRetries ? searched : undefined,
  }
}

/** Handling of thrown values, which need not be errors. */

export const errorMessage = (thrown: unknown): string => (thrown instanceof Error ? thrown.message : String(thrown))

/** The result of `work`; `undefined` if it throws. @param kinds other errors than these are passed on */
export function unlessThrown<T>(
  work: () => T,
  ...kinds: (abstract new (
    ...args: never[]
  ) => unknown)[]
): T | undefined {
  try {
    return work()
  } catch (error) {
    if (kinds.length > 0 && !kinds.some((kind) => error instanceof kind)) throw error
    return undefined
  }
}

/** Builds a stack trace from `headline` and the frames of `cause`. */
export const withStackOf = (cause: Error, headline: string): string => [headline, ...framesOf(cause)].join('\n')

export const framesOf = ({ stack = '' }: Error): string[] => stack.split('\n').filter((line) => /^\s+at /.test(line))

/** Separates a message from the advice to call `replaceModule`, which only a notebook's author can follow. */
export const authorsAdvice = ' To go on without it,'

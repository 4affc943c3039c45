/**
 * A `finally` that also runs after a timeout. V8 skips all `catch` and `finally` blocks when it terminates code, so
 * whatever has to be restored after the user's code has run is registered here.
 */
const key = Symbol.for('protocol-notebook.cleanups')

/** Global, because a handler and the check may come from two copies of the library. */
const cleanups = ((globalThis as Record<symbol, (() => void)[]>)[key] ??= [])

/** Only for synchronous code, whose calls nest. @returns the argument for {@link unwind} */
export const defer = (cleanup: () => void): number => cleanups.push(cleanup) - 1

/** Runs a cleanup, after all that were deferred since, even if some of them throw. */
export function unwind(level: number): void {
  if (cleanups.length <= level) return
  try {
    cleanups.pop()!()
  } finally {
    if (cleanups.length > level) unwind(level)
  }
}

/** Like {@link unwind}, but the caller runs its own cleanup, which is faster. @returns whether it has to */
export function withdraw(level: number): boolean {
  if (cleanups.length !== level + 1) {
    unwind(level)
    return false
  }
  cleanups.pop()
  return true
}

/** Runs `work`, and then `cleanup`, however the work ends. */
export function withCleanup<T>(work: () => T, cleanup: () => void): T {
  const level = defer(cleanup)
  try {
    return work()
  } finally {
    unwind(level)
  }
}

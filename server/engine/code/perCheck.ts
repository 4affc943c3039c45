/** What is known of the user's code holds for one check only: between two, the user may change what a function captures. */

/** Numbers of the calls of {@link asOneCheck}: all so far, and those that have not ended. */
const checks = { begun: 0, running: 0 }

/** Runs a check, a simulation or other long work, which begins with nothing known. */
export async function asOneCheck<T>(work: () => Promise<T>): Promise<T> {
  checks.begun++
  checks.running++
  try {
    return await work()
  } finally {
    checks.running--
  }
}

export const isCheckRunning = (): boolean => checks.running > 0

/** A value that is made again whenever a check has begun. */
export function sinceLastCheck<T>(make: () => T): () => T {
  let known: { readonly check: number; readonly value: T } | undefined
  return () => {
    if (known?.check !== checks.begun) known = { check: checks.begun, value: make() }
    return known.value
  }
}

/** A value that is shared while a check runs. At other times, each caller gets a new one. */
export function perCheck<T>(make: () => T): () => T {
  const shared = sinceLastCheck(make)
  return () => (isCheckRunning() ? shared() : make())
}

/** What is known of the user's code holds for one check only: between two, the user may change what a function captures. */

/** Numbers of the calls of {@link asOneCheck}: all so far, those still running, and those that overlapped no other. */
const checks = { begun: 0, running: 0, begunAlone: 0 }

/** Runs a check, a simulation or other long work, which begins with nothing known. */
export async function asOneCheck<T>(work: () => Promise<T>): Promise<T> {
  checks.begun++
  if (checks.running++ === 0) checks.begunAlone++
  try {
    return await work()
  } finally {
    checks.running--
  }
}

export const isCheckRunning = (): boolean => checks.running > 0

/** A value that is made again whenever a check has begun. */
export const sinceLastCheck = <T>(make: () => T): (() => T) => since('begun', make)

/** A value that is made again whenever a check has begun while no other was running. */
export const sinceIdle = <T>(make: () => T): (() => T) => since('begunAlone', make)

function since<T>(count: keyof typeof checks, make: () => T): () => T {
  let known: { readonly check: number; readonly value: T } | undefined
  return () => {
    if (known?.check !== checks[count]) known = { check: checks[count], value: make() }
    return known.value
  }
}

/** A value that is shared while a check runs. At other times, each caller gets a new one. */
export function perCheck<T>(make: () => T): () => T {
  const shared = sinceLastCheck(make)
  return () => (isCheckRunning() ? shared() : make())
}

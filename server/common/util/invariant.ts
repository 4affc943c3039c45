/** Assertions of the invariants on which a verdict rests. They are listed in docs/internals/search.md. */

/** A fault in our own code. Unlike a `ProtocolError`, it says nothing about the user's. */
export class InternalError extends Error {
  override readonly name = 'InternalError'
}

let lastFailure: InternalError | undefined

/** @param claim what must be true, as a clause */
export function invariant(isTrue: unknown, claim: string): asserts isTrue {
  if (isTrue) return
  lastFailure = new InternalError(
    `Protocol Notebook has a bug, so there is no verdict. It expected that ${claim}. Please report this with your protocol.`,
  )
  throw lastFailure
}

/** @throws InternalError if an invariant fails during the work, even if some `catch` has swallowed or wrapped that */
export async function heedingInvariants<T>(work: () => Promise<T>): Promise<T> {
  const before = lastFailure
  const outcome = work()
  await Promise.allSettled([outcome])
  if (lastFailure !== before) throw lastFailure
  return outcome
}

/**
 * A refusal is an error in how the model is written, rather than a bug in the modelled system. It aborts the check,
 * whereas any other exception gives the machine the status `error` and is reported as a violation.
 */
const mark = Symbol.for('protocol-notebook.refusal')

/** What {@link heedingRefusals} has noted. Global, because a store and the check may come from two copies of the library. */
const noted: { first?: Error } = ((globalThis as Record<symbol, object>)[mark] ??= {})

/** Marks an error that is about to be thrown. No `catch` in the user's code can keep it from ending the check. */
export function refusal<E extends Error>(error: E): E {
  noted.first ??= error
  return Object.defineProperty(error, mark, { value: true })
}

/** Runs the user's code. @throws the first refusal that arises in it, whatever that code has done about it */
export function heedingRefusals<T>(work: () => T): T {
  const outer = noted.first
  noted.first = undefined
  try {
    const result = work()
    if (noted.first) throw noted.first
    return result
  } catch (error) {
    throw noted.first ?? error
  } finally {
    noted.first = outer
  }
}

export const isMarkedRefusal = (error: unknown): boolean => error instanceof Error && mark in error

const bugMark = Symbol.for('protocol-notebook.bug')

/**
 * Marks an error that aborts a check although it shows a bug of the machine, such as an endless loop, and no limit of
 * the checker. It kills a mutant.
 */
export const bug = <E extends Error>(error: E): E => Object.defineProperty(error, bugMark, { value: true })

export const isMarkedBug = (error: unknown): boolean => error instanceof Error && bugMark in error

/** A mistake in a declaration, or in a machine. The message says what to do. */
export class ProtocolError extends Error {
  override readonly name = 'ProtocolError'
}

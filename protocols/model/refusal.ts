/**
 * A refusal is an error in how the model is written, rather than a bug in the modelled system. It aborts the check,
 * whereas any other exception gives the machine the status `error` and is reported as a violation.
 */
const mark = Symbol.for('protocol-notebook.refusal')

export const refusal = <E extends Error>(error: E): E => Object.defineProperty(error, mark, { value: true })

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

/**
 * Errors that are about the model, not about the program. A machine that throws gets the status `error`, which is a
 * finding. An error that is marked here ends the check instead.
 */
const mark = Symbol.for('protocol-notebook.refusal')

export const refusal = <E extends Error>(error: E): E => Object.defineProperty(error, mark, { value: true })

export const isMarkedRefusal = (error: unknown): boolean => error instanceof Error && mark in error

import { defer, withdraw } from './cleanups.js'
import { about } from './errorSubject.js'

/**
 * A refusal is an error in how the model is written, rather than a bug in the modelled system. It aborts the check,
 * whereas any other exception gives the machine the status `error` and is reported as a violation.
 */
const mark = Symbol.for('protocol-notebook.refusal')

interface Noted {
  /** Since the innermost call of {@link heedingRefusals} began. */
  first: Error | undefined
  count: number
  /** The number of calls of {@link heedingRefusals} that have not ended. */
  depth: number
}

/** Global, because a store and the check may come from two copies of the library. */
const noted = ((globalThis as Record<symbol, Noted>)[mark] ??= { first: undefined, count: 0, depth: 0 })

/** Marks an error that is about to be thrown. No `catch` in the user's code can keep it from ending the check. */
export function refusal<E extends Error>(error: E): E {
  if (!noted.first || error.cause === noted.first) noted.first = error
  noted.count++
  return Object.defineProperty(error, mark, { value: true })
}

/** Lets a fast path notice a refusal without the cost of {@link heedingRefusals}. */
export const countRefusals = (): number => noted.count

/** Has the running code had a refusal? If it asks again, it has caught that, and may retry forever. */
export const isRefused = (): boolean => noted.depth > 0 && noted.first !== undefined

/** Stands for any member and any result. Code that awaits it never goes on, which ends a loop of retries. */
export const stalling = (): never =>
  new Proxy(() => {}, { get: (_, key) => (typeof key === 'symbol' ? undefined : stalling()), apply: stalling }) as never

/** Runs the user's code. @throws the first refusal that arises in it, whatever that code has done about it */
export function heedingRefusals<T>(work: () => T): T {
  const level = startHeeding()
  try {
    return unlessRefused(work())
  } catch (error) {
    throw firstRefusal() ?? error
  } finally {
    endHeeding(level)
  }
}

// The parts of `heedingRefusals`, for the steps of machines, which are too many for a closure each.

/** The refusals that were noted when the calls began. */
const outerRefusals: (Error | undefined)[] = []

export function startHeeding(): number {
  outerRefusals.push(noted.first)
  noted.first = undefined
  noted.depth++
  return defer(stopHeeding)
}

export function unlessRefused<T>(result: T): T {
  if (noted.first) throw noted.first
  return result
}

export const firstRefusal = (): Error | undefined => noted.first

export function endHeeding(level: number): void {
  if (withdraw(level)) stopHeeding()
}

function stopHeeding(): void {
  noted.first = outerRefusals.pop()
  noted.depth--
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

/** @param rest what follows the name of the property in the message */
export const propertyError = (property: string, rest: string, options?: ErrorOptions): ProtocolError =>
  about(new ProtocolError(`The property "${property}"${rest}`, options), { property })

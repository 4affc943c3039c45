/** Why a command stops early, and what it needs from its process to shut down cleanly. */
import { inspect } from 'node:util'
import type { ExitCode, RunError } from '../result.js'

/** What the process tells a command, besides the signal to stop. */
export interface Ending {
  /** Aborts when the command must stop waiting and only write its reports, as after a second Ctrl+C. */
  readonly hurry: AbortSignal
  /** Failures of the process so far. They are already printed. */
  readonly failures: readonly Failure[]
  /** Resolves when all printed text has left the process, or has failed to. */
  flushed(): Promise<void>
  /** Keeps the command running if its standard output breaks, because its results have another destination. */
  outliveOutput(): void
}

/** The abort reason when a command is stopped by an error rather than by the user. */
export class Failure implements RunError {
  constructor(
    readonly name: 'InputError' | 'WriteError' | 'InternalError',
    readonly message: string,
  ) {}
}

export const interruption: RunError = { name: 'Interrupted', message: 'The run was interrupted.' }

/** The abort reason when the reader of the output closes the pipe, as `head` does. No message is printed. */
export const closedOutput = Symbol('closed output')

/** Why a run has stopped early. */
export interface Stop {
  readonly code: ExitCode
  /** The reason as the opening clause of a sentence, without a full stop. */
  readonly text: string
}

export const failedStop: Stop = { code: 2, text: 'An error stopped the run' }

export const stopOf = ({ reason }: AbortSignal): Stop =>
  reason instanceof Failure ? failedStop : { code: 130, text: 'The run was interrupted' }

/** Describes an unexpected exception in one line: its message, and where it was thrown. */
export function unexpected(thrown: unknown): Failure {
  const isError = thrown instanceof Error
  const [message] = (isError ? `${thrown.name}: ${thrown.message}` : inspect(thrown)).split('\n')
  const place = isError ? /^\s+(at .*)/m.exec(thrown.stack ?? '')?.[1] : undefined
  return new Failure('InternalError', `Unexpected error: ${message}${place ? ` (${place})` : ''}`)
}

/** Waits for some work, but only until the signal aborts. The result is then `undefined`. */
export async function until<T>(signal: AbortSignal | undefined, work: T | Promise<T>): Promise<T | undefined> {
  const { promise: aborted, resolve } = Promise.withResolvers<undefined>()
  const giveUp = () => resolve(undefined)
  if (signal?.aborted) giveUp()
  signal?.addEventListener('abort', giveUp)
  try {
    return await Promise.race([work, aborted])
  } finally {
    signal?.removeEventListener('abort', giveUp)
  }
}

/**
 * Yields for a full turn of the event loop, so that OS signals are handled. Awaiting promises alone never allows that.
 */
export async function pollSignals(signal: AbortSignal): Promise<void> {
  if (!signal.aborted) await new Promise((resolve) => setImmediate(() => setImmediate(resolve)))
}

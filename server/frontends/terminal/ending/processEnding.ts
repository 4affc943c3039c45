/**
 * The one way in which this process ends. Whatever happens, the command gets the chance to report what it has, and the
 * exit code is 0 or 1 only if the command says so.
 */

import { fstatSync, writeFileSync } from 'node:fs'
import { printable } from '../../../common/util/printable.js'
import type { CommandLineOptions } from '../commands.js'
import { type ExitCode, worstOf } from '../result.js'
import type { Output } from '../terminal.js'
import { closedOutput, type Ending, Failure, stopOf, unexpected } from './ending.js'

const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/**
 * Signals within this interval count as one, because npm and `timeout` forward signals that the process already got.
 */
const echoMs = 500
/** After an unexpected error, a command that does not end within this time is told to hurry. */
const failureGraceMs = 15_000
/** How long a command may take after its `hurry` signal, before the process exits anyway. */
const hurryGraceMs = 5000
/** Time after the end of a command, until the process exits in spite of timers or sockets that are still open. */
const lingerMs = 1000

type Command = (process: Pick<CommandLineOptions, 'out' | 'errors' | 'signal' | 'ending'>) => Promise<ExitCode>

/** Runs the command of this process. Call it once. */
export const runProcess = (command: Command): void => void new ProcessEnding().run(command)

/**
 * Removes the signal handlers during `work`, so that signals kill the process: synchronous work would never let a
 * handler run. The work must leave nothing to report or to clean up.
 */
export async function killable<T>(work: () => Promise<T>): Promise<T> {
  const handlers = stopSignals.flatMap((signal) => process.listeners(signal).map((handler) => ({ signal, handler })))
  for (const { signal, handler } of handlers) process.off(signal, handler)
  try {
    return await work()
  } finally {
    for (const { signal, handler } of handlers) process.on(signal, handler)
  }
}

class ProcessEnding implements Ending {
  readonly failures: Failure[] = []
  readonly #stop = new AbortController()
  readonly #hurry = new AbortController()
  readonly hurry = this.#hurry.signal
  readonly #out = new StandardStream(process.stdout, (error) => this.#loseOutput(error))
  // Failures of stderr are ignored: only messages are lost, and there is nowhere left to report that.
  readonly #errors = new StandardStream(process.stderr, () => {})
  #needsOutput = true
  #lastSignalMs = Number.NEGATIVE_INFINITY
  /** Exit code of the command, once it has ended. */
  #code: ExitCode | undefined

  async run(command: Command): Promise<void> {
    for (const signal of stopSignals) process.on(signal, () => this.#interrupt())
    process.on('uncaughtException', (error) => this.#crash(error))
    process.on('unhandledRejection', (error) => this.#crash(error))
    process.on('beforeExit', () => this.#stall())
    process.on('exit', () => this.#exit())
    try {
      this.#code = await command({ out: this.#out, errors: this.#errors, signal: this.#stop.signal, ending: this })
    } catch (error) {
      this.#crash(error)
      this.#code = 2
    }
    await this.flushed()
    setTimeout(() => process.exit(), this.hurry.aborted ? 0 : lingerMs).unref()
  }

  async flushed(): Promise<void> {
    await this.#out.flushed()
    await this.#errors.flushed()
  }

  outliveOutput(): void {
    this.#needsOutput = false
  }

  /** The first signal stops the command, the second makes it hurry, and the third ends the process. */
  #interrupt(): void {
    if (performance.now() - this.#lastSignalMs < echoMs) return
    this.#lastSignalMs = performance.now()
    if (this.hurry.aborted) process.exit()
    if (this.#stop.signal.aborted) this.#rush()
    else this.#stop.abort()
  }

  #rush(): void {
    this.#hurry.abort()
    setTimeout(() => process.exit(), hurryGraceMs).unref()
  }

  #loseOutput({ code, message }: NodeJS.ErrnoException): void {
    const isClosed = code === 'EPIPE' || code === 'ECONNRESET'
    const failure = isClosed ? undefined : new Failure('WriteError', `The output cannot be written: ${message}`)
    if (failure) this.#record(failure)
    if (this.#needsOutput) this.#stop.abort(failure ?? closedOutput)
  }

  #crash(thrown: unknown): void {
    const failure = unexpected(thrown)
    if (this.#code !== undefined) {
      this.#say(`warning: ${failure.message}`)
      return
    }
    this.#record(failure)
    this.#stop.abort(failure)
    setTimeout(() => this.#rush(), failureGraceMs).unref()
  }

  /**
   * Called when the event loop is empty. A command that has not ended by then awaits a promise that can never settle.
   */
  #stall(): void {
    if (this.#code !== undefined || this.hurry.aborted) return
    if (!this.#stop.signal.aborted) {
      const failure = new Failure('InternalError', 'The command waits for a promise that nothing can settle.')
      this.#record(failure)
      this.#stop.abort(failure)
    }
    this.#rush()
  }

  /** Decides the exit code, also if the user's code has called `process.exit` or set `process.exitCode`. */
  #exit(): void {
    const { signal } = this.#stop
    if (this.#code === undefined && !signal.aborted) this.#say('process.exit was called before the command had ended.')
    const stopped = signal.aborted ? stopOf(signal).code : 2
    // Some commands return 130 (interrupted) for any abort, so derive the code from the actual abort reason.
    const code = this.#code === undefined || (this.#code === 130 && signal.aborted) ? stopped : this.#code
    process.exitCode = worstOf([code, this.failures.length > 0 ? 2 : 0])
  }

  /** Records and prints a failure, but only once if it repeats, as in a timer. */
  #record(failure: Failure): void {
    if (this.failures.some(({ message }) => message === failure.message)) return
    this.failures.push(failure)
    this.#say(failure.message)
  }

  #say(message: string): void {
    this.#errors.write(`protocol-notebook: ${printable(message)}\n`)
  }
}

/** The standard output or the standard error of this process. After its first failure it drops all text. */
class StandardStream implements Output {
  readonly isTTY: boolean
  readonly #stream: NodeJS.WriteStream
  /** The stream's original `write`, captured early because commands that run the user's code redirect the stream. */
  readonly #write: (text: string, written?: () => void) => void
  readonly #fail: (error: NodeJS.ErrnoException) => void
  #isBroken = false

  /** @param failed called at most once */
  constructor(stream: NodeJS.WriteStream & { readonly fd: number }, failed: (error: NodeJS.ErrnoException) => void) {
    this.#stream = stream
    this.isTTY = stream.isTTY
    this.#fail = (error) => {
      if (this.#isBroken) return
      this.#isBroken = true
      failed(error)
    }
    stream.on('error', this.#fail)
    // If the stream is a file, use `writeFileSync`: Node's stream silently ignores a partial write on a full disk.
    this.#write = fstatSync(stream.fd).isFile()
      ? (text, written) => {
          writeFileSync(stream.fd, text)
          written?.()
        }
      : stream.write.bind(stream)
  }

  get columns(): number {
    return this.#stream.columns
  }

  write(text: string): void {
    try {
      if (!this.#isBroken) this.#write(text)
    } catch (error) {
      this.#fail(error as Error)
    }
  }

  /** Resolves when all text has left the process, or the stream's failure is known. */
  async flushed(): Promise<void> {
    // Flush with an empty write only if output is pending, because even an empty write fails on some devices.
    if (!this.#isBroken && this.#stream.writableLength > 0) await new Promise<void>((done) => this.#write('', done))
    await new Promise((resolve) => setImmediate(resolve))
  }
}

/** The terminal of the commands `node` and `cluster`: shutdown, output streams and the prompt. */

import { clearLine, createInterface, cursorTo, type Interface } from 'node:readline'
import { printableLines, printablePieces } from '../../../common/util/printable.js'
import { mapStackTraces } from '../../../runtime/execution/kernel/stacks.js'
import { captureStreams } from '../../../runtime/execution/kernel/streams.js'

export interface CommandOptions {
  /** Interrupts the command. */
  readonly signal: AbortSignal
}

/** Exit code: success, error, or interrupted. */
export type EndCode = 0 | 2 | 130

/** Tracks the shutdown of a command that runs until it is stopped. */
export function commandEnd(signal: AbortSignal): {
  readonly reached: Promise<EndCode>
  readonly with: (code: EndCode) => void
} {
  const { promise: reached, resolve: end } = Promise.withResolvers<EndCode>()
  signal.addEventListener('abort', () => end(130))
  return { reached, with: end }
}

/** Streams of a command that runs the user's code. */
export interface Streams {
  /** Prints on stdout. */
  write(text: string): void
  /** Prints a line on stderr. */
  say(line: string): void
  /** Stops redirecting stdout to stderr. */
  release(): void
}

/** Redirects everything that user code prints to stderr, because stdout carries the command's own output. */
export function separateStreams(): Streams {
  const { stdout, stderr } = process
  const [write, print] = [stdout.write, stderr.write]
  mapStackTraces()
  const printable = printablePieces()
  captureStreams((_, text) => void print.call(stderr, printable(text)))
  return {
    write: (text) => void write.call(stdout, text),
    say: (line) => void print.call(stderr, `${printableLines(line)}\n`),
    release: () => {
      stdout.write = write
    },
  }
}

/** A line prompt that can print output while the user is typing. */
export class Prompt {
  readonly isTerminal = process.stdin.isTTY === true && process.stdout.isTTY === true
  #lines: Interface | undefined

  /** @param write prints on stdout */
  constructor(readonly write: (text: string) => void) {}

  /**
   * Calls `take` for each line, after the work on the line before it has ended.
   *
   * @param interrupt is called when the person presses Ctrl+C
   */
  async each(take: (line: string) => Promise<void>, interrupt: () => void): Promise<void> {
    const output = this.isTerminal ? { output: process.stdout } : {}
    // Create the readline interface only now: lines that it read before the loop began would be lost.
    const lines = createInterface({ input: process.stdin, ...output, prompt: '> ' })
    this.#lines = lines
    lines.on('SIGINT', interrupt)
    this.#ask()
    for await (const line of lines) {
      await take(line)
      this.#ask()
    }
  }

  /** Prints a line above the one that the person is typing. */
  say(line: string): void {
    if (this.isTerminal) {
      clearLine(process.stdout, 0)
      cursorTo(process.stdout, 0)
    }
    this.write(`${printableLines(line)}\n`)
    if (this.isTerminal) this.#lines?.prompt(true)
  }

  close(): void {
    this.#lines?.close()
    process.stdin.destroy()
  }

  #ask(): void {
    if (this.isTerminal) this.#lines?.prompt()
  }
}

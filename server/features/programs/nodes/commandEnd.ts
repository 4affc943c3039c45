/** Shared by the commands `node` and `cluster`: shutdown and output streams. */
import { printableLines, printablePieces } from '../../../common/wire/text/printable.js'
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
  let end: (code: EndCode) => void = () => {}
  const reached = new Promise<EndCode>((resolve) => {
    end = resolve
  })
  signal.addEventListener('abort', () => end(130))
  return { reached, with: (code) => end(code) }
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

/** Collects the output of cells. The middle of a very long output is left out. */
import { Console } from 'node:console'
import { Writable } from 'node:stream'
import { sumOf } from '../../../common/util/collections.js'
import type { StreamTail } from './kernelMessages.js'

type Stream = StreamTail['stream']

/** Receives printed text. */
export interface StreamSink {
  print(stream: Stream, text: string): void
  /** Replaces the earlier tail of the same stream. */
  tail(tail: StreamTail): void
}

/** Limits for the head of an output, which is shown at once, and for its tail, which has the last lines. */
const headLines = 1000
const headLength = 64 * 1024
const tailLines = 100
const tailLength = 16 * 1024
/** Shortest time between two messages of a stream, in milliseconds. */
const flushIntervalMs = 50
const tailFlushIntervalMs = 250

// The real `Date.now` and `setTimeout`. While a machine runs, the globals are replaced by functions that throw, but the
// machine may still print.
const { now } = Date
const later = setTimeout

/** One output stream of one cell. */
export class CellStream {
  #waiting = ''
  #lines = 0
  #length = 0
  #tail: string[] = []
  #dropped = 0
  #sent = 0
  #timer: NodeJS.Timeout | undefined

  constructor(
    readonly stream: Stream,
    readonly sink: StreamSink,
  ) {}

  write(text: string): void {
    const room = this.#lines < headLines && this.#length < headLength
    if (room) this.#waiting += this.#head(text)
    else this.#keep(text)
    // Flush synchronously when due, because no timer fires while a cell prints in an endless loop.
    if (now() - this.#sent >= (room ? flushIntervalMs : tailFlushIntervalMs)) this.flush()
    else this.#timer ??= later(() => this.flush(), flushIntervalMs)
  }

  /** Sends all collected text. */
  flush(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
    this.#sent = now()
    this.flushHead()
    if (this.#tail.length > 0) {
      this.sink.tail({ stream: this.stream, text: this.#tail.join(''), dropped: this.#dropped })
    }
  }

  /** Sends the collected text of the head. Called before the other stream prints, so that the order is kept. */
  flushHead(): void {
    if (this.#waiting) this.sink.print(this.stream, this.#waiting)
    this.#waiting = ''
  }

  /** Returns the part of the text that belongs to the head, and adds the rest to the tail. */
  #head(text: string): string {
    let end = 0
    while (end < text.length && this.#lines < headLines) {
      const lineEnd = text.indexOf('\n', end)
      end = lineEnd < 0 ? text.length : lineEnd + 1
      if (lineEnd >= 0) this.#lines++
    }
    end = Math.min(end, headLength - this.#length)
    this.#length += end
    if (end < text.length) this.#keep(text.slice(end))
    return text.slice(0, end)
  }

  #keep(text: string): void {
    for (const line of text.split(/(?<=\n)/)) {
      const last = this.#tail.at(-1)
      if (last !== undefined && !last.endsWith('\n'))
        this.#tail[this.#tail.length - 1] = (last + line).slice(-tailLength)
      else this.#tail.push(line.slice(-tailLength))
    }
    let length = sumOf(this.#tail, (line) => line.length)
    while (this.#tail.length > tailLines || (length > tailLength && this.#tail.length > 1)) {
      length -= this.#tail.shift()?.length ?? 0
      this.#dropped++
    }
  }
}

/** Sends the output of the console and of the process's own streams to `write`. */
export function captureStreams(write: (stream: Stream, text: string) => void): void {
  const writable = (stream: Stream) =>
    new Writable({
      decodeStrings: false,
      write(chunk: string | Buffer, _encoding, done) {
        write(stream, String(chunk))
        done()
      },
    })
  const stdout = writable('stdout')
  const stderr = writable('stderr')
  globalThis.console = new Console({ stdout, stderr })
  process.stdout.write = stdout.write.bind(stdout) as typeof process.stdout.write
  process.stderr.write = stderr.write.bind(stderr) as typeof process.stderr.write
  // Warnings about experimental features concern the kernel, not the user.
  process.removeAllListeners('warning')
  process.on('warning', (warning) => {
    if (warning.name !== 'ExperimentalWarning') console.warn(String(warning))
  })
}

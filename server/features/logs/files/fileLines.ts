/** Reads a text file line by line, so that it is never in memory as a whole. */

import { createReadStream } from 'node:fs'
import { type FileHandle, open, stat } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import type { TextDecoder } from 'node:util'
import { decoderFor, EncodingError } from '../../../../notebooks/format/encoding.js'
import { LogError } from '../../../common/exchange/logs/logError.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { unlessMissing } from '../../../runtime/execution/files.js'

/** Lines that are new; none if nothing was written for a moment. */
export interface NewLines {
  readonly lines: readonly FileLine[]
  /** Does the first line begin a new file, because the old one was emptied, renamed or deleted? */
  readonly isNewFile: boolean
}

const pollIntervalMs = 100
/** Largest number of bytes that are read at once. */
const chunkBytes = 1 << 18
/** Each read repeats this much of the previous one, to detect that the file was rewritten. */
const overlapBytes = 64
/** Largest length of a line in a growing file, in characters. */
const maxGrowingLineLength = 50_000_000

/**
 * Reads the lines of a file while somebody writes it, as `tail -F` does, until the signal aborts.
 * Waits for a file that does not exist yet, and for the next one if it is replaced.
 *
 * @param name name of the file in error messages
 */
export async function* growingLines(path: string, name: string, signal: AbortSignal): AsyncGenerator<NewLines, void> {
  let file: OpenFile | undefined
  let isNewFile = false
  try {
    while (!signal.aborted) {
      file ??= await opened(path, name).catch(unlessMissing)
      const lines = (await file?.read()) ?? []
      if (lines.length > 0) {
        yield { lines, isNewFile }
        isNewFile = false
        continue
      }
      if (file && (await file.isReplaced(path))) {
        // The system may have written its last lines just before the file was replaced.
        const last = [...(await file.read()), ...file.unended()]
        if (last.length > 0) yield { lines: last, isNewFile }
        await file.handle.close()
        file = undefined
        isNewFile = true
        continue
      }
      yield { lines: file?.unended() ?? [], isNewFile: false }
      await sleep(pollIntervalMs, undefined, { signal }).catch(() => {})
    }
  } finally {
    await file?.handle.close()
  }
}

async function opened(path: string, name: string): Promise<OpenFile> {
  const handle = await open(path, 'r')
  const { ino, dev } = await handle.stat()
  return new OpenFile(handle, `${dev} ${ino}`, name)
}

class OpenFile {
  readonly #buffer = Buffer.alloc(overlapBytes + chunkBytes)
  #position = 0
  /** The last bytes read before `#position`. They are read again to detect a rewritten file. */
  #known = Buffer.alloc(0)
  readonly #lines: LineDecoder
  #isOther = false

  constructor(
    readonly handle: FileHandle,
    readonly identity: string,
    name: string,
  ) {
    this.#lines = new LineDecoder(name, maxGrowingLineLength)
  }

  /** Lines that are new and complete. Empty at the end of the file. */
  async read(): Promise<FileLine[]> {
    const lines: FileLine[] = []
    while (lines.length === 0 && !this.#isOther) {
      const from = this.#position - this.#known.length
      const { bytesRead } = await this.handle.read(this.#buffer, 0, this.#known.length + chunkBytes, from)
      const bytes = this.#buffer.subarray(0, bytesRead)
      // If the overlapping bytes differ, the file was truncated and rewritten.
      this.#isOther = !bytes.subarray(0, this.#known.length).equals(this.#known)
      const news = bytes.subarray(this.#known.length)
      if (this.#isOther || news.length === 0) break
      // Wait for the two bytes that may be a byte order mark of UTF-16.
      if (this.#position === 0 && news.length < 2) break
      this.#position += news.length
      this.#known = Buffer.from(bytes.subarray(-overlapBytes))
      lines.push(...this.#lines.of(news))
    }
    return lines
  }

  /** The last line if it is a whole JSON object: it is then complete, although it has no line break yet. */
  unended(): FileLine[] {
    const text = this.#lines.rest
    if (!text.trimEnd().endsWith('}') || !unlessThrown(() => JSON.parse(text))) return []
    this.#lines.rest = ''
    return [{ text, number: this.#lines.number }]
  }

  /** Is there another file at the path, or other content in the same file? */
  async isReplaced(path: string): Promise<boolean> {
    if (this.#isOther) return true
    const found = await stat(path).catch(unlessMissing)
    // If the path is missing, keep reading the renamed file: the system may write to it until it creates a new one.
    return found !== undefined && (`${found.dev} ${found.ino}` !== this.identity || found.size < this.#position)
  }
}

/** A line that is complete. Its number counts from 1. */
interface FileLine {
  readonly text: string
  readonly number: number
}

/** Largest length of a line, in characters. */
const maxLineLength = 400_000_000

/** Turns the pieces of a file in UTF-8 or UTF-16 into its lines. */
class LineDecoder {
  /** Start of the line that is not complete yet. */
  rest = ''
  /** Number of that line. */
  number = 1
  #decoder: TextDecoder | undefined
  /** A piece may end between the CR and the LF of one line end. */
  #isAfterReturn = false

  /**
   * @param name name of the file in error messages
   * @param longest largest length of a line, in characters
   */
  constructor(
    readonly name: string,
    readonly longest: number,
  ) {}

  /** The lines that end in the next piece. The first piece needs two bytes, which show the encoding. */
  of(bytes: Buffer, isLast = false): FileLine[] {
    const text = this.#decoded(bytes, isLast)
    const [first, ...others] = (this.#isAfterReturn ? text.replace(/^\n/, '') : text).split(/\r\n?|\n/)
    if (text !== '') this.#isAfterReturn = text.endsWith('\r')
    this.rest += first
    if (this.rest.length > this.longest)
      throw new LogError(this.name, `line ${this.number}`, 'the line is too long. Is this a log?')
    return others.map((next) => {
      const line = { text: this.rest, number: this.number++ }
      this.rest = next
      return line
    })
  }

  #decoded(bytes: Buffer, isLast: boolean): string {
    this.#decoder ??= decoderFor(bytes, this.name)
    try {
      return this.#decoder.decode(bytes, { stream: !isLast })
    } catch {
      throw new EncodingError(this.name, `line ${this.number} or later`)
    }
  }
}

/** The lines of a complete file, a few at a time. @param name name of the file in error messages */
export async function* fileLines(path: string, name: string): AsyncGenerator<FileLine[], void> {
  const decoder = new LineDecoder(name, maxLineLength)
  for await (const bytes of createReadStream(path)) yield decoder.of(bytes)
  yield [...decoder.of(Buffer.alloc(0), true), { text: decoder.rest, number: decoder.number }]
}

/** Reads a text file line by line, so that it is never in memory as a whole. */
import { createReadStream } from 'node:fs'
import { TextDecoder } from 'node:util'
import { decodeFile, EncodingError } from '../../../../notebooks/format/encoding.js'

/** A line that is complete. Its number counts from 1. */
export interface FileLine {
  readonly text: string
  readonly number: number
}

/** Largest length of a line, in characters. */
const maxLineLength = 400_000_000

/** Turns the pieces of a file in UTF-8 or UTF-16 into its lines. */
export class LineDecoder {
  /** Start of the line that is not complete yet. */
  rest = ''
  /** Number of that line. */
  number = 1
  #decoder: TextDecoder | undefined

  /**
   * @param name name of the file in error messages
   * @param longest largest length of a line, in characters
   */
  constructor(
    readonly name: string,
    readonly longest: number,
  ) {}

  /** The lines that end in the next piece. The first piece needs four bytes, which show the encoding. */
  of(bytes: Buffer): FileLine[] {
    const [first, ...others] = this.#decoded(bytes).split('\n')
    this.rest += first
    if (this.rest.length > this.longest)
      throw new EncodingError(`${this.name}, line ${this.number}: the line is too long. Is this a log?`)
    return others.map((next) => {
      const line = { text: this.rest, number: this.number++ }
      this.rest = next
      return line
    })
  }

  #decoded(bytes: Buffer): string {
    this.#decoder ??= new TextDecoder(decodeFile(bytes.subarray(0, 4)).encoding, { fatal: true })
    try {
      return this.#decoder.decode(bytes, { stream: true })
    } catch {
      throw new EncodingError(`${this.name} is not UTF-8 (after line ${this.number}); write it as UTF-8.`)
    }
  }
}

/** The lines of a complete file, a few at a time. @param name name of the file in error messages */
export async function* fileLines(path: string, name: string): AsyncGenerator<FileLine[], void> {
  const decoder = new LineDecoder(name, maxLineLength)
  for await (const bytes of createReadStream(path)) yield decoder.of(bytes)
  yield [{ text: decoder.rest, number: decoder.number }]
}

/** Converts between the bytes of a file and its text. A file is UTF-8, unless its byte order mark says UTF-16. */
import { TextDecoder } from 'node:util'
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js'

export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be'

export const encodingOf = (bytes: Uint8Array): Encoding => getBOMEncoding(bytes) ?? 'utf-8'

/** Error for a file that cannot be decoded, such as one in a Windows code page. */
export class EncodingError extends Error {
  override readonly name = 'EncodingError'

  /** @param place such as `line 3` */
  constructor(file: string, place: string) {
    super(`${file} is not UTF-8 (${place}); save it as UTF-8.`)
  }
}

/**
 * The decoder for a file. It drops the byte order mark, and throws for invalid bytes.
 *
 * @param start the file, or at least its first two bytes
 * @param name name of the file in the error message
 */
export function decoderFor(start: Uint8Array, name: string): TextDecoder {
  // UTF-16 without its mark would pass as UTF-8, with a NUL beside each letter.
  if (start[0] === 0 || start[1] === 0) throw new EncodingError(name, 'line 1')
  return new TextDecoder(encodingOf(start), { fatal: true })
}

/**
 * The text of a file, without its byte order mark.
 *
 * @param name name of the file in the error message
 * @throws EncodingError
 */
export function readText(bytes: Uint8Array, name: string): string {
  const decoder = decoderFor(bytes, name)
  try {
    return decoder.decode(bytes)
  } catch {
    const [valid] = new TextDecoder(decoder.encoding).decode(bytes).split('\uFFFD', 1)
    throw new EncodingError(name, `line ${valid.split(/\r\n?|\n/).length}`)
  }
}

/** Text of a file that will be written again, with its encoding. A byte order mark is part of the text. */
export interface EncodedText {
  readonly text: string
  readonly encoding: Encoding
}

/** As {@link readText}, but keeps all that {@link encodeFile} needs to write the same bytes. */
export const decodeFile = (bytes: Uint8Array, name: string): EncodedText => ({
  text: (getBOMEncoding(bytes) ? '\uFEFF' : '') + readText(bytes, name),
  encoding: encodingOf(bytes),
})

export function encodeFile({ text, encoding }: EncodedText): Uint8Array {
  if (encoding === 'utf-8') return Buffer.from(text)
  // Without the mark, or with half a surrogate pair, the file could not be read again.
  const bytes = Buffer.from(text.toWellFormed().replace(/^\uFEFF?/, '\uFEFF'), 'utf16le')
  return encoding === 'utf-16le' ? bytes : bytes.swap16()
}

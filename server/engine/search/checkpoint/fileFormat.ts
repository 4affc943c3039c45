/**
 * Checkpoint file format: a magic line, the header's size, the header as JSON, and the arrays. Since version 8, the
 * header and each array are followed by a checksum.
 */
import { createHash } from 'node:crypto'
import { fstatSync, readSync } from 'node:fs'
import type { FileHandle } from 'node:fs/promises'

const version = 8
const versionsWithoutChecksums = [6, 7]
const magic = Buffer.from('protocol-notebook checkpoint\n')
/** Number of 32-bit words per read or write. */
const wordsPerPiece = 1 << 20
/** The checksum only has to detect accidental damage. */
const checksum = { algorithm: 'sha1', bytes: 20 }

/** Header fields that describe the layout of the rest of the file. */
interface FileLayout {
  readonly version: number
  readonly lengths: readonly number[]
}

/** An array of 32-bit words that is streamed in pieces, so that it is never held in memory twice. */
export interface WordStream {
  readonly length: number
  /** Each piece is valid only until the next is requested. A file's checksum is verified after the last piece. */
  pieces(): Iterable<Int32Array>
}

export interface SavedSearch {
  /** The saved search's data other than its arrays, as a JSON value. */
  readonly scalars: unknown
  readonly arrays: readonly WordStream[]
  /** Format version of the file from which the search was read. */
  readonly version?: number
}

/** Saves and restores a search. `restore` and `judgeAgain` throw `StepMismatch` if the file is for another protocol. */
export interface Resumable {
  save(): SavedSearch
  /**
   * @param hasSameDigest whether the file has this protocol's digest. If not, anything may differ: the network, the
   * kinds of the properties and, in a file from an earlier release, the options.
   */
  restore(saved: SavedSearch, hasSameDigest: boolean): void
  /** Re-evaluates the properties in the restored states, because predicates may have changed. Yields often. */
  judgeAgain(): Generator<void, void>
}

/** The checkpoint file is unusable. The message is worded to follow the file's name in a sentence. */
export class UnusableCheckpoint extends Error {}

export class CheckMismatch extends UnusableCheckpoint {
  constructor() {
    super('is of another protocol, or of a check with other limits or options')
  }
}

export async function writeContent(handle: FileHandle, header: object, arrays: readonly WordStream[]): Promise<void> {
  const layout: FileLayout = { version, lengths: arrays.map(({ length }) => length) }
  const json = Buffer.from(JSON.stringify({ ...layout, ...header }))
  const size = Buffer.alloc(4)
  size.writeUInt32LE(json.length)
  const ofHeader = checksumOf(json)
  await handle.writeFile(Buffer.concat([magic, size, json, ofHeader]))
  // Copy each piece before hashing it: a worker that is still starting could change the memory before the write.
  const copy = new Int32Array(Math.min(wordsPerPiece, Math.max(...layout.lengths)))
  for (const array of arrays) {
    const hash = createHash(checksum.algorithm).update(ofHeader)
    for (const piece of array.pieces()) {
      copy.set(piece)
      const bytes = bytesOf(copy.subarray(0, piece.length))
      const written = handle.writeFile(bytes)
      hash.update(bytes)
      await written
    }
    await handle.writeFile(hash.digest())
  }
}

/**
 * Reads the header. The arrays are read and verified lazily, so the file must stay open.
 *
 * @throws UnusableCheckpoint if the file is damaged, or has an unsupported version
 */
export function readContent<Header>(descriptor: number): { header: Header & FileLayout; arrays: WordStream[] } {
  const { size } = fstatSync(descriptor)
  const readInto = <Bytes extends Uint8Array>(bytes: Bytes, position: number): Bytes => {
    for (let at = 0; at < bytes.length;) {
      const count = readSync(descriptor, bytes, at, bytes.length - at, position + at)
      if (count === 0) throw incompleteFileError()
      at += count
    }
    return bytes
  }
  const read = (position: number, count: number): Buffer => {
    if (position + count > size) throw incompleteFileError()
    return readInto(Buffer.alloc(count), position)
  }
  const first = read(0, Math.min(size, magic.length))
  if (!first.equals(magic.subarray(0, first.length)))
    throw new UnusableCheckpoint('is not a checkpoint of this tool, or is damaged')
  const json = read(magic.length + 4, read(magic.length, 4).readUInt32LE())
  const header = parseHeader<Header>(json)
  if (header.version > version)
    throw new UnusableCheckpoint('was made by a newer version of this program, or is damaged')
  if (header.version < versionsWithoutChecksums[0])
    throw new UnusableCheckpoint('was made by an earlier version, or is damaged')
  const checksumBytes = versionsWithoutChecksums.includes(header.version) ? 0 : checksum.bytes
  const verify = (position: number, expected: Buffer) => {
    if (checksumBytes > 0 && !read(position, checksumBytes).equals(expected)) throw damagedFileError()
  }
  const ofHeader = checksumOf(json)
  let end = magic.length + 4 + json.length
  verify(end, ofHeader)
  end += checksumBytes
  const arrays = header.lengths.map((length): WordStream => {
    const start = end
    end += 4 * length + checksumBytes
    return {
      length,
      *pieces() {
        const hash = createHash(checksum.algorithm).update(ofHeader)
        const buffer = new Int32Array(Math.min(wordsPerPiece, length))
        for (let at = 0; at < length; at += wordsPerPiece) {
          const piece = buffer.subarray(0, length - at)
          hash.update(readInto(bytesOf(piece), start + 4 * at))
          yield piece
        }
        verify(start + 4 * length, hash.digest())
      },
    }
  })
  if (end !== size) throw end > size ? incompleteFileError() : damagedFileError()
  return { header, arrays }
}

function parseHeader<Header>(json: Buffer): Header & FileLayout {
  try {
    const header = JSON.parse(json.toString())
    if (header.lengths.every(Number.isInteger)) return header
  } catch {
    // Every release writes a JSON header with `lengths`, so the file is damaged.
  }
  throw damagedFileError()
}

const incompleteFileError = () => new UnusableCheckpoint('is incomplete or damaged')
const damagedFileError = () => new UnusableCheckpoint('is damaged')

const checksumOf = (bytes: Uint8Array): Buffer => createHash(checksum.algorithm).update(bytes).digest()

const bytesOf = ({ buffer, byteOffset, byteLength }: Int32Array) => new Uint8Array(buffer, byteOffset, byteLength)

export const wordsOf = (array: Int32Array): WordStream => ({
  length: array.length,
  *pieces() {
    for (let at = 0; at < array.length; at += wordsPerPiece) yield array.subarray(at, at + wordsPerPiece)
  },
})

export function arrayOf(words: WordStream, into: Int32Array = new Int32Array(words.length)): Int32Array {
  let at = 0
  for (const piece of words.pieces()) {
    into.set(piece, at)
    at += piece.length
  }
  return into
}

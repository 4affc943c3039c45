import { closeSync, mkdtempSync, openSync, readSync, writeSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { getOrMake } from '../../../common/util/collections.js'
import { unguarded } from '../../confinement/index.js'
import { markTemporary, tryToRemove } from './temporaryFiles.js'

interface OpenFile {
  readonly descriptor: number
  readonly path: string
  /** Size of the file, in bytes. */
  bytes: number
}

export class RecordFiles {
  /** Limit on the total size of the files. Tests lower it to simulate a full disk. */
  static maxTotalBytes = Number.POSITIVE_INFINITY
  /** Peak total size of the files. */
  peakBytes = 0
  readonly folder = new TemporaryFolder()
  readonly #files = new Map<number, OpenFile>()
  #totalBytes = 0

  /** Writes the fixed-size record at `index`. @returns `false` if the disk is full */
  write(file: number, index: number, record: Uint8Array): boolean {
    const position = index * record.length
    return this.folder.tryToWrite(() => {
      const open = this.#openFile(file)
      const more = Math.max(0, position + record.length - open.bytes)
      if (this.#totalBytes + more > RecordFiles.maxTotalBytes) throw new Error('no room is left')
      // Loop, because a write may be partial. If the disk is full, the next write throws the error.
      for (let at = 0; at < record.length;)
        at += unguarded(() => writeSync(open.descriptor, record, at, record.length - at, position + at))
      open.bytes += more
      this.#totalBytes += more
      this.peakBytes = Math.max(this.peakBytes, this.#totalBytes)
    })
  }

  /** Reads the fixed-size record at `index`. @throws if it cannot be read */
  read(file: number, index: number, record: Uint8Array): void {
    const { descriptor, path } = this.#openFile(file)
    if (readSync(descriptor, record, 0, record.length, index * record.length) < record.length)
      throw new Error(`The temporary file "${path}" of the search is incomplete.`)
  }

  /** Removes all files except those in `kept`. */
  keepOnly(kept: readonly number[]): void {
    for (const [file, { descriptor, path, bytes }] of this.#files) {
      if (kept.includes(file)) continue
      // A network file system may not report a failed write until the file is closed.
      this.folder.tryToWrite(() => closeSync(descriptor))
      // If the removal fails, the file is removed later, along with the folder.
      tryToRemove(path)
      this.#files.delete(file)
      this.#totalBytes -= bytes
    }
  }

  /** Removes all files and their folder. */
  close(): void {
    this.keepOnly([])
    this.folder.remove()
  }

  #openFile(file: number): OpenFile {
    return getOrMake(this.#files, file, () => {
      const path = this.folder.file(`records-${file}`)
      return { descriptor: unguarded(() => openSync(path, 'w+')), path, bytes: 0 }
    })
  }
}

/** A search's folder in the system's temporary directory. */
class TemporaryFolder {
  #createdFolder: { readonly path: string; readonly unmark: () => void } | undefined
  #writeWarning: string | undefined
  #removalWarning: string | undefined

  /** Path of a file in the folder. The first call creates the folder. */
  file(name: string): string {
    return join(this.#ensureFolder(), name)
  }

  /** Whether the folder exists or can be created. */
  get isUsable(): boolean {
    return this.tryToWrite(() => this.#ensureFolder())
  }

  /** Whether a write to the folder has failed, which is taken to mean that the disk is full. */
  get isFull(): boolean {
    return this.#writeWarning !== undefined
  }

  /** One message for each operation that failed. */
  get warnings(): string[] {
    return [this.#writeWarning, this.#removalWarning].filter((warning) => warning !== undefined)
  }

  /** Runs `write`, and turns an error into a warning. @returns `false` if `write` throws */
  tryToWrite(write: () => void): boolean {
    try {
      write()
      return true
    } catch (error) {
      const { message } = error as Error
      this.#writeWarning ??= `States could not be moved to "${tmpdir()}", so they stayed in memory: ${message}.`
      return false
    }
  }

  /** Removes the folder and its files. */
  remove(): void {
    if (!this.#createdFolder) return
    const { path, unmark } = this.#createdFolder
    this.#createdFolder = undefined
    const error = tryToRemove(path)
    if (error) this.#removalWarning = `The temporary folder "${path}" could not be removed: ${error.message}.`
    unmark()
  }

  #ensureFolder(): string {
    if (!this.#createdFolder) {
      const path = unguarded(() => mkdtempSync(join(tmpdir(), 'protocol-notebook-search-')))
      this.#createdFolder = { path, unmark: markTemporary(path) }
    }
    return this.#createdFolder.path
  }
}

const wordsPerChunk = 1 << 12

/** An append-only list of 32-bit words in a temporary file. Chunks stay in memory if the disk is full. */
export class Spool {
  length = 0
  readonly #unwrittenChunks = new Map<number, Int32Array>()
  #lastChunk = new Int32Array(wordsPerChunk)
  readonly #cachedChunk = { index: -1, words: new Int32Array(wordsPerChunk) }

  constructor(
    readonly files: RecordFiles,
    readonly file: number,
  ) {}

  get bytes(): number {
    return 4 * wordsPerChunk * (2 + this.#unwrittenChunks.size)
  }

  push(words: ArrayLike<number>): void {
    for (let at = 0; at < words.length; at++) {
      this.#lastChunk[this.length++ % wordsPerChunk] = words[at]
      if (this.length % wordsPerChunk > 0) continue
      const index = this.length / wordsPerChunk - 1
      if (!this.files.write(this.file, index, new Uint8Array(this.#lastChunk.buffer)))
        this.#unwrittenChunks.set(index, this.#lastChunk.slice())
    }
  }

  /** Reads the word at an index. @throws if the file cannot be read */
  at(position: number): number {
    return this.#chunkAt(Math.floor(position / wordsPerChunk))[position % wordsPerChunk]
  }

  /** Iterates over all words in chunks. Each chunk is valid only until the next is requested. */
  *pieces(): Iterable<Int32Array> {
    for (let at = 0; at < this.length; at += wordsPerChunk)
      yield this.#chunkAt(at / wordsPerChunk).subarray(0, this.length - at)
  }

  #chunkAt(index: number): Int32Array {
    const cached = this.#cachedChunk
    if (index === cached.index) return cached.words
    const words = (index + 1) * wordsPerChunk > this.length ? this.#lastChunk : this.#unwrittenChunks.get(index)
    if (words) return words
    this.files.read(this.file, index, new Uint8Array(cached.words.buffer))
    cached.index = index
    return cached.words
  }
}

/**
 * The disk of a node: a file with its durable keys. The file is replaced atomically, so a killed process never leaves
 * half a file. Only a power cut can lose what was written last.
 */
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { deserialize, serialize } from 'node:v8'
import type { Disk } from '../../../engine/semantics/index.js'
import { makeFolder } from '../../../runtime/execution/files.js'

export class DiskFile {
  readonly #path: string

  /** @param keys the durable keys of the node */
  constructor(
    readonly folder: string,
    readonly id: string,
    readonly keys: readonly string[],
  ) {
    this.#path = join(folder, `${id}.state`)
  }

  /**
   * Content of the file; `undefined` if there is none.
   *
   * @throws Error if the file does not hold the durable keys of this node
   */
  read(): Disk | undefined {
    let content: Buffer
    try {
      content = readFileSync(this.#path)
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
      throw error
    }
    try {
      const disk = deserialize(content) as Disk
      const keys = Object.keys(disk.durable)
      const isWhole = keys.length === 0 || this.keys.every((key) => keys.includes(key))
      if (isWhole && keys.every((key) => this.keys.includes(key)) && Number.isFinite(disk.turned)) return disk
    } catch {
      // The file was not written by a node.
    }
    throw new Error(
      `${this.#path} does not hold the durable keys of ${this.id} (${this.keys.join(', ') || 'none'}). ` +
        'Delete it, or name another folder with --data.',
    )
  }

  write(disk: Disk): void {
    makeFolder(this.folder)
    const fresh = `${this.#path}.new`
    // Use V8's serializer, because JSON cannot represent Map, Set or Infinity.
    writeFileSync(fresh, serialize(disk))
    renameSync(fresh, this.#path)
  }
}

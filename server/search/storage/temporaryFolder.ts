import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { unguarded } from '../../semantics/index.js'

/** Temporary folder of a search, in the system's folder for temporary files. */
export class TemporaryFolder {
  #path: string | undefined
  readonly #remove = () => this.remove()

  /** Path of a file in the folder. The first call creates the folder. */
  file(name: string): string {
    return join(this.#created(), name)
  }

  /** Does the folder exist, or can it be created? */
  get isUsable(): boolean {
    try {
      this.#created()
      return true
    } catch {
      return false
    }
  }

  /** Removes the folder and its files. */
  remove(): void {
    const path = this.#path
    if (path === undefined) return
    unguarded(() => rmSync(path, { recursive: true, force: true }))
    process.off('exit', this.#remove)
    this.#path = undefined
  }

  #created(): string {
    if (this.#path === undefined) {
      this.#path = unguarded(() => mkdtempSync(join(tmpdir(), 'protocol-notebook-search-')))
      process.once('exit', this.#remove)
    }
    return this.#path
  }
}
